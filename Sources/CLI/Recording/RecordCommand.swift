import ArgumentParser
import FoundationEssentials

/// `skep record`: runs any console command and records the session.
struct RecordCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "record",
        abstract: "Record a console session.",
        discussion: """
            Runs skep with the arguments after -- and records the cluster's changes, your \
            keystrokes and the logs that you view. Values that look like credentials are \
            masked, but logs and keystrokes can be sensitive. Secret values, join tokens and \
            unlock keys are not recorded. Each \
            additional tab gets its own file, such as night-2.skep. Use `skep replay` to play a \
            recording.

            With --cast, skep records the screen as an animated image (.svg), a web page (.html) \
            or an asciicast (any other name). You can write a recording at the same time.

            Examples:
              skep record night.skep -- attach production
              skep record --cast demo.cast --idle 2 -- demo
            """
    )

    @Argument(help: "Recording to create. The file must not exist.", completion: .file())
    var file: String?

    @Option(
        help: ArgumentHelp(
            "Record the screen to this .svg, .html or asciicast file.",
            valueName: "file"
        ),
        completion: .file()
    )
    var cast: String?

    @Option(
        help: ArgumentHelp(
            "Longest pause in the --cast file, in seconds. (default: no limit)",
            valueName: "seconds"
        )
    )
    var idle: Double?

    @Flag(help: "Record the values that look like credentials, instead of masking them.")
    var showCredentials = false

    @Argument(parsing: .postTerminator, help: "Arguments to run skep with.")
    var arguments: [String] = []

    func validate() throws {
        if file == nil, cast == nil {
            throw ValidationError("a file name is required: skep record FILE")
        }
        if idle != nil, cast == nil { throw ValidationError("--idle requires --cast FILE") }
        if let idle, !(idle > 0) {
            throw ValidationError("--idle must be greater than 0, not \(idle)")
        }
        if arguments.contains("--plain") {
            throw ValidationError(
                "--plain cannot be recorded: redirect its output to a file instead"
            )
        }
    }

    func run() async throws {
        let command = try Skep.parseAsRoot(arguments)
        try NodeOption.check(arguments, of: command)
        let recorder = try RunRecorder(
            file: file,
            cast: cast,
            idle: idle,
            showsCredentials: showCredentials
        )
        do {
            try await RunRecorder.$current.withValue(recorder) { try await Self.run(command) }
        } catch {
            _ = await recorder.close()
            throw error
        }
        if !(await recorder.close()) { throw ExitCode.failure }
    }

    private static func run(_ command: any ParsableCommand) async throws {
        var command = command
        if var waiting = command as? any AsyncParsableCommand {
            try await waiting.run()
        } else {
            try command.run()
        }
    }
}
