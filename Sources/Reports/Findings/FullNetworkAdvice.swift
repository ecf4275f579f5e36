import Basics
import Localization
import Operations
import SwarmModel
import SwarmStore

extension ClusterState {
    /// Returns the fixes for a network that has too few addresses.
    func fixes(forFull network: Network) -> [Fix] {
        let subnet = unusedSubnet
        guard !network.spec.ingress else {
            // A published port keeps a service on the ingress network, and Swarm does not remove that network
            // while a service needs it (swarmkit: manager/controlapi/network.go, `removeIngressNetwork`).
            let removals = store.services.compactMap { service -> Fix.Step? in
                let ports = (service.spec.endpoint?.ports ?? []).filter {
                    $0.publishMode == .ingress
                }
                let edits = ports.map(ServiceEdit.removePort)
                return edits.isEmpty ? nil : .update(service: service.name, edits, isInStack: false)
            }
            let replacement = Fix(
                "replace the ingress network, which interrupts every published port, and then publish the ports again",
                removals + [
                    .docker("docker network rm \(network.name)"),
                    .creating(network.name, like: network, subnet: subnet),
                ]
            )
            return [Fix("run fewer tasks that publish ports"), replacement.needingInput()]
        }
        let larger = network.name + "-large"
        let users = usage.users(of: .network(network.id)).compactMap { store.service($0) }
        let attachment = users.first?.spec.task.networks.first { $0.target == network.id }
        let aliases = users.count == 1 ? attachment?.aliases ?? [] : []
        let added =
            aliases.isEmpty ? larger : "name=" + ([larger] + aliases).joined(separator: ",alias=")
        let move = Fix.Step.update(
            service: users.count == 1 ? users[0].name : "SERVICE",
            [.removeNetwork(network.name), .addNetwork(added)],
            isInStack: false
        )
        let fix = Fix(
            "subnets cannot be resized, so move each service to a larger network, with its aliases",
            .creating(larger, like: network, subnet: subnet),
            move
        )
        // The aliases of a service belong to its attachment, so skep cannot send this as it is.
        return [fix.needingInput()]
    }

    /// A subnet of 4,096 addresses that overlaps no network and no node.
    private var unusedSubnet: String {
        let used = store.networks.flatMap(\.subnets).compactMap { InternetSubnet($0.subnet) }
        let addresses = store.nodes.compactMap { InternetAddress($0.status.address) }
        let free = (20...250).lazy.map { "10.\($0).0.0/20" }.first { text in
            guard let subnet = InternetSubnet(text) else { return false }
            return !used.contains(where: subnet.overlaps)
                && !addresses.contains(where: subnet.contains)
        }
        return free ?? "SUBNET"
    }

    /// Returns a network that a task needs and that has no free address.
    func fullNetwork(neededBy task: SwarmTask) -> Network? {
        store.networks(neededBy: task).first { network in
            NetworkMembers(network, in: self).occupancy.map { $0.used >= $0.total } == true
        }
    }
}

extension Fix.Step {
    /// Creates a network with the settings of another, such as its encryption.
    fileprivate static func creating(_ name: String, like network: Network, subnet: String) -> Self
    {
        let spec = network.spec.portable
        let switches: [(Bool, QuotedCommand)] = [
            (spec.ingress, "--ingress"), (spec.attachable, "--attachable"),
            (spec.isInternal, "--internal"), (spec.ipv6, "--ipv6"),
        ]
        func options(_ flag: String, _ pairs: [String: String]) -> [QuotedCommand] {
            pairs.sorted { $0.key < $1.key }.map {
                "\(flag) \(MaskedText(entry: $0.key + "=" + $0.value).string)"
            }
        }
        var words: [QuotedCommand] = ["docker network create -d overlay"]
        words += switches.filter(\.0).map(\.1)
        words += options("--opt", spec.driver.options) + options("--label", spec.labels)
        return .docker(.joining(words + ["--subnet \(subnet) \(name)"]))
    }
}

extension Finding {
    /// Adds the cause and its fix if the service's tasks wait for an address on a full or unallocated network.
    mutating func explainMissingAddress(_ diagnosis: ServiceDiagnosis, in cluster: ClusterState) {
        guard case .noAddress? = diagnosis.reasons.first else { return }
        let tasks = cluster.store.tasks(of: diagnosis.service.id)
        guard let task = tasks.first(where: { $0.state == .new && $0.isDesired }) else { return }
        for network in cluster.store.networks(neededBy: task) {
            guard let other = cluster.store.network(blocking: network) else { continue }
            add("the subnet of network \(network.name) overlaps network \(other.name)")
            fixes = [
                Fix("recreate network \(network.name) with another subnet"),
                Fix("remove network \(other.name)"),
            ]
            return
        }
        if let network = cluster.store.networks(neededBy: task).first(where: \.isUnallocated) {
            add("Swarm has not allocated network \(network.name)")
            let title: LocalizedText =
                "find the reason, such as a subnet that overlaps another network, in Docker's log on the leader"
            fixes = [Fix(title, .readDockerLog)]
        } else if let network = cluster.fullNetwork(neededBy: task) {
            add("network \(network.name) has no free addresses")
            fixes = cluster.fixes(forFull: network)
        }
    }

    private mutating func add(_ detail: LocalizedText) { cause = "\(cause); \(detail)" }
}

extension Network {
    /// A real engine reports a network's driver and subnets only after their allocation.
    fileprivate var isUnallocated: Bool {
        subnets.isEmpty && ["", "overlay"].contains(spec.driver.name)
    }
}

extension Store {
    /// Returns an older overlay network that has some of this network's addresses.
    ///
    /// Swarm creates the newer network, but never allocates it (moby/swarmkit#2398).
    fileprivate func network(blocking network: Network) -> Network? {
        func subnets(_ network: Network) -> [InternetSubnet] {
            network.subnets.compactMap { InternetSubnet($0.subnet) }
        }
        let own = subnets(network)
        return networks.first { other in
            other.meta.createdAt < network.meta.createdAt && !other.spec.isNodeLocal
                && subnets(other).contains { own.contains(where: $0.overlaps) }
        }
    }
}
