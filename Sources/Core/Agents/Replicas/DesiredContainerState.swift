package import Basics
package import Replicas
package import SwarmModel
package import SwarmStore

/// The desired state of a task's container in a real runtime.
package struct DesiredContainerState: Hashable, Sendable {
    package let task: TaskID
    /// Changes when the task gets a new container.
    ///
    /// `nil` means that any existing container of the task is acceptable.
    package let number: UInt32?
    package let goal: ReplicaGoal
    /// Whether the runtime has reported that the process is running.
    package let hasProcess: Bool
}

extension Agents {
    /// Returns the desired state of each task's container.
    ///
    /// The runtime must remove any container that is not listed.
    ///
    /// A terminated container is kept for its log while its task exists. A machine that is powered
    /// off has no running containers.
    ///
    /// - Complexity: O(tasks).
    package func replicaOrders(_ store: Store) -> [DesiredContainerState] {
        guard replicas == .runtime else { return [] }
        var orders: [DesiredContainerState] = []
        for slot in 0..<Int32(containers.slotEnd) {
            guard let container = containers[slot], let replica = container.replica else {
                continue
            }
            orders.append(
                DesiredContainerState(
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
                DesiredContainerState(task: task.id, number: nil, goal: .over, hasProcess: false)
            )
        }
        return orders.sorted { $0.task < $1.task }
    }

    private func goal(of container: Container, _ replica: ObservedContainerState) -> ReplicaGoal {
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

    /// The local addresses at which a task's real container listens, or an empty list if the task
    /// is not accepting connections.
    package func endpoints(of task: TaskID) -> [ReplicaReport.Endpoint] {
        guard let slot = containerSlot(of: task), let container = containers[slot],
            container.phase == .started, container.runningAt != nil
        else { return [] }
        return container.replica?.endpoints ?? []
    }
}

extension ReplicaGoal {
    /// The goal for a terminated task: kill its container immediately if it is still running.
    fileprivate static let over = ReplicaGoal.stopped(signal: StopSignal.kill, grace: .zero)
}
