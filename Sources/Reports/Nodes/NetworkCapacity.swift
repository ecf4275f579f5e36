import SwarmModel

/// The addresses that Swarm can assign on a network, across all of its IPv4 subnets.
///
/// - Source: ALC-21.
struct NetworkCapacity {
    private var ranges: [InternetSubnet] = []
    /// The number of addresses, without the network, gateway and broadcast addresses.
    private(set) var total = 0

    /// Returns `nil` if the subnets are unknown, or too large to fill.
    init?(_ network: Network) {
        for configured in network.subnets {
            guard let subnet = InternetSubnet(configured.subnet), subnet.base.v4 != nil else {
                continue
            }
            let range = InternetSubnet(configured.range) ?? subnet
            guard range.hostBits <= 24 else { return nil }
            let gateway =
                InternetAddress(configured.gateway) ?? InternetAddress(bits: range.base.bits + 1)
            let reserved = Set([subnet.base, subnet.last, gateway]).count { range.contains($0) }
            total += (1 << range.hostBits) - reserved
            ranges.append(range)
        }
        if total == 0 { return nil }
    }

    func contains(_ address: InternetAddress) -> Bool { ranges.contains { $0.contains(address) } }
}
