import Basics
import Cells
import Localization
import NodeCalls
import Reports
import SwarmModel

/// Renders a prune's plan and result for each node.
struct PruneText {
    let prune: StorageState.Prune
    let storage: StorageState
    let cluster: ClusterState

    /// The maximum number of items to list per node.
    ///
    /// All items are listed before confirmation.
    private static let shown = 40

    func lines() -> [Line] {
        var text = Description()
        let reported = prune.asked.count { storage.held.nodes[$0] != nil }
        guard let plan = prune.plan else {
            text.respond(
                "Loading: \(reported) of \(Amount.count(prune.asked.count, "node")) reported",
                .progress
            )
            return text.lines
        }
        respond(plan, into: &text)
        for name in plan.missing {
            text.line(Line("  volume \(name) not found on any node", .warn))
        }
        for share in plan.shares { write(share, into: &text) }
        let silent = prune.asked.filter { storage.held.nodes[$0] == nil }
        if !silent.isEmpty {
            text.section("Nodes that did not respond")
            for node in silent {
                let reason = storage.rejections[node] ?? ""
                let name = cluster.nodeName(node)
                text.line([Span("  " + name + "  ", .accent), Span(reason, .warn)])
            }
        }
        return text.lines
    }

    private func respond(_ plan: PrunePlan, into text: inout Description) {
        let size = plan.sizeText
        let count = Amount.count(plan.nodes.count, "node")
        switch prune.phase {
        case .asking: break
        case .planned where plan.isEmpty: text.respond("Nothing to prune", .ok)
        case .planned: text.respond("\(size) can be freed on \(count)", .text)
        case .working:
            text.respond("Removing: \(prune.outcomes.count) of \(count) done", .progress)
        case .done:
            let freed = Amount.bytes(prune.outcomes.values.reduce(0) { $0 + $1.freed })
            let isWhole = prune.outcomes.values.allSatisfy { $0.failures.isEmpty }
            text.respond("\(freed) freed on \(count)", isWhole ? .ok : .warn)
        }
    }

    private func write(_ share: PrunePlan.Share, into text: inout Description) {
        text.line(Line())
        var head: Line = [Span(cluster.nodeName(share.node), .heading)]
        if !share.items.isEmpty { head += Span("  " + Amount.bytes(share.size), .accent) }
        if let outcome = prune.outcomes[share.node] {
            head += Span("  " + localized("\(Amount.bytes(outcome.freed)) freed"), .ok)
        }
        text.line(head)
        for failure in prune.outcomes[share.node]?.failures ?? [] {
            text.line(Line("  ✗ " + failure, .bad))
        }
        let shown = prune.phase == .planned ? share.items.count : Self.shown
        for item in share.items.prefix(shown) {
            text.line([
                Span("  " + Amount.bytes(item.size).safe.padded(toWidth: 6, alignment: .trailing)),
                Span("  " + item.kind.word.localized.safe.padded(toWidth: 10), .dim),
                Span(item.name),
            ])
        }
        let more = share.items.count - shown
        if more > 0 { text.line(Line("  … and \(more) more", .dim)) }
        for spared in share.spared.prefix(Self.shown) {
            text.line([
                Span("  " + localized("kept").safe.padded(toWidth: 18), .dim),
                Span(spared.name.safe + "  "), Span(spared.reason, .dim),
            ])
        }
    }
}

extension PrunePlan.Kind {
    var word: String {
        switch self {
        case .container: "container"
        case .image: "image"
        case .volume: "volume"
        case .cache: "cache"
        }
    }
}
