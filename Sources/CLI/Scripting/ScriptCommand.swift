import ArgumentParser
import Procedures

/// A subcommand that runs in a shell and at the console's prompt.
protocol ScriptCommand: AsyncParsableCommand {
    /// Runs the command in a console, or in a shell if that is `nil`.
    func run(in console: HostingConsole?) async throws
}

extension ScriptCommand {
    func run() async throws { try await run(in: nil) }
}

extension SkepExitCode {
    /// Throws the exit code, unless it is `done`.
    func finish() throws {
        if self != .done { throw ExitCode(rawValue) }
    }
}
