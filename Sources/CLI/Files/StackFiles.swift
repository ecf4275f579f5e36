import Compose
import FoundationEssentials
import Operations
import POSIX
import Procedures

/// Loads Compose files from the local disk.
enum StackFiles {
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
    /// - Throws: an error for an unreadable or invalid file, with the unset variables that can explain it.
    static func load(
        _ paths: [String],
        rules: StackRules = .stack,
        input text: String? = nil
    ) throws -> ComposeStack {
        let input = try input(paths, rules, text)
        do throws(ComposeError) {
            return try ComposeLoader.load(input) { path throws(UnreadableFile) in try read(path) }
        } catch {
            let warnings = ComposeLoader.variableWarnings(input).map(\.message)
            if warnings.isEmpty { throw masked(error) }
            throw RunError(([masked(error).message] + warnings).joined(separator: "\n"))
        }
    }

    /// A password often has a `$` that was not meant as a variable.
    private static func masked(_ error: ComposeError) -> ComposeError {
        guard case .interpolation(let template, let path, let location) = error else {
            return error
        }
        let shown = MaskedText(template, named: path.split(separator: ".").last ?? "").string
        return .interpolation(shown, path: path, at: location)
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
                ? try text.map { Array($0.utf8) } ?? InputFile.standardInput()
                : try contents(of: path)
            return SourceFile(path: path, bytes: bytes)
        }
        return ComposeInput(
            files: files,
            rules: rules,
            environment: ProcessInfo.processInfo.environment,
            dotEnv: try dotEnv(beside: paths.first ?? "", rules),
            projectDirectory: directory(of: (paths.first ?? "").expandingHome)
        )
    }

    private static func dotEnv(beside path: String, _ rules: StackRules) throws -> SourceFile? {
        let name = (path.lastIndex(of: "/").map { String(path[...$0]) } ?? "") + ".env"
        var isDirectory = false
        guard FileManager.default.fileExists(atPath: name.expandingHome, isDirectory: &isDirectory),
            !isDirectory
        else { return nil }
        // `docker stack deploy` ignores the file, so skep reads it only for a warning.
        let bytes = rules == .stack ? try? contents(of: name) : try contents(of: name)
        return bytes.map { SourceFile(path: name, bytes: $0) }
    }

    /// Reads a file, expanding `~/` to the home directory.
    static func contents(of path: String) throws(UnreadableFile) -> [UInt8] {
        try read(path.expandingHome)
    }

    /// Returns the absolute path of a file's directory, because nodes cannot resolve relative
    /// paths.
    private static func directory(of path: String) -> String {
        let directory = path.lastIndex(of: "/").map { String(path[...$0]) } ?? ""
        return directory.hasPrefix("/")
            ? directory : FileManager.default.currentDirectoryPath + "/" + directory
    }

    private static func read(_ path: String) throws(UnreadableFile) -> [UInt8] {
        do { return try InputFile.read(path) } catch {
            throw UnreadableFile(reason: error.description)
        }
    }
}

extension UnreadableFile: CustomStringConvertible {
    package var description: String { reason }
}
