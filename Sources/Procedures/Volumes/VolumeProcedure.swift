import ClusterSession
import NodeAccess
import Operations
import SwarmModel
import SwarmStore

/// A procedure that stops the users of a volume, and must start them again after an interruption.
protocol VolumeProcedure: SubcommandProcedure {
    var volume: String { get }

    func run(_ runner: VolumeRunner, isDryRun: Bool) async throws -> Outcome
}

extension VolumeProcedure {
    package var shutdownTime: Duration { VolumeRunner.abortTime }

    package func run(in context: RunContext) async throws -> Outcome {
        let (session, progress, nodes) = (context.session, context.progress, context.nodes)
        if !context.isDryRun { try await session.writeGate.check() }
        try await session.snapshot().requireAccess(to: ["config"])
        guard await !session.snapshot().hasRealReplicas else {
            throw RunError(
                "the nodes of a local cluster have no engines to copy volumes between"
            )
        }
        try await nodes.wait { snapshot in
            let stopping = snapshot.store.services.users(ofVolume: volume).first {
                $0.spec.marker == nil && $0.spec.task.writesData
                    && snapshot.store.isStopping($0, now: snapshot.observed)
            }
            guard let stopping, !context.isDryRun else { return true }
            progress.show("waiting for \(stopping.name) to exit")
            return false
        }
        return try await NodeEngines.using(session) {
            try await run(
                VolumeRunner(nodes: nodes, engines: $0, volume: volume, accepted: context.accepted),
                isDryRun: context.isDryRun
            )
        }
    }
}
