import ArgumentParser
import Basics
import ClusterSession
import Console
import ConsoleLoop
import Operations
import Reports

/// The console in which a subcommand runs.
///
/// It replaces the subcommand's session, output and prompts, so both front ends share all logic.
struct HostingConsole: Sendable {
    let session: any ClusterSession
    let channel: SubcommandChannel
    /// Whether the user has yet to confirm the change.
    fileprivate(set) var needsConfirmation: Bool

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

    /// Reports the risks that have stopped a maintenance, so that the user can accept them.
    func report(_ risks: [Risk], on node: String) { channel.report(.risks(risks, node: node)) }

    func report(_ services: [ServiceWatch]) { channel.report(.services(services)) }

    func report(commandOutput line: SafeText) { channel.report(.commandOutput(line)) }

    func waitWhilePaused() async throws { try await channel.waitWhilePaused() }

    /// Asks the user to confirm the preview that the subcommand has printed.
    ///
    /// - Throws: `CancellationError` if the user declines.
    func confirm(_ question: String, typing name: String? = nil) async throws {
        _ = try await channel.ask(
            SubcommandQuestion(name.map { .deletion(of: $0) } ?? .confirmation, question)
        )
    }

    /// Runs the subcommand, and returns its exit code.
    fileprivate func run(_ arguments: [String]) async -> Int32 {
        do {
            let words = TypedCommand(arguments).arguments
            var parsed = try Skep.parseAsRoot(words)
            try NodeOption.check(words, of: parsed)
            guard let command = parsed as? any ScriptCommand else {
                // These are the requests for help, which throw their text.
                try parsed.run()
                return 0
            }
            var console = self
            if needsConfirmation, !command.asksFirst {
                try await showDryRun(of: arguments)
                try await confirm("Run \(arguments.joined(separator: " "))?")
                console.needsConfirmation = false
            }
            try await command.run(in: console)
            return 0
        } catch {
            if Task.isCancelled { return SkepExitCode.interrupted.rawValue }
            let code = Skep.exitCode(for: error)
            let message = Skep.message(for: error)
            let isUnknownName = (error as? CLIError)?.isUnknownName == true
            if code == .validationFailure || error is PromptError || isUnknownName {
                let hint = TypedCommand(arguments).unknownCommand?.message ?? message
                channel.report(.rejected(SafeText(sanitizing: hint.replacing("\n", with: " "))))
            } else if !message.isEmpty {
                print(message, isWarning: !code.isSuccess)
            }
            return code.rawValue
        }
    }

    private func showDryRun(of arguments: [String]) async throws {
        var words = TypedCommand(arguments).arguments
        words.insert("--dry-run", at: words.firstIndex(of: "--") ?? words.count)
        do {
            // Some options, such as --abort, have no dry run.
            try await (try? Skep.parseAsRoot(words) as? any ScriptCommand)?.run(in: self)
        } catch let code as ExitCode where code.rawValue == SkepExitCode.changes.rawValue {}
    }
}

extension SystemEnvironment {
    func runSubcommand(_ call: SubcommandCall, on channel: SubcommandChannel) async -> Int32 {
        await HostingConsole(
            session: session,
            channel: channel,
            needsConfirmation: call.needsConfirmation
        ).run(call.arguments)
    }
}
