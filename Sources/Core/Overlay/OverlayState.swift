package import Basics
package import SwarmModel
package import SwarmStore

/// The state that overlay networks depend on: the stored objects, the machines and their
/// containers.
///
/// Network state is exchanged directly between engines, not through the managers. It therefore
/// reflects the actual state of the machines, even if no manager knows it yet.
package protocol OverlayState {
    var store: Store { get }

    /// Whether a machine is running and in the swarm.
    func isUp(_ node: NodeID) -> Bool

    /// Whether one machine can reach another.
    ///
    /// A machine always reaches itself.
    func reaches(_ node: NodeID, from: NodeID) -> Bool

    /// Whether a task's container is in the load balancers.
    ///
    /// Its process must be running, healthy if it has a health check, and not being stopped
    /// (AGT-26, AGT-29).
    func serves(_ task: TaskID) -> Bool

    /// Whether a task's container has a process, healthy or not, and so can make DNS queries.
    func hasProcess(_ task: TaskID) -> Bool

    /// The address of a node's load balancer on a network, in CIDR notation (ALC-24).
    func loadBalancer(of node: NodeID, on network: NetworkID) -> String?
}

/// A task and its address on one network, as used by load balancers and DNS.
struct Backend {
    let task: SwarmTask
    let node: NodeID
    /// The address without a prefix length.
    let address: String
}

extension OverlayState {
    package func hasProcess(_ task: TaskID) -> Bool { serves(task) }

    /// The tasks of a service that accept connections on a network, as seen from one node.
    ///
    /// The tasks are in slot order. A slot can appear twice during a start-first update.
    ///
    /// - Complexity: O(tasks of the service).
    func backends(of service: ServiceID, on network: NetworkID, seenFrom node: NodeID) -> [Backend]
    {
        store.tasks(of: service)
            .compactMap { backend($0, on: network, seenFrom: node) }
            .sorted { RoundRobinState.Turn($0.task) < RoundRobinState.Turn($1.task) }
    }

    func backend(_ task: SwarmTask, on network: NetworkID, seenFrom node: NodeID) -> Backend? {
        guard let host = task.nodeID, let address = task.address(on: network),
            serves(task.id), reaches(host, from: node)
        else { return nil }
        return Backend(task: task, node: host, address: address)
    }
}

extension SwarmTask {
    /// The task's address on a network, without the prefix length.
    package func address(on network: NetworkID) -> String? {
        networks.first { $0.network == network }?.addresses.first.map(\.withoutPrefix)
    }
}

extension String {
    /// A CIDR address without its prefix length.
    package var withoutPrefix: String { String(prefix { $0 != "/" }) }
}
