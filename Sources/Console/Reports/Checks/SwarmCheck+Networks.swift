import Basics
import ClusterSession
import Localization
import SwarmModel
import SwarmStore

extension SwarmCheck {
    static let networks = [fullNetworks, crowdedNetworks]

    static let fullNetworks = SwarmCheck(
        "full-networks",
        .failure,
        "Networks with no free addresses",
        reason:
            "new tasks cannot attach, so updates, scaling and replacement tasks stay in the \"new\" state",
        fix:
            "subnets cannot be resized; create a larger network with docker network create "
            + "-d overlay --subnet 10.20.0.0/20 NAME, then move each service with "
            + "docker service update --network-rm NETWORK --network-add NAME SERVICE"
    ) { occupied($0, isFull: true) }

    static let crowdedNetworks = SwarmCheck(
        "crowded-networks",
        .warning,
        "Networks with few free addresses",
        reason:
            "at least 90% of the addresses are in use, and an update needs extra addresses while old tasks stop",
        fix:
            "subnets cannot be resized; create a larger network with docker network create "
            + "-d overlay --subnet 10.20.0.0/20 NAME, then move each service with "
            + "docker service update --network-rm NETWORK --network-add NAME SERVICE"
    ) { occupied($0, isFull: false) }

    private static func occupied(_ context: CheckContext, isFull: Bool) -> [CheckFinding.Subject] {
        context.store.networks.compactMap { network in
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
