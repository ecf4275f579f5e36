import Basics
import SwarmModel
import SwarmStore

/// Checks that no object refers to a removed object, and that removals leave nothing behind.
///
/// - Source: REP-2, GLB-7, LIF-21, SEC-5, VAL-62.
struct ReferenceWatch {
    func check(_ sight: StepChanges, _ findings: inout Findings) {
        let hasRemovals =
            [
                sight.differences.networks.contains { $0.after == nil },
                sight.differences.secrets.contains { $0.after == nil },
                sight.differences.configs.contains { $0.after == nil },
            ].contains(true)
        let services =
            hasRemovals
            ? sight.after.services : sight.differences.services.compactMap(\.after)
        // A service may refer to a network that was removed earlier. The engine looks up the
        // network before it sends the request, and the network can be removed in between.
        let gone = sight.differences.networks.compactMap { $0.after == nil ? $0.before?.id : nil }
        for service in services { seeNeeds(of: service, sight.after, gone, &findings) }
        guard sight.canCommit, !sight.leaderChanged else { return }
        for task in sight.differences.tasks.compactMap(\.after) {
            seeNode(of: task, sight.after, &findings)
        }
    }

    private func seeNeeds(
        of service: Service,
        _ store: Store,
        _ gone: [NetworkID],
        _ findings: inout Findings
    ) {
        switch service.updateStatus?.state {
        // A rollback does not check that the objects in the previous spec still exist (UPD-60).
        case .rollbackStarted, .rollbackPaused, .rollbackCompleted: return
        case nil, .updating, .paused, .completed: break
        }
        let task = service.spec.task
        let isMet =
            task.networks.allSatisfy { !gone.contains($0.target) }
            && task.container.secrets.allSatisfy { store.secret($0.id) != nil }
            && task.container.configs.allSatisfy { store.config($0.id) != nil }
        findings.expect(
            isMet,
            .referencesHold,
            "\(service.name) refers to an object that no longer exists"
        )
    }

    private func seeNode(of task: SwarmTask, _ store: Store, _ findings: inout Findings) {
        guard let node = task.nodeID, task.isDesired, task.state >= .assigned else { return }
        findings.expect(
            store.node(node) != nil,
            .referencesHold,
            "\(task.text) is on a node that no longer exists"
        )
    }
}
