import Basics
import SwarmModel
import SwarmStore

// The networks of a restore.
extension RestorePlan {
    mutating func addNetworks() {
        var planned: [(spec: NetworkSpec, note: String)] = []
        for network in backup.networks {
            if let stored = existing(network) {
                addDifferences(of: stored, from: network)
            } else if id(.network, network.name) != nil {
                continue
            } else if network.isNodeLocal {
                let note = "a \(network.driverName) network must be created on the nodes"
                add("network", network.name, .skip, note: note)
            } else if let conflict = conflict(of: network) {
                var spec = network
                spec.subnets = []
                planned.append((spec, "gets a new subnet, because \(conflict) is in use"))
            } else {
                planned.append((network, ""))
            }
        }
        // Swarm could choose a subnet that another network of the backup needs, so those go first.
        let hasFixedSubnets = planned.contains { !$0.spec.subnets.isEmpty }
        for (spec, note) in planned {
            let mustWait = hasFixedSubnets && spec.subnets.isEmpty
            add("network", spec.name, .create, mustWait ? nil : .createNetwork(spec), note: note)
        }
    }

    /// A swarm has only one ingress network, whatever its name.
    private func existing(_ network: NetworkSpec) -> Network? {
        if network.ingress, let ingress = store.ingressNetwork { return ingress }
        return store.network(named: network.name).flatMap { $0.name == network.name ? $0 : nil }
    }

    private func conflict(of network: NetworkSpec) -> InternetSubnet? {
        let taken = store.networks.flatMap { $0.subnets + $0.spec.subnets }.compactMap {
            InternetSubnet($0.subnet)
        }
        let addresses = store.nodes.compactMap { InternetAddress($0.status.address) }
        return network.subnets.compactMap { InternetSubnet($0.subnet) }.first { subnet in
            taken.contains(where: subnet.overlaps) || addresses.contains(where: subnet.contains)
        }
    }

    /// Swarm cannot update a network, so the plan reports what the backup had.
    private mutating func addDifferences(of network: Network, from saved: NetworkSpec) {
        let stored = network.spec.portable
        func text(_ values: [String: String]) -> String {
            values.isEmpty ? "none" : values.map { "\($0)=\($1)" }.sorted().joined(separator: " ")
        }
        let subnets = saved.subnets.map(\.subnet)
        let storedSubnets = (stored.subnets.isEmpty ? network.subnets : stored.subnets).map(
            \.subnet
        )
        let fields = [
            (stored.name == saved.name, "name \(saved.name)"),
            (
                subnets.isEmpty || storedSubnets == subnets,
                "subnet \(subnets.joined(separator: " "))"
            ),
            (stored.driverName == saved.driverName, "driver \(saved.driverName)"),
            (
                stored.driver.options == saved.driver.options,
                "options \(text(saved.driver.options))"
            ),
            (stored.labels == saved.labels, "labels \(text(saved.labels))"),
            (stored.attachable == saved.attachable, "attachable=\(saved.attachable)"),
            (stored.isInternal == saved.isInternal, "internal=\(saved.isInternal)"),
            (stored.ipv6 == saved.ipv6, "ipv6=\(saved.ipv6)"),
        ]
        let different = fields.filter { isSame, _ in !isSame }.map { _, value in value }
        guard !different.isEmpty else { return }
        var note = "exists, but the backup has \(different.joined(separator: ", "))"
        if saved.ingress {
            note += "; to restore this ingress network, first run docker network rm \(stored.name)"
        }
        add("network", saved.name, .keep, note: note)
    }
}
