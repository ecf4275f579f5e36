package import Basics
import Cells
import ClusterSession
import Localization
package import SwarmModel
import SwarmStore

/// The services, tasks and nodes on a network, with their addresses.
package struct NetworkMembers {
    package let network: Network
    private let cluster: ClusterState

    package init(_ network: Network, in cluster: ClusterState) {
        self.network = network
        self.cluster = cluster
    }

    /// The attached services, sorted by name.
    ///
    /// For the ingress network, the services that use the routing mesh.
    package var services: [Service] {
        cluster.serviceOrder.compactMap { cluster.store.service($0) }.filter { service in
            network.spec.ingress
                ? service.spec.endpoint?.usesIngress == true
                : service.spec.task.networks.contains { $0.target == network.id }
        }
    }

    package var tasks: [SwarmTask] {
        services.flatMap { service in
            cluster.slots(of: service.id).flatMap {
                cluster.store.tasks(of: service.id, in: $0)
            }
        }.filter { task in task.isLive && task.networks.contains { $0.network == network.id } }
    }

    /// The nodes' load balancer addresses on the network, sorted by node name (ALC-24).
    package var balancers: [(NodeID, String)] {
        cluster.nodeOrder.compactMap { node in
            cluster.snapshot.loadBalancers[node, network.id].map { (node, $0) }
        }
    }

    /// The number of used and total addresses, or `nil` if the subnets are unknown.
    ///
    /// A live cluster does not report the standalone containers of other nodes, so the actual usage
    /// of an attachable network can be higher.
    package var occupancy: (used: Int, total: Int)? {
        guard let capacity = NetworkCapacity(network) else { return nil }
        let (tasks, balancers) = (tasks, balancers)
        var texts = services.flatMap { $0.endpoint?.virtualIPs ?? [] }
            .filter { $0.network == network.id }.map(\.address)
        texts += balancers.map(\.1)
        for task in tasks {
            texts += task.networks.filter { $0.network == network.id }.flatMap(\.addresses)
        }
        let addresses = Set(texts.compactMap { InternetAddress(String($0.prefix { $0 != "/" })) })
        let unlisted = balancers.isEmpty ? attachedNodes(running: tasks).count : 0
        let used = addresses.count(where: capacity.contains) + unlisted
        return (min(used, capacity.total), capacity.total)
    }

    /// Returns the nodes that take an address for their load balancer, which the Engine API omits.
    ///
    /// - Source: ALC-24; swarmkit `manager/allocator/network.go`, `getNodeNetworks`.
    private func attachedNodes(running tasks: [SwarmTask]) -> Set<NodeID> {
        if network.spec.ingress { return Set(cluster.nodeOrder) }
        return network.spec.driverName == "overlay" ? Set(tasks.compactMap(\.nodeID)) : []
    }

    package func address(of task: SwarmTask) -> String { task.addressText(on: network.id) }

    /// Returns the service's virtual IP, or a placeholder if it has none.
    package func entry(of service: Service) -> String {
        if service.spec.endpoint?.mode == .dnsrr { return "dnsrr" }
        let address = service.endpoint?.virtualIPs.first { $0.network == network.id }?.address
        return address.map { String($0.prefix { $0 != "/" }) } ?? "no address yet"
    }

    package func aliases(of service: Service) -> [String] {
        service.spec.task.networks.filter { $0.target == network.id }.flatMap(\.aliases)
            .filter { $0 != service.name }
    }
}

extension SwarmTask {
    /// Returns the task's addresses on one network or on all networks, without prefix lengths.
    package func addressText(on network: NetworkID? = nil) -> String {
        networks.filter { network == nil || $0.network == network }.flatMap(\.addresses)
            .map { String($0.prefix { $0 != "/" }) }.joined(separator: ", ")
    }
}
