import ArgumentParser
import Compose
import Grammar
import Procedures

/// `skep demo`: opens the console on a prepared cluster and starts a rolling update.
struct DemoCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "demo",
        abstract: "Open the console on a simulated demo cluster.",
        discussion: """
            The demo has five nodes and four running stacks. A rolling update starts after a \
            few seconds. When it has finished, press i on numbers_numbers-api to try a canary.

            With --compose-file, the demo runs your own stack instead. Its containers are \
            simulated, and so are the external networks, secrets, configs and node labels that \
            it needs.

            Quitting with :q or Ctrl-C discards the cluster, unless you keep it with --state. If \
            skep is killed, the next demo resumes the cluster.

            Examples:
              skep demo
              skep demo --speed 5
              skep demo -c stack.yml
              skep demo --state ./demo-cluster
            """
    )

    @Option(
        name: [.customShort("c"), .customLong("compose-file")],
        parsing: .singleValue,
        help: ArgumentHelp(
            "Compose file of your own stack. Can be repeated. Later files override earlier ones.",
            valueName: "file"
        ),
        completion: .file()
    )
    var files: [String] = []

    @Option(
        help: ArgumentHelp(
            "Read the files as `docker stack deploy` (stack) or `docker compose` (compose) does.",
            valueName: "mode"
        )
    )
    var rules: StackRules = .stack

    @Argument(
        help: ArgumentHelp(
            "Name of your stack. (default: the name of the file or its directory)",
            valueName: "stack"
        )
    )
    var name: String?

    @OptionGroup var options: ConsoleOptions

    func validate() throws {
        if let name, files.isEmpty {
            throw ValidationError("stack \(name) needs a Compose file: add -c FILE")
        }
    }

    func run() async throws {
        let own: DemoStack?
        do {
            own = files.isEmpty ? nil : try DemoStack(files: files, name: name, rules: rules)
        } catch {
            throw RunError(error)
        }
        try await ConsoleRun(options: options).openDemo(of: own)
    }
}
