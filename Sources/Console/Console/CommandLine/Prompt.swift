import Basics
import ClusterSession
import DockerCommands
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

/// The input line at the bottom of the screen.
struct Prompt: Sendable {
    enum Kind: Hashable, Sendable {
        case command
        /// Filters the table as the user types.
        ///
        /// `before` is the previous filter.
        case filter(before: String)
        /// Searches a log or a text page.
        case search
        /// Filters the log when the user presses Enter.
        ///
        /// `before` is the previous filter.
        case logFilter(before: String)
    }

    let kind: Kind
    var editor: LineEditor
    /// The error to show next to the input.
    var error: String?
    /// The number of steps back in the command history.
    var historyStep = 0
    /// The input from before the user started browsing the history.
    var draft = ""
    /// Pasted text can be anything, so a recording omits the line.
    var hasPastedText = false
    private(set) var candidates: [String] = []
    private var candidateIndex: Int?

    init(_ kind: Kind, text: String) {
        self.kind = kind
        editor = LineEditor(text)
    }

    var symbol: SafeText {
        switch kind {
        case .command: ":"
        case .filter, .search: "/"
        case .logFilter: localized("filter: ").safe
        }
    }

    var isAtEnd: Bool { editor.cursor == editor.text.count }

    /// Whether Tab steps through the candidates of an earlier Tab.
    var isCycling: Bool { candidateIndex != nil && candidates.count > 1 }

    mutating func edited() {
        error = nil
        candidates = []
        candidateIndex = nil
    }

    /// Replaces the word at the cursor with the next completion.
    mutating func complete(_ found: Completion, backwards: Bool) {
        guard !found.candidates.isEmpty || candidateIndex != nil else { return }
        if let index = candidateIndex, candidates.count > 1 {
            let step = backwards ? candidates.count - 1 : 1
            let next = (index + step) % candidates.count
            replaceWord(with: candidates[next])
            candidateIndex = next
            return
        }
        candidates = found.candidates
        let common = Self.commonBeginning(candidates)
        if candidates.count == 1 {
            replaceWord(with: candidates[0] + (found.endsWord ? " " : ""))
            candidates = []
        } else if common.count > found.word.count {
            replaceWord(with: common)
        } else {
            replaceWord(with: candidates[0])
            candidateIndex = 0
        }
    }

    private mutating func replaceWord(with word: String) {
        let head = String(editor.text.prefix(editor.cursor))
        let tail = String(editor.text.dropFirst(editor.cursor))
        // A quoted file name can contain spaces.
        let start = head.indices.last {
            head[$0] == " " && !CommandArguments.hasUnclosedQuote(String(head[..<$0]))
        }
        let kept = start.map { String(head[...$0]) } ?? ""
        editor = LineEditor(kept + word + tail)
    }

    private static func commonBeginning(_ choices: [String]) -> String {
        guard var common = choices.first else { return "" }
        for word in choices.dropFirst() {
            while !word.hasPrefix(common) { common.removeLast() }
        }
        return common
    }
}

/// The completions for a partially typed word.
struct Completion: Sendable {
    let word: String
    let candidates: [String]
    /// Whether a completion finishes the word, so a space can follow.
    var endsWord = true

    /// Whether the word is a file name, whose candidates only the environment knows.
    private(set) var isPath = false
    /// The words of a subcommand up to an option, whose candidates only the shell's parser knows.
    private(set) var shellWords: [String]?

    private static let limit = 200
    private static let common = [
        "services", "nodes", "tasks", "rollout", "logs", "scale", "drain", "promote", "status",
        "why",
    ]

