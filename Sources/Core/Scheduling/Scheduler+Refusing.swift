package import Basics
package import SwarmModel
package import SwarmStore

// MARK: - No suitable node

extension Scheduler {
    /// Sets the scheduling error on the group's remaining tasks and requeues them.
    ///
    /// If `nobodyPlaced` is true, the error covers all nodes. Otherwise, it covers the nodes that
    /// were rejected since the last placement.
    ///
    /// - Source: NSN-1 to NSN-4.
    mutating func refuseRest(
        of run: inout GroupRun,
        nobodyPlaced: Bool,
        in store: inout Store
    ) {
        guard run.count > 0 else { return }
        let tally = nobodyPlaced ? nodes.tallyOfRejections(of: &run) : run.tally
        let error = tally.error
        for id in run.takeRest() {
            guard let task = store.task(id), task.waitsForNode else { continue }
            refuse(task, error: error, in: &store)
        }
    }

    private mutating func refuse(
        _ task: SwarmTask,
        error: String,
        in store: inout Store
    ) {
        guard let service = store.service(task.serviceID) else { return pending.drop(task.id) }
        if let current = service.specVersion, let own = task.specVersion, current > own {
            pending.drop(task.id)
            if task.state == .pending, task.desiredState >= .shutdown {
                write(.shutdown, error: "", to: task, in: &store)
            }
        } else {
            pending.add(task)
            write(task.state, error: error, to: task, in: &store)
        }
    }

    /// Writes a state and an error to a task, unless they are unchanged (NSN-4).
    private func write(
        _ state: TaskState,
        error: String,
        to task: SwarmTask,
        in store: inout Store
    ) {
        guard task.state != state || task.status.error != error else { return }
        var status = task.status
        status.state = state
        status.error = error
        status.timestamp = store.now
        var changed = task
        if changed.observe(status) { store.update(changed) }
    }
}

// MARK: - Preassigned tasks

extension Scheduler {
    private static let confirmed = "scheduler confirmed task can run on preassigned node"

    /// Confirms that tasks created for a specific node, such as global tasks, fit on that node, or
    /// records why not.
    ///
    /// - Source: SCH-5, NSN-5, NSN-6.
    mutating func confirmPreassigned(in store: inout Store) {
        var waiting: [TaskID] = []
        for id in preassigned {
            guard let task = store.task(id), task.waitsForConfirmation else { continue }
            if !confirm(task, in: &store) { waiting.append(id) }
        }
        preassigned = waiting
    }

    private mutating func confirm(
        _ task: SwarmTask,
        in store: inout Store
    ) -> Bool {
        guard let id = task.nodeID, let node = nodes.position(of: id), nodes[node].exists else {
            return false
        }
        var run = open([], like: task, in: store)
        defer { close(run, of: task) }
        if let rejection = nodes.rejection(of: &run, by: node) {
            write(.pending, error: rejection.explanation(nodes: 1), to: task, in: &store)
            return false
        }
        var confirmed = task
        assign(&confirmed, Decision(node, Self.confirmed, run, at: store.now))
        store.update(confirmed)
        return true
    }
}

// MARK: - Explaining placements

extension Scheduler {
    /// Whether a pending task will not be retried because its spec is outdated (NSN-3).
    package func isPassedOver(_ task: TaskID) -> Bool { pending.hasDropped(task) }

    /// Evaluates every node for a task, and returns the first rejecting filter and the ranking
    /// inputs.
    ///
    /// The task's own reservations count as free, so the result also explains why a task can stay
    /// on its node.
    ///
    /// - Returns: one verdict for each node, in the order of ``Store/nodes``. O(nodes).
    package func verdicts(for task: SwarmTask, in store: Store) -> [NodeVerdict] {
        var copy = self
        if task.holdsRoom { copy.nodes.follow(task, nil) }
        var run = copy.open([], like: task, in: store)
        let subject = RecentTaskFailures.Subject(task)
        return store.nodes.compactMap { node in
            guard let position = copy.nodes.position(of: node.id) else { return nil }
            return NodeVerdict(
                node: node.id,
                rejection: copy.nodes.rejection(of: &run, by: position),
                recentFailures: Int(faults.count(subject, on: node.id)),
                serviceTasks: Int(copy.nodes.services.count(run.service, on: position)),
                activeTasks: Int(copy.nodes[position].activeTasks)
            )
        }
    }
}
