import Basics
import Cells
import Console
import FoundationEssentials
import Glibc
import POSIX
import Procedures
import Recording
import SwarmModel
import Theming

extension SystemEnvironment {
    /// The maximum number of names to try for a generated file name.
    private static let nameLimit = 10_000

    func picture(of grid: Grid, for path: String) -> String? {
        guard let theme = try? ThemeLibrary.ofThisProgram.theme(named: themeName) else {
            return nil
        }
        var film = SVGFilm(title: "skep")
        film.add(grid, theme: theme, at: .zero)
        return ScreenEncoder.Format(path: path) == .html ? film.html : film.svg
    }

    func save(_ text: String, to destination: SaveDestination)
        -> SaveOutcome
    {
        let mode: mode_t = 0o600
        switch destination {
        case .named(let name):
            for number in 1...Self.nameLimit {
                let path = Self.path(of: Self.name(name, number))
                switch Self.create(path, text, mode: mode) {
                case 0: return .written(SafeText(sanitizing: path))
                case EEXIST: continue
                case let error: return Self.failure(path, error)
                }
            }
            return Self.failure(Self.path(of: name), EEXIST)
        case .chosen(let typed, let line):
            let path = Self.path(of: typed)
            let safe = SafeText(sanitizing: path)
            guard let line else {
                let error = Self.replace(path, text, limit: mode)
                return error == 0 ? .written(safe) : Self.failure(path, error)
            }
            switch Self.create(path, text, mode: mode) {
            case 0: return .written(safe)
            case EEXIST where !Self.isDirectory(path):
                return .exists(path: safe, forcedBy: SafeText(sanitizing: line))
            case EEXIST: return Self.failure(path, EISDIR)
            case let error: return Self.failure(path, error)
            }
        }
    }

    var directory: String { FileManager.default.currentDirectoryPath }

    func changeDirectory(to path: String) -> EngineError? {
        let location = path == "~" ? "~/".expandingHome : path.expandingHome
        if chdir(location) == 0 { return nil }
        return EngineError(status: 400, message: "cd: \(path): \(String(cString: strerror(errno)))")
    }

    func variable(_ name: String) -> String? { ProcessInfo.processInfo.environment[name] }

    func write(_ text: String, to path: String, isAppended: Bool) -> EngineError? {
        let location = Self.path(of: path)
        let error = isAppended ? Self.append(text, to: location) : Self.replace(location, text)
        guard error != 0 else { return nil }
        return EngineError(status: 400, message: "\(path): \(String(cString: strerror(error)))")
    }

    /// Numbers a file name to make it unique: `skep-nodes.csv`, `skep-nodes-2.csv` and so on.
    private static func name(_ name: String, _ number: Int) -> String {
        guard number > 1 else { return name }
        guard let dot = name.lastIndex(of: ".") else { return "\(name)-\(number)" }
        return "\(name[..<dot])-\(number)\(name[dot...])"
    }

    /// Resolves an absolute, `~/` or relative path to an absolute path.
    private static func path(of typed: String) -> String {
        let name = typed.expandingHome
        return name.hasPrefix("/") ? name : FileManager.default.currentDirectoryPath + "/" + name
    }

    private static func isDirectory(_ path: String) -> Bool {
        var isDirectory = false
        return FileManager.default.fileExists(atPath: path, isDirectory: &isDirectory)
            && isDirectory
    }

    /// Returns 0 or an `errno` value.
    private static func append(_ text: String, to path: String) -> Int32 {
        let file = open(path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0o666)
        guard file >= 0 else { return errno }
        defer { close(file) }
        return OutputFile.write(Array(text.utf8), to: file) ?? 0
    }

    /// Replaces a file or the target of a link atomically, without widening its permissions.
    ///
    /// Returns 0 or an `errno` value.
    private static func replace(_ name: String, _ text: String, limit: mode_t = 0o777) -> Int32 {
        let path = URL(filePath: name).resolvingSymlinksInPath().path
        if isDirectory(path) { return EISDIR }
        var old = stat()
        let mode = (stat(path, &old) == 0 ? old.st_mode : 0o666) & limit
        do { try AtomicFile(for: path, mode: mode).commit(Array(text.utf8)) } catch {
            return error.code
        }
        return 0
    }

    /// Creates a file that must not exist yet.
    ///
    /// Returns 0 or an `errno` value.
    static func create(_ path: String, _ text: String, mode: mode_t = 0o666) -> Int32 {
        let file = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode)
        guard file >= 0 else { return errno }
        var error = OutputFile.write(Array(text.utf8), to: file) ?? 0
        if close(file) != 0, error == 0 { error = errno }
        if error != 0 { _ = unlink(path) }
        return error
    }

    private static func failure(_ path: String, _ error: Int32) -> SaveOutcome {
        .failed(SafeText(sanitizing: "cannot write \(path): \(String(cString: strerror(error)))"))
    }
}
