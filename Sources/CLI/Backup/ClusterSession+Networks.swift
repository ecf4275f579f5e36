import Basics
import ClusterSession
import SwarmModel
import SwarmStore

extension ClusterSession {
    /// Returns the store with the `host` and `bridge` networks, if its services use them.
    ///
    /// Services refer to these by ID, but an engine does not list them among the swarm's networks.
    func addingPredefinedNetworks(to store: Store) async throws -> Store {
        let used = Set(store.services.flatMap { $0.spec.task.networks.map(\.target) })
        var store = store
        store.beginTransaction()
        for name in ["host", "bridge"] {
            guard let id = try await network(called: name)?.id, used.contains(id),
                store.network(id) == nil
            else { continue }
            store.put(
                Network(id: id, spec: NetworkSpec(name: name, driver: DriverSpec(name: name)))
            )
        }
        return store
    }
}
