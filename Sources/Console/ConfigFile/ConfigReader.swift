import Basics
import Cells
import Console
import EngineClient
import Localization
import NodeCalls
import Theming
import YAMLText

/// Parses a configuration and collects all of its errors.
package struct ConfigReader {
    private let file: String
    /// The valid theme names; empty if they are not known.
    private let themes: [String]
    private var configuration = UserConfiguration()
    private var problems: [ConfigProblem] = []
    /// The line of each key binding, for reporting conflicts between bindings.
    private var bindingLines: [String: Int] = [:]
    private var readOnly = ReadOnlyMentions()

    /// The version of the configuration format; later formats have higher numbers.
    private static let version = "1"
    private static let topKeys = [
        "version", "theme", "read-only", "start", "mouse", "gauges", "hints", "language", "title",
        "bell", "manager-only",
        "notify", "clipboard", "keys", "aliases", "columns", "plugins", "contexts",
    ]
    private static let contextKeys = ["theme", "read-only", "manager-only", "nodes"]
    private static let nodeKeys = ["address", "user", "jump", "context"]
    private static let pluginKeys = ["title", "key", "in", "command", "terminal", "changes"]
    /// Commands that always quit the console, regardless of the configuration.
    private static let exits = ["q", "quit", "exit"]
    package static let languages = Language.allCases.map(\.rawValue)

    /// Parses a configuration, omitting invalid settings.
    ///
    /// - Parameters:
    ///   - bytes: YAML.
    ///   - file: The file name to use in messages.
    ///   - themes: The valid theme names; empty allows any name.
    /// - Returns: The configuration, and its errors sorted by line.
    package static func read(
        bytes: [UInt8],
        file: String,
        themes: [String] = []
    ) -> (configuration: UserConfiguration, problems: [ConfigProblem]) {
        var reader = ConfigReader(file: file, themes: themes)
        reader.read(bytes)
        if !reader.problems.isEmpty { reader.keepLostReadOnlySettings(in: bytes) }
        let ordered = reader.problems.sorted { ($0.line, $0.message) < ($1.line, $1.message) }
        return (reader.configuration, ordered)
    }

    private init(file: String, themes: [String]) {
        self.file = file
        self.themes = themes
    }

    private mutating func read(_ source: [UInt8]) {
        let root: YAMLElement?
        do throws(YAMLError) { root = try YAMLElement.settings(in: source) } catch {
            let isSyntax = error.kind == .syntax || error.kind == .limit
            return report(
                (isSyntax ? "invalid YAML: " : "") + error.problem,
                at: error.location.line
            )
        }
        guard let root, !root.isNull else { return }
        readOnly.sections = (root.members ?? []).map { ($0.key.location.line, nil) }
        for (key, value) in members(of: root, "the configuration", among: Self.topKeys) {
            switch key.name {
            case "version":
                if value.text == Self.version { break }
                report(
                    "unsupported configuration version; this skep supports version "
                        + Self.version,
                    at: key.line
                )
            case "theme": configuration.defaults.theme = theme(value)
            case "read-only": configuration.defaults.isReadOnly = isReadOnly(value, key)
            case "manager-only":
                configuration.defaults.isManagerOnly = isManagerOnly(value, key.name)
            case "start": configuration.start = text(value, key.name)
            case "gauges": configuration.showsGauges = flag(value, key.name)
            case "mouse": configuration.usesMouse = flag(value, key.name)
            case "hints": configuration.showsHints = flag(value, key.name)
            case "language": configuration.language = language(value)
            case "title": configuration.signals.showsTitle = flag(value, key.name) ?? true
            case "bell": configuration.signals.ringsBell = flag(value, key.name) ?? false
            case "notify": configuration.signals.notification = notification(value)
            case "clipboard": configuration.signals.usesClipboard = flag(value, key.name) ?? true
            case "keys": readKeys(value)
            case "aliases": readAliases(value)
            case "columns": readColumns(value)
            case "plugins": readPlugins(value)
            case "contexts": readContexts(value)
            default: break
            }
        }
        findConflicts()
        if let line = problems.first?.line,
            let advice = YAMLWhitespace.advice(for: source, errorLine: line)
        {
            report(advice, at: line)
        }
    }

    // MARK: - Sections

    private mutating func readKeys(_ node: YAMLElement) {
        for (key, value) in members(of: node, "keys", among: Keymap.actionIDs) {
            bindingLines[key.name] = key.line
            configuration.keys[key.name] = keys(value)
        }
    }

    private mutating func readAliases(_ node: YAMLElement) {
        for (key, value) in members(of: node, "aliases", among: nil) {
            guard let line = text(value, key.name) else { continue }
            guard !key.name.isEmpty, !key.name.contains(" ") else {
                report(
                    "invalid alias \"\(key.name)\": the name must be a single word",
                    at: key.line
                )
                continue
            }
            guard !Self.exits.contains(key.name) else {
                report(
                    "alias \"\(key.name)\" would override the quit command; choose another name",
                    at: key.line
                )
                continue
            }
            if let problem = ConsoleModel.problem(ofCommandLine: line) {
                report("alias \"\(key.name)\": \(problem)", at: value.location.line)
            }
            let plain = line.hasPrefix(":") ? String(line.dropFirst()) : line
            configuration.aliases.append(CommandAlias(name: key.name, line: plain))
        }
    }

    private mutating func readColumns(_ node: YAMLElement) {
        for (key, value) in members(of: node, "columns", among: ConsoleModel.tableNouns) {
            let arguments = texts(value, key.name)
            if let problem = ConsoleModel.problem(ofColumns: arguments, in: key.name) {
                report(problem, at: value.location.line)
            } else {
                configuration.columns[key.name] = arguments
            }
        }
    }

    private mutating func readPlugins(_ node: YAMLElement) {
        for (key, value) in members(of: node, "plugins", among: nil) {
            var plugin = Plugin(name: key.name, keys: [], locations: [], command: "")
            for (field, value) in members(of: value, "a plugin", among: Self.pluginKeys) {
                switch field.name {
                case "title": plugin.title = text(value, field.name) ?? key.name
                case "key": plugin.keys = keys(value)
                case "in":
                    plugin.locations = texts(value, field.name).filter { location in
                        known(
                            location,
                            "screen",
                            among: Keymap.pluginScopes,
                            at: value.location.line
                        )
                    }
                case "command": plugin.command = text(value, field.name) ?? ""
                case "terminal": plugin.takesTerminal = flag(value, field.name) ?? false
                case "changes": plugin.changesCluster = flag(value, field.name) ?? false
                default: break
                }
            }
            bindingLines["plugin.\(key.name)"] = key.line
            let missing = [
                ("key", plugin.keys.isEmpty), ("in", plugin.locations.isEmpty),
                ("command", plugin.command.isEmpty),
            ].filter(\.1).map(\.0)
            if missing.isEmpty {
                configuration.plugins.append(plugin)
            } else {
                let message = missing.joined(separator: ", ")
                report("plugin \"\(key.name)\" is missing \(message)", at: key.line)
            }
        }
    }

    private mutating func readContexts(_ node: YAMLElement) {
        for (key, value) in members(of: node, "contexts", among: nil) {
            if value.members != nil { readOnly.sections.append((key.line, key.name)) }
            var settings = UserConfiguration.ContextSettings()
            for (field, value) in members(of: value, "a context", among: Self.contextKeys) {
                switch field.name {
                case "theme": settings.theme = theme(value)
                case "read-only": settings.isReadOnly = isReadOnly(value, field)
                case "manager-only": settings.isManagerOnly = isManagerOnly(value, field.name)
                case "nodes":
                    for (node, value) in members(of: value, "nodes", among: nil) {
                        if node.name == ReadOnlyMentions.key {
                            report(
                                "\"read-only\" belongs to the context, not to nodes",
                                at: node.line
                            )
                        }
                        settings.nodes[node.name] = self.node(value, node.name)
                    }
                default: break
                }
            }
            configuration.contexts[key.name] = settings
        }
    }

    private mutating func isReadOnly(_ value: YAMLElement, _ key: Name) -> Bool? {
        let setting = flag(value, key.name)
        if setting != nil { readOnly.loaded.append(key.line) }
        return setting
    }

    /// An error must not turn a read-only cluster into a writable one.
    private mutating func keepLostReadOnlySettings(in bytes: [UInt8]) {
        // The keys are ASCII, so without its zero bytes, a file in any encoding shows them.
        let source = String(decoding: bytes.filter { $0 != 0 }, as: UTF8.self)
        for context in readOnly.contextsWithLostSetting(in: source) {
            if let context {
                configuration.contexts[context]?.assumeReadOnly()
            } else {
                configuration.defaults.assumeReadOnly()
            }
        }
    }

    /// An invalid value must not allow the logins that the user has tried to prevent.
    private mutating func isManagerOnly(_ value: YAMLElement, _ name: String) -> Bool {
        flag(value, name) ?? true
    }

    /// Parses a node's connection settings: either an address alone or a mapping.
    private mutating func node(_ value: YAMLElement, _ name: String) -> NodeSettings {
        var settings = NodeSettings()
        guard value.members != nil || value.isNull else {
            settings.address = address(value, name)
            return settings
        }
        for (field, value) in members(of: value, "a node", among: Self.nodeKeys) {
            switch field.name {
            case "address": settings.address = address(value, field.name)
            case "user": settings.user = word(value, field.name)
            case "jump": settings.jump = word(value, field.name)
            case "context": settings.context = text(value, field.name)
            default: break
            }
        }
        let others = [settings.address, settings.user, settings.jump].contains { $0 != nil }
        if settings.context != nil, others {
            report(
                "node \"\(name)\": context cannot be combined with address, user or jump",
                at: value.location.line
            )
        }
        if name == NodeSettings.everyNode, settings.address != nil || settings.context != nil {
            report(
                "\"*\" cannot have an address or context: set it for each node by name",
                at: value.location.line
            )
            (settings.address, settings.context) = (nil, nil)
        }
        return settings
    }

    private mutating func address(_ node: YAMLElement, _ name: String) -> String? {
        guard let text = text(node, name) else { return nil }
        do throws(AttachError) {
            if let host = EngineAddress.bareHost(text) {
                _ = try SSHDestination(host: host)
            } else {
                _ = try EngineAddress(text)
            }
            return text
        } catch {
            report("\(error)", at: node.location.line)
            return nil
        }
    }

    /// Parses a single word that `ssh` cannot mistake for an option.
    private mutating func word(_ node: YAMLElement, _ name: String) -> String? {
        guard let text = text(node, name) else { return nil }
        guard !text.isEmpty, !text.hasPrefix("-"), !text.contains(where: \.isWhitespace) else {
            report("invalid \(name) \"\(text)\"", at: node.location.line)
            return nil
        }
        return text
    }

    private mutating func findConflicts() {
        for conflict in configuration.keymap.conflicts {
            let line = bindingLines[conflict.second] ?? bindingLines[conflict.first] ?? 1
            report(
                "key \(conflict.key) is bound to both \(conflict.first) and "
                    + "\(conflict.second) on the \(conflict.screen) screen; bind one of them to "
                    + "another key or to none",
                at: line
            )
            for id in [conflict.first, conflict.second] {
                configuration.keys[id] = nil
                configuration.plugins.removeAll { "plugin.\($0.name)" == id }
            }
        }
    }
}

