import Basics
import ClusterSession
import Operations
import Reports
import SwarmModel
import SwarmStore

/// Suggests actions based on the status of the selected object.
extension ActionContext {
    /// Returns the suggested action IDs, followed by those that the screen is meant for.
    func nextSteps(on surface: ScreenKind) -> [String] {
        switch surface {
        case .updates: (nextSteps + ["service.rollback", "service.logs", "why"]).uniqued()
        case .checks: ["problem.logs", "problem.why"] + nextSteps
        case .logs: isLoggedServiceFailing ? ["logs.why", "logs.rollback"] : []
        default: nextSteps
        }
    }

    private var isLoggedServiceFailing: Bool {
        guard let cluster, let service = loggedService.flatMap({ cluster.store.service($0) }) else {
            return false
        }
        return cluster.diagnosis(of: service).hasProblem
    }

    /// The suggested action IDs, most useful first.
    ///
    /// The list is empty for a healthy object.
    var nextSteps: [String] {
        if hasUnfinishedRelease {
            return [
                "service.rollout", "stack.rollout", "rollout.promote", "rollout.abort",
                "table.promote", "table.abort",
            ]
        }
        if let service { return steps(for: service) }
        if case .stack(let name)? = selection, let cluster {
            let ids = cluster.stacks.members[name]?.services ?? []
            let isStopped = ids.contains { cluster.store.service($0)?.stoppedCount != nil }
            return isStopped ? ["stack.start"] : []
        }
        if let node {
            if node.spec.availability != .active { return ["node.activate"] }
            return node.status.state == .ready ? [] : ["node.logs", "node.remove"]
        }
        guard let task else { return [] }
        if task.state <= .pending { return ["why"] }
        let hasFailed =
            task.isDead ? task.state != .complete : cluster?.failure(before: task) != nil
        return hasFailed ? ["task.logs", "why"] : []
    }

    private func steps(for service: Service) -> [String] {
        guard let cluster else { return [] }
        let health = cluster.diagnosis(of: service)
        if UpdatePause.isPaused(service), health.update != nil {
            return health.update == .paused
                ? ["service.rollback", "service.rollout", "service.resume"]
                : ["service.rollout", "service.rollback", "service.resume"]
        }
        if service.updateStatus?.state.isActive == true {
            return ["service.rollout", "service.rollback", "service.pause"]
        }
        if service.isRolledBackBySwarm, health.taskHealth < .degraded {
            return ["why", "releases", "service.rollout"]
        }
        if health.passedOver > 0 || [.notRestarted, .exited].contains(health.tasks) {
            return ["why", "service.force"]
        }
        if health.restarting > 0 { return ["service.logs", "service.rollback"] }
        return health.hasProblem ? ["why"] : []
    }
}
