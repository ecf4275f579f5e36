/// The supported docker commands, parsed from their text definitions.
struct CommandTable: Sendable {
    static let docker = CommandTable(CommandText.all)

    /// The commands in definition order.
    private(set) var commands: [DockerCommand] = []
    private var indexOfPath: [[String]: Int] = [:]
    /// The Docker commands that skep does not support, by group.
    private(set) var elsewhere: [[String]: [String]] = [:]

    init(_ texts: [String]) {
        var reader = CommandTextReader()
        for text in texts { reader.read(text) }
        commands = reader.commands
        for (index, command) in commands.enumerated() {
            for name in command.names { indexOfPath[name] = index }
        }
        for line in CommandText.elsewhere.split(separator: "\n") {
            let fields = line.split(separator: " ").map(String.init)
            elsewhere[fields[0] == "docker" ? [] : [fields[0]]] = Array(fields.dropFirst(2))
        }
    }

    /// Returns the command for a path, accepting any of its aliases.
    func command(_ path: [String]) -> DockerCommand? { indexOfPath[path].map { commands[$0] } }

    /// Returns the path as Docker prints it in messages.
    ///
    /// An alias in the last word is resolved, but the group is unchanged.
    func written(_ path: [String]) -> [String] {
        guard let command = command(path), let last = path.last else { return path }
        return command.aliases.contains(last) && path.count == command.path.count
            ? command.path : path
    }

    /// Returns the commands of a group, sorted by name; `[]` is docker itself.
    func members(of group: [String]) -> [(name: String, command: DockerCommand)] {
        commands.flatMap { command in
            command.paths.filter { $0.count == group.count + 1 && $0.starts(with: group) }
                .map { (name: $0[group.count], command: command) }
        }
        .sorted { $0.name < $1.name }
    }
}

/// Parses the command definitions line by line.
private struct CommandTextReader {
    private(set) var commands: [DockerCommand] = []
    private let shared = CommandText.shared.mapValues { $0.split(separator: "\n").map(Self.flag) }

    mutating func read(_ text: String) {
        var head: Substring?
        var flags: [DockerFlag] = []
        for line in text.split(separator: "\n") {
            if !line.hasPrefix(" ") {
                if let head { add(head, flags) }
                head = line
                flags = []
            } else if line.hasPrefix("  @") {
                let fields = line.split(separator: " ")
                let more = shared[String(fields[0])] ?? []
                // A second word, as in `@service without defaults`, drops the flags' default
                // values.
                flags += fields.count > 1 ? more.map(\.withoutStandard) : more
            } else {
                flags.append(Self.flag(line))
            }
        }
        if let head { add(head, flags) }
    }

    private mutating func add(_ head: Substring, _ flags: [DockerFlag]) {
        let parts = Self.columns(head, 3)
        let names = Self.columns(parts[0], 9, separator: ", ").map { name in
            name.split(separator: " ").map { $0.split(separator: "/").map(String.init) }
        }
        let path = names[0].map { $0[0] }
        let usage = parts[1]
        let fields = usage == "COMMAND" ? [] : usage.split(separator: " ")
        commands.append(
            DockerCommand(
                paths: names.map { $0.map { $0[0] } },
                aliases: Array(names[0].last?.dropFirst() ?? []),
                usage: String(usage),
                summary: String(parts[2]),
                flags: flags.sorted { $0.name < $1.name },
                arguments: fields.filter { $0 != "[OPTIONS]" }
                    .map { DockerArgument($0, isNew: path.last == "create") }
            )
        )
    }

    private static func flag(_ line: Substring) -> DockerFlag {
        let parts = columns(line, 2)
        var fields = parts[0].split(separator: " ")
        var letter: Character?
        if let first = fields.first, !first.hasPrefix("--") {
            letter = first.last
            fields.removeFirst()
        }
        let choices =
            fields.dropFirst(2).first { $0.hasPrefix("{") }?.dropFirst().dropLast()
            .split(separator: "|") ?? []
        let standard = fields.dropFirst(2).first { $0.hasPrefix("=") }
        return DockerFlag(
            name: String(fields[0].dropFirst(2)),
            letter: letter,
            kind: DockerFlag.Kind(rawValue: String(fields[1])) ?? .string,
            choices: choices.filter { $0 != "..." }.map { WordChoice($0) },
            isOpen: choices.last == "...",
            standard: standard.map { String($0.dropFirst()) },
            summary: parts.count > 1 ? String(parts[1]) : ""
        )
    }

    /// Splits a line at ` : `, leaving the remainder in the last piece.
    private static func columns(
        _ line: Substring,
        _ count: Int,
        separator: String = " : "
    ) -> [Substring] {
        var rest = line
        var pieces: [Substring] = []
        while pieces.count < count - 1, let cut = rest.firstRange(of: separator) {
            pieces.append(rest[..<cut.lowerBound])
            rest = rest[cut.upperBound...]
        }
        return pieces + [rest]
    }
}
