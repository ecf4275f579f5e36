import ArgumentParser
import FoundationEssentials

/// A command's documentation, from which both `--help` and the man pages are generated.
///
/// It is decoded from ArgumentParser's JSON help dump.
struct CommandReference: Decodable {
    struct Argument: Decodable, Equatable {
        struct Name: Decodable, Equatable {
            let kind: String
            let name: String

            var text: String { (kind == "long" ? "--" : "-") + name }
        }

        /// The single key is `list`, `file`, `directory` or `custom`.
        let completionKind: [String: [String: [String]]]?
        let kind: String
        let isOptional: Bool
        let isRepeating: Bool
        let valueName: String?
        let discussion: String?
        private let names: [Name]?
        private let abstract: String?
        private let defaultValue: String?
        private let allValues: [String]?
        fileprivate let shouldDisplay: Bool

        /// The option's flags, with the short flag first.
        var flags: [String] { (names ?? []).map(\.text).sorted { $0.count < $1.count } }

        /// The option's help text, followed by its allowed values and its default.
        var summary: String {
            var notes: [String] = []
            if kind != "flag", let allValues, !allValues.isEmpty {
                notes.append("values: " + allValues.joined(separator: ", "))
            }
            if let defaultValue, !defaultValue.isEmpty { notes.append("default: \(defaultValue)") }
            return (abstract ?? "") + (notes.isEmpty ? "" : " (\(notes.joined(separator: "; ")))")
        }

        fileprivate func isSameOption(as other: Argument) -> Bool {
            names == other.names && abstract == other.abstract
        }
    }

    private struct Dump: Decodable { let command: CommandReference }

    let commandName: String
    let aliases: [String]?
    let abstract: String?
    private let discussion: String?
    private let superCommands: [String]?
    private let subcommands: [CommandReference]?
    private let arguments: [Argument]?

    init(_ type: any ParsableArguments.Type = Skep.self) throws {
        self = try JSONDecoder().decode(Dump.self, from: Data(type._dumpHelp().utf8)).command
    }

    var path: [String] { (superCommands ?? []) + [commandName] }
    var children: [CommandReference] { (subcommands ?? []).filter { $0.commandName != "help" } }
    var withDescendants: [CommandReference] { [self] + children.flatMap(\.withDescendants) }
    var positionals: [Argument] { visibleArguments.filter { $0.kind == "positional" } }

    var paragraphs: [String] { Array(discussionLines.prefix { $0 != "Examples:" }) }
    var examples: [String] { Array(discussionLines.drop { $0 != "Examples:" }.dropFirst()) }

    /// Returns the subcommand with this name or alias.
    func child(named name: String) -> CommandReference? {
        children.first { $0.commandName == name || $0.aliases?.contains(name) == true }
    }

    /// The subcommands under their headings.
    ///
    /// Only the root command has more than one heading.
    var commandGroups: [(title: String, commands: [CommandReference])] {
        guard path.count == 1 else { return children.isEmpty ? [] : [("Commands", children)] }
        return Skep.configuration.groupedSubcommands.map { group in
            (
                "\(group.name) commands",
                group.subcommands.compactMap { child(named: $0._commandName) }
            )
        }
    }

    /// The command's own options, followed by the groups that it shares with other commands.
    var optionGroups: [(title: String, options: [Argument])] {
        var own = visibleArguments.filter { $0.kind != "positional" }
        var shared: [(title: String, options: [Argument])] = []
        for (title, members) in Self.sharedOptions {
            let options = own.filter { option in members.contains { $0.isSameOption(as: option) } }
            own.removeAll(where: options.contains)
            shared.append((title, options))
        }
        return ([("Options", own)] + shared).filter { !$0.options.isEmpty }
    }

    private var discussionLines: [String] {
        (discussion ?? "").split(separator: "\n").map { "\($0)" }
    }

    private var visibleArguments: [Argument] {
        let hidden = inapplicableOptions
        return (arguments ?? []).filter { $0.shouldDisplay && hidden.isDisjoint(with: $0.flags) }
    }

    /// Options that the command rejects or ignores.
    ///
    /// The command must still declare these options, because they are in a group that the root
    /// command parses.
    var inapplicableOptions: Set<String> {
        let server: Set = ["--node", "--listen-all", "--publish"]
        let tls: Set = ["--tlsverify", "--tlscacert", "--tlscert", "--tlskey"]
        let common: Set<String> = path.count == 1 ? [] : ["--version"]
        switch path.dropFirst().joined(separator: " ") {
        case "", "demo", "serve": return common
        case "learn": return common.union(["--state"])
        case "local": return common.union(["--speed"])
        case "local down":
            return common.union(server).union(tls)
                .union([
                    "--speed", "--seed", "--listen", "--theme", "--plain", "--no-mouse", "--at",
                ])
        case "status", "why", "what-if", "events", "history", "top", "watch", "plan", "access",
            "replay",
            "rollout history":
            return common.union(["--seed", "--read-only"])
        default: return common.union(["--seed"])
        }
    }

    static let clusterOptions = "Cluster options"

    private static let sharedOptions: [(title: String, options: [Argument])] = {
        let groups: [(String, any ParsableArguments.Type)] = [
            ("Output options", OutputOptions.self), (clusterOptions, TargetOptions.self),
            ("Console options", ViewOptions.self), ("Engine API options", ServeOptions.self),
        ]
        return groups.map { title, type in
            let options = (try? CommandReference(type))?.arguments ?? []
            return (title, options.filter { !$0.flags.contains("--help") })
        }
    }()
}