    init(line: String, model: ConsoleModel) {
        let line = line.hasPrefix("skep ") ? String(line.dropFirst("skep ".count)) : line
        if line.hasPrefix("docker ") {
            self = .ofDocker(line, model: model)
            isPath = Self.isPath(CommandArguments.split(line) + (line.hasSuffix(" ") ? [""] : []))
            return
        }
        var choices = CommandArguments.split(line)
        if line.isEmpty || line.hasSuffix(" ") { choices.append("") }
        let word = choices.last ?? ""
        self.word = word
        if choices.count > 1, word.hasPrefix("-") {
            shellWords = Subcommands.shellWords(of: choices)
        }
        if choices.count > 1 {
            choices = CommandRegistry.joiningName(of: choices.dropLast()) + [word]
        }
        let all =
            choices.count <= 1
            ? Self.commands(startingWith: word, model: model)
            : Self.candidates(after: choices, model: model)
                + (choices.count == 2 ? CommandRegistry.words(after: choices[0]) : [])
        let found = Array(all.filter { $0.hasPrefix(word) }.prefix(Self.limit))
        candidates =
            found.isEmpty && choices.count == 1
            ? CommandTerm.matching(word).filter(\.isCommand).map(\.name) : found
        isPath = choices.count > 1 && Self.isPath(choices)
    }

    init(paths: [String], word: String) {
        let safe = paths.filter { $0 == $0.safe.string }
        self.init(
            word: word,
            candidates: safe.map(CommandArguments.quoted),
            endsWord: safe.first?.hasSuffix("/") != true
        )
    }

    /// Offers an alias only if no name matches.
    private static func commands(startingWith word: String, model: ConsoleModel) -> [String] {
        let current =
            CommandRegistry.all.map { $0.words[0] }
            + model.settings.aliases.map(\.name) + Subcommands.withoutScreen
            + [MainView.replicas, .problems].map(\.rawValue)
        let isKnown = current.contains { $0.hasPrefix(word) }
        guard isKnown else { return CommandRegistry.all.flatMap(\.aliases).sorted() }
        return common + Set(current).subtracting(common).sorted()
    }

    private static func isPath(_ typed: [String]) -> Bool {
        guard let word = typed.last, !word.hasPrefix("-") else { return false }
        if ["./", "../", "/", "~/"].contains(where: { word.hasPrefix($0) }) { return true }
        if ["-c", "--compose-file", "-o", "--output", "--env-file"].contains(typed.dropLast().last)
        {
            return true
        }
        guard let kinds = try? CommandRegistry.command(typed[0]).arguments, !kinds.isEmpty else {
            return false
        }
        return kinds[
            min(typed.dropFirst().dropLast().count { !$0.hasPrefix("--") }, kinds.count - 1)
        ] == .file
    }

    private init(word: String, candidates: [String], endsWord: Bool) {
        self.word = word
        self.candidates = candidates
        self.endsWord = endsWord
    }

    private static func ofDocker(_ line: String, model: ConsoleModel) -> Completion {
        let found = DockerCompletion(of: line) { kind, typed in
            let names: [String] =
                switch kind {
                case .node: names(.node, model: model, word: typed)
                case .service: names(.service, model: model, word: typed)
                case .task, .container: names(.task, model: model, word: typed)
                case .stack: names(.stack, model: model, word: typed)
                case .network: names(.network, model: model, word: typed)
                case .config: names(.config, model: model, word: typed)
                case .secret: names(.secret, model: model, word: typed)
                case .volume: names(.volume, model: model, word: typed)
                case .image: names(.image, model: model, word: typed)
                default: []
                }
            return names.map { DockerCompletion.Name($0) }
        }
        return Completion(
            word: found.word,
            candidates: found.candidates.prefix(limit).map(\.text),
            endsWord: found.candidates.first?.isWhole ?? true
        )
    }

    private static func candidates(after typed: [String], model: ConsoleModel) -> [String] {
        // The arguments of `what-if` are themselves a command.
        if typed.count > 2, (try? CommandRegistry.command(typed[0]))?.name == "what-if" {
            let words = CommandRegistry.joiningName(of: typed.dropFirst().dropLast())
            return candidates(after: words + typed.suffix(1), model: model)
        }
        guard let command = try? CommandRegistry.command(typed[0]), !command.arguments.isEmpty
        else {
            return []
        }
        if typed.last?.hasPrefix("-") == true, !command.flags.isEmpty {
            return command.flags.filter { !typed.dropLast().contains($0) }
        }
        let typed = typed.filter { !command.flags.contains($0) }
        let position = min(typed.count - 2, command.arguments.count - 1)
        var argument = command.arguments[position]
        if typed.starts(with: ["fault", "reject"]), position > 1 {
            argument =
                position == 2 ? .arguments(KnownTaskError.all.map(\.name).sorted()) : .service
        }
        if position == 1, argument != .text, ViewCommands.kinds.contains(typed[1]) {
            switch command.arguments[0] {
            case .arguments, .object: argument = kind(typed[1])
            default: break
            }
        }
        return names(argument, model: model, word: typed.last ?? "")
    }

