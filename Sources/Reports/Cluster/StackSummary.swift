package import Basics
import Operations
package import SwarmModel
import SwarmStore

/// Groups objects by stack, using the label that `docker stack deploy` sets.
package struct StackIndex: Sendable {
    package struct Members: Sendable {
        package var services: [ServiceID] = []
        package var networks: [NetworkID] = []
        package var configs: [ConfigID] = []
        package var secrets: [SecretID] = []

        /// All members, grouped by kind.
        package var references: [ObjectReference] {
            services.map { .service($0) } + networks.map { .network($0) }
                + configs.map { .config($0) } + secrets.map { .secret($0) }
        }
    }

    package private(set) var members: [String: Members] = [:]
    /// The stack names in natural sort order.
    package private(set) var names: [String] = []

    init() {}

    init(store: Store) {
        func record(_ stack: String?, _ add: (inout Members) -> Void) {
            guard let stack, !stack.isEmpty else { return }
            add(&members[stack, default: Members()])
        }
        for service in store.services { record(service.stack) { $0.services.append(service.id) } }
        for network in store.networks { record(network.stack) { $0.networks.append(network.id) } }
        for config in store.configs where !ReleaseRecord.isRecord(config) {
            record(config.stack) { $0.configs.append(config.id) }
        }
        for secret in store.secrets { record(secret.stack) { $0.secrets.append(secret.id) } }
        names = members.keys.sorted { NaturalOrder.isLess($0, $1) }
    }
}

/// The totals for a stack's services.
package struct StackSummary: Sendable {
    package let name: String
    package let members: StackIndex.Members
    package private(set) var running = 0
    package private(set) var desired = 0
    /// Whether any service is missing replicas.
    ///
    /// Completed tasks do not count as missing.
    package private(set) var isMissing = false

    /// Sums the task counts of the stack's services, in O(services).
    init(name: String, members: StackIndex.Members, in store: Store) {
        self.name = name
        self.members = members
        for service in members.services.compactMap({ store.service($0) }) {
            let reading = ReplicaCounts(of: service, in: store)
            running += reading.serving
            // A completed job has no desired tasks, regardless of its concurrency limit.
            desired += service.spec.mode.isJob ? reading.tally.desired : reading.desired
            isMissing = isMissing || reading.isMissing
        }
    }
}

extension ClusterState {
    package func stack(named name: String) -> StackSummary? {
        stacks.members[name].map { StackSummary(name: name, members: $0, in: store) }
    }
}
