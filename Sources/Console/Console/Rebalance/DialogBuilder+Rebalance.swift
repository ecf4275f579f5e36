import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

extension DialogBuilder {
    /// The maximum number of moves that the dialog lists.
    private static let shownMoves = 8

    func rebalanceContents(_ plan: RebalancePlan) -> DialogContent {
        var contents = DialogContent(
            title: "Rebalance",
            docker: plan.moves.first.map { Self.docker(for: $0, in: cluster) } ?? "",
            verb: "Rebalance"
        )
        // If the cluster is already balanced, the rejection message below is enough.
        // The moves of an interrupted rebalance's services are known only after the cleanup.
        let rejections = plan.rejections.filter { !plan.leftovers.contains($0.service) }
        if !plan.moves.isEmpty || !rejections.isEmpty { contents.addLine(plan.response) }
        for move in plan.moves.prefix(Self.shownMoves) {
            contents.lines.append([
                Span("  " + move.name.safe + "  ", .text),
                Span(cluster.nodeName(move.from) + " → " + cluster.nodeName(move.to), .accent),
            ])
        }
        if plan.moves.count > Self.shownMoves {
            contents.addLine("  … and \(plan.moves.count - Self.shownMoves) more", .dim)
        }
        if plan.isCut {
            contents.addLine("More tasks need to move. Run rebalance again afterward.", .dim)
        }
        if !plan.leftovers.isEmpty {
            let names = plan.leftovers.compactMap { store.service($0)?.name }
            contents.addLine("An interrupted rebalance is cleaned up first: \(Amount.list(names))")
            contents.addLine("skep then plans and makes their remaining moves.")
        }
        for rejection in rejections {
            contents.warn("\(rejection.name) cannot move: \(rejection.obstacle.text)")
        }
        if plan.isEmpty {
            contents.rejection =
                plan.rejections.first?.obstacle.text
                ?? "the tasks are already balanced"
            return contents
        }
        if let warning = plan.downtimeWarning {
            contents.warn(warning)
        } else {
            contents.addLine(
                "Tasks move one at a time. Each replacement starts before the old task stops.",
                .dim
            )
        }
        let script = OperationDryRun { _ in Rebalance(plan) }
        contents.action = DialogAction(forecast: .script(script)) {
            $0.beginRebalance(plan, $1)
        }
        return contents
    }

    /// Returns the equivalent Docker commands for a move.
    static func docker(for move: RebalancePlan.Move, in cluster: ClusterState) -> QuotedCommand {
        let constraint = ServiceMarker.constraint(avoiding: move.from)
        return .joining([
            "docker node update --availability pause \(cluster.store.argument(for: move.from));",
            "docker service update --update-delay 24h --constraint-add \(constraint) \(move.name) …",
        ])
    }
}
