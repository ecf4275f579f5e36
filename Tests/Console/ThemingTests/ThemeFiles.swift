import FoundationEssentials
import Theming

/// The shipped themes and the golden files of the tests.
enum ThemeFiles {
    static let names = [
        "dark", "deuteranopia", "dracula", "gruvbox", "high-contrast", "high-contrast-light",
        "light", "mono", "nord", "production", "solarized", "solarized-light", "terminal",
        "tritanopia",
    ]

    /// The repository root, derived from this file's path.
    static let root = #filePath.split(separator: "/").dropLast(4).reduce("") { "\($0)/\($1)" }
    static let directory = root + "/themes"
    static let library = ThemeLibrary(directories: [directory])

    static func text(_ path: String) -> String? {
        FileManager.default.contents(atPath: path).map { String(decoding: $0, as: UTF8.self) }
    }

    /// Returns a golden file's text.
    ///
    /// If `SKEP_WRITE_GOLDENS` is set, the file is rewritten first.
    static func golden(_ name: String, actual: String) -> String? {
        let path = root + "/Tests/Console/ThemingTests/Cards/" + name
        if let requested = ProcessInfo.processInfo.environment["SKEP_WRITE_GOLDENS"],
            !requested.isEmpty
        {
            _ = FileManager.default.createFile(atPath: path, contents: Data(actual.utf8))
        }
        return text(path)
    }

    /// Runs the body with a library over a temporary directory that contains `files`.
    static func withLibrary(
        _ files: [String: String],
        _ body: (ThemeLibrary, String) throws -> Void
    ) throws {
        let manager = FileManager.default
        let directory =
            manager.temporaryDirectory.path + "/skep-themes-\(UInt64.random(in: 0 ... .max))"
        try manager.createDirectory(atPath: directory, withIntermediateDirectories: true)
        defer { try? manager.removeItem(atPath: directory) }
        for (name, text) in files {
            _ = manager.createFile(atPath: "\(directory)/\(name)", contents: Data(text.utf8))
        }
        try body(ThemeLibrary(directories: [directory]), directory)
    }
}
