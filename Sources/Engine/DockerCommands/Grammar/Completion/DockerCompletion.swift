/// The completions for the last word of a docker command line.
package struct DockerCompletion: Hashable, Sendable {
    package struct Candidate: Hashable, Sendable {
        /// The replacement for all text after the line's last space.
        package let text: String
        package let summary: String
        /// Whether the word is complete; for example, `name=` still needs a value.
        package let isWhole: Bool
    }

    /// The name of an object in the cluster, with a short description.
    package struct Name: Hashable, Sendable {
        package let text: String
        package let summary: String

        package init(_ text: String, summary: String = "") {
            self.text = text
            self.summary = summary
        }
    }

    /// The current text after the line's last space.
    package let word: String
    package private(set) var candidates: [Candidate] = []

    /// Computes the completions for a line.
    ///
    /// - Parameters:
    ///   - line: The text typed so far, up to the cursor.
    ///   - names: Returns the names of one kind. For files, the typed prefix selects the directory.
    package init(of line: String, names: @escaping (NameKind, _ typed: String) -> [Name]) {
        word = String(line[(line.lastIndex(of: " ").map(line.index(after:)) ?? line.startIndex)...])
        let half = PartialCommandLine(line)
        guard !half.isQuoted, word.hasSuffix(half.typed) else { return }
        var finder = CandidateFinder(half, names: names)
        finder.find()
        let head = word.dropLast(half.typed.count)
        candidates = finder.found.filter { $0.text.hasPrefix(half.typed) }.map {
            Candidate(text: head + $0.text, summary: $0.summary, isWhole: $0.isWhole)
        }
    }
}

private struct CandidateFinder {
    typealias Candidate = DockerCompletion.Candidate

    private let half: PartialCommandLine
    private let names: (NameKind, String) -> [DockerCompletion.Name]
    private let table = CommandTable.docker
    /// The completions found so far.
    ///
    /// The caller removes those that do not start with the typed word.
    private(set) var found: [Candidate] = []

    init(_ half: PartialCommandLine, names: @escaping (NameKind, String) -> [DockerCompletion.Name])
    {
        self.half = half
        self.names = names
    }

    mutating func find() {
        if half.isFile {
            add(WordChoice(choices: [.name(.file)]), after: "", typed: half.typed)
            return
        }
        guard let program = half.arguments.first else {
            add("docker", "Run a docker command on the current cluster")
            return
        }
        guard program == "docker" else { return }
        var rest = half.arguments.dropFirst()
        var path: [String] = []
        while let word = rest.popFirst() {
            path.append(word)
            guard let command = table.command(path) else { return }
            if !command.isGroup {
                find(in: command, after: rest)
                return
            }
        }
        for member in table.members(of: path) { add(member.name, member.command.summary) }
    }

    private mutating func add(_ text: String, _ summary: String, isWhole: Bool = true) {
        found.append(Candidate(text: text, summary: summary, isWhole: isWhole))
    }

    private mutating func find(in command: DockerCommand, after arguments: ArraySlice<String>) {
        var reader = FlagReader(arguments, of: command)
        let typed = half.typed
        do {
            try reader.read()
        } catch {
            // Complete the value if the last word is a flag that needs a value. Any other error has
            // no completions.
            switch error {
            case .noValue(let word): command.flag(word.dropFirst(2)).map { add($0, typed: typed) }
            case .noValueForLetter(let letter, _):
                command.flag(letter: letter).map { add($0, typed: typed) }
            default: break
            }
            return
        }
        if typed.hasPrefix("-"), !reader.areFlagsOver {
            if let separator = typed.firstIndex(of: "=") {
                let flag = command.flag(typed[..<separator].dropFirst(2))
                let value = typed[typed.index(after: separator)...]
                flag.map { add($0, after: String(typed[...separator]), typed: String(value)) }
            } else {
                addFlags(of: command, besides: reader.flags)
            }
            return
        }
        let locations = command.arguments
        let position = reader.arguments.count
        let location =
            position < locations.count
            ? locations[position] : locations.last.flatMap { $0.isRepeated ? $0 : nil }
        for choice in location?.choices ?? [] { add(choice, after: "", typed: typed) }
        found.removeAll { reader.arguments.contains($0.text) }
        if found.isEmpty, typed.isEmpty, !reader.areFlagsOver {
            addFlags(of: command, besides: reader.flags)
        }
    }

    private mutating func addFlags(of command: DockerCommand, besides typed: [String: [String]]) {
        for flag in command.flags
        where !flag.isHidden && (flag.kind.isRepeated || typed[flag.name] == nil) {
            add("--\(flag.name)", flag.summary)
        }
    }

    /// Adds a flag's values, completing the last item of a comma-separated list.
    private mutating func add(_ flag: DockerFlag, after head: String = "", typed: String) {
        let comma = flag.kind.isParted ? typed.lastIndex(of: ",") : nil
        let last = comma.map { typed[typed.index(after: $0)...] } ?? typed[...]
        let head = head + typed.dropLast(last.count)
        if flag.kind == .toggle {
            for word in ["true", "false"] { add(head + word, "") }
        }
        for choice in flag.choices {
            add(choice, after: head, typed: String(last), standard: flag.standard)
        }
    }

    private mutating func add(
        _ choice: WordChoice,
        after head: String,
        typed: String,
        standard: String? = nil
    ) {
        guard typed.hasPrefix(choice.key), !choice.choices.isEmpty else {
            add(head + choice.key, "", isWhole: false)
            return
        }
        let head = head + choice.key
        for word in choice.choices {
            switch word {
            case .word(let word): add(head + word, word == standard ? "default" : "")
            case .name(let kind):
                for name in names(kind, String(typed.dropFirst(choice.key.count))) {
                    let text = head + name.text + choice.ending
                    add(text, name.summary, isWhole: choice.ending.isEmpty)
                }
            }
        }
    }
}
