import ArgumentParser
import Grammar
import Synchronization

/// Completes the last word of a command line, for `skep __complete WORD…`.
struct ShellCompletion {
    private let words: [String]
    private var command: CommandReference
    /// The option whose value comes next.
    private var option: CommandReference.Argument?
    private var position = 0

    init(_ words: [String]) throws {
        self.words = words
        command = try CommandReference()
        for word in words.dropLast() {
            if option != nil {
                option = nil
            } else if word.hasPrefix("-") {
                option = valueOption(named: word)
            } else if position == 0, let child = command.child(named: word) {
                command = child
            } else {
                position += 1
            }
        }
    }

    /// Each line has a candidate, and may have a tab and a description.
    ///
    /// `:file` asks for file names.
    func lines() async -> [String] {
        let word = words.last ?? ""
        if words.dropLast().contains("--") { return [":file"] }
        if let option { return await values(of: option, startingWith: word) }
        if let equals = word.firstIndex(of: "="),
            let option = valueOption(named: String(word[..<equals]))
        {
            let values = await values(of: option, startingWith: String(word[equals...].dropFirst()))
            return values.map { $0.hasPrefix(":") ? $0 : word[...equals] + $0 }
        }
        let options = command.optionGroups.flatMap(\.options).flatMap { option in
            option.flags.map { "\($0)\t\(option.summary)" }
        }
        let described =
            word.hasPrefix("-")
            ? options : command.children.map { "\($0.commandName)\t\($0.abstract ?? "")" }
        guard described.isEmpty else { return described.filter { $0.hasPrefix(word) } }
        guard
            let argument = command.positionals.dropFirst(position).first
                ?? command.positionals.last(where: \.isRepeating)
        else { return [] }
        return await values(of: argument, startingWith: word)
    }

    /// The options that select an engine can precede any subcommand.
    private var owner: CommandReference { command.child(named: "status") ?? command }

    private func valueOption(named flag: String) -> CommandReference.Argument? {
        (command.optionGroups + owner.optionGroups).flatMap(\.options).first {
            $0.kind == "option" && $0.flags.contains(flag)
        }
    }

    private func values(of argument: CommandReference.Argument, startingWith prefix: String) async
        -> [String]
    {
        guard let (kind, details) = argument.completionKind?.first else { return [] }
        if kind == "list" { return (details["values"] ?? []).filter { $0.hasPrefix(prefix) } }
        guard kind == "custom" else { return [":" + kind] }
        let path = (argument.flags.contains("--context") ? owner : command).path.dropFirst()
        let name =
            argument.flags.last ?? "positional@\(command.positionals.firstIndex(of: argument) ?? 0)"
        let line = ["skep"] + words.dropLast() + [prefix]
        do {
            // ArgumentParser throws the result of an argument's own completion.
            let request = ["--", name, "\(line.count - 1)", "\(prefix.count)"]
            _ = try Skep.parseAsRoot(["---completion"] + path + request + line)
            return []
        } catch {
            if let names = NameCompletion.requested.withLock({ $0 }) { return await names.names() }
            return Skep.message(for: error).split(separator: "\n").map(String.init).filter {
                $0.hasPrefix(prefix)
            }
        }
    }
}
