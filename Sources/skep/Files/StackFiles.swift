package import Compose
import FoundationEssentials

/// Loads Compose files from the local disk.
enum StackFiles {
    /// The maximum size of a file, in bytes.
    private static let sizeMaximum = 16 * 1_048_576

    /// Loads and merges Compose files, using this process's environment.
    ///
    /// The path `-` means stdin.
    ///
    /// Under `docker compose` rules, the `.env` file next to the first file is also loaded.
    ///
    /// - Parameters:
    ///   - paths: the paths of the files.
    ///   - rules: the rules for parsing and merging.
    ///   - text: the contents for `-`, or `nil` to read stdin.
    /// - Returns: the merged stack.
    /// - Throws: `ComposeError` for invalid contents, or `UnreadableFile` if a file cannot be read.
    static func load(
        _ paths: [String],
        rules: StackRules = .stack,
        input text: String? = nil
    ) throws -> ComposeStack {
        try ComposeLoader.load(input(paths, rules, text)) { path throws(UnreadableFile) in
            try read(path)
        }
    }

    /// Collects the files, environment and project directory for the loader.
    static func input(
        _ paths: [String],
        _ rules: StackRules,
        _ text: String? = nil
    ) throws -> ComposeInput {
        let files = try paths.map { path in
            let bytes =
                path == "-"
                ? try text.map { Array($0.utf8) } ?? standardInput() : try read(expanded(path))
            return SourceFile(path: path, bytes: bytes)
        }
        return ComposeInput(
            files: files,
            rules: rules,
            environment: ProcessInfo.processInfo.environment,
            dotEnv: dotEnv(beside: paths.first ?? ""),
            projectFolder: folder(of: expanded(paths.first ?? ""))
        )
    }

    private static func dotEnv(beside path: String) -> SourceFile? {
        let name = (path.lastIndex(of: "/").map { String(path[...$0]) } ?? "") + ".env"
        return try? SourceFile(path: name, bytes: read(expanded(name)))
    }

    private static func standardInput() throws(UnreadableFile) -> [UInt8] {
        var bytes: [UInt8] = []
        while let line = readLine(strippingNewline: false) {
            bytes += line.utf8
            if bytes.count > sizeMaximum {
                throw UnreadableFile(reason: "-: the file is too large")
            }
        }
        return bytes
    }

    /// Reads a file, expanding `~/` to the home directory.
    static func contents(of path: String) throws(UnreadableFile) -> [UInt8] {
        try read(expanded(path))
    }

    /// Returns the absolute path of a file's directory, because nodes cannot resolve relative
    /// paths.
    private static func folder(of path: String) -> String {
        let folder = path.lastIndex(of: "/").map { String(path[...$0]) } ?? ""
        return folder.hasPrefix("/")
            ? folder : FileManager.default.currentDirectoryPath + "/" + folder
    }

    /// Expands a leading `~/` to the home directory.
    static func expanded(_ path: String) -> String {
        guard path.hasPrefix("~/"), let home = ProcessInfo.processInfo.environment["HOME"] else {
            return path
        }
        return home + path.dropFirst()
    }

    private static func read(_ path: String) throws(UnreadableFile) -> [UInt8] {
        let files = FileManager.default
        var isFolder = false
        guard files.fileExists(atPath: path, isDirectory: &isFolder) else {
            throw UnreadableFile(reason: "open \(path): no such file or directory")
        }
        if isFolder { throw UnreadableFile(reason: "read \(path): is a directory") }
        guard let data = files.contents(atPath: path) else {
            throw UnreadableFile(reason: "open \(path): permission denied")
        }
        if data.count > sizeMaximum { throw UnreadableFile(reason: "\(path) is too large") }
        return Array(data)
    }
}

extension UnreadableFile: CustomStringConvertible {
    package var description: String { reason }
}
