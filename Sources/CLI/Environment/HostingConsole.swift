import ArgumentParser
import Basics
import ClusterSession
import Console
import ConsoleLoop
import Operations

/// The console in which the current subcommand runs.
///
/// It replaces the subcommand's session, output and prompts, so both front ends share all logic.
struct HostingConsole: Sendable {
    /// The console, or `nil` if the subcommand runs from a shell.
    @TaskLocal static var current: HostingConsole?

    let session: any ClusterSession
    let arguments: [String]
    let channel: SubcommandChannel

    func print(_ text: String, isWarning: Bool = false) {
        let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
        for line in lines.dropLast(text.hasSuffix("\n") ? 1 : 0) {
            channel.report(.line(SafeText(sanitizing: String(line)), isWarning: isWarning))
        }
    }

    func show(_ status: SafeText, fraction: Double?) {
        channel.report(.status(status, fraction: fraction))
    }

    func response(to question: String) async throws -> String {
        try await channel.ask(SubcommandQuestion(.text, question))
    }

    func report(_ plan: MaintenancePlan) { channel.report(.maintenance(plan)) }

    /// Reports the risks that have stopped the subcommand, so that the user can accept them.
    func report(risks: [RiskAcceptance]) { channel.report(.risks(risks)) }

    func waitWhilePaused() async throws { try await channel.waitWhilePaused() }

    /// Asks the user to confirm the preview that the subcommand has printed.
    ///
    /// - Throws: `CancellationError` if the user declines.
    func confirm(_ question: String) async throws {
        _ = try await channel.ask(SubcommandQuestion(.confirmation, question))
    }

    /// Runs the subcommand, and returns its exit code.
    fileprivate func run() async -> Int32 {
        do {
            var command = try Skep.parseAsRoot(arguments)
            if var waiting = command as? any AsyncParsableCommand {
                try await waiting.run()
            } else {
                try command.run()
            }
            return 0
        } catch {
            if Task.isCancelled { return CommandEnd.interrupted.rawValue }
            let (code, message) = (Skep.exitCode(for: error), Skep.message(for: error))
            if !message.isEmpty { print(message, isWarning: !code.isSuccess) }
            return code.rawValue
        }
    }
}

extension SystemEnvironment {
    func runSubcommand(_ arguments: [String], on channel: SubcommandChannel) async -> Int32 {
        let console = HostingConsole(session: session, arguments: arguments, channel: channel)
        return await HostingConsole.$current.withValue(console) { await console.run() }
    }
}
