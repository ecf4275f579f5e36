import Basics
import Cells
import Localization
import NodeCalls
import Operations
import Reports
import SwarmModel
import SwarmStore

/// Renders the disk usage and free space of nodes.
struct DisksText {
    private static let listedLogs = 5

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
        for note in notes(about: reported) { text.line(Line("  ".safe) + Line(note, .dim)) }
        addLogs(on: nodes, to: &text)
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
        let scarce = findings(on: nodes)
        let size = reported.reduce(0) { $0 + (held.nodes[$1]?.imageSize ?? 0) }
        if let first = scarce.first {
            for finding in scarce { text.line(finding.line) }
            add(Array(first.fixes.prefix(1)), lead: "", to: &text)
        } else if reported.isEmpty {
            text.respond(
                storage.call == nil ? "No node reported its disk usage" : "Loading disk usage …",
                .dim
            )
        } else {
            text.respond(
                "\(reported.count) of \(Amount.count(nodes.count, "node")) reported: "
                    + "\(Amount.bytes(size)) of images",
                nodes.allSatisfy { space(of: $0) != nil } && reported.count == nodes.count
                    ? .ok : .text
            )
        }
    }

    private func findings(on nodes: [NodeID]) -> [Finding] {
        nodes.compactMap { cluster.store.node($0) }.compactMap {
            Finding.aboutDisk(of: $0, in: cluster)
        }
    }

    /// Wraps the fixes, unlike the tables.
    private func add(_ fixes: [Fix], lead: String, to text: inout Description) {
        var advice = Description()
        advice.add(fixes, lead: LocalizedText(named: lead))
        for line in advice.lines(width: width) { text.line(line) }
    }

    private func table(of nodes: [NodeID]) -> TextColumns {
        var table = TextColumns(
            [
                "NODE", "FREE", "TOTAL", "LOGS", "IMAGES", "SIZE", "VOLUMES", "SIZE", "CACHE",
                "OTHER",
            ],
            trailing: [1, 2, 3, 4, 5, 6, 7, 8, 9]
        )
        for (index, id) in nodes.enumerated() {
            let name = Span(cluster.nodeName(id), .accent)
            guard let node = held.nodes[id] else {
                table.add([name, Span(silence(of: id, at: index))])
                continue
            }
            let space = space(of: id)
            let logs = cluster.disks[id]?.logs
            let logSize = logs.map { $0.reduce(0) { $0 + $1.bytes } }
            let atLeast = logs?.allSatisfy(\.isComplete) == false ? "≥" : ""
            let total = space.flatMap { $0 == .exhausted ? nil : $0.total }
            let images = hasImageDisk(id) ? 0 : node.imageSize + node.cacheSize
            let known = images + node.volumeSize + (logSize ?? 0) + (space?.free ?? 0)
            table.add([
                name, Span(bytes(space?.free), space?.role ?? .text), Span(bytes(total), .dim),
                Span(atLeast + bytes(logSize)),
                Span("\(node.images.count)".safe), Span(Amount.bytes(node.imageSize)),
                Span("\(node.volumes.count)".safe), Span(Amount.bytes(node.volumeSize)),
                Span(Amount.bytes(node.cacheSize), .dim),
                Span(bytes(total.map { max(0, $0 - known) }), .dim),
            ])
        }
        return table
    }

    /// The disk of Docker's data, or else that of the images.
    private func space(of node: NodeID) -> DiskSpace? {
        cluster.disks[node]?.space ?? held.nodes[node]?.disk
    }

    private func bytes(_ count: Int64?) -> String { count.map { Amount.bytes($0) } ?? "?" }

    /// Whether containerd keeps a node's images on another disk than Docker's data.
    private func hasImageDisk(_ node: NodeID) -> Bool {
        guard let images = held.nodes[node]?.disk, let data = cluster.disks[node]?.space else {
            return false
        }
        return images.total != data.total && ![images, data].contains(.exhausted)
    }

    private func notes(about nodes: [NodeID]) -> [LocalizedText] {
        var notes: [LocalizedText] = []
        if nodes.contains(where: { space(of: $0) == nil }) {
            notes.append("? free space is unknown: neither the engine nor a container reported it")
        }
        if nodes.contains(where: { cluster.disks[$0]?.logs?.allSatisfy(\.isComplete) == false }) {
            notes.append("≥ a log is larger than skep has measured so far; the rest is in OTHER")
        }
        for id in nodes.filter(hasImageDisk) {
            guard let images = held.nodes[id]?.disk else { continue }
            notes.append("\(cluster.nodeName(id)) has its images on another disk: \(images.text)")
        }
        return notes
    }

    // MARK: - Logs

    private func addLogs(on nodes: [NodeID], to text: inout Description) {
        let all = nodes.flatMap { id in (cluster.disks[id]?.logs ?? []).map { (node: id, log: $0) }
        }
        let largest = all.filter { $0.log.bytes > 0 }.sorted { $0.log.bytes > $1.log.bytes }
            .prefix(Self.listedLogs)
        guard let first = largest.first else { return }
        var table = TextColumns(["CONTAINER", "SIZE", "NODE", "STATE", "ROTATED"], trailing: [1])
        for (node, log) in largest {
            table.add([
                Span(cluster.name(of: log)), Span(log.sizeText),
                Span(cluster.nodeName(node), .accent),
                Span(log.container.state, .dim), log.isRotated ? Span("yes", .dim) : Span("no"),
            ])
        }
        text.section("Largest container logs")
        for line in table.lines { text.line(line) }
        let shown = findings(on: nodes).first?.fixes.first
        let fixes = cluster.fixes(for: first.log, on: first.node).filter { $0 != shown }
        add(fixes, lead: cluster.name(of: first.log) + ":", to: &text)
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
