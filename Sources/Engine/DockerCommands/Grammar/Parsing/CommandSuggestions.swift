import Basics

/// Suggests corrections for unknown commands and flags.
enum CommandSuggestions {
    /// Returns the flag that a misspelled word probably refers to.
    static func flag(for word: String, of command: DockerCommand) -> String? {
        let name = word.drop { $0 == "-" }.prefix { $0 != "=" }
        // Docker reads a long name with a single dash as a series of short flags.
        if !word.hasPrefix("--") {
            if name.count > 1 { return command.flag(name).map { "--\($0.name)" } }
            return otherwise[String(name)].flatMap {
                near($0, of: command) ?? command.flag($0).map { "--\($0.name)" }
            }
        }
        return near(String(name), of: command)
    }

    /// Maps flags of `docker run` and Compose to their service or stack equivalents.
    private static let otherwise = [
        "cpus": "limit-cpu", "environment": "env", "f": "compose-file", "file": "compose-file",
        "m": "limit-memory", "memory": "limit-memory", "port": "publish", "ports": "publish",
        "restart": "restart-condition", "scale": "replicas", "v": "mount", "volume": "mount",
    ]

    private static func near(_ name: String, of command: DockerCommand) -> String? {
        if name.isEmpty || command.flag(name) != nil { return nil }
        let meant = otherwise[name] ?? name
        // `update` splits most flags of `create` in two, such as `--env-add` and `--env-rm`.
        for name in [meant, "\(meant)-add"] where command.flag(name) != nil { return "--\(name)" }
        return NearestWord.nearest(to: name, among: command.flags.map(\.name)).map { "--\($0)" }
    }

    /// Suggests a complete line when a flag follows a group without a subcommand, as in `docker
    /// service --name web`.
    static func command(
        in group: [String],
        with flag: String,
        rest: ArraySlice<String>,
        table: CommandTable
    ) -> String? {
        let name = flag.drop { $0 == "-" }.prefix { $0 != "=" }
        let having = table.members(of: group).filter { member in
            member.command.flag(name) != nil
                || name.count == 1 && name.first.flatMap(member.command.flag(letter:)) != nil
        }
        // The command may be present but placed after its flags.
        if let late = having.first(where: { rest.contains($0.name) }) {
            return line(group + [late.name], [flag] + rest.filter { $0 != late.name }, table)
        }
        let meant = having.first { $0.name == "create" } ?? (having.count == 1 ? having[0] : nil)
        return meant.map { line(group + [$0.name], [flag] + rest, table) }
    }

    /// Suggests a command for an unknown word.
    static func command(
        for word: String,
        in group: [String],
        rest: ArraySlice<String>,
        table: CommandTable
    ) -> String? {
        let rest = Array(rest)
        if ["run", "create"].contains(word), group.isEmpty || group == ["container"] {
            return line(["service", "create"], rest, table)
        }
        if word == "restart" { return line(["service", "update"], ["--force"] + rest, table) }
        let members = table.members(of: group).map(\.name)
        let meant = ["add": "create", "delete": "rm", "show": "inspect"][word]
        if let near = meant.flatMap({ members.contains($0) ? $0 : nil })
            ?? NearestWord.nearest(to: word, among: members)
        {
            return line(group + [near], rest, table)
        }
        // The word may be a command of exactly one group, as in `docker scale`.
        let groups = table.commands.filter { $0.path.count == 2 && $0.path[1] == word }
        return group.isEmpty && groups.count == 1 ? line(groups[0].path, rest, table) : nil
    }

    /// Suggests a line with only the first argument when a command that accepts one argument was
    /// given several.
    static func single(
        _ rest: ArraySlice<String>,
        _ arguments: [String],
        of command: DockerCommand,
        table: CommandTable
    ) -> String? {
        guard arguments.count > 1, command.arguments.count == 1 else { return nil }
        // In `docker stack deploy todo.yml todo`, the file is missing its flag.
        if command.flag("compose-file") != nil,
            let file = arguments.first(where: { $0.hasSuffix(".yml") || $0.hasSuffix(".yaml") })
        {
            return line(command.path, ["-c", file] + rest.filter { $0 != file }, table)
        }
        let others = Set(arguments.dropFirst())
        let single = line(command.path, rest.filter { !others.contains($0) }, table)
        return "\(single), repeated for each argument"
    }

    /// Returns the corrected line, or the command's usage if the remaining words are not valid for
    /// it.
    private static func line(
        _ path: [String],
        _ rest: [String],
        _ table: CommandTable
    ) -> String {
        var reader = CommandArgumentReader((path + rest)[...], table: table)
        let fits = (try? reader.read(width: 80)) != nil
        let end = fits ? rest.map(ShellQuoting.quoted) : [table.command(path)?.usage ?? ""]
        return "'" + (["docker"] + path + end).joined(separator: " ") + "'"
    }
}
