import Basics
package import ClusterSession
package import Operations

/// The console in which a procedure runs.
package struct HostingConsole: FrontEnd {
    package let session: any ClusterSession
    package let channel: RunChannel
    /// The command that the user has yet to confirm, or `nil` after a dialog.
    private let unconfirmed: [String]?

    package init(
        _ session: any ClusterSession,
        on channel: RunChannel,
        confirming line: [String]? = nil
    ) {
        self.session = session
        self.channel = channel
        unconfirmed = line
    }

    /// Runs a procedure with the default options.
    package func run(_ procedure: any Procedure, accepting accepted: [RiskAcceptance] = []) async
        -> Outcome
    {
        var context = RunContext(RolloutWait(session: session, progress: self))
        context.accepted = accepted
        do { return try await context.run(procedure) } catch { return Outcome(error) }
    }

    var needsConfirmation: Bool { unconfirmed != nil && !channel.isConfirmed }
    var line: String { unconfirmed?.joined(separator: " ") ?? "" }

    package var console: HostingConsole? { self }
    package var canAsk: Bool { true }

    package func show(_ text: String, fraction: Double?) {
        guard channel.isNew(status: text) else { return }
        let status = SafeText(sanitizing: text)
        channel.report(.status(status, fraction: fraction, changes: [status]))
    }

    package func show(_ text: String, changes: [String]) {
        guard channel.isNew(status: text) || !changes.isEmpty else { return }
        let lines = changes.map { SafeText(sanitizing: $0) }
        channel.report(.status(SafeText(sanitizing: text), fraction: nil, changes: lines))
    }

    package func end() {}
    package func note(_ text: String) { write(text, isWarning: false) }
    package func warn(_ text: String) { write(text, isWarning: true) }
    package func warnOnce(_ text: String) { if channel.isNew(warning: text) { warn(text) } }

    package func print(_ report: CommandReport) {
        for cells in report.table { note(cells.map(\.text.string).joined()) }
    }

    package func write(output: [LogLine]) {
        for line in output {
            channel.report(.commandOutput(StyledText(sanitizing: line.text).text))
        }
    }

    package func write(archive: [UInt8]) throws {
        throw RunError("the console has no stdout: name a file instead of -")
    }

    package func response(to question: String, flag: String) async throws -> String {
        try await channel.ask(RunQuestion(.text, question))
    }

    /// Asks the user to confirm the preview that the procedure has printed.
    func confirm(_ question: String, typing name: String? = nil) async throws {
        try await channel.confirm(
            RunQuestion(name.map { .deletion(of: $0) } ?? .confirmation, question)
        )
    }

    package func write(_ text: String, isWarning: Bool) {
        let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
        for line in lines.dropLast(text.hasSuffix("\n") ? 1 : 0) {
            channel.report(.line(SafeText(sanitizing: String(line)), isWarning: isWarning))
        }
    }
}
