package import Localization
import Scheduling

extension MoveObstacle {
    /// The reason that a service's tasks cannot move, worded to follow the service's name.
    package var text: LocalizedText {
        switch self {
        case .globalService: "a global service runs one task on each node"
        case .job: "moving a job would run it twice"
        case .runInProgress: "a run is in progress, and a drain would stop it"
        case .serviceRemoved: "the service or its node was removed"
        case .missingReplicas: "not all of its replicas are running"
        case .localVolume(let name): "its volume \(name) would stay behind"
        case .needsDowntime:
            "its tasks must stop before they move; rebalance it by name to allow that"
        case .hostPort(let port): "it publishes port \(port) in host mode on its current node"
        case .spreadPreference(let label): "it is spread by \(label) instead of by node"
        case .canary: "it is in a canary release; promote or abort it first"
        case .pausedByOperator: "its update is paused by an operator"
        case .pausedByFailure: "its update is paused after a failure"
        case .updateInProgress: "it is being updated"
        case .updateStalled: "its update is stalled"
        case .otherOperation: "another skep operation has a marker on it; see skep operations"
        case .nodeInUse(let name): "its node is in use by operation \(name); see skep operations"
        case .changedMeanwhile: "it changed after the rebalance was planned"
        case .onlyTask: "no other node runs a task of this global service"
        case .lastOldTask: "its update is unfinished, and no task of the old release would remain"
        case .noRoom(.notReady, _): "no other node is available"
        case .noRoom(.unmetConstraints, _): "no other node meets its constraints"
        case .noRoom(.missingPlugin, _): "the other nodes lack a plugin that it needs"
        case .noRoom(.unsupportedPlatform, _): "no other node has a platform that it supports"
        case .noRoom(.insufficientResources, _): "the other nodes have insufficient resources"
        case .noRoom(.replicaLimit, _): "the other nodes have reached its max replicas per node"
        case .noRoom(.hostPortInUse, let port):
            "its host-mode port \(port ?? 0) is in use on the other nodes"
        case .replacementFailed(let error): "its replacement failed: \(error)"
        case .replacementLost: "its replacement was lost with its node"
        case .noAddress: "no network address is available for its replacement"
        case .unschedulable(let message): LocalizedText(named: message)
        case .replacesAllTasks:
            "Swarm began to replace its tasks on other nodes, probably because its registry credentials changed"
        }
    }

    package var message: String { text.english }
}

extension SafeDrain.Failure {
    package var text: LocalizedText {
        switch self {
        case .nodeGone: "the node no longer exists"
        case .stopped(let reason): LocalizedText(named: reason)
        }
    }
}

extension TaskMove {
    /// A warning if Swarm replaced more tasks than the move required.
    package var replacementWarning: LocalizedText? {
        guard replacedOtherTasks, obstacle != .replacesAllTasks else { return nil }
        return
            "\(name): Swarm also replaced tasks on other nodes, probably because the registry credentials changed"
    }
}