extension ConfigReader {
    private struct Name {
        let name: String
        let line: Int
    }

    /// Returns the members of a mapping that have valid names, and reports the others.
    private mutating func members(
        of node: YAMLElement,
        _ what: String,
        among names: [String]?
    ) -> [(Name, YAMLElement)] {
        if node.isNull { return [] }
        guard let mapping = node.members else {
            report("\(what) must be a mapping", at: node.location.line)
            return []
        }
        var members: [(Name, YAMLElement)] = []
        for member in mapping {
            let line = member.key.location.line
            guard let name = member.key.text else {
                report("a key must be a single word", at: line)
                continue
            }
            guard names == nil || known(name, "key", among: names ?? [], at: line) else { continue }
            members.append((Name(name: name, line: line), member.value))
        }
        return members
    }

    private mutating func known(
        _ word: String,
        _ what: String,
        among arguments: [String],
        at line: Int
    ) -> Bool {
        guard !arguments.contains(word) else { return true }
        report(
            "unknown \(what) \"\(word)\"",
            at: line,
            // Searching for suggestions is slow, and no one reads this many errors.
            suggestion: problems.count < 100 ? NearestWord.nearest(to: word, among: arguments) : nil
        )
        return false
    }

    private mutating func text(_ node: YAMLElement, _ name: String) -> String? {
        if let text = node.text, !node.isNull { return text }
        report("\"\(name)\" must be a string", at: node.location.line)
        return nil
    }

