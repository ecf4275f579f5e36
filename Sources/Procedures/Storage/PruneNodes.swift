import Basics
import ClusterSession
import Localization
import NodeCalls
import SwarmModel
import SwarmStore

/// Frees disk space on one node, or on all of them.
package struct PruneNodes: SubcommandProcedure {
    private let node: String?
    private let volumes: [String]
    package var parallel: Int?
    package var isConfirmed = false

    package init(_ node: String?, volumes: [String]) {
        self.node = node
        self.volumes = volumes
    }

    package var asksFirst: Bool { !isConfirmed }

    package var arguments: [String] {
        ["prune"] + (node.map { ["--node", $0] } ?? []) + volumes.flatMap { ["--volume", $0] }
    }

    package var title: String? { node.map { "prune \($0)" } ?? "prune" }

    package func run(in context: RunContext) async throws -> Outcome {
        let (session, progress) = (context.session, context.progress)
        // Fail before the user is asked to confirm.
        if !context.isDryRun { try await session.writeGate.check() }
        var chosen: NodeID?
        if let node { chosen = try await context.nodes.node(called: node).id }
        let (found, silent) = try await PlanPrune(volumes: volumes).plan(on: chosen, in: context)
        var plan = found
        if let parallel { plan.parallelism = parallel }
        let store = await session.snapshot().store
        try progress.print(PruneResponse(plan: plan, store: store).response)
        for (node, reason) in silent {
            progress.warn("skep: cannot load the disk usage of \(node): \(reason)")
        }
        for name in plan.missing {
            progress.warn("skep: volume \(name) was not found on any node")
        }
        let end: Outcome = silent.isEmpty && plan.missing.isEmpty ? .done : .failed
        if context.isDryRun || plan.isEmpty { return end }
        if !isConfirmed, try await !agrees(to: plan, progress) {
            progress.note("nothing was removed")
            return .failed
        }
        let outcome = try await ApplyPrune(plan).run(in: context)
        return end.code == .done ? outcome : end
    }

    /// Prompts for confirmation.
    ///
    /// The user must type the volume names, because their data cannot be recovered.
    private func agrees(to plan: PrunePlan, _ progress: any FrontEnd) async throws -> Bool {
        let names = plan.volumeNames.joined(separator: " ")
        guard !names.isEmpty else { return try await progress.ask("Remove these items?") }
        return try await progress.response(
            to: "Type \(names) to confirm the removal:",
            flag: "--yes"
        ) == names
    }
}

/// The items to remove, as a table or as JSON.
struct PruneResponse {
    let plan: PrunePlan
    let store: Store

    static func text(of nodes: Int) -> String { nodes == 1 ? "1 node" : "\(nodes) nodes" }

    var response: CommandReport {
        var response = CommandReport(
            schema: "skep.prune/1",
            list: "Items",
            titles: plan.isEmpty ? [] : ["NODE", "KIND", "SIZE", "NAME"]
        )
        response.facts = [.init(key: "Size", value: JSONValue(plan.size))]
        for share in plan.shares {
            let node = store.node(share.node)?.displayName ?? share.node.description
            response.rows += share.items.map { item in
                CommandReport.Row(
                    name: item.name,
                    json: [
                        "Node": .string(node), "Kind": .string(item.kind.rawValue),
                        "Name": .string(item.name), "ID": .string(item.id),
                        "Size": JSONValue(item.size),
                    ],
                    cells: [
                        .init(node), .init(item.kind.rawValue),
                        .init(Amount.bytes(item.size)), .init(item.name),
                    ]
                )
            }
            response.remarks += share.spared.map {
                .init("keeping \($0.name) on \(node): \($0.reason.english)", .dim)
            }
        }
        response.remarks.append(
            plan.isEmpty
                ? .init("no unused data found", .good)
                : .init(
                    "\(plan.sizeText) can be freed on "
                        + Self.text(of: plan.nodes.count),
                    .accent
                )
        )
        return response
    }
}
