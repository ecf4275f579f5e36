import ClusterSession
import Localization
import Operations

/// Resumes an operation with its original options.
package struct ResumeOperation: SubcommandProcedure {
    private let name: String
    package var gates: [String] = []
    /// The command of a maintenance.
    package var command: [String] = []

    package init(_ name: String) { self.name = name }

    package var arguments: [String] { ["operations", "resume", name] }
    package var asksFirst: Bool { false }
    package var shutdownTime: Duration { Claim.shutdownTime(ofOperation: name) }

    package func run(in context: RunContext) async throws -> Outcome {
        let runner = try await ClaimRunner(to: "resume", name, in: context)
        let store = runner.snapshot.store
        let entries = ChangeHistory(in: store).entries
        let retirement = UnfinishedRetirement.all(among: entries, in: store).first {
            $0.includes(runner.claim, among: entries, in: store)
        }
        var outcome = try await runner.resume(gates: gates, command: command)
        if let retirement { outcome.nextStep = retirement.advice.english }
        return outcome
    }
}

/// Cancels an operation, and reverts its changes.
package struct CancelOperation: SubcommandProcedure {
    private let name: String

    package init(_ name: String) { self.name = name }

    package var arguments: [String] { ["operations", "cancel", name] }
    package var asksFirst: Bool { false }
    package var shutdownTime: Duration { Claim.shutdownTime(ofOperation: name) }

    package func run(in context: RunContext) async throws -> Outcome {
        try await ClaimRunner(to: "cancel", name, in: context).cancel()
    }
}

extension Claim {
    fileprivate static func shutdownTime(ofOperation name: String) -> Duration {
        Kind(ofOperation: name) == .volumeMove ? VolumeRunner.abortTime : .usualShutdown
    }
}
