import Basics
import Cells
import Localization
import NodeCalls
import Operations
import Reports
import SwarmModel
import SwarmStore

/// A change to the data on the nodes' disks.
enum StorageChange: Hashable, Sendable {
    case pull(ImagePullRequest)
    case prune(PrunePlan)
}

extension DialogBuilder {
    func storageContents(_ change: StorageChange) -> DialogContent {
        switch change {
        case .pull(let imagePull): pullContents(imagePull)
        case .prune(let plan): pruneContents(plan)
        }
    }

    private func pullContents(_ imagePull: ImagePullRequest) -> DialogContent {
        var contents = DialogContent(
            title: "Pull \(imagePull.image)",
            docker: "docker pull \(imagePull.image)",
            verb: "Pull"
        )
        guard !imagePull.nodes.isEmpty else {
            contents.rejection = "no eligible node needs this image"
            return contents
        }
        let names = Amount.list(imagePull.nodes.map { cluster.nodeName($0).string })
        let count = Amount.count(imagePull.nodes.count, "node")
        contents.addLine("On \(count), \(imagePull.parallelism) at a time: \(names)")
        contents.addLine(
            "If a node's engine is unreachable, a no-op task pulls the image instead.",
            .dim
        )
        warnOfDisks(
            for: imagePull.image,
            sizedLike: imagePull.image,
            on: imagePull.nodes,
            &contents
        )
        contents.action = DialogAction(.pull(imagePull))
        return contents
    }

    private func pruneContents(_ plan: PrunePlan) -> DialogContent {
        var contents = DialogContent(
            title: "Prune",
            docker: "docker system prune --all",
            verb: "Remove"
        )
        contents.isDestructive = true
        for share in plan.shares where !share.items.isEmpty {
            let kinds: [PrunePlan.Kind] = [.container, .image, .volume, .cache]
            let counts = kinds.compactMap { kind -> String? in
                let count = share.items.count { $0.kind == kind }
                if kind == .cache { return count == 0 ? nil : localized("build cache") }
                return count == 0 ? nil : Amount.count(count, kind.word)
            }
            contents.lines.append([
                Span(cluster.nodeName(share.node) + "  ", .accent),
                Span(Amount.bytes(share.size).safe + "  "), Span(Amount.list(counts), .dim),
            ])
        }
        contents.addLine(
            "Frees \(plan.sizeText). Keeps everything that running tasks or rollbacks need."
        )
        let volumes = plan.volumeNames
        if !volumes.isEmpty {
            contents.warn("permanently deletes the data in \(Amount.list(volumes))")
            contents.confirmName = volumes.joined(separator: " ")
        }
        contents.action = DialogAction(.prune(plan))
        return contents
    }

    /// Offers to pull a new image before an update to shorten downtime, and warns about low disk
    /// space.
    func reportPull(of image: String, for service: Service, _ contents: inout DialogContent) {
        let imagePull = try? ImagePullRequest(image, for: service, in: store)
        guard let imagePull, !imagePull.nodes.isEmpty else { return }
        contents.alternative = .pullFirst(imagePull)
        let old = service.spec.task.container.image
        warnOfDisks(for: image, sizedLike: old, on: imagePull.nodes, &contents)
    }

    private func warnOfDisks(
        for image: String,
        sizedLike old: String,
        on nodes: [NodeID],
        _ contents: inout DialogContent
    ) {
        let shortages = cluster.held.shortages(for: image, sizedLike: old)
        guard !shortages.isEmpty else { return }
        let nodeNames = Set(nodes)
        for shortage in shortages where nodeNames.contains(shortage.node) {
            let name = cluster.nodeName(shortage.node)
            let (free, size) = (Amount.bytes(shortage.free), Amount.bytes(shortage.size))
            contents.warn("\(name) has \(free) free, but the image needs about \(size)")
        }
    }
}

extension DialogAction {
    init(_ change: StorageChange) {
        self.init(forecast: .without(.nothingMoves)) { $0.begin(change, origin: $1.dialog.origin) }
    }
}
