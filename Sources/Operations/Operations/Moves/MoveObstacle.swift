package import ClusterSession
package import Scheduling
package import SwarmModel

/// Why a drain or a rebalance does not move a service.
package enum MoveObstacle: Hashable, Sendable {
    // Obstacles that are found before the service is changed.
    case globalService, job, serviceRemoved
    case missingReplicas
    /// A task of a one-shot service or a cron job is running on the node.
    case runInProgress
    case localVolume(String)
    /// A task would have to stop before its replacement starts, which is allowed only if the user
    /// names the service.
    case needsDowntime
    case hostPort(UInt32)
    case spreadPreference(String)
    case canary, pausedByOperator, pausedByFailure, updateInProgress, updateStalled
    /// Another skep operation has made a temporary change to the service (``ServiceMarker``).
    case otherOperation
    /// The operation with this name holds the node, so a rebalance cannot pause it.
    case nodeInUse(String)
    case changedMeanwhile
    /// The node has the only task of a global service, or the last old task of an unfinished release.
    case onlyTask, lastOldTask
    /// A stop-first move is not started if the replacement would not fit on any node.
    case noRoom(FilterRejection, port: UInt32? = nil)

    // Obstacles that are found during the move.
    case replacementFailed(String)
    case replacementLost
    case noAddress
    /// The replacement cannot be scheduled, with the scheduler's error message.
    case unschedulable(String)
    /// Swarm is replacing tasks on other nodes, as it does after the registry credentials changed.
    case replacesAllTasks
}

extension MoveObstacle {
    /// Returns the obstacle of an update that waits for an operator, which a move would continue.
    package init?(pausing service: Service) {
        guard service.spec.isPausedByOperator else { return nil }
        self = service.spec.canary == nil ? .pausedByOperator : .canary
    }
}

extension RiskKind {
    package init(_ obstacle: MoveObstacle) {
        switch obstacle {
        case .unschedulable(let message): self.init(FilterRejection(schedulerMessage: message))
        case .noRoom(let limit, _): self.init(limit)
        case .localVolume: self = .data
        case .runInProgress: self = .job
        case .lastOldTask: self = .release
        default: self = .service
        }
    }

    init(_ limit: FilterRejection?) {
        switch limit {
        case .notReady, .insufficientResources, .replicaLimit, .hostPortInUse: self = .capacity
        case .unmetConstraints: self = .constraint
        case .missingPlugin, .unsupportedPlatform, nil: self = .service
        }
    }
}

extension Obstacle {
    package init(_ obstacle: MoveObstacle, of service: String) {
        self.init(obstacle.message, kind: RiskKind(obstacle), service: service)
    }
}
