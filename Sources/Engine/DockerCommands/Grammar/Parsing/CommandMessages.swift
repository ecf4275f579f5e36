import Basics

/// Docker's usage errors for a command.
///
/// - Source: docker/cli `cli/required.go`, `FlagErrorFunc` in `cli/cobra.go`.
struct CommandMessages {
    /// The command path as Docker prints it, such as `docker service ls`.
    let path: [String]
    var table = CommandTable.docker

    var name: String { (["docker"] + path).joined(separator: " ") }

    /// The usage line, such as `docker service update [OPTIONS] SERVICE`.
    var useLine: String {
        guard let command = table.command(path) else { return "docker [OPTIONS] COMMAND [ARG...]" }
        return command.isGroup || command.usage.isEmpty ? name : "\(name) \(command.usage)"
    }

    private func withUsage(_ message: String, verb: String = "Run") -> String {
        "\(message)\n\nUsage:  \(useLine)\n\n\(verb) '\(name) --help' for more information"
    }

    func flagFailure(_ reason: String, hint: String? = nil) -> DockerCommandError {
        DockerCommandError(withUsage(reason) + Self.written(hint), status: 125)
    }

    func unknownCommand(_ word: String, hint: String?) -> DockerCommandError {
        let message = "docker: unknown command: \(name) \(word)"
        let plain = message + "\n\nRun 'docker --help' for more information"
        return DockerCommandError((path.isEmpty ? plain : withUsage(message)) + Self.written(hint))
    }

    /// Returns the error for a Docker command that skep does not support.
    func elsewhere(_ word: String, hint: String?) -> DockerCommandError {
        DockerCommandError(
            """
            docker: '\(name) \(word)' is not supported in skep

            Run '\(name) --help' to list the supported commands
            """ + Self.written(hint)
        )
    }

    /// Throws Docker's usage error if the number of arguments is wrong.
    func checkCount(
        _ count: Int,
        of command: DockerCommand,
        hint: @autoclosure () -> String? = nil
    ) throws(DockerCommandError) {
        let required = command.arguments.count { !$0.isOptional }
        let isOpen = command.arguments.contains(where: \.isRepeated)
        let most = isOpen ? Int.max : command.arguments.count
        if (required...most).contains(count) { return }
        let isOne = (most == .max ? required : most) == 1
        let noun = isOne ? "argument" : "arguments"
        let start = "docker: '\(name)'"
        let message =
            if most == 0 {
                withUsage("\(start) accepts no arguments")
            } else if isOpen {
                withUsage("\(start) requires at least \(required) \(noun)", verb: "See")
            } else if most == required {
                withUsage("\(start) requires \(required) \(noun)")
            } else if required == 0 {
                withUsage("\(start) requires at most \(most) \(noun)")
            } else {
                withUsage("\(start) requires at least \(required) and at most \(most) \(noun)")
            }
        throw DockerCommandError(message + Self.written(hint()))
    }

    private static func written(_ hint: String?) -> String {
        hint.map { "\n\nDid you mean \($0)?" } ?? ""
    }
}
