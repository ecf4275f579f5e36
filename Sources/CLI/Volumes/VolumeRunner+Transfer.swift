import ClusterSession
import Localization
import NodeAccess
import Operations
import Stacks
import SwarmModel
import SwarmStore

// What the backup and the restore of a volume share.
extension VolumeRunner {
    var acceptsDataLoss: Bool { accepted.contains { $0.kind == .data } }

    /// Connects to the named node, or to the one that has the volume's data.
    func open(on name: String?) async throws -> NodeVolume {
        guard volume.wholeMatch(of: #/[a-zA-Z0-9][a-zA-Z0-9_.-]*/#) != nil else {
            throw CLIError(
                "\(volume) is not the name of a volume. Only letters, digits, and the characters _ . - are allowed."
            )
        }
        let store = await nodes.session.snapshot().store
        let isRunning = store.services.contains {
            $0.spec.namedVolumes.contains(volume) && store.tally(of: $0.id).running > 0
        }
        let node: Node
        if let name {
            node = try await nodes.node(called: name)
        } else {
            let lists = isRunning ? [:] : await engines.volumeLists()
            node = try VolumeMovePlan.node(of: volume, lists: lists, in: store)
        }
        return try await NodeVolume(volume, on: node, owner: owner.id, engines: engines)
    }

    /// Returns the admitted plan, or `nil` if no service has to stop.
    func plan(_ stage: VolumeTransfer.Stage, on node: Node) async throws -> VolumeMovePlan? {
        let snapshot = await nodes.session.snapshot()
        guard
            let plan = try VolumeMovePlan(
                VolumeTransfer(of: volume, stage),
                on: node,
                accepting: accepted,
                in: snapshot.store
            )
        else { return nil }
        try ChangePlan(
            using: [.volumes(plan)],
            by: Requester(.volumeMove, accepting: accepted),
            in: snapshot
        ).checked()
        return plan
    }

    /// Stops the service, copies, and starts it again.
    ///
    /// Returns the final state and the downtime.
    func transfer(
        _ plan: VolumeMovePlan,
        copy: @escaping @Sendable (TransferProgress) async throws -> Void
    ) async throws -> (move: VolumeMove, downtime: String) {
        let start = ContinuousClock.now
        let name = plan.service.name
        if plan.service.spec.marker?.transfer != nil {
            await engines.removeReaders(of: plan.volumes, on: plan.source.id)
        }
        let move = try await run(
            VolumeMove(plan, owner: owner),
            of: plan.service,
            target: plan.target.id,
            copy: copy
        )
        guard move.home != nil else {
            return (
                move, "\(name) is not running. Run skep operations and skep status to check it."
            )
        }
        if plan.service.userSpec.mode.replicas == 0 { return (move, "\(name) stays at 0 replicas") }
        return (
            move,
            "\(name) is running on \(await self.name(of: move.home)) after \(Self.text(.now - start)) of downtime"
        )
    }

    func warnOfPartialRestore() async {
        guard
            await VolumeRecord(of: volume, in: nodes.session.snapshot().store)?.isRestoring == true
        else { return }
        progress.warn(
            "Volume \(volume) is incomplete, so skep starts no service on it. Run skep volume restore \(volume) FILE again."
        )
    }
}

extension ArchiveSummary {
    var text: String {
        "\(entries) files and directories, \(Amount.bytes(size)), sha256 \(checksum)"
    }
}
