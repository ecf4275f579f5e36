import Basics
import SwarmModel
import SwarmStore

/// Checks each object's lifecycle: states only advance, identities are fixed and versions increase.
///
/// - Source: LIF-2, LIF-3, LIF-36, OBJ-3, OBJ-24.
struct LifeWatch {
    func check(_ sight: StepChanges, _ findings: inout Findings) {
        for change in sight.differences.tasks {
            if let before = change.before, let after = change.after {
                compare(before, after, &findings)
            } else if let gone = change.before {
                seeRemoval(of: gone, sight, &findings)
            }
        }
        for change in sight.differences.services {
            compare(change.before?.meta, change.after?.meta, &findings)
        }
        for change in sight.differences.nodes {
            // A manager's status is looked up on read and never stored (OBJ-34).
            var before = change.before
            before?.manager = change.after?.manager
            if before == change.after { continue }
            compare(change.before?.meta, change.after?.meta, &findings)
        }
    }

    private func compare(_ before: SwarmTask, _ after: SwarmTask, _ findings: inout Findings) {
        findings.expect(
            after.state >= before.state,
            .statesOnlyGrow,
            "\(after.text) went back from state \(before.state)"
        )
        findings.expect(
            after.desiredState >= before.desiredState,
            .statesOnlyGrow,
            "\(after.text) went back from desired state \(before.desiredState)"
        )
        let isSame =
            before.serviceID == after.serviceID && before.slot == after.slot
            && before.spec == after.spec && before.specVersion == after.specVersion
            && before.jobIteration == after.jobIteration
            && (before.nodeID == nil || before.nodeID == after.nodeID)
        findings.expect(isSame, .identityIsFixed, "\(before.text) became \(after.text)")
        compare(before.meta, after.meta, &findings)
    }

    private func compare(
        _ before: ObjectMeta?,
        _ after: ObjectMeta?,
        _ findings: inout Findings
    ) {
        guard let before, let after else { return }
        let grows =
            after.version > before.version && after.createdAt == before.createdAt
            && after.updatedAt >= before.updatedAt
        findings.expect(grows, .versionsGrow, "an object went from \(before) to \(after)")
    }

    /// Checks that a live task is deleted only if its slot is permanently removed.
    private func seeRemoval(of task: SwarmTask, _ sight: StepChanges, _ findings: inout Findings) {
        guard task.isLive, task.state >= .assigned, task.desiredState < .remove,
            sight.after.service(task.serviceID) != nil,
            let node = task.nodeID, sight.after.node(node) != nil
        else { return }
        let others = sight.after.tasks(of: task.serviceID, in: task.slotKey)
        let slots = sight.after.slotKeys(of: task.serviceID).count
        let replicas = sight.after.service(task.serviceID)?.spec.mode.replicas ?? 0
        findings.expect(
            slots >= replicas
                && !others.contains { $0.isDesired && sight.before.task($0.id) != nil },
            .liveTaskKept,
            "\(task.text) was deleted while it was live"
        )
    }
}
