import Basics
import Operations
import SwarmModel
import SwarmStore

// Checks how running tasks are affected when a drain or rebalance moves a service off a node.
extension OperationWatch {
    mutating func checkTasks(_ changes: StepChanges, _ findings: inout Findings) {
        for change in changes.differences.tasks {
            guard let task = change.after, let service = changes.after.service(task.serviceID),
                let model = models[service.id]
            else { continue }
            let others = changes.after.tasks(of: service.id, in: task.slotKey)
                .filter { $0.id != task.id && $0.state == .running }
            let isCalm = isCalm(model, at: changes.now)
            if task.state == .running, change.before?.state != .running {
                checkStart(of: task, beside: others, model, isCalm: isCalm, &findings)
                if isCalm { checkNode(of: task, model, changes.after, &findings) }
                models[service.id]?.stopsOn = nil
            }
            guard let source = movedNode(of: service), let before = change.before,
                before.state == .running, before.isDesired, !task.isDesired
            else { continue }
            if task.status.message.contains("constraint enforcer") {
                let isActivated = touchedNodes[source].map { changes.now - $0 < Self.calmAfter }
                findings.expect(
                    isActivated == true || model.wasRolledBackByClient,
                    .operationsKeepReplicas,
                    "the constraint enforcer stopped \(task.text) during a move"
                )
            }
            guard isCalm, task.state != .failed, !model.wasRolledBackByClient else { continue }
            findings.expect(
                !Self.mayOverlap(model.spec) || others.contains(where: \.isDesired),
                .operationsKeepReplicas,
                "\(task.text) was stopped before its replacement ran"
            )
            guard task.nodeID != source, Self.hasData(model.spec), others.isEmpty else { continue }
            models[service.id]?.stoppedElsewhere += 1
            // One such stop is allowed, because skep can detect changed registry credentials only
            // by observing it.
            findings.expect(
                model.stoppedElsewhere == 0,
                .operationsKeepReplicas,
                "a move keeps stopping tasks of \(service.name) on other nodes"
            )
        }
    }

    private func checkStart(
        of task: SwarmTask,
        beside others: [SwarmTask],
        _ model: Model,
        isCalm: Bool,
        _ findings: inout Findings
    ) {
        // Swarm itself stops waiting for an old task after an election or the loss of its node.
        let overlaps = others.contains { isCalm || $0.isDesired && task.isDesired }
        findings.expect(
            Self.mayOverlap(model.spec) || !overlaps,
            .dataHasOneWriter,
            "\(task.text) runs on the same data as its predecessor"
        )
    }

    private func checkNode(
        of task: SwarmTask,
        _ model: Model,
        _ store: Store,
        _ findings: inout Findings
    ) {
        guard let home = model.stopsOn, model.spec.mode.replicas == 1,
            store.node(home)?.spec.availability != .active
        else { return }
        findings.expect(
            task.nodeID == home,
            .dataStaysWithService,
            "\(task.text) left its data behind during maintenance"
        )
    }

    private static func hasData(_ spec: ServiceSpec) -> Bool {
        spec.task.container.mounts.contains { !$0.readOnly }
    }

    private static func mayOverlap(_ spec: ServiceSpec) -> Bool {
        !hasData(spec) || spec.update?.order == .startFirst
    }
}
