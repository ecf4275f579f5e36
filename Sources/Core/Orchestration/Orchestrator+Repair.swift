import Basics
import SwarmModel
import SwarmStore

/// Repairs that a new leader makes before it starts orchestrating.
extension Orchestrator {
    /// Checks and repairs every task in the store.
    ///
    /// Runs once, in O(all tasks).
    ///
    /// - Source: INI-1 to INI-4.
    mutating func repairTasks(in store: inout Store, turn: inout ReconcileContext, isMirror: Bool) {
        for id in store.servicesWithTasks {
            guard let service = store.service(id) else {
                for task in store.tasks(of: id) { store.remove(task.id) }
                continue
            }
            for task in store.tasks(of: id) {
                fix(task, of: service, in: &store)
                resume(task, in: &store, now: turn.now)
            }
            rebuildHistory(of: service, in: store, isMirror: isMirror)
        }
    }

    /// - Source: INI-2.
    private mutating func fix(_ task: SwarmTask, of service: Service, in store: inout Store) {
        switch service.spec.mode {
        case .replicated: replicated.noteChange(of: task, in: store)
        case .global where store.hasInvalidNode(task), .globalJob where store.hasInvalidNode(task):
            store.raiseDesired(of: task.id, to: .shutdown)
        case .global: global.noteChange(of: task)
        case .replicatedJob, .globalJob: break
        }
    }

    /// Resumes a delayed start that the previous leader began.
    ///
    /// - Source: INI-3, RST-23.
    private mutating func resume(_ task: SwarmTask, in store: inout Store, now: Moment) {
        guard task.desiredState == .ready, task.state <= .complete else { return }
        let delay = task.spec.value.restart?.effectiveDelay ?? RestartPolicy.standardDelay
        let rest = min(delay, task.orderingMoment + delay - now)
        supervisor.start(task.id, delay: rest, after: nil, in: &store, now: now)
    }

    /// Rebuilds the restart history.
    ///
    /// In each slot, every task of the latest spec except the first counts as a restart.
    ///
    /// - Source: INI-4.
    private mutating func rebuildHistory(of service: Service, in store: Store, isMirror: Bool) {
        let slots = Dictionary(grouping: store.tasks(of: service.id), by: service.slot(of:))
        for slot in slots.keys.sorted() {
            let tasks = slots[slot, default: []].sorted {
                ($0.meta.createdAt, $0.id) < ($1.meta.createdAt, $1.id)
            }
            let newest = tasks.compactMap(\.specVersion).max() ?? 0
            // The Engine API does not report spec versions, so compare the specs of mirrored tasks.
            let latest =
                isMirror
                ? tasks.reversed().prefix { $0.spec == tasks.last?.spec }.reversed()
                : tasks.filter { $0.specVersion == newest }
            for task in latest.dropFirst() {
                supervisor.history.record(task, of: service, at: task.meta.createdAt)
            }
        }
    }
}
