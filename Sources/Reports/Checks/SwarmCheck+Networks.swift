import Basics
import ClusterSession
import Localization
import SwarmModel
import SwarmStore

extension SwarmCheck {
    static let networks = [fullNetworks, crowdedNetworks]

    static let fullNetworks = SwarmCheck(
        "full-networks",
        .network,
        .failure,
        "Networks with no free addresses",
        message: "has no free addresses",
        cause:
            "new tasks cannot attach, so updates, scaling and replacement tasks stay in the \"new\" state"
    ) { occupied($0, isFull: true) }

    static let crowdedNetworks = SwarmCheck(
        "crowded-networks",
        .network,
        .warning,
        "Networks with few free addresses",
        cause:
            "at least 90% of the addresses are in use, and an update needs extra addresses while old tasks stop"
    ) { occupied($0, isFull: false) }

    private static func occupied(_ context: CheckContext, isFull: Bool) -> [Match] {
        context.store.networks.compactMap { network in
            guard !network.spec.isNodeLocal, mayBeCrowded(network, context),
                let (used, total) = NetworkMembers(network, in: context.cluster).occupancy,
                (used >= total) == isFull, used * 10 >= total * 9
            else { return nil }
            let detail: LocalizedText = "\(used) of \(total) addresses are in use"
            return Match(
                objects: [Finding.Subject(.network(network.id), network.name, detail)],
                fixes: context.cluster.fixes(forFull: network)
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
