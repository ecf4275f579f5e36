import Basics
import Cells
import ClusterSession
import Localization
import Reports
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
            let state = TaskAppearance(task, in: cluster).cell
            let node = task.nodeID.map { cluster.nodeName($0) } ?? "no node yet"
            text.line([
                Span("  " + cluster.slotName(of: task).spaced(toWidth: 24), .text),
                Span(" " + members.address(of: task).safe.spaced(toWidth: 16), .accent),
                Span(node.spaced(toWidth: 12), .text),
                Span(" " + state.text, state.role),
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
