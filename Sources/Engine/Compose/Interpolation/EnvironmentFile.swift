import Basics

/// Parses files of `NAME=value` lines by the rules of the Docker CLI.
enum EnvironmentFile {
    /// Docker's limit on the length of a line in an `env_file`.
    private static let lineMaximum = 65_536

    /// Parses a service's `env_file` as `docker stack deploy` does.
    ///
    /// A value is the rest of the line, including quotes. A name without a value is looked up in
    /// the caller's environment, `outside`, and omitted if it is not set there.
    static func plain(
        _ file: SourceFile,
        outside: [String: String]
    ) throws(ComposeError) -> [(name: String, value: String)] {
        var entries: [(name: String, value: String)] = []
        for (number, line) in try lines(of: file) {
            guard line.utf8.count < lineMaximum else {
                throw .environmentFile(
                    "bufio.Scanner: token too long",
                    at: FileLocation(file: file.path, line: number)
                )
            }
            let text = line.drop { $0.isWhitespace }
            if text.isEmpty || text.first == "#" { continue }
            let parts = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            let name = String(parts[0])
            let location = FileLocation(file: file.path, line: number)
            if name.isEmpty {
                throw .environmentFile("no variable name on line '\(text)'", at: location)
            }
            if name.contains(where: { $0 == " " || $0 == "\t" }) {
                throw .environmentFile("variable '\(name)' contains whitespaces", at: location)
            }
            guard let value = parts.count > 1 ? String(parts[1]) : outside[name] else { continue }
            entries.append((name, value))
        }
        return entries
    }

    private static func lines(
        of file: SourceFile
    ) throws(ComposeError) -> [(number: Int, text: Substring)] {
        let text = try file.text
        let lines = text.split(omittingEmptySubsequences: false) { $0 == "\n" || $0 == "\r\n" }
        return lines.enumerated().map { (number: $0.offset + 1, text: $0.element) }
    }
}

/// Limits the total size of the `env_file` contents, counting a file each time that it is used.
final class EnvironmentSize {
    private static let maximumBytes = 8 * 1_048_576
    private static let maximumVariables = 100_000

    private var bytes = 0
    private var count = 0

    func add(
        _ variables: [(name: String, value: String)],
        fileSize: Int,
        at location: FileLocation
    ) throws(ComposeError) {
        count += variables.count
        bytes += max(fileSize, variables.reduce(0) { $0 + $1.value.utf8.count })
        guard count > Self.maximumVariables || bytes > Self.maximumBytes else { return }
        let limit =
            bytes > Self.maximumBytes
            ? "\(Self.maximumBytes) bytes" : "\(Self.maximumVariables) variables"
        throw .refused("the env files of all services exceed \(limit) in total", at: location)
    }
}

/// Collects the names without a value that are also unset in the caller's environment.
final class ValuelessNames {
    private var names: Set<String> = []

    var warnings: [ComposeWarning] { names.sorted().map(ComposeWarning.valuelessName) }

    func add(_ name: String) { names.insert(name) }
}
