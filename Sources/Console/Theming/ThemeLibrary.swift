import Basics
import Cells
import FoundationEssentials
import POSIX
import Synchronization

/// Finds themes by name, searching directories first and then the built-in themes.
package struct ThemeLibrary: Sendable {
    /// The directories to search, in order.
    package let directories: [String]

    package init(directories: [String] = []) {
        self.directories = directories
    }

    /// Returns the default directories: the user's themes, installed themes, then themes next to
    /// the executable.
    ///
    /// `executable` is the directory of the running program, if known. The environment variables
    /// used are `XDG_CONFIG_HOME`, `XDG_DATA_HOME` and `HOME`.
    package static func usualDirectories(
        executable: String?,
        environment: [String: String]
    ) -> [String] {
        let home = environment["HOME"]
        let set: (String) -> String? = { name in
            environment[name].flatMap { $0.hasPrefix("/") ? $0 : nil }
        }
        let config = set("XDG_CONFIG_HOME") ?? home.map { $0 + "/.config" }
        let data = set("XDG_DATA_HOME") ?? home.map { $0 + "/.local/share" }
        var directories = [config, data].compactMap { $0.map { $0 + "/skep/themes" } }
        if let executable {
            directories += [executable + "/../share/skep/themes", executable + "/themes"]
        }
        return directories
    }

    /// The names of all available themes, sorted.
    package var names: [String] {
        var names = Set(BuiltInThemes.all.map(\.name))
        for directory in directories {
            let files = (try? FileManager.default.contentsOfDirectory(atPath: directory)) ?? []
            for file in files where file.hasSuffix(".toml") && file != "TEMPLATE.toml" {
                names.insert(String(file.dropLast(".toml".count)))
            }
        }
        return names.sorted()
    }

    /// Loads the named theme and applies its inheritance.
    ///
    /// A name that contains a slash or ends in `.toml` is treated as a file path.
    package func theme(named name: String) throws(ThemeError) -> Theme {
        try resolve(source(named: name), visited: [Self.plainName(name)])
    }

    /// Loads a theme from text, using `file` in error messages.
    package func theme(text: String, file: String) throws(ThemeError) -> Theme {
        let name = Self.plainName(file)
        return try resolve(ThemeFile(text, file: file), visited: [name])
    }

    /// Returns every path where the theme or one of its bases could be found.
    ///
    /// Watching these paths detects every change, including a new file that shadows another.
    package func locations(ofThemeNamed name: String) -> [String] {
        var locations: [String] = []
        var next: String? = name
        var names: Set<String> = []
        while let desired = next, names.insert(desired).inserted {
            locations += paths(ofThemeNamed: desired)
            next = (try? source(named: desired))?.base
        }
        return locations
    }

    /// Returns all problems in a theme, from syntax to contrast; empty for a valid theme.
    package func problems(ofThemeNamed name: String) -> [ThemeProblem] {
        do throws(ThemeError) {
            let file = try source(named: name)
            let theme = try resolve(file, visited: [Self.plainName(name)])
            return ThemeCheck.problems(of: theme, file: file.file, lines: file.slotLines)
        } catch {
            return error.problems
        }
    }

    /// Returns the bare theme name, which is `nord` for both `themes/nord.toml` and `nord`.
    private static func plainName(_ name: String) -> String {
        let last = name.split(separator: "/").last.map { String($0) } ?? name
        return last.hasSuffix(".toml") ? String(last.dropLast(".toml".count)) : last
    }
}

extension ThemeLibrary {
    private func source(named name: String) throws(ThemeError) -> ThemeFile {
        for path in paths(ofThemeNamed: name) where FileManager.default.fileExists(atPath: path) {
            return ThemeFile(try text(ofFile: path), file: path)
        }
        if let builtIn = BuiltInThemes.all.first(where: { $0.name == name }) {
            return Self.parsed(builtIn)
        }
        throw ThemeError(problems: [unknownTheme(name, file: "themes", line: nil)])
    }

    /// Returns the candidate paths of a theme's file, in search order.
    private func paths(ofThemeNamed name: String) -> [String] {
        let isPath = name.contains("/") || name.hasSuffix(".toml")
        return isPath ? [name] : directories.map { "\($0)/\(name).toml" }
    }

    /// A cache of the parsed built-in themes, because the parser never frees its memory.
    private static let known = Mutex<[String: ThemeFile]>([:])

    private static func parsed(_ theme: (name: String, text: String)) -> ThemeFile {
        known.withLock { known in
            if let file = known[theme.name] { return file }
            let file = ThemeFile(theme.text, file: "built-in \(theme.name).toml")
            known[theme.name] = file
            return file
        }
    }

    /// The size limit of a theme file in bytes, about 100 times the size of a bundled theme.
    private static let sizeLimit = 262_144

    private func text(ofFile path: String) throws(ThemeError) -> String {
        let bytes: [UInt8]
        do { bytes = try InputFile.read(path, limit: Self.sizeLimit) } catch {
            let problem = ThemeProblem(file: path, reason: .unreadable(error.reason))
            throw ThemeError(problems: [problem])
        }
        do throws(TextFile.EncodingError) { return try TextFile.text(of: bytes) } catch {
            let problem = ThemeProblem(
                file: path,
                line: error.line,
                reason: .unreadable("\(error)")
            )
            throw ThemeError(problems: [problem])
        }
    }

    private func unknownTheme(_ name: String, file: String, line: Int?) -> ThemeProblem {
        ThemeProblem(
            file: file,
            line: line,
            reason: .unknownTheme(name),
            suggestion: NearestWord.nearest(to: name, among: names)
        )
    }

    /// Merges a chain of theme files, with each derived theme overriding its base.
    private func resolve(
        _ file: ThemeFile,
        visited: [String]
    ) throws(ThemeError) -> Theme {
        let chain = try chain(from: file, visited: visited)
        var styles: [StyleRole: SlotStyle] = [:]
        for file in chain.reversed() {
            for slot in StyleRole.allCases {
                styles[slot] = file.style(of: slot).over(styles[slot] ?? SlotStyle())
            }
        }
        let missing = StyleRole.allCases.filter { styles[$0] == SlotStyle() }
        guard missing.isEmpty else {
            throw ThemeError(
                problems: missing.map { ThemeProblem(file: file.file, reason: .missingSlot($0)) }
            )
        }
        return Theme(
            name: file.name ?? visited.first ?? file.file,
            kind: chain.lazy.compactMap(\.kind).first ?? .dark,
            credit: file.credit ?? "",
            styles: styles
        )
    }

    /// Returns a file followed by all of its bases, nearest first.
    private func chain(
        from file: ThemeFile,
        visited: [String]
    ) throws(ThemeError) -> [ThemeFile] {
        guard file.problems.isEmpty else { throw ThemeError(problems: file.problems) }
        guard let base = file.base else { return [file] }
        guard !visited.contains(base) else {
            let problem = ThemeProblem(
                file: file.file,
                line: file.baseLine,
                reason: .inheritanceCycle(visited + [base])
            )
            throw ThemeError(problems: [problem])
        }
        let parent: ThemeFile
        do throws(ThemeError) {
            parent = try source(named: base)
        } catch {
            if case .unreadable? = error.problems.first?.reason { throw error }
            let problem = unknownTheme(base, file: file.file, line: file.baseLine)
            throw ThemeError(problems: [problem])
        }
        return [file] + (try chain(from: parent, visited: visited + [base]))
    }
}
