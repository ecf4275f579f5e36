import Basics
import Cells
import Localization
import NodeCalls
import Reports
import SwarmModel
import SwarmStore

/// Renders the disk usage and free space of nodes.
struct DisksText {
    let cluster: ClusterState
    let storage: StorageState
    /// The node to show, or `nil` for all nodes.
    let node: NodeID?
    let width: Int

    private var held: NodeStorageReports { storage.held }

    func lines() -> [Line] {
        var text = Description()
        let nodes = node.map { [$0] } ?? cluster.nodeOrder
        let reported = nodes.filter { held.nodes[$0] != nil }
        respond(reported, of: nodes, into: &text)
        text.section("Nodes")
        for line in table(of: nodes).lines { text.line(line) }
        if reported.contains(where: { held.nodes[$0]?.disk == nil }) {
            text.line(
                Line(
                    "  ? free space is unknown: neither the engine nor a container reported it",
                    .dim
                )
            )
        }
        let images = table(ofImagesOn: reported)
        if !images.isEmpty {
            text.section("Images")
            for line in images.lines { text.line(line) }
        }
        let volumes = table(ofVolumesOn: reported)
        if !volumes.isEmpty {
            text.section("Volumes")
            for line in volumes.lines { text.line(line) }
        }
        return text.lines
    }

    private func respond(_ reported: [NodeID], of nodes: [NodeID], into text: inout Description) {
        let scarce = reported.filter { held.nodes[$0]?.disk?.isScarce == true }
        let size = reported.reduce(0) { $0 + (held.nodes[$1]?.imageSize ?? 0) }
        if !scarce.isEmpty {
            let names = Amount.list(scarce.map { cluster.nodeName($0).string })
            text.respond(
                "Less than 10% of disk space is free: \(names)",
                .warn,
                help: "to fix: use prune to review and remove unused images and containers"
            )
        } else if reported.isEmpty {
            text.respond(
                storage.call == nil ? "No node reported its disk usage" : "Loading disk usage …",
                .dim
            )
        } else {
            text.respond(
                "\(reported.count) of \(Amount.count(nodes.count, "node")) reported: "
                    + "\(Amount.bytes(size)) of images",
                reported.count == nodes.count ? .ok : .text
            )
        }
    }

    private func table(of nodes: [NodeID]) -> TextColumns {
        var table = TextColumns(
            ["NODE", "FREE", "TOTAL", "IMAGES", "SIZE", "VOLUMES", "SIZE", "CACHE"],
            trailing: [1, 2, 3, 4, 5, 6]
        )
        for (index, id) in nodes.enumerated() {
            let name = Span(cluster.nodeName(id), .accent)
            guard let node = held.nodes[id] else {
                table.add([name, Span(silence(of: id, at: index))])
                continue
            }
            table.add([
                name,
                Span(
                    node.disk.map { Amount.bytes($0.free) } ?? "?",
                    node.disk?.isScarce == true ? .warn : .text
                ),
                Span(node.disk.map { Amount.bytes($0.total) } ?? "?", .dim),
                Span("\(node.images.count)".safe), Span(Amount.bytes(node.imageSize)),
                Span("\(node.volumes.count)".safe), Span(Amount.bytes(node.volumeSize)),
                Span(Amount.bytes(node.cacheSize), .dim),
            ])
        }
        return table
    }

    /// Returns the reason that a node has no disk usage data.
    private func silence(of id: NodeID, at index: Int) -> SafeText {
        if let rejection = storage.rejections[id] { return rejection }
        if cluster.store.node(id)?.status.state != .ready {
            return localized("the node is down").safe
        }
        if index >= StorageState.mostNodes {
            return localized("not loaded: use disks NODE").safe
        }
        return "…"
    }

    // MARK: - Images

    private func table(ofImagesOn nodes: [NodeID]) -> TextColumns {
        struct Row {
            var size: Int64 = 0
            var users = 0
            var nodes: [NodeID] = []
        }
        var rows: [String: Row] = [:]
        for id in nodes {
            guard let node = held.nodes[id] else { continue }
            let users = Dictionary(grouping: node.containers, by: \.image)
            for image in node.images {
                // An image can have several tags, and the tags can differ between nodes.
                for name in image.tags.isEmpty ? [image.name] : image.tags {
                    var row = rows[name] ?? Row()
                    row.size = max(row.size, image.size)
                    row.users += users[image.id]?.count ?? 0
                    row.nodes.append(id)
                    rows[name] = row
                }
            }
        }
        var table = TextColumns(
            ["IMAGE", "SIZE", "CONTAINERS", "NODES"],
            trailing: [1, 2]
        )
        for name in rows.keys.sorted(by: NaturalOrder.isLess) {
            guard let row = rows[name] else { continue }
            let isEverywhere = row.nodes.count == nodes.count && nodes.count > 1
            let nodeNames =
                isEverywhere
                ? localized("all") : Amount.list(row.nodes.map { cluster.nodeName($0).string })
            table.add([
                Span(name), Span(Amount.bytes(row.size)),
                Span("\(row.users)".safe, row.users == 0 ? .dim : .text), Span(nodeNames, .accent),
            ])
        }
        return table
    }

    // MARK: - Volumes

    private func table(ofVolumesOn nodes: [NodeID]) -> TextColumns {
        var table = TextColumns(["VOLUME", "SIZE", "NODE", "MOUNTED BY"], trailing: [1])
        var rows: [(name: String, cells: [Span])] = []
        for id in nodes {
            guard let node = held.nodes[id] else { continue }
            for volume in node.volumes {
                let users = node.users(ofVolume: volume.name)
                rows.append(
                    (
                        volume.name,
                        [
                            Span(volume.name),
                            Span(volume.size.map { Amount.bytes($0) } ?? "…"),
                            Span(cluster.nodeName(id), .accent),
                            users.isEmpty
                                ? Span("unused", .dim) : Span(Amount.list(users.sorted())),
                        ]
                    )
                )
            }
        }
        rows.sort { NaturalOrder.isLess($0.name, $1.name) }
        for row in rows { table.add(row.cells) }
        return table
    }
}
