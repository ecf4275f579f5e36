package import Basics
package import SwarmModel

// Slots as users see them. The tasks of a global job all have slot 0, so they are grouped by node.
extension Store {
    /// Returns the task that `SERVICE.SLOT` refers to.
    ///
    /// Prefers a running task that should keep running, then a task that is starting, then the last
    /// task.
    ///
    /// The newest task is not always current: Swarm may stop it and keep an older task (UPD-21).
    package func currentTask(of service: ServiceID, in slot: TaskSlot) -> SwarmTask? {
        let tasks = tasks(of: service, shownIn: slot)
        return tasks.last(where: \.isServing)
            ?? tasks.last { $0.isLive && $0.isDesired } ?? tasks.last
    }

    package func shownSlot(of task: SwarmTask) -> TaskSlot {
        guard task.slot == 0, let node = task.nodeID, isGlobalJob(task.serviceID) else {
            return task.slotKey
        }
        return .node(node)
    }

    /// Returns the slots in order: numbered slots first, then nodes.
    package func shownSlots(of service: ServiceID) -> [TaskSlot] {
        guard isGlobalJob(service) else { return slotKeys(of: service) }
        return Set(tasks(of: service).compactMap(\.nodeID)).sorted().map { .node($0) }
    }

    /// Returns the tasks of a slot, oldest first.
    ///
    /// For a global job, each node counts as a slot.
    package func tasks(of service: ServiceID, shownIn slot: TaskSlot) -> [SwarmTask] {
        guard case .node(let node) = slot, isGlobalJob(service) else {
            return tasks(of: service, in: slot)
        }
        return tasks(on: node).filter { $0.serviceID == service }
            .sorted { ($0.meta.createdAt, $0.id) < ($1.meta.createdAt, $1.id) }
    }

    private func isGlobalJob(_ id: ServiceID) -> Bool { service(id)?.spec.mode == .globalJob }
}
