import Cells
package import Operations

extension MoveObstacle {
    /// A clause that follows the service's name.
    var text: LocalizedText {
        switch self {
        case .globalService: "a global service has a task on each node"
        case .job: "a job is not run twice"
        case .serviceRemoved: "the service or its node was removed"
        case .missingReplicas: "not all of its replicas run"
        case .localVolume(let name): "its volume \(name) would stay behind"
        case .needsDowntime:
            "its tasks must stop before they move; rebalance it by name to allow that"
        case .hostPort(let port): "it is called at port \(port) of the node that it runs on"
        case .spreadPreference(let label): "it is spread over \(label), not over single nodes"
        case .pausedByOperator: "its update is paused by an operator"
        case .pausedByFailure: "its update is paused after a failure"
        case .updateInProgress: "it is being updated"
        case .updateStalled: "its update is stalled"
        case .otherOperation: "another skep operation has a marker on it; see skep status"
        case .changedMeanwhile: "it changed after the rebalance was planned"
        case .noRoom(.constraints): "no other node meets its constraints"
        case .noRoom(.resources): "the other nodes have insufficient resources"
        case .noRoom(.replicasPerNode): "the other nodes have reached its max replicas per node"
        case .noRoom(.port(let port)): "its host-mode port \(port) is in use on the other nodes"
        case .replacementFailed(let error): "its replacement failed: \(error)"
        case .replacementLost: "a new task of it was lost with its node"
        case .noAddress: "its networks give its replacement no address"
        case .unschedulable(let message): LocalizedText(named: message)
        case .replacesAllTasks:
            "Swarm began to replace its tasks on other nodes, probably because its registry credentials changed"
        }
    }

    package var message: String { text.english }
}

extension SafeDrain.Failure {
    var words: LocalizedText {
        switch self {
        case .nodeGone: "the node is gone"
        case .otherMoment: "the cluster went to another moment: begin it again"
        }
    }
}

extension TaskMove {
    /// Set if Swarm replaced more tasks than the move asked for.
    var replacementWarning: LocalizedText? {
        guard replacedOtherTasks, obstacle != .replacesAllTasks else { return nil }
        return
            "\(name): Swarm also replaced tasks on other nodes, probably because the registry credentials changed"
    }
}

extension TaskMove.State {
    var symbol: Span {
        switch self {
        case .waiting: Span("  · ", .dim)
        case .moving, .restoring(nil): Span("  … ", .progress)
        case .moved: Span("  ✓ ", .ok)
        case .restoring, .blocked: Span("  ✗ ", .bad)
        }
    }
}
