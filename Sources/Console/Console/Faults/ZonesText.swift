import Basics
import Cells
import ClusterSession
import Localization
import Reports
import SwarmModel
import SwarmStore

/// Formats the zones page: each zone's machines and the links between zones.
struct ZonesText {
    let cluster: ClusterState
    private static let nodeLimit = 10
    private static let zoneLimit = 12

    private var topology: NetworkTopology { cluster.snapshot.topology }
    private var store: Store { cluster.store }

    func lines() -> [Line] {
        guard !topology.zones.isEmpty else {
            return [Line("This cluster does not report zones.", .dim)]
        }
        var text = Description()
        report(into: &text)
        text.line(Line())
        text.line([
            Span("quorum ", .dim),
            Span(
                cluster.snapshot.managers.sentence,
                cluster.snapshot.managers.hasQuorum ? .manager : .bad
            ),
        ])
        text.section("Zones (\(topology.zones.count))")
        let width = nameWidth
        for zone in topology.zones { text.line(line(zone, width)) }
        matrix(width, into: &text)
        problems(into: &text)
        return text.lines
    }

    /// Adds the summary, which reports link faults and the nodes that the leader cannot reach.
    private func report(into text: inout Description) {
        let count = topology.faultCount - topology.taskFaults.count
        if !topology.strayed.isEmpty {
            let names = Amount.list(topology.strayed.map { cluster.nodeName($0).string })
            text.respond("Unreachable from the leader: \(names)", .bad, help: Self.help)
        } else if count > 0 {
            let links = Amount.count(count, "link")
            text.respond("Faults on \(links)", .warn, help: Self.help)
        } else {
            text.respond("All machines can reach each other", .ok)
        }
    }

    private static let help: LocalizedText = "Fix: press h to restore all links"

    private var nameWidth: Int {
        min(16, max(8, topology.zones.map { name(of: $0).width }.max() ?? 0) + 2)
    }

    private func name(of zone: NetworkTopology.Zone) -> SafeText {
        zone.name.isEmpty ? localized("(none)").safe : zone.name.safe
    }

    // MARK: - Zones

    private func line(_ zone: NetworkTopology.Zone, _ width: Int) -> Line {
        let nodes = zone.nodes.compactMap { store.node($0) }
            .sorted { NaturalOrder.isLess($0.displayName, $1.displayName) }
        let ready = nodes.count { $0.status.state == .ready }
        let tasks = nodes.reduce(0) { $0 + cluster.servingTasks(on: $1.id) }
        let count = Amount.count(tasks, "task").safe
        var line: Line = [
            Span("  " + name(of: zone).padded(toWidth: width), .accent),
            Span("\(ready)/\(nodes.count) ready", ready == nodes.count ? .ok : .bad),
            Span("  " + count.padded(toWidth: max(10, count.width + 1)), .text),
        ]
        for node in nodes.prefix(Self.nodeLimit) {
            line += Span(" ", .text)
            line += Self.span(of: node)
        }
        if nodes.count > Self.nodeLimit {
            line += Span(" and \(nodes.count - Self.nodeLimit) more", .dim)
        }
        return line
    }

    /// Returns a node's name with a status symbol: a star for the leader and a cross for a down
    /// node.
    private static func span(of node: Node) -> Span {
        let name = node.displayName.safe
        if node.status.state == .down { return Span("✗" + name, .bad) }
        if node.status.state != .ready { return Span("?" + name, .unknown) }
        if node.manager?.isLeader == true { return Span("★" + name, .leader) }
        return Span("●" + name, node.manager == nil ? .ok : .manager)
    }

    // MARK: - Links

    private func matrix(_ width: Int, into text: inout Description) {
        let zones = Array(topology.zones.prefix(Self.zoneLimit))
        let links = LinkStatus(topology)
        let cells = zones.map { one in
            zones.map { other in
                Self.cell(links.quality(between: .zone(one.name), and: .zone(other.name)))
            }
        }
        let cellWidth = cells.joined().reduce(8) { max($0, $1.text.width + 2) }
        text.section("Link latency (one way)")
        var heading: Line = [Span(SafeText.space.repeated(width + 2), .text)]
        for zone in zones { heading += Span(name(of: zone).padded(toWidth: cellWidth), .dim) }
        text.line(heading)
        for (zone, row) in zip(zones, cells) {
            var line: Line = [Span("  " + name(of: zone).padded(toWidth: width), .accent)]
            for cell in row { line += Span(cell.text.padded(toWidth: cellWidth), cell.role) }
            text.line(line)
        }
        if topology.zones.count > Self.zoneLimit {
            text.line(Line("  … and \(topology.zones.count - Self.zoneLimit) more zones", .dim))
        }
    }

    private static func cell(_ quality: LinkQuality) -> CellText {
        if quality.isCut { return CellText(localized("✗ cut"), .bad) }
        let isDegraded = quality.loss > 0 || quality.latency >= .milliseconds(100)
        let loss = quality.loss > 0 ? localized(" \(LinkQuality.percent(quality.loss)) lost") : ""
        return CellText(
            Age.milliseconds(quality.latency) + loss,
            isDegraded ? .warn : .text
        )
    }

    private func problems(into text: inout Description) {
        let count = topology.faultCount
        text.section("Faults (\(count))")
        if count == 0 { text.line(Line("  none", .dim)) }
        for link in topology.troubled {
            text.line([
                Span("  \(cluster.name(of: link.one)) – \(cluster.name(of: link.other))  ", .text),
                Span(link.quality.text, link.quality.isCut ? .bad : .warn),
            ])
        }
        for fault in topology.overlayFaults {
            text.line([Span("  ", .text), Span(cluster.text(of: fault), .bad)])
        }
        for fault in topology.taskFaults {
            text.line([Span("  ", .text), Span(cluster.text(of: fault), .bad)])
        }
        for node in topology.isolated {
            text.line([
                Span("  " + cluster.nodeName(node), .text),
                Span("  isolated from all other nodes", .bad),
            ])
        }
        guard !topology.strayed.isEmpty else { return }
        text.section("Unreachable from the leader (\(topology.strayed.count))")
        for node in topology.strayed {
            text.line([
                Span("  " + cluster.nodeName(node).spaced(toWidth: 16), .bad),
                Span(" its containers keep running, unmanaged", .dim),
            ])
        }
    }
}
