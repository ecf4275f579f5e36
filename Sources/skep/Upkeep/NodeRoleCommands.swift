import ArgumentParser
import Basics
import ClusterSession
import Console
import ConsoleLoop
import EngineClient
import Operations
import SwarmModel
import SwarmStore

/// `skep activate`: lets nodes take tasks again.
struct ActivateCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "activate",
        abstract: "Let nodes take tasks again.",
        discussion: "What a safe drain has left half done is put back first."
    )

    @Argument(help: "The nodes.")
    var names: [String]

    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func run() async throws {
        let progress = output.progress
        try await ScriptRun(target: target, progress: progress).run { session in
            let nodes = NodeWork(session: session, progress: progress)
            // All names are looked up before anything is changed.
            var found: [Node] = []
            for name in names { found.append(try await nodes.node(called: name)) }
            for node in found {
                // Activating the node first would let the constraint enforcer stop tasks.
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

/// `skep promote`: makes workers managers.
struct PromoteCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "promote",
        abstract: "Make nodes managers, and say what the quorum comes to."
    )

    @OptionGroup var change: RoleOptions

    func run() async throws { try await change.run(to: .manager) }
}

/// `skep demote`: makes managers workers, unless the quorum would be lost.
struct DemoteCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "demote",
        abstract: "Make managers workers, unless the swarm would lose its quorum."
    )

    @OptionGroup var change: RoleOptions

    func run() async throws { try await change.run(to: .worker) }
}

/// What promotions and demotions have in common.
struct RoleOptions: ParsableArguments {
    @Argument(help: "The nodes, one after the other.")
    var names: [String]

    @Flag(name: .customLong("dry-run"), help: "Say what would come of it, and do nothing.")
    var isDryRun = false

    @Option(help: ArgumentHelp("Give up after so long.", valueName: "time"))
    var timeout: TimeLimit?

    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    /// Gives the nodes a role, each once the one before it has it.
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

    /// Says whether it was done, or would be.
    private func change(
        _ node: Node,
        to role: NodeRole,
        _ nodes: NodeWork
    ) async throws -> Bool {
        let name = node.displayName
        guard node.spec.role != role else {
            nodes.progress.note("\(name) is a \(role.rawValue) already")
            return true
        }
        let impact = RoleChange(of: node, to: role, in: await nodes.session.snapshot())
        nodes.progress.note("\(name): \(impact.words)")
        for warning in impact.warnings { nodes.progress.warn("\(name): \(warning)") }
        if let refusal = impact.refusal {
            nodes.progress.warn("skep: \(name) stays as it is: \(refusal)")
            return false
        }
        if isDryRun { return true }
        try await nodes.update(node.id) { $0.role = role }
        nodes.progress.show("\(name): becoming a \(role.rawValue)")
        try await nodes.wait { snapshot in
            guard let now = snapshot.store.node(node.id) else { throw Failure("\(name) is gone") }
            // The engine that is asked may be the node's own, which has nothing to tell any more.
            if role == .worker,
                snapshot.lostContact?.reason.hasPrefix(EngineSession.demotedWords) ?? false
            {
                return true
            }
            if role == .manager { return now.manager?.reachability == .reachable }
            return now.role == .worker && now.manager == nil
        }
        nodes.progress.note("\(name) is a \(role.rawValue)")
        return true
    }
}
