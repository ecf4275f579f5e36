import ClusterSession
import EngineClient
import Operations
import Reports
package import SwarmModel
import SwarmStore

/// Promotes or demotes nodes, and waits for each change before it starts the next.
package struct ChangeRoles: Procedure {
    private let names: [String]
    private let role: NodeRole

    package init(of names: [String], to role: NodeRole) {
        self.names = names
        self.role = role
    }

    package var asksFirst: Bool { false }

    package func run(in context: RunContext) async throws -> Outcome {
        let (session, progress, nodes) = (context.session, context.progress, context.nodes)
        var found: [Node] = []
        let verb = role == .manager ? "promote" : "demote"
        for name in names { found.append(try await nodes.node(called: name, for: verb)) }
        found = found.filter { node in
            if node.spec.role != role { return true }
            progress.note("\(node.displayName) is already a \(role.rawValue)")
            return false
        }
        let snapshot = await session.snapshot()
        for node in found {
            let request = NodeRequest(.role(role), of: node.id)
            let plan = try request.plan(in: snapshot, accepting: context.accepted).checked()
            for warning in plan.warnings { progress.warn(warning.message) }
        }
        if context.isDryRun { return await refusal(of: found, context) ?? .done }
        for node in found {
            if let refusal = await refusal(of: [node], context) { return refusal }
            try await nodes.update(node.id, .role(role), accepting: context.accepted)
            if !context.wait.isDetached || node.id != found.last?.id {
                try await wait(for: node, context)
            }
        }
        return .done
    }

    /// Prints the expected result of changing the nodes in order, and returns why that must not happen.
    private func refusal(of changed: [Node], _ context: RunContext) async -> Outcome? {
        guard !changed.isEmpty else { return nil }
        let snapshot = await context.session.snapshot()
        let progress = context.progress
        if role == .worker,
            let (node, reason) = RoleChange.rejection(ofDemoting: changed, from: snapshot.managers)
        {
            progress.warn("skep: cannot change the role of \(node.displayName): \(reason)")
            return Outcome(refusing: ["\(node.displayName): \(reason)"])
        }
        let expected = await ExpectedResult(before: snapshot.store, progress) {
            () throws(EngineError) in
            try await context.session.rehearse(RoleChange(of: changed, to: role))
        }
        guard let expected else { return context.isDryRun ? .failed : nil }
        let names = changed.map(\.displayName).joined(separator: ", ")
        progress.note("\(names): \(RoleChange.summary(of: expected.forecast))")
        for warning in expected.warnings { progress.warn("\(names): \(warning.message)") }
        let rejections = expected.forecast.rejections
        return context.isDryRun && !rejections.isEmpty ? Outcome(refusing: rejections) : nil
    }

    private func wait(for node: Node, _ context: RunContext) async throws {
        let name = node.displayName
        var clock = ProgressClock()
        await clock.noteProgress(at: context.session.snapshot().now)
        context.progress.show("\(name): becoming a \(role.rawValue)")
        try await context.nodes.wait { snapshot in
            try context.wait.checkProgress(clock, now: snapshot.now)
            guard let now = snapshot.store.node(node.id) else {
                throw RunError("\(name) no longer exists")
            }
            // skep may be connected to the demoted node, whose engine no longer reports the
            // cluster's state.
            if role == .worker,
                snapshot.lostContact?.reason.hasPrefix(EngineSession.demotedText) ?? false
            {
                return true
            }
            if role == .manager { return now.manager?.reachability == .reachable }
            return now.role == .worker && now.manager == nil
        }
        context.progress.note("\(name) is now a \(role.rawValue)")
    }
}
