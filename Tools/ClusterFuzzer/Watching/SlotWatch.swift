import Basics
import SwarmModel
import SwarmStore

/// Checks the number of tasks in each slot.
///
/// - Source: OBJ-23, RST-20, UPD-22 to UPD-24.
struct SlotWatch {
    /// Services that have ever had a start-first spec.
    private var startFirst: Set<ServiceID> = []
    /// Services that have ever had a restart policy that can leave a slot without a replacement
    /// task.
    private var mayGiveUp: Set<ServiceID> = []
    /// The previously desired task in the slot, for each task that is waiting to start.
    private var predecessors: [TaskID: TaskID] = [:]
    private static let timeout = Duration.seconds(60)

    private struct SlotKey: Hashable {
        let service: ServiceID
        let slotKey: TaskSlot
        let node: NodeID?
    }

    /// An upper bound on the number of updates that each service has started.
    private var rounds: [ServiceID: Int] = [:]
    /// For each slot, the number of updates and leader changes so far when it last had at most one
    /// desired task.
    private var singleRounds: [SlotKey: Int] = [:]
    private var reigns = 0
    private var lastReign = Moment.zero

    mutating func check(_ sight: StepChanges, _ findings: inout Findings) {
        for service in sight.differences.services.compactMap(\.after)
        where service.spec.update?.order == .startFirst
            || service.spec.rollback?.order == .startFirst
        {
            startFirst.insert(service.id)
        }
        for service in sight.differences.services.compactMap(\.after) {
            let policy = service.spec.task.restart
            if policy?.condition ?? .any != .any || policy?.maxAttempts ?? 0 > 0 {
                mayGiveUp.insert(service.id)
            }
        }
        for change in sight.differences.services
        where change.before?.specVersion != change.after?.specVersion {
            if let id = change.after?.id { rounds[id, default: 0] += 1 }
        }
        if sight.leaderChanged {
            reigns += 1
            lastReign = sight.now
        }
        for change in sight.differences.tasks {
            guard let task = change.after else {
                if let before = change.before { predecessors[before.id] = nil }
                continue
            }
            if change.before == nil, task.desiredState == .ready { noteHold(of: task, sight) }
            if change.before?.desiredState != task.desiredState {
                seeCrowd(around: task, sight, &findings)
            }
            if let before = change.before, before.desiredState == .ready,
                task.desiredState == .running, task.isLive
            {
                seeStart(of: task, sight, &findings)
            }
        }
    }

    /// Checks that a slot has one desired task.
    ///
    /// With start-first, each overlapping update may add one.
    private mutating func seeCrowd(
        around task: SwarmTask,
        _ sight: StepChanges,
        _ findings: inout Findings
    ) {
        let slot = SlotKey(
            service: task.serviceID,
            slotKey: task.slotKey,
            node: task.jobIteration == nil ? nil : task.nodeID
        )
        // A task that has terminated but is still desired is about to be replaced.
        let desired = Self.slotTasks(of: task, in: sight.after)
            .filter { $0.desiredState <= .complete && $0.state != .complete }
        let round = rounds[task.serviceID, default: 0] + reigns
        if desired.count <= 1 {
            singleRounds[slot] = round
            return
        }
        // The tasks that an update planned to replace may have been replaced twice by the time it
        // reaches them. An abandoned slot is also refilled without checking whether it was already
        // refilled.
        let updates = 2 + round - (singleRounds[slot] ?? 0)
        let isLoose = startFirst.contains(task.serviceID) || mayGiveUp.contains(task.serviceID)
        let most = isLoose ? 1 + updates : 1
        findings.expect(
            desired.count <= most,
            .slotHoldsOne,
            "\(task.rowName) has \(desired.map(\.text).joined(separator: " and "))"
        )
    }

    private mutating func noteHold(of task: SwarmTask, _ sight: StepChanges) {
        let older = Self.slotTasks(of: task, in: sight.after)
            .filter { ($0.meta.createdAt, $0.id) < (task.meta.createdAt, task.id) }
        guard let last = older.last, sight.before.task(last.id)?.isDesired == true,
            let node = last.nodeID, sight.before.node(node)?.status.state == .ready,
            sight.after.node(node)?.status.state == .ready
        else { return }
        predecessors[task.id] = last.id
    }

    /// Checks that a delayed task waits for its predecessor to stop, unless the predecessor is
    /// unreachable.
    private mutating func seeStart(
        of task: SwarmTask,
        _ sight: StepChanges,
        _ findings: inout Findings
    ) {
        let awaited = predecessors.removeValue(forKey: task.id).flatMap { sight.after.task($0) }
        guard !startFirst.contains(task.serviceID), task.meta.createdAt > lastReign,
            sight.now - task.meta.createdAt < Self.timeout,
            let awaited, awaited.isLive, awaited.state >= .assigned,
            let node = awaited.nodeID, sight.after.node(node)?.status.state == .ready,
            sight.before.node(node)?.status.state == .ready
        else { return }
        findings.record(
            .predecessorStopsFirst,
            "\(task.text) starts before \(awaited.text) stopped"
        )
    }

    /// Returns the tasks in a slot, oldest first.
    ///
    /// For a global job, the slot is the node.
    private static func slotTasks(of task: SwarmTask, in store: Store) -> [SwarmTask] {
        store.tasks(of: task.serviceID, in: task.slotKey).filter {
            $0.jobIteration == task.jobIteration
                && (store.service(task.serviceID)?.spec.mode != .globalJob
                    || $0.nodeID == task.nodeID)
        }
    }
}