    /// Parses a string or a list of strings.
    private mutating func texts(_ node: YAMLElement, _ name: String) -> [String] {
        guard node.members == nil else {
            report("\"\(name)\" must be a string or a list of strings", at: node.location.line)
            return []
        }
        guard let items = node.items else { return [text(node, name)].compactMap(\.self) }
        return items.compactMap { text($0, name) }
    }

    private mutating func flag(_ node: YAMLElement, _ name: String) -> Bool? {
        switch node.text?.lowercased() {
        case "true", "yes", "on": return true
        case "false", "no", "off": return false
        default:
            report("\"\(name)\" must be true or false", at: node.location.line)
            return nil
        }
    }

    private mutating func theme(_ node: YAMLElement) -> String? {
        guard let name = text(node, "theme") else { return nil }
        if name.contains("/") || name.hasSuffix(".toml") || themes.isEmpty { return name }
        return known(name, "theme", among: themes, at: node.location.line) ? name : nil
    }

    private mutating func notification(_ node: YAMLElement) -> TerminalSignals.Notification {
        let all = TerminalSignals.Notification.allCases.map(\.rawValue)
        guard let name = text(node, "notify"),
            known(name, "notification method", among: all, at: node.location.line)
        else { return .none }
        return TerminalSignals.Notification(rawValue: name) ?? .none
    }

    private mutating func language(_ node: YAMLElement) -> String? {
        guard let name = text(node, "language") else { return nil }
        let isKnown = known(name, "language", among: Self.languages, at: node.location.line)
        return isKnown ? name : nil
    }

    /// Parses key names.
    ///
    /// `none` or an empty list unbinds the action.
    private mutating func keys(_ node: YAMLElement) -> [Key] {
        let names = node.isNull ? [] : texts(node, "key")
        guard names != ["none"] else { return [] }
        return names.compactMap { name in
            guard let key = Key(named: name) else {
                report(
                    """
                    invalid key \"\(name)\": use a name such as d, D, ^d, enter, space, f5 or \
                    shift-left
                    """,
                    at: node.location.line
                )
                return nil
            }
            return key
        }
    }

    private mutating func report(_ message: String, at line: Int, suggestion: String? = nil) {
        problems.append(
            ConfigProblem(file: file, line: line, message: message, suggestion: suggestion)
        )
    }
}
