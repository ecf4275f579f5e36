package import Basics
package import SwarmModel
import SwarmStore

/// A test of one node's load balancer for one network.
///
/// Tasks can reach each other while every virtual IP and ingress port is dead, for example if the
/// kernel lacks IPVS (moby#38723).
package struct BalancerTest: Sendable {
    package struct Target: Hashable, Sendable {
        /// A task of the service that has the address.
        package let task: SwarmTask
        /// A virtual IP, or the number of an ingress port.
        package let address: String
    }

    private static let servicesPerNode = 3
    private static let portsPerNode = 8

    package let network: Network
    package let node: NodeID
    /// The ingress ports to connect to, or the tasks that connect to their own virtual IPs.
    package let targets: [Target]

    package static func plan(
        _ network: Network,
        from sources: Set<NodeID>,
        _ members: NetworkMembership
    )
        -> [BalancerTest]
    {
        let tasks = members.tasks[network.id] ?? [:]
        func targets(_ tasks: [SwarmTask], _ addresses: (Service) -> [String]) -> [Target] {
            Dictionary(grouping: tasks, by: \.serviceID).sorted { $0.key < $1.key }.flatMap {
                id,
                tasks in
                (members.store.service(id).map(addresses) ?? []).map {
                    Target(task: tasks[0], address: $0)
                }
            }
        }
        let ports = targets(network.spec.ingress ? tasks.values.flatMap(\.self) : []) { service in
            (service.endpoint?.ports ?? []).filter {
                $0.publishMode == .ingress && $0.transport == .tcp
            }
            .map { "\($0.publishedPort)" }
        }
        return sources.sorted().compactMap { node in
            let virtualIPs = targets(tasks[node] ?? []) { service in
                (service.endpoint?.virtualIPs ?? []).filter { $0.network == network.id }
                    .map { String($0.address.prefix { $0 != "/" }) }
            }
            let chosen =
                network.spec.ingress
                ? ports.prefix(portsPerNode) : virtualIPs.prefix(servicesPerNode)
            return chosen.isEmpty
                ? nil : BalancerTest(network: network, node: node, targets: Array(chosen))
        }
    }
}
