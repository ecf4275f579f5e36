import Basics
import Cells
import ClusterSession
import Operations
import SwarmModel
import SwarmStore

extension DialogBuilder {
    /// What a box has room for.
    private static let shownMoves = 8

    func rebalanceContents(_ plan: RebalancePlan) -> DialogContent {
        var contents = DialogContent(
            title: "Rebalance",
            docker: plan.moves.first.map { Self.docker(for: $0, in: cluster) } ?? "",
            verb: "Rebalance"
        )
        // Where nothing stands in the way, the refusal says all.
        if !plan.isEmpty || !plan.refusals.isEmpty { contents.say(plan.answer) }
        for move in plan.moves.prefix(Self.shownMoves) {
            contents.lines.append([
                Span("  " + move.name.safe + "  ", .text),
                Span(cluster.nodeName(move.from) + " → " + cluster.nodeName(move.to), .accent),
            ])
        }
        if plan.moves.count > Self.shownMoves {
            contents.say("  … and \(plan.moves.count - Self.shownMoves) more", .dim)
        }
        if plan.isCut { contents.say("There are more: another rebalance goes on.", .dim) }
        if !plan.leftovers.isEmpty {
            let names = plan.leftovers.compactMap { store.service($0)?.name }
            contents.say("An earlier rebalance is put back first: \(Amount.list(names))")
        }
        for refusal in plan.refusals {
            contents.warn("\(refusal.name) stays: \(refusal.obstacle.text)")
        }
        if plan.isEmpty {
            contents.refusal =
                plan.refusals.first?.obstacle.text
                ?? "nothing has to move: all is spread as Swarm would spread it anew"
            return contents
        }
        if let warning = plan.downtimeWarning {
            contents.warn(warning)
        } else {
            contents.say("One after the other; each replacement runs before its task stops.", .dim)
        }
        contents.action = .rebalance(plan)
        return contents
    }

    /// The same as docker commands.
    static func docker(for move: RebalancePlan.Move, in cluster: ClusterState) -> QuotedCommand {
        let constraint = ServiceMarker.constraint(avoiding: move.from)
        return .joining([
            "docker node update --availability pause \(cluster.nodeName(move.from).string);",
            "docker service update --update-delay 24h --constraint-add \(constraint) \(move.name) …",
        ])
    }
}
