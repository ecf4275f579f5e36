import ClusterSession
package import Operations
import Sending

/// One verb, with its checks and waits, which the shell, the prompt, a key and a fix all run.
///
/// It admits the whole change and reports a preview, where a dry run ends. It then asks, sends and waits.
package protocol Procedure: Sendable {
    /// Whether it asks for confirmation itself, which spares a console the dry run.
    var asksFirst: Bool { get }
    /// The time that it gets to clean up after an interruption.
    var shutdownTime: Duration { get }
    /// The change as the history shows it, or `nil` if its requests say that.
    var title: String? { get }

    func run(in context: RunContext) async throws -> Outcome
}

extension Procedure {
    package var asksFirst: Bool { true }
    package var shutdownTime: Duration { .usualShutdown }
    package var title: String? { nil }
}

extension Duration {
    /// The time that canceled work gets to clean up and close the cluster.
    package static let usualShutdown = seconds(5)
}

/// A procedure that a key starts on a page of its own.
package protocol SubcommandProcedure: Procedure, Hashable {
    /// The subcommand that does the same, to show to the user.
    var arguments: [String] { get }
}

extension SubcommandProcedure {
    package var title: String? { arguments.filter { $0 != "--" }.joined(separator: " ") }
}

package struct AnyProcedure: Hashable, Sendable {
    package let base: any Procedure & Hashable

    /// The risks that the user has accepted in its dialog.
    package let accepted: [RiskAcceptance]

    package init(_ base: some Procedure & Hashable, accepting accepted: [RiskAcceptance] = []) {
        self.base = base
        self.accepted = accepted
    }

    package static func == (left: Self, right: Self) -> Bool {
        AnyHashable(left.base) == AnyHashable(right.base) && left.accepted == right.accepted
    }

    package func hash(into hasher: inout Hasher) { base.hash(into: &hasher) }
}

/// The cluster and the front end of a procedure, and the options that all verbs share.
package struct RunContext: Sendable {
    package var wait: RolloutWait
    package var accepted: [RiskAcceptance] = []
    package var isDryRun = false
    /// The user's note for the history.
    package var note = ""

    package init(_ wait: RolloutWait) { self.wait = wait }

    var session: any ClusterSession { wait.session }
    var progress: any FrontEnd { wait.progress }
    var nodes: NodeRunner { NodeRunner(session: session, progress: progress) }

    var selection: ServiceSelection {
        get async { await ServiceSelection(in: session.snapshot().store, progress) }
    }

    /// Runs a procedure, and records its change in the history.
    ///
    /// In a console, nothing changes until the user has confirmed a preview.
    package func run(_ procedure: any Procedure) async throws -> Outcome {
        if let console = progress.console, console.needsConfirmation, !procedure.asksFirst {
            var dryRun = self
            dryRun.isDryRun = true
            let preview = try await procedure.run(in: dryRun)
            guard [.done, .changes].contains(preview.code) else { return preview }
            try progress.print(preview)
            try await progress.confirm("Run \(console.line)?")
        }
        let recorder = HistoryRecorder(title: procedure.title, note: note)
        return try await recorder.record(to: progress) {
            var outcome = try await procedure.run(in: self)
            if wait.isDetached { outcome.isDetached = true }
            return outcome
        }
    }
}
