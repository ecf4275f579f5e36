package import Basics
package import SwarmModel
package import SwarmStore

/// Marks a service that a maintenance stops, and that its ``DataPin`` starts on the same node afterward.
package enum StopInPlace {
    package enum Rejection: Error, Hashable, Sendable {
        /// The nodes run different numbers of replicas, but Swarm's limit of replicas per node is
        /// the same for all nodes.
        case unevenReplicas
        /// The restart condition is `none`, so Swarm would not start the task again.
        case neverRestarts
        /// The service has a temporary change (``ServiceMarker``), an unfinished update or a task
        /// that is not running.
        case notConverged
    }

    package static func holds(_ service: Service, on node: NodeID) -> Bool {
        service.spec.marker.map { $0.kind == .maintenance && $0.node == node } ?? false
    }

    /// Whether the service has all its replicas again.
    static func isRunning(_ service: Service, in store: Store) -> Bool {
        // A server that has exited with code 0 also fills its slot.
        service.spec.marker?.stoppedReplicas == nil && Readiness(of: service, in: store) >= .running
            && store.tally(of: service.id).running >= (service.spec.mode.replicas ?? 0)
    }

    /// The command that marks a replicated service before a node is drained.
    package static func mark(
        _ service: Service,
        on node: NodeID,
        in store: Store
    ) throws(Rejection) -> ClusterCommand {
        guard service.spec.task.restart?.condition != RestartPolicy.Condition.none else {
            throw .neverRestarts
        }
        let tasks = store.tasks(of: service.id).filter { $0.isLive && $0.isDesired }
        guard service.spec.marker == nil, !UpdatePause.isPaused(service),
            !store.hasOutdatedTasks(service), tasks.allSatisfy({ $0.state == .running })
        else { throw .notConverged }
        let counts = Dictionary(grouping: tasks.compactMap(\.nodeID)) { $0 }.mapValues(\.count)
        guard Set(counts.values).count == 1 else { throw .unevenReplicas }
        // If Swarm replaces tasks for this change, each one must restart where it was.
        let spec = ServiceMarker(.maintenance, node: node).applied(to: service.spec) {
            $0.order = .stopFirst
            $0.parallelism = 1
        }
        return service.updating(to: spec)
    }

    /// The command that removes the marker, or `nil` while the service waits for its node.
    static func unmark(_ service: Service, on node: Node, in store: Store) -> ClusterCommand? {
        var spec = service.userSpec
        if Readiness(of: service, in: store) > .unplaced { return service.updating(to: spec) }
        // After another client's update, Swarm drops the waiting task without an error (NSN-3).
        let isStranded = store.waitingTasks(of: service.id).contains { task in
            let hasWaited = node.meta.updatedAt - task.meta.createdAt > .seconds(1)
            return service.needsForcedUpdate(for: task) || hasWaited && task.status.error.isEmpty
        }
        guard isStranded, node.acceptsNewTasks, store.tally(of: service.id).running == 0 else {
            return nil
        }
        spec.task.forceUpdate &+= 1
        return service.updating(to: spec)
    }
}
