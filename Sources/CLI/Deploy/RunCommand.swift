import ArgumentParser
import Grammar
import Procedures

/// `skep run`: runs a one-off command with the image and the settings of a service.
struct RunCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "run",
        abstract: "Run a one-off command with a service's image and settings.",
        discussion: """
            Runs the command in a temporary job that has the service's image, environment, \
            networks, secrets, configs and volumes, but gets no traffic. As in docker run, the \
            command becomes the arguments of the entrypoint, if there is one. skep prints the output, \
            removes the job, and exits with the command's exit code.

            Examples:
              skep run shop_web -- ./manage.py migrate
              skep run shop_db --accept data -- pg_resetwal -n /var/lib/postgresql/data
            """
    )

    @Argument(
        help: ArgumentHelp("Service whose settings the command gets.", valueName: "service"),
        completion: .services
    )
    var name: String

    @Argument(
        parsing: .postTerminator,
        help: ArgumentHelp("Command to run, after --.", valueName: "command")
    )
    var command: [String] = []

    @OptionGroup var risks: AcceptOption
    @OptionGroup var change: ChangeOptions

    func validate() throws {
        if command.isEmpty { throw ValidationError("a command is required: SERVICE -- COMMAND") }
    }

    func run(in console: HostingConsole?) async throws {
        try await change.run(RunInService(command, in: name), in: console, accepting: risks.accept)
    }
}
