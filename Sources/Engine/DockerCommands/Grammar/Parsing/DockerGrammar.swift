/// Parses docker command lines as Docker does, with Docker's error messages.
///
/// - Source: docker/cli `cli/cobra.go`, `cli/required.go`; spf13/pflag.
package enum DockerGrammar {
    /// Returns whether `read` supports the program.
    package static func knows(_ program: String) -> Bool {
        program == "docker" || program == "docker-compose"
    }

    /// Parses a command line that has been split into words.
    ///
    /// - Parameters:
    ///   - arguments: The program name and its arguments.
    ///   - width: The width for help text, in columns.
    /// - Returns: The parsed command or help text.
    /// - Throws: Docker's error, with an added suggestion if the intended command is clear.
    package static func read(
        _ arguments: [String],
        width: Int = 80
    ) throws(DockerCommandError) -> DockerReading {
        guard let program = arguments.first, knows(program) else {
            throw DockerCommandError("\(arguments.first ?? ""): command not found", status: 127)
        }
        let rest = arguments.dropFirst()
        if program == "docker-compose" || rest.first == "compose" {
            return .call(try ComposeArguments.read(program == "docker" ? rest.dropFirst() : rest))
        }
        var reader = CommandArgumentReader(rest, table: .docker)
        return try reader.read(width: width)
    }

    /// Returns Docker's error for an invalid flag value.
    ///
    /// - Parameters:
    ///   - value: The value as typed.
    ///   - flag: The flag's long name.
    ///   - call: The command that contains the flag.
    ///   - reason: The reason that the value is invalid.
    /// - Returns: The error, with Docker's exit code.
    package static func rejection(
        of value: String,
        for flag: String,
        in call: Invocation,
        because reason: String
    ) -> DockerCommandError {
        let fullName = CommandTable.docker.command(call.command)?.flag(flag)?.fullName
        return CommandMessages(path: call.command).flagFailure(
            FlagValueError.value(value, flag: fullName ?? "--\(flag)", reason: reason).text
        )
    }

    /// Returns the help text for a command or a group; `[]` is docker itself.
    package static func help(for path: [String], width: Int = 80) -> String? {
        CommandHelp(path, table: .docker, width: width)?.text
    }
}
