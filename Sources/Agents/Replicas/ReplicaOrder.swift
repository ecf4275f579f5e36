package import Basics
package import Replicas
package import SwarmModel
package import SwarmStore

/// What a runtime is to make of one task's container.
package struct ReplicaOrder: Hashable, Sendable {
    package let task: TaskID
    /// Differs when a task's container is another one than before; `nil` = whatever there is.
    package let number: UInt32?
    package let goal: ReplicaGoal
    /// Whether the runtime has said that its process runs.
    package let hasProcess: Bool
}

extension Agents {
    /// What is wanted of the runtime, by task: what is not among these is to be removed.
    ///
    /// A container that is over stays, for its log, as long as its task is listed. A machine without
    /// power has none that runs.
    ///
    /// - Complexity: O(tasks).
    package func replicaOrders(_ store: Store) -> [ReplicaOrder] {
        guard replicas == .runtime else { return [] }
        var orders: [ReplicaOrder] = []
        for slot in 0..<Int32(containers.slotEnd) {
            guard let container = containers[slot], let replica = container.replica else {
                continue
            }
            orders.append(
                ReplicaOrder(
                    task: container.task,
                    number: replica.number,
                    goal: goal(of: container, replica),
                    hasProcess: container.phase == .started
                )
            )
        }
        for task in store.allTasks
        where task.state >= .starting && task.nodeID != nil && containerSlot(of: task.id) == nil {
            orders.append(
                ReplicaOrder(task: task.id, number: nil, goal: .over, hasProcess: false)
            )
        }
        return orders.sorted { $0.task < $1.task }
    }

    private func goal(of container: Container, _ replica: ReplicaLife) -> ReplicaGoal {
        switch container.phase {
        case .preparing, .ready: .ready
        case .starting, .started: .running
        case .stopping:
            if container.ending != nil {
                .over
            } else if let stop = replica.stop, stop.isDue {
                .stopped(signal: stop.signal, grace: .nanoseconds(stop.grace))
            } else {
                .running
            }
        case .ended: .over
        }
    }

    /// Where connections to a task's ports go on this machine, as long as it takes any.
    package func endpoints(of task: TaskID) -> [ReplicaReport.Endpoint] {
        guard let slot = containerSlot(of: task), let container = containers[slot],
            container.phase == .started, container.runningAt != nil
        else { return [] }
        return container.replica?.endpoints ?? []
    }
}

extension ReplicaGoal {
    /// Nothing of it may run any more.
    fileprivate static let over = ReplicaGoal.stopped(signal: StopSignal.kill, grace: .zero)
}
