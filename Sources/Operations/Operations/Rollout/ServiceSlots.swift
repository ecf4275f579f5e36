import Basics
import SwarmModel
import SwarmStore

/// Counts the slots of a service that match its current spec.
///
/// A slot counts if its task is up to date, running and not on a down node, or if its task
/// completed as intended.
///
/// - Source: LIF-63, RST-10 to RST-14.
struct ServiceSlots: Sendable {
    private(set) var up = 0
    /// The number of slots whose task completed successfully and will not be restarted.
    private(set) var complete = 0
    private(set) var desired = 0
    /// The latest start time of the running tasks.
    private(set) var lastUp: Moment?

    /// Whether all desired slots are filled and the surplus slots have stopped.
    var areFilled: Bool { up + complete >= desired && up <= desired }

    init(of service: Service, in store: Store) {
        var dirtiness = TaskDirtiness(service: service, rules: store.rules)
        var slots = 0
        for slot in store.shownSlots(of: service.id) {
            let tasks = store.tasks(of: service.id, shownIn: slot)
                .filter { $0.jobIteration == service.jobStatus?.iteration }
            let living = tasks.filter { $0.desiredState <= .complete }
            let current = (living.isEmpty ? tasks.suffix(1) : living[...]).filter { task in
                !dirtiness.isDirty(task, on: task.nodeID.flatMap { store.node($0) })
                    && !service.wantsOtherEndpoint(than: task)
            }
            if living.isEmpty {
                guard let last = current.last, !store.isGivenUp(slot, by: service), note(end: last)
                else { continue }
            } else {
                note(living: current, in: store)
            }
            slots += 1
        }
        switch service.spec.mode {
        case .replicated(let replicas): desired = Int(clamping: replicas)
        case .replicatedJob(_, let total): desired = Int(clamping: total)
        case .global, .globalJob: desired = slots
        }
    }

    private mutating func note(living tasks: [SwarmTask], in store: Store) {
        if tasks.contains(where: { $0.state == .complete && $0.desiredState == .complete }) {
            complete += 1
            return
        }
        let running = tasks.filter { task in
            task.state == .running && task.desiredState == .running
                && task.nodeID.flatMap { store.node($0) }?.status.state != .down
        }
        if let task = running.last {
            up += 1
            lastUp = max(lastUp ?? .zero, task.startTime)
        }
    }

    /// Records a slot that has no active task.
    ///
    /// - Returns: Whether the slot still belongs to the service.
    private mutating func note(end task: SwarmTask) -> Bool {
        // Tasks are also shut down when their slot is removed.
        guard task.state != .shutdown else { return false }
        if NoRestartReason(task) == .complete { complete += 1 }
        return true
    }
}
