package import Basics
package import ClusterSession
package import SwarmModel

/// Runs a ``VolumeMove`` for each service that uses a volume, with one copy for all of them.
///
/// The copy begins when all services have stopped, and none starts while another one's marker still
/// asks for the restore.
package struct VolumeMoveGroup: ClusterOperation {
    package private(set) var moves: [VolumeMove]
    private var hasBegunCopy = false

    package init(_ moves: [VolumeMove]) { self.moves = moves }

    package var claim: Claim.Kind? { .volumeMove }
    package var isOver: Bool { moves.allSatisfy(\.isOver) }
    package var status: String {
        moves.filter { $0.phase != .copying || isCopying }.map(\.status).joined(separator: ", ")
    }
    package var cleanupTime: Duration { moves.map(\.cleanupTime).max() ?? .zero }
    package var stallTimeout: Duration? { moves.compactMap(\.stallTimeout).max() }
    package var failure: String? { moves.compactMap(\.failure).first }
    package var isCopying: Bool { moves.allSatisfy { $0.phase == .copying } }
    /// Whether the copy has ended while all services were stopped, and no skep will repeat it.
    package var hasCopied: Bool { moves.allSatisfy { $0.hasCopied && !$0.isOverwriting } }

    package var effects: [OperationEffect] {
        moves.flatMap(\.effects).uniqued().filter { $0 != .copyVolumes || isCopying }
    }

    package mutating func report(transferredBytes: Int64) {
        for index in moves.indices { moves[index].transferredBytes = transferredBytes }
    }

    package mutating func step(_ snapshot: ClusterSnapshot) -> [ClusterCommand] {
        // Once a marker says that the volume is being overwritten, the restore cannot be canceled.
        let isStopping = moves.contains {
            $0.phase == .stopping && !$0.hasStopped(in: snapshot.store)
        }
        for index in moves.indices { moves[index].waitsForOthers = isStopping }
        let unmarking = moves.indices.filter {
            moves[$0].isOverwriting && [.switching, .starting].contains(moves[$0].phase)
        }
        var commands: [ClusterCommand] = []
        var records: [ClusterCommand] = []
        for index in unmarking.isEmpty ? Array(moves.indices) : unmarking {
            let own = moves[index].step(snapshot)
            if !unmarking.isEmpty, !moves[index].isOverwriting { continue }
            commands += own.filter { $0.service != nil }
            // The services share the volume's record, and two writes of it would conflict.
            if records.isEmpty { records = own.filter { $0.service == nil } }
        }
        if isCopying { hasBegunCopy = true }
        if let failure {
            for index in moves.indices {
                moves[index].abandon(because: failure, isVolumeUntouched: !hasBegunCopy)
            }
        }
        return commands + records
    }

    package mutating func finish(
        _ effect: OperationEffect,
        _ result: OperationEffect.Result,
        now: Moment
    ) {
        for index in moves.indices where moves[index].effects.contains(effect) {
            moves[index].finish(effect, result, now: now)
        }
    }

    package mutating func stop(_ reason: StopReason) {
        // The old data may be gone, so the rest of the copy is the quickest way to a working service.
        if reason == .interrupted, isCopying, moves.contains(where: \.isOverwriting) { return }
        for index in moves.indices {
            if !hasBegunCopy, moves[index].phase == .copying {
                moves[index].abandon(because: reason.description, isVolumeUntouched: true)
            } else {
                moves[index].stop(reason)
            }
        }
    }
}
