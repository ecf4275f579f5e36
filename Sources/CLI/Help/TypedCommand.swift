import Reports
import ArgumentParser
import Basics

/// A command line, split at its subcommand, for the forms that users know from docker.
struct TypedCommand {
    private static let engineOptions = ["-H", "--host", "--context"]

    /// The words that a shell reads differently from the console's prompt.
    private static let shellWords = [
        "version": "skep --version", "login": "docker login", "context": "docker context",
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
        rest = DockerSpelling.resolved(Array(rest))[...]
        while let word = rest.first,
            let child = command.configuration.subcommands.first(where: {
                $0._commandName == word || $0.configuration.aliases.contains(word)
            })
        {
            path.append(rest.removeFirst())
            command = child
        }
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

    /// The options that complete the last word, except those that select a cluster, which a console has.
    var optionsAtPrompt: [String] {
        let groups = (try? CommandReference(command))?.optionGroups ?? []
        let options = groups.filter { $0.title != CommandReference.clusterOptions }.flatMap(
            \.options
        )
        return options.flatMap(\.flags).filter { $0.hasPrefix(rest.last ?? "") }.sorted()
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
            suggestion(for: word).map { "\(message). Did you mean `\($0)`?" } ?? message
        )
    }

    private func suggestion(for word: String) -> String? {
        if let command = Self.shellWords[word] { return command }
        let phrase = (path + rest).prefix(2).joined(separator: " ")
        let terms = CommandTerm.matching(phrase) + CommandTerm.matching(word)
        if let command = terms.compactMap(\.shell).first { return command }
        let siblings = command.configuration.subcommands.map { $0._commandName }
        let elsewhere = Skep.configuration.subcommands.flatMap { group in
            ([[]] + group.configuration.subcommands.map { [$0._commandName] }).map {
                [group._commandName] + $0
            }
        }
        let found =
            elsewhere.first { $0.last == word }
            ?? NearestWord.nearest(to: word, among: siblings).map { path + [$0] }
        return found.map { (["skep"] + $0).joined(separator: " ") }
    }
}
