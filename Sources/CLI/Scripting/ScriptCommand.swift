import ArgumentParser

/// A subcommand that runs in a shell and at the console's prompt.
protocol ScriptCommand: AsyncParsableCommand {
    /// Whether the command shows its plan and asks before its first change.
    ///
    /// For any other change, a console shows the dry run.
    var asksFirst: Bool { get }

    /// Runs the command in a console, or in a shell if that is `nil`.
    func run(in console: HostingConsole?) async throws
}

extension ScriptCommand {
    var asksFirst: Bool { false }

    func run() async throws { try await run(in: nil) }
}

/// A subcommand that sends its requests through ``ChangeRunner``.
protocol RequestCommand: ScriptCommand {}

extension RequestCommand {
    var asksFirst: Bool { true }
}