    private static func kind(_ word: String) -> Command.Argument {
        switch word {
        case "node": .node
        case "task": .task
        case "stack": .stack
        case "network": .network
        case "config": .config
        case "secret": .secret
        case "volume": .volume
        case "image": .image
        default: .service
        }
    }

    private static func names(
        _ argument: Command.Argument,
        model: ConsoleModel,
        word: String
    ) -> [String] {
        if case .arguments(let choices) = argument { return choices }
        if argument == .operation { return model.claims.all.map(\.name) }
        if argument == .theme { return model.settings.themeNames }
        if argument == .cluster {
            return ["local", "demo", "default"] + model.settings.contexts
        }
        if argument == .column {
            let columns = model.table?.kind.columns ?? []
            return columns.map { $0.title.string.lowercased() }.flatMap {
                [$0, "+\($0)", "-\($0)"]
            }
        }
        guard let cluster = model.cluster else { return [] }
        let store = cluster.store
        return switch argument {
        case .node: cluster.nodeArguments
        case .service: cluster.serviceOrder.compactMap { store.service($0)?.name }
        case .serviceOrStack, .logSource:
            store.services.flatMap { [$0.name, $0.stack].compactMap(\.self) }.uniqued().sorted()
                + (argument == .logSource ? cluster.nodeArguments : [])
        case .labelled:
            cluster.nodeArguments
                + cluster.serviceOrder.compactMap { store.service($0)?.name }
        case .object:
            ViewCommands.kinds + cluster.serviceOrder.compactMap { store.service($0)?.name }
                + cluster.nodeArguments + cluster.stacks.names
        case .task: tasks(in: cluster)
        case .zone: cluster.snapshot.topology.zones.map(\.name)
        case .linkEnd: ends(in: cluster, after: word)
        case .fault: FaultCommands.verbs + cluster.nodeArguments
        case .endpoint: endpoints(in: cluster)
        case .publishedPort: cluster.store.publishedPorts.map { "\($0.port)" }
        case .stack: cluster.stacks.names
        case .network: store.networks.map(\.name)
        case .config: store.configs.map(\.name)
        case .secret: store.secrets.map(\.name)
        case .volume: cluster.volumes.map { "\($0.name)@\(cluster.nodeName($0.node))" }
        case .image: cluster.usage.images
        case .arguments, .theme, .column, .text, .cluster, .file, .operation: []
        }
    }

    /// Completes the last item in a comma-separated list of zones and nodes.
    private static func ends(in cluster: ClusterState, after word: String) -> [String] {
        let head = word.lastIndex(of: ",").map { String(word[...$0]) } ?? ""
        let zones = cluster.snapshot.topology.zones.map(\.name)
        return (zones + cluster.nodeArguments).map { head + $0 }
    }

    /// Returns `NODE:PORT` for every node and routing mesh port, followed by the service names.
    private static func endpoints(in cluster: ClusterState) -> [String] {
        var ports: [UInt32] = []
        var names: [String] = []
        for service in cluster.serviceOrder.compactMap({ cluster.store.service($0) }) {
            names.append(service.name)
            for port in service.endpoint?.ports ?? [] where port.transport == .tcp {
                if port.publishMode == .ingress { ports.append(port.publishedPort) }
            }
        }
        let nodes = cluster.nodeArguments.prefix(limit)
        return nodes.flatMap { node in ports.map { "\(node):\($0)" } } + names
    }

    private static func tasks(in cluster: ClusterState) -> [String] {
        var names: [String] = []
        for id in cluster.serviceOrder where names.count < limit {
            guard let service = cluster.store.service(id) else { continue }
            for slotKey in cluster.store.slotKeys(of: id) {
                if case .slot(let slot) = slotKey { names.append("\(service.name).\(slot)") }
            }
        }
        return names
    }
}
