package import Basics
package import SwarmModel
package import SwarmStore

/// Keeps a service on its nodes, so that a drained task starts on the same node afterwards.
package enum PinnedService {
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

    package static func isPinned(_ service: Service, to node: NodeID) -> Bool {
        service.spec.marker.map { $0.kind == .maintenance && $0.node == node } ?? false
    }

    /// Whether the service has all its replicas again.
    static func isRunning(_ service: Service, in store: Store) -> Bool {
        // A server that has exited with code 0 also fills its slot.
        service.spec.marker?.stoppedReplicas == nil && Readiness(of: service, in: store) >= .running
            && store.tally(of: service.id).running >= (service.spec.mode.replicas ?? 0)
    }

    /// The command that pins a replicated service before a node is drained.
    package static func pin(
        _ service: Service,
        to node: NodeID,
        in store: Store
    ) throws(Rejection) -> ClusterCommand {
        guard service.spec.task.restart?.condition != RestartPolicy.Condition.none else {
            throw .neverRestarts
        }
        let tasks = store.tasks(of: service.id).filter { $0.isLive && $0.isDesired }
        guard store.activeMarker(of: service) == nil, !UpdatePause.isPaused(service),
            !store.hasOutdatedTasks(service), tasks.allSatisfy({ $0.state == .running })
        else { throw .notConverged }
        let counts = Dictionary(grouping: tasks.compactMap(\.nodeID)) { $0 }.mapValues(\.count)
        guard Set(counts.values).count == 1 else { throw .unevenReplicas }
        let spec = pinned(
            service.spec.withoutMarker,
            by: .maintenance,
            for: node,
            replicas: counts,
            in: store
        )
        return service.updating(to: spec)
    }

    /// Returns a spec that allows only the given nodes, each with its number of replicas.
    static func pinned(
        _ spec: ServiceSpec,
        by kind: ServiceMarker.Kind,
        for node: NodeID,
        replicas: [NodeID: Int],
        in store: Store
    ) -> ServiceSpec {
        let marker = ServiceMarker(
            kind,
            node: node,
            constraints: constraints(
                keeping: spec,
                on: replicas.count > 1 ? Set(replicas.keys) : [node],
                in: store
            )
        )
        let limit = replicas.count > 1 ? replicas.values.max().map(UInt64.init) : nil
        // If Swarm replaces tasks for this change, each one must restart where it was.
        return marker.applied(to: spec, maxReplicas: limit) {
            $0.order = .stopFirst
            $0.parallelism = 1
        }
    }

    /// Returns no constraints if a task cannot start elsewhere anyway, because it would keep them.
    static func constraints(keeping spec: ServiceSpec, on nodes: Set<NodeID>, in store: Store)
        -> [String]
    {
        let canLeave = store.nodes.contains { !nodes.contains($0.id) && spec.allows($0) }
        return canLeave ? constraints(allowing: nodes, in: store) : []
    }

    /// Constraints cannot express "or", so several nodes are selected by excluding the others.
    static func constraints(allowing nodes: Set<NodeID>, in store: Store) -> [String] {
        if nodes.count == 1 { return nodes.map { "node.id == \($0)" } }
        return store.nodes.filter { !nodes.contains($0.id) }.map {
            ServiceMarker.constraint(avoiding: $0.id)
        }
    }
}
