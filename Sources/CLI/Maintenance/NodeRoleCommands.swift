import ArgumentParser
import ClusterSession
import EngineClient
import Grammar
import Localization
import Operations
import Reports
import Scheduling
import SwarmModel
import SwarmStore

/// `skep activate`: makes nodes available for new tasks.
struct ActivateCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "activate",
        abstract: "Make nodes available for new tasks.",
        discussion: """
            Sets the availability of each node to active. Temporary changes from an unfinished \
            safe drain are removed first.

            Examples:
              skep activate node3
              skep activate node3 node4
            """
    )

    @Argument(help: ArgumentHelp("Nodes to activate.", valueName: "node"), completion: .nodes)
    var names: [String]

    @OptionGroup var risks: AcceptOption
    @OptionGroup var change: NodeOptions<DetachOption>

    func run(in console: HostingConsole?) async throws {
        try await change.run(in: console) { session, progress in
            let nodes = NodeRunner(session: session, progress: progress)
            // Resolve all names before changing any node.
            var found: [Node] = []
            for name in names { found.append(try await nodes.node(called: name)) }
            let inactive = found.filter { $0.spec.availability != .active }
            try ChangePlan(
                inactive.map { $0.updating { $0.availability = .active } },
                using: inactive.map { .availability($0.id) },
                by: Requester(accepting: risks.accept),
                in: await session.snapshot()
            ).checked()
            let watch = Self.watch(for: found, in: await session.snapshot())
            for node in found {
                if change.isDryRun {
                    progress.note(
                        "\(node.displayName): availability \(node.spec.availability.rawValue) → active"
                    )
                    continue
                }
                // Remove temporary constraints first. Otherwise Swarm would evict the tasks that
                // violate them once the node is active.
                try await nodes.cancelMoves(from: node)
                try await nodes.update(node.id, .availability(.active), accepting: risks.accept)
                progress.note("\(node.displayName) is active")
            }
            if change.waiting.detach || change.isDryRun || watch.services.isEmpty { return .done }
            // The wait must not judge a snapshot from before the change.
            try await nodes.wait { snapshot in
                inactive.allSatisfy { snapshot.store.node($0.id)?.meta.version != $0.meta.version }
            }
            return try await change.output.finish(
                change.wait(in: session, progress).wait(for: watch),
                after: progress
            )
        }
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

/// `skep promote`: promotes workers to managers.
struct PromoteCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "promote",
        abstract: "Promote nodes to managers.",
        discussion: """
            Promotes the nodes one at a time and shows the effect on the quorum.

            Examples:
              skep promote node2 node3
              skep promote node4 --dry-run
            """
    )

    @OptionGroup var change: RoleOptions

    func run(in console: HostingConsole?) async throws {
        try await change.run(to: .manager, in: console)
    }
}

/// `skep demote`: demotes managers to workers, unless the swarm would lose its quorum.
struct DemoteCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "demote",
        abstract: "Demote managers to workers.",
        discussion: """
            Demotes the nodes one at a time. A demotion is rejected if the swarm would lose its \
            quorum.

            Examples:
              skep demote node3
              skep demote node4 node5 --dry-run
            """
    )

    @OptionGroup var change: RoleOptions

    func run(in console: HostingConsole?) async throws {
        try await change.run(to: .worker, in: console)
    }
}

/// The options and logic that `promote` and `demote` share.
struct RoleOptions: ParsableArguments {
    @Argument(
        help: ArgumentHelp("Nodes to change, in order.", valueName: "node"),
        completion: .nodes
    )
    var names: [String]

    @OptionGroup var risks: AcceptOption
    @OptionGroup var change: NodeOptions<DetachOption>

    /// Changes the role of each node, waiting for each change before starting the next.
    func run(to role: NodeRole, in console: HostingConsole?) async throws {
        try await change.run(in: console) { session, progress in
            let nodes = NodeRunner(session: session, progress: progress)
            var found: [Node] = []
            for name in names { found.append(try await nodes.node(called: name)) }
            found = found.filter { node in
                if node.spec.role != role { return true }
                progress.note("\(node.displayName) is already a \(role.rawValue)")
                return false
            }
            let snapshot = await session.snapshot()
            for node in found {
                let request = NodeRequest(.role(role), of: node.id)
                let plan = try request.plan(in: snapshot, accepting: risks.accept).checked()
                for warning in plan.warnings { progress.warn(warning.message) }
            }
            if change.isDryRun { return await check(found, to: role, nodes) ? .done : .failed }
            for node in found {
                guard await check([node], to: role, nodes) else { return .failed }
                try await nodes.update(node.id, .role(role), accepting: risks.accept)
                if !change.waiting.detach || node.id != found.last?.id {
                    try await wait(for: node, toBecome: role, nodes)
                }
            }
            return .done
        }
    }

    /// Prints the expected result of changing the nodes in order, and returns whether to continue.
    private func check(_ changed: [Node], to role: NodeRole, _ nodes: NodeRunner) async -> Bool {
        guard !changed.isEmpty else { return true }
        let snapshot = await nodes.session.snapshot()
        let progress = nodes.progress
        if role == .worker,
            let (node, reason) = RoleChange.rejection(ofDemoting: changed, from: snapshot.managers)
        {
            progress.warn("skep: cannot change the role of \(node.displayName): \(reason)")
            return false
        }
        let expected = await ExpectedResult(before: snapshot.store, progress) {
            () throws(EngineError) in
            try await nodes.session.rehearse(RoleChange(of: changed, to: role))
        }
        guard let expected else { return !change.isDryRun }
        let names = changed.map(\.displayName).joined(separator: ", ")
        progress.note("\(names): \(RoleChange.summary(of: expected.forecast))")
        for warning in expected.warnings { progress.warn("\(names): \(warning.message)") }
        return !change.isDryRun || expected.forecast.rejections.isEmpty
    }

    private func wait(for node: Node, toBecome role: NodeRole, _ nodes: NodeRunner) async throws {
        let name = node.displayName
        let wait = change.wait(in: nodes.session, nodes.progress)
        var clock = ProgressClock()
        await clock.noteProgress(at: nodes.session.snapshot().now)
        nodes.progress.show("\(name): becoming a \(role.rawValue)")
        try await nodes.wait { snapshot in
            try wait.checkProgress(clock, now: snapshot.now)
            guard let now = snapshot.store.node(node.id) else {
                throw CLIError("\(name) no longer exists")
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
        nodes.progress.note("\(name) is now a \(role.rawValue)")
    }
}
