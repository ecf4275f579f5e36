import Basics
import Cells
import ClusterSession
import Localization
import SwarmModel
import SwarmStore

extension Describer {
    private static let memberLimit = 500

    /// Describes a network, its members and their addresses.
    func lines(_ network: Network) -> [Line] {
        var text = Description()
        text.section("Network")
        text.field("Name", network.name)
        text.field("Driver", network.spec.driverName)
        text.field("Scope", network.spec.isNodeLocal ? "local" : "swarm")
        text.list(
            "Subnets",
            network.subnets.map { $0.subnet + ($0.gateway.isEmpty ? "" : " via \($0.gateway)") }
        )
        let members = NetworkMembers(network, in: cluster)
        if let (used, total) = members.occupancy {
            text.field("Addresses in use", "\(used) of \(total)", used >= total ? .bad : .text)
        }
        text.field("VXLAN", network.vxlanID.map { "\($0)" } ?? "")
        text.field("Attachable", network.spec.attachable ? "yes" : "no")
        text.field("Internal", network.spec.isInternal ? "yes" : "no")
        text.field("Routing mesh", network.spec.ingress ? "yes" : "")
        text.labels("Driver options", network.spec.driver.options)
        text.labels("Labels", network.spec.labels)
        describeServices(of: members, into: &text)
        describeTasks(of: members, into: &text)
        describeBalancers(of: members, into: &text)
        meta(network.meta, id: network.id.description, into: &text)
        return text.lines
    }

    private func describeServices(of members: NetworkMembers, into text: inout Description) {
        text.section("Services (\(members.services.count))")
        if members.services.isEmpty { text.line(Line("  no services", .dim)) }
        for service in members.services {
            let ports = service.endpoint?.ports ?? service.spec.endpoint?.ports ?? []
            let names = members.aliases(of: service)
            var line: Line = [
                Span("  " + service.name.safe.spaced(toWidth: 24), .text),
                Span(" " + members.entry(of: service).safe.spaced(toWidth: 16), .accent),
            ]
            if !names.isEmpty { line += Span("aliases: \(names.joined(separator: ", "))  ", .dim) }
            if !ports.isEmpty {
                line += Span(ports.map(\.arguments).joined(separator: ", "), .text)
            }
            text.line(line)
        }
    }

    private func describeTasks(of members: NetworkMembers, into text: inout Description) {
        let tasks = members.tasks
        text.section("Tasks (\(tasks.count) active)")
        for task in tasks.prefix(Self.memberLimit) {
            let state = RowReader.state(of: task)
            let node = task.nodeID.map { cluster.nodeName($0) } ?? "no node yet"
            text.line([
                Span("  " + cluster.slotName(of: task).spaced(toWidth: 24), .text),
                Span(" " + members.address(of: task).safe.spaced(toWidth: 16), .accent),
                Span(node.spaced(toWidth: 12), .text),
                Span(" " + state.text, state.slot),
            ])
        }
        if tasks.count > Self.memberLimit {
            text.line(Line("  … and \(tasks.count - Self.memberLimit) more", .dim))
        }
    }

    private func describeBalancers(of members: NetworkMembers, into text: inout Description) {
        let balancers = members.balancers
        guard !balancers.isEmpty else { return }
        text.section("Load balancers (\(balancers.count))")
        for (node, address) in balancers.prefix(Self.memberLimit) {
            text.line([
                Span("  " + cluster.nodeName(node).spaced(toWidth: 24), .text),
                Span(" " + address, .accent),
            ])
        }
    }
}

/// The services, tasks and nodes on a network, with their addresses.
struct NetworkMembers {
    let network: Network
    private let cluster: ClusterState

    init(_ network: Network, in cluster: ClusterState) {
        self.network = network
        self.cluster = cluster
    }

    /// The attached services, sorted by name.
    ///
    /// For the ingress network, the services that use the routing mesh.
    var services: [Service] {
        cluster.serviceOrder.compactMap { cluster.store.service($0) }.filter { service in
            network.spec.ingress
                ? service.spec.endpoint?.usesIngress == true
                : service.spec.task.networks.contains { $0.target == network.id }
        }
    }

    var tasks: [SwarmTask] {
        services.flatMap { service in
            cluster.slots(of: service.id).flatMap {
                cluster.store.tasks(of: service.id, in: $0)
            }
        }.filter { task in task.isLive && task.networks.contains { $0.network == network.id } }
    }

    /// The nodes' load balancer addresses on the network, sorted by node name (ALC-24).
    var balancers: [(NodeID, String)] {
        cluster.nodeOrder.compactMap { node in
            cluster.snapshot.loadBalancers[node, network.id].map { (node, $0) }
        }
    }

    /// The number of used and total addresses, or `nil` if the subnet is unknown.
    ///
    /// Covers the first subnet, excluding the network, gateway and broadcast addresses. A live
    /// cluster does not report the nodes' addresses, so its actual usage is slightly higher.
    var occupancy: (used: Int, total: Int)? {
        guard let subnet = network.subnets.first,
            let range = InternetSubnet(subnet.range.isEmpty ? subnet.subnet : subnet.range),
            (2...24).contains(range.hostBits)
        else { return nil }
        var texts = services.flatMap { $0.endpoint?.virtualIPs ?? [] }
            .filter { $0.network == network.id }.map(\.address)
        texts += balancers.map(\.1)
        for task in tasks {
            texts += task.networks.filter { $0.network == network.id }.flatMap(\.addresses)
        }
        let addresses = Set(texts.compactMap { InternetAddress(String($0.prefix { $0 != "/" })) })
        return (addresses.count { range.contains($0) }, (1 << range.hostBits) - 3)
    }

    func address(of task: SwarmTask) -> String { task.addressText(on: network.id) }

    /// Returns the service's virtual IP, or a placeholder if it has none.
    func entry(of service: Service) -> String {
        if service.spec.endpoint?.mode == .dnsrr { return "dnsrr" }
        let address = service.endpoint?.virtualIPs.first { $0.network == network.id }?.address
        return address.map { String($0.prefix { $0 != "/" }) } ?? "no address yet"
    }

    func aliases(of service: Service) -> [String] {
        service.spec.task.networks.filter { $0.target == network.id }.flatMap(\.aliases)
            .filter { $0 != service.name }
    }
}

extension SwarmTask {
    /// Returns the task's addresses on one network or on all networks, without prefix lengths.
    func addressText(on network: NetworkID? = nil) -> String {
        networks.filter { network == nil || $0.network == network }.flatMap(\.addresses)
            .map { String($0.prefix { $0 != "/" }) }.joined(separator: ", ")
    }
}
