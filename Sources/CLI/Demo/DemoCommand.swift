import ArgumentParser

/// `skep demo`: opens the console on a prepared cluster and starts a rolling update.
struct DemoCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "demo",
        abstract: "Open the console on a simulated demo cluster.",
        discussion: """
            The demo has five nodes and four running stacks. A rolling update starts after a \
            few seconds. When it has finished, press i on numbers_numbers-api to try a canary.

            Quitting with :q discards the cluster, unless you keep it with --state. If skep is \
            killed, the next demo resumes the cluster.

            Examples:
              skep demo
              skep demo --speed 5
              skep demo --state ./demo-cluster
            """
    )

    @OptionGroup var options: ConsoleOptions

    func run() async throws {
        try await ConsoleRun(options: options).openDemo()
    }
}
