import ArgumentParser
import Basics

/// A command line, split at its subcommand, for the forms that users know from docker.
struct TypedCommand {
    private static let engineOptions = ["-H", "--host", "--context"]

    /// The commands of docker that skep runs under another name.
    private static let aliases = [
        ["service", "ls"]: ["services"], ["service", "list"]: ["services"],
        ["service", "ps"]: ["ps"],
        ["node", "ls"]: ["nodes"], ["node", "list"]: ["nodes"],
        ["stack", "ls"]: ["services", "--stacks"], ["stack", "list"]: ["services", "--stacks"],
        ["stack", "ps"]: ["ps"],
    ]

    /// The names of these jobs in docker, kubectl and earlier versions of the console.
    private static let otherNames = [
        "service rollback": "rollback", "stack deploy": "deploy",
        "apply": "deploy", "diff": "plan", "service scale": "scale", "service logs": "logs",
        "service update": "set image", "update": "set image", "canary": "set image --canary",
        "safe-drain": "drain --safe", "node drain": "drain", "node promote": "promote",
        "node demote": "demote", "uncordon": "activate", "netcheck": "network check",
        "ls": "services", "list": "services", "get": "services", "stack services": "services",
        "get nodes": "nodes", "get node": "nodes", "get no": "nodes", "describe node": "nodes",
        "node inspect": "nodes",
        "get pods": "ps", "get pod": "ps", "get po": "ps", "get tasks": "ps", "tasks": "ps",
        "node ps": "ps",
        "get stacks": "stack ls", "stacks": "stack ls", "get events": "events",
        "describe": "why", "inspect": "why", "service inspect": "why", "service restart": "restart",
        "node update": "drain", "node label": "label", "info": "status", "cluster-info": "status",
        "up": "deploy", "compose up": "deploy", "create": "deploy", "service create": "deploy",
        "edit": "set", "patch": "set", "system prune": "prune", "image prune": "prune",
        "version": "--version",
        "stats": "top", "ops": "operations", "checks": "status --checks",
    ]

    /// The jobs that have no subcommand, with the docker commands that do them.
    private static let dockerCommands = [
        "rm": "service rm", "delete": "service rm", "service rm": "service rm",
        "stack rm": "stack rm", "node rm": "node rm",
        "delete node": "node rm", "cordon": "node update --availability pause",
        "run": "service create",
        "network ls": "network ls", "volume ls": "volume ls", "config ls": "config ls",
        "secret": "secret",
        "get secrets": "secret ls", "get configmaps": "config ls", "swarm": "swarm",
        "login": "login", "context": "context",
    ]

    /// The options before the subcommand that select an engine.
    private var engine: [String] = []
    private var path: [String] = []
    private var command: any ParsableCommand.Type = Skep.self
    private var rest: ArraySlice<String>
    private var leading: [String] = []

    init(_ arguments: [String]) {
        rest = arguments[...]
        while let word = rest.first {
            if Self.engineOptions.contains(word), rest.count > 1 {
                engine += rest.prefix(2)
                rest = rest.dropFirst(2)
            } else if Self.engineOptions.contains(where: { word.hasPrefix($0 + "=") }) {
                engine.append(rest.removeFirst())
            } else if word == "--read-only" {
                leading.append(rest.removeFirst())
            } else {
                break
            }
        }
        rest = Self.expandingAlias(Array(rest))[...]
        while let word = rest.first,
            let child = command.configuration.subcommands.first(where: {
                $0._commandName == word || $0.configuration.aliases.contains(word)
            })
        {
            path.append(rest.removeFirst())
            command = child
        }
    }

    private static func expandingAlias(_ words: [String]) -> [String] {
        let name = Array(words.prefix(2))
        let arguments = words.dropFirst(2)
        let unwatched = arguments.filter { !["--watch", "--watch=true", "-w"].contains($0) }
        if name == ["rollout", "status"], unwatched.count < arguments.count {
            return ["wait"] + unwatched
        }
        return (aliases[name] ?? name) + arguments
    }

    /// Turns `web 5`, as the console's prompt takes it, into `web=5`.
    private static func joiningAssignment(_ words: [String]) -> [String] {
        func isBare(_ word: String) -> Bool { !word.hasPrefix("-") && !word.contains("=") }
        // An earlier pair can start with the value of an option.
        guard
            let index = words.indices.dropLast().last(where: {
                isBare(words[$0]) && isBare(words[$0 + 1])
            })
        else { return words }
        var joined = words
        joined[index...index + 1] = ["\(words[index])=\(words[index + 1])"]
        return joined
    }

    /// The arguments with the engine's options after the subcommand, where the parser expects them.
    var arguments: [String] {
        let opensConsole = path.isEmpty && !engine.isEmpty && unknownWord == nil
        var rest = Array(rest)
        if [["scale"], ["set", "image"]].contains(path) { rest = Self.joiningAssignment(rest) }
        // The parser drops the first --, and the second one shows where the nodes end.
        if command == MaintenanceCommand.self, let index = rest.firstIndex(of: "--") {
            rest.insert("--", at: index)
        }
        return (opensConsole ? ["attach"] : path) + leading + engine + rest
    }

    /// The word in the place of a subcommand, if there is no such subcommand.
    private var unknownWord: String? {
        guard let word = rest.first, !word.hasPrefix("-"), word != "help",
            !command.configuration.subcommands.isEmpty
        else { return nil }
        return word
    }

    /// The error for an unknown subcommand, with the one that the user probably meant.
    var unknownCommand: ValidationError? {
        guard let word = unknownWord else { return nil }
        let message = "unknown command: \((["skep"] + path + [word]).joined(separator: " "))"
        if let docker = entry(in: Self.dockerCommands) {
            return ValidationError("\(message). Did you mean `docker \(docker)`?")
        }
        return ValidationError(
            suggestion(for: word).map { "\(message). Did you mean `skep \($0)`?" } ?? message
        )
    }

    private func entry(in table: [String: String]) -> String? {
        [2, 1].compactMap { table[(path + rest).prefix($0).joined(separator: " ")] }.first
    }

    private func suggestion(for word: String) -> String? {
        if let name = entry(in: Self.otherNames) ?? Self.otherNames[word] { return name }
        let siblings = command.configuration.subcommands.map { $0._commandName }
        let elsewhere = Skep.configuration.subcommands.flatMap { group in
            ([[]] + group.configuration.subcommands.map { [$0._commandName] }).map {
                [group._commandName] + $0
            }
        }
        let found =
            elsewhere.first { $0.last == word }
            ?? NearestWord.nearest(to: word, among: siblings).map { path + [$0] }
        return found?.joined(separator: " ")
    }
}
