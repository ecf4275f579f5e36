/// Parses `docker-compose … config`, which learners use to merge files for a stack.
///
/// The command is translated to the equivalent `docker stack config`.
enum ComposeArguments {
    private static let command = CommandTable([
        """
        config : [OPTIONS] COMMAND [ARG...] : Merge Compose files and print the result
          --env-file list {<file>} : Environment file
          -f --file list {<file>} : Compose file; later files override earlier ones
          --log-level string {DEBUG|INFO|WARNING|ERROR|CRITICAL} : Log level
          --profile list : Profile to enable
          --project-directory string : Base directory for relative paths
          -p --project-name string : Project name
          --verbose switch : Show more output
        """
    ]).command(["config"])

    /// The docker command that corresponds to each Compose command.
    private static let meant = [
        "up": "docker stack deploy -c FILE STACK", "down": "docker stack rm STACK",
        "ps": "docker stack ps STACK", "ls": "docker stack ls",
        "logs": "docker service logs SERVICE", "pull": "docker stack deploy -c FILE STACK",
        "start": "docker stack deploy -c FILE STACK", "stop": "docker stack rm STACK",
        "exec": "docker exec CONTAINER COMMAND", "scale": "docker service scale SERVICE=REPLICAS",
    ]

    static func read(_ arguments: ArraySlice<String>) throws(DockerCommandError) -> Invocation {
        let name = "docker-compose"
        guard let command else {
            throw DockerCommandError("\(name): command not found", status: 127)
        }
        var reader = FlagReader(arguments, of: command)
        do {
            try reader.read()
        } catch {
            let hint = CommandSuggestions.flag(for: reader.word, of: command)
            throw DockerCommandError(error.text + (hint.map { "\n\nDid you mean \($0)?" } ?? ""))
        }
        guard reader.arguments == ["config"] else {
            let typed = reader.arguments.first
            let instead = typed.flatMap { meant[$0] } ?? "docker stack config -c FILE"
            throw DockerCommandError(
                """
                \(name): only the config command is supported in skep

                Did you mean '\(instead)'?
                """
            )
        }
        let files = reader.flags["file"] ?? ["docker-compose.yml"]
        return Invocation(command: ["stack", "config"], flags: ["compose-file": files])
    }
}
