import ArgumentParser
import Basics
import ClusterSession
import Console
import ConsoleLoop
import EngineClient
import Operations
import SwarmModel
import SwarmStore

/// `skep activate`: makes nodes available for new tasks.
struct ActivateCommand: AsyncParsableCommand {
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

    @Argument(help: ArgumentHelp("Nodes to activate.", valueName: "node"))
    var names: [String]

    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func run() async throws {
        let progress = output.progress
        try await ScriptRun(target: target, progress: progress).run { session in
            let nodes = NodeWork(session: session, progress: progress)
            // Resolve all names before changing any node.
            var found: [Node] = []
            for name in names { found.append(try await nodes.node(called: name)) }
            for node in found {
                // Remove temporary constraints first. Otherwise Swarm would evict the tasks that
                // violate them once the node is active.
                var cleanup = MarkerCleanup(of: node, in: await session.snapshot().store)
                try await nodes.follow(&cleanup, named: node.displayName) { _ in
                    "removing temporary changes"
                }
                try await nodes.update(node.id) { $0.availability = .active }
                progress.note("\(node.displayName) is active")
            }
            return .done
        }
    }
}

/// `skep promote`: promotes workers to managers.
struct PromoteCommand: AsyncParsableCommand {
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

    func run() async throws { try await change.run(to: .manager) }
}

/// `skep demote`: demotes managers to workers, unless the swarm would lose its quorum.
struct DemoteCommand: AsyncParsableCommand {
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

    func run() async throws { try await change.run(to: .worker) }
}

/// The options and logic that `promote` and `demote` share.
struct RoleOptions: ParsableArguments {
    @Argument(help: ArgumentHelp("Nodes to change, in order.", valueName: "node"))
    var names: [String]

    @Flag(name: .customLong("dry-run"), help: "Show the expected result without making changes.")
    var isDryRun = false

    @Option(
        help: ArgumentHelp(
            "Time out after this long, such as 90s or 5m. (default: no limit)",
            valueName: "duration"
        )
    )
    var timeout: TimeLimit?

    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    /// Changes the role of each node, waiting for each change before starting the next.
    func run(to role: NodeRole) async throws {
        let progress = output.progress
        try await ScriptRun(target: target, progress: progress, timeout: timeout).run { session in
            let nodes = NodeWork(session: session, progress: progress)
            var found: [Node] = []
            for name in names { found.append(try await nodes.node(called: name)) }
            for node in found {
                guard try await change(node, to: role, nodes) else { return .failed }
            }
            return .done
        }
    }

    /// Changes a node's role.
    ///
    /// Returns whether the change succeeded, or would succeed in a dry run.
    private func change(
        _ node: Node,
        to role: NodeRole,
        _ nodes: NodeWork
    ) async throws -> Bool {
        let name = node.displayName
        guard node.spec.role != role else {
            nodes.progress.note("\(name) is already a \(role.rawValue)")
            return true
        }
        let impact = RoleChange(of: node, to: role, in: await nodes.session.snapshot())
        nodes.progress.note("\(name): \(impact.words)")
        for warning in impact.warnings { nodes.progress.warn("\(name): \(warning)") }
        if let refusal = impact.refusal {
            nodes.progress.warn("skep: cannot change the role of \(name): \(refusal)")
            return false
        }
        if isDryRun { return true }
        try await nodes.update(node.id) { $0.role = role }
        nodes.progress.show("\(name): becoming a \(role.rawValue)")
        try await nodes.wait { snapshot in
            guard let now = snapshot.store.node(node.id) else {
                throw Failure("\(name) no longer exists")
            }
            // skep may be connected to the demoted node, whose engine no longer reports the
            // cluster's state.
            if role == .worker,
                snapshot.lostContact?.reason.hasPrefix(EngineSession.demotedWords) ?? false
            {
                return true
            }
            if role == .manager { return now.manager?.reachability == .reachable }
            return now.role == .worker && now.manager == nil
        }
        nodes.progress.note("\(name) is now a \(role.rawValue)")
        return true
    }
}
