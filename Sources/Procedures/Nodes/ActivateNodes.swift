package import ClusterSession
package import Operations
import Reports
import Scheduling
package import SwarmModel
import SwarmStore

/// Makes nodes available for new tasks.
package struct ActivateNodes: Procedure, Hashable {
    private let names: [String]

    package init(_ names: [String]) { self.names = names }

    package var asksFirst: Bool { false }

    package var title: String? { "activate " + names.joined(separator: " ") }

    package func run(in context: RunContext) async throws -> Outcome {
        let (session, progress, nodes) = (context.session, context.progress, context.nodes)
        // Resolve all names before changing any node.
        var found: [Node] = []
        for name in names { found.append(try await nodes.node(called: name)) }
        let inactive = found.filter { $0.spec.availability != .active }
        try await Self.plan(for: inactive, accepting: context.accepted, in: session.snapshot())
            .checked()
        let watch = Self.watch(for: found, in: await session.snapshot())
        for node in found {
            if context.isDryRun {
                progress.note(
                    "\(node.displayName): availability \(node.spec.availability.rawValue) → active"
                )
                continue
            }
            // Remove temporary constraints first. Otherwise Swarm would evict the tasks that
            // violate them once the node is active.
            try await nodes.cancelMoves(from: node)
            try await nodes.update(node.id, .availability(.active), accepting: context.accepted)
            progress.note("\(node.displayName) is active")
        }
        if context.wait.isDetached || context.isDryRun || watch.services.isEmpty { return .done }
        // The wait must not judge a snapshot from before the change.
        try await nodes.wait { snapshot in
            inactive.allSatisfy { snapshot.store.node($0.id)?.meta.version != $0.meta.version }
        }
        return Outcome(reporting: try await context.wait.wait(for: watch))
    }

    package static func plan(
        for nodes: [Node],
        accepting accepted: [RiskAcceptance],
        in snapshot: ClusterSnapshot
    ) -> ChangePlan {
        ChangePlan(
            nodes.map { $0.updating { $0.availability = .active } },
            using: nodes.map { .availability($0.id) },
            by: Requester(accepting: accepted),
            in: snapshot
        )
    }

    /// Watches the services that get a task on the nodes: global ones, and those with a pending task.
    private static func watch(for nodes: [Node], in snapshot: ClusterSnapshot) -> RolloutWatch {
        let store = snapshot.store
        let services = store.services.filter { service in
            let fit = TaskFit(service, in: store)
            let isPending = store.tasks(of: service.id).contains {
                $0.isDesired && $0.state == .pending
            }
            return (service.isGlobal || isPending)
                && nodes.contains { fit.mismatch(with: $0) == nil }
        }
        return RolloutWatch(placing: services, in: snapshot, describedBy: RolloutDescriber())
    }
}
