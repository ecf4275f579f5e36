import Basics

/// Finds the command in a line and parses its flags and arguments.
struct CommandArgumentReader {
    private let table: CommandTable
    private var rest: ArraySlice<String>
    private var path: [String] = []

    init(_ arguments: ArraySlice<String>, table: CommandTable) {
        rest = arguments
        self.table = table
    }

    private var messages: CommandMessages { CommandMessages(path: path, table: table) }

    mutating func read(width: Int) throws(DockerCommandError) -> DockerReading {
        if let reading = try GlobalFlags.read(&rest, width: width) { return reading }
        if rest.first == "help" { return try help(rest.dropFirst(), width: width) }
        while let word = rest.popFirst() {
            if word.hasPrefix("-"), let group = table.command(path) {
                // A group such as `docker service` has no flags of its own, so the subcommand is
                // missing.
                var flag = FlagReader([word], of: group)
                do {
                    try flag.read()
                } catch {
                    let hint = CommandSuggestions.command(
                        in: path,
                        with: word,
                        rest: rest,
                        table: table
                    )
                    throw messages.flagFailure(error.text, hint: hint)
                }
                if flag.wantsHelp { return help(width: width) }
                continue
            }
            guard let command = table.command(path + [word]) else { throw unknown(word) }
            path = table.written(path + [word])
            if !command.isGroup { return try read(command, width: width) }
        }
        return help(width: width)
    }

    private func help(width: Int) -> DockerReading {
        .help(CommandHelp(path, table: table, width: width)?.text ?? "")
    }

    /// Handles `docker help`, such as `docker help service create`.
    private func help(
        _ topic: ArraySlice<String>,
        width: Int
    ) throws(DockerCommandError) -> DockerReading {
        let path = table.written(Array(topic))
        guard let help = CommandHelp(path, table: table, width: width) else {
            throw DockerCommandError("unknown help topic: \(topic.joined(separator: " "))")
        }
        return .help(help.text)
    }

    private func read(_ command: DockerCommand, width: Int) throws(DockerCommandError)
        -> DockerReading
    {
        var arguments = FlagReader(rest, of: command)
        do {
            try arguments.read()
        } catch {
            let hint = CommandSuggestions.flag(for: arguments.word, of: command)
            throw messages.flagFailure(error.text, hint: hint)
        }
        if arguments.wantsHelp { return help(width: width) }
        try messages.checkCount(
            arguments.arguments.count,
            of: command,
            hint: CommandSuggestions.single(rest, arguments.arguments, of: command, table: table)
        )
        return .call(
            Invocation(
                command: command.path,
                flags: arguments.flags,
                arguments: arguments.arguments
            )
        )
    }

    private func unknown(_ word: String) -> DockerCommandError {
        let hint = CommandSuggestions.command(for: word, in: path, rest: rest, table: table)
        return table.elsewhere[path]?.contains(word) == true
            ? messages.elsewhere(word, hint: hint)
            : messages.unknownCommand(word, hint: hint)
    }
}
