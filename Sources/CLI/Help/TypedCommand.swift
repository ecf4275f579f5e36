import ArgumentParser
import Basics

/// A command line, split at its subcommand, for the forms that users know from docker.
struct TypedCommand {
    private static let engineOptions = ["-H", "--host", "--context"]

    /// The names of these jobs in docker, kubectl and earlier versions of the console.
    private static let otherNames = [
        "service rollback": "rollback", "stack deploy": "deploy",
        "apply": "deploy", "diff": "plan", "service scale": "scale", "service logs": "logs",
        "service update": "set image", "update": "set image", "canary": "set image --canary",
        "safe-drain": "drain --safe", "node drain": "drain", "node promote": "promote",
        "node demote": "demote", "uncordon": "activate", "netcheck": "network check",
        "ls": "services", "service ls": "services", "node ls": "nodes", "service ps": "ps",
        "stack ps": "ps",
        "stats": "top", "ops": "operations", "checks": "status --checks",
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
        while let word = rest.first,
            let child = command.configuration.subcommands.first(where: {
                $0._commandName == word || $0.configuration.aliases.contains(word)
            })
        {
            path.append(rest.removeFirst())
            command = child
        }
    }

    /// The arguments with the engine's options after the subcommand, where the parser expects them.
    var arguments: [String] {
        let opensConsole = path.isEmpty && !engine.isEmpty && unknownWord == nil
        var rest = rest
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
        return ValidationError(
            suggestion(for: word).map { "\(message). Did you mean `skep \($0)`?" } ?? message
        )
    }

    private func suggestion(for word: String) -> String? {
        let typed = path + rest
        let known = [2, 1].compactMap { Self.otherNames[typed.prefix($0).joined(separator: " ")] }
        if let name = known.first ?? Self.otherNames[word] { return name }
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
