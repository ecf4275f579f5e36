import Basics
import ClusterSession
import Localization
import SwarmModel
import SwarmStore

extension SwarmCheck {
    static let networks = [
        fullNetworks, crowdedNetworks, full(ingress: true), crowded(ingress: true),
    ]

    static let fullNetworks = full(ingress: false)
    static let crowdedNetworks = crowded(ingress: false)

    private static func full(ingress: Bool) -> SwarmCheck {
        SwarmCheck(
            "full-networks",
            .failure,
            "Networks with no free addresses",
            reason:
                "new tasks cannot attach, so updates, scaling and replacement tasks stay in the \"new\" state",
            fix: ingress ? FullNetworkAdvice.ingress : FullNetworkAdvice.overlay
        ) { occupied($0, isFull: true, ingress: ingress) }
    }

    private static func crowded(ingress: Bool) -> SwarmCheck {
        SwarmCheck(
            "crowded-networks",
            .warning,
            "Networks with few free addresses",
            reason:
                "at least 90% of the addresses are in use, and an update needs extra addresses while old tasks stop",
            fix: ingress ? FullNetworkAdvice.ingress : FullNetworkAdvice.overlay
        ) { occupied($0, isFull: false, ingress: ingress) }
    }

    private static func occupied(_ context: CheckContext, isFull: Bool, ingress: Bool)
        -> [CheckFinding.Subject]
    {
        context.store.networks.filter { $0.spec.ingress == ingress }.compactMap { network in
            guard !network.spec.isNodeLocal, mayBeCrowded(network, context),
                let (used, total) = NetworkMembers(network, in: context.cluster).occupancy,
                (used >= total) == isFull, used * 10 >= total * 9
            else { return nil }
            return CheckFinding.Subject(
                .network(network.id),
                network.name,
                "\(used) of \(total) addresses are in use"
            )
        }
    }

    /// Returns whether a network could be 90% full, judging by task counts alone.
    ///
    /// This avoids listing the addresses of most networks, which are nearly empty.
    private static func mayBeCrowded(_ network: Network, _ context: CheckContext) -> Bool {
        guard let capacity = NetworkCapacity(network) else { return false }
        let users = context.cluster.usage.users(of: .network(network.id))
        // Each service, task and node uses one address.
        let most = users.reduce(users.count + context.nodes.count) {
            $0 + context.store.tally(of: $1).live
        }
        return most * 10 >= capacity.total * 9
    }
}
