import Basics
import Localization
import Operations
import Scheduling
import SwarmModel
import SwarmStore

extension Risk {
    /// Returns the loss of a crashing or stopped service's data.
    ///
    /// A forecast misses it, because such a service has no running task to lose.
    init?(dataOf service: Service, lostWith nodes: [NodeID], in store: Store) {
        guard service.isReplicated, !service.spec.task.container.mounts.isEmpty,
            !Workload(of: service, in: store, now: store.now).exits
        else { return nil }
        let tasks = store.tasks(of: service.id)
        if !tasks.isEmpty, tasks.allSatisfy(\.isServing) { return nil }
        let location = DataLocation(of: service, in: store, now: store.now)
        let known = location.nodes ?? []
        // After a long crash loop, Swarm lists only the nodes of the failed tasks.
        let homes = known.isEmpty ? tasks.filter(\.wasStarted).compactMap(\.nodeID) : known
        guard homes.contains(where: nodes.contains), !location.dataOnNode.isEmpty else {
            return nil
        }
        // The same weakness as while it runs, so that an accepted one stays accepted.
        let others = store.nodes.filter { !nodes.contains($0.id) }
        guard others.contains(where: service.parsedConstraints.allMatch) else {
            let reason: LocalizedText = "no other node matches its constraint"
            self.init(.outage, "\(service.name) stays down: \(reason)", service: service.name)
            return
        }
        self.init(
            .data,
            "\(service.name) loses its data",
            service: service.name,
            fixes: [Fix("use shared storage for its volumes")]
        )
    }
}
