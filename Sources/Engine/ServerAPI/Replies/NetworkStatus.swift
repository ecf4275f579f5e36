import Basics
import ClusterSession
import SwarmModel
import SwarmStore

/// The number of addresses in use in a network's subnets (since API 1.52).
///
/// Docker also counts the network and broadcast addresses.
///
/// - Source: moby daemon/libnetwork/ipams/defaultipam, `allocationStatus`.
struct NetworkStatus {
    let network: Network
    let snapshot: ClusterSnapshot

    var form: JSONValue {
        let used = addresses
        let subnets = network.subnets.compactMap { configured -> JSONValue.Member? in
            guard let subnet = InternetSubnet(configured.subnet) else { return nil }
            let range = configured.range.isEmpty ? subnet : InternetSubnet(configured.range)
            let gateway = InternetAddress(configured.gateway)
            let own = Set([subnet.base, subnet.last] + [gateway].compactMap(\.self))
                .union(used.filter { subnet.contains($0) })
            return .init(
                key: "\(subnet.base)/\(subnet.prefixLength)",
                value: Self.form(own, in: range ?? subnet)
            )
        }
        return ["IPAM": subnets.isEmpty ? [:] : ["Subnets": .object(subnets)]]
    }

    /// Returns the status of a local network in which `inUse` of `count` addresses are used.
    static func form(of subnet: String, inUse: Int, of count: Int) -> JSONValue {
        [
            "IPAM": [
                "Subnets": .object([
                    .init(
                        key: subnet,
                        value: [
                            "IPsInUse": JSONValue(inUse),
                            "DynamicIPsAvailable": JSONValue(count - inUse),
                        ]
                    )
                ])
            ]
        ]
    }

    private static func form(_ used: Set<InternetAddress>, in range: InternetSubnet) -> JSONValue {
        // Docker caps the number of addresses in a large IPv6 range at `Int.max`.
        let room = range.hostBits < 63 ? 1 << range.hostBits : Int.max
        return [
            "IPsInUse": JSONValue(used.count),
            "DynamicIPsAvailable": JSONValue(room - used.count { range.contains($0) }),
        ]
    }

    /// The addresses that services, tasks and nodes use.
    private var addresses: Set<InternetAddress> {
        let store = snapshot.store
        var texts = store.services.flatMap { $0.endpoint?.virtualIPs ?? [] }
            .filter { $0.network == network.id }.map(\.address)
        texts += store.nodes.compactMap { snapshot.loadBalancers[$0.id, network.id] }
        for task in store.allTasks where task.isLive {
            for attachment in task.networks where attachment.network == network.id {
                texts += attachment.addresses
            }
        }
        return Set(texts.compactMap { InternetAddress(String($0.prefix { $0 != "/" })) })
    }
}
