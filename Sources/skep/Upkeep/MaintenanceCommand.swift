import ArgumentParser
import Basics
import ClusterSession
import Console
import ConsoleLoop
import FoundationEssentials
import SwarmModel
import SwarmStore
import Upkeep

/// `skep maintenance`: one node after the other is drained, worked on and brought back.
struct MaintenanceCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "maintenance",
        abstract: "Drain nodes one after the other, run a command for each, and bring it back.",
        usage: """
            skep maintenance <node> ... [options] -- <command> ...
            skep maintenance --resume [--skip-command]
            """,
        discussion: """
            For each node in turn: drain it safely, run the command (an upgrade, a reboot), wait until \
            the node is back, let it take tasks, and wait until all services are whole. {} in the \
            command stands for the node's name:

              skep maintenance node1 node2 node3 -- ssh {} sudo reboot

            A connection that breaks (exit code 255) is a reboot if the node then restarts. Whatever \
            goes wrong stops it before the next node; --resume goes on.
            """
    )

    @Argument(
        help: ArgumentHelp("The nodes in their order, --, and the command.", valueName: "words")
    )
    var words: [String] = []

    @Flag(help: "Go on with the maintenance that was interrupted.")
    var resume = false

    @Flag(name: .customLong("skip-command"), help: "With --resume: the command was done by hand.")
    var skipsCommand = false

    @Flag(help: "Forget a maintenance that was interrupted; nodes stay as they are.")
    var forget = false

    @Flag(name: .customLong("dry-run"), help: "Say what is in the way, and do nothing.")
    var isDryRun = false

    @Flag(name: .customLong("plain-drain"), help: "Use docker's own drain: tasks stop first.")
    var drainsPlainly = false

    @OptionGroup var manner: DrainOptions

    @Option(
        name: .customLong("node-timeout"),
        help: ArgumentHelp(
            "How long a node may take to come back, services to be whole, a drain to go on (15m).",
            valueName: "time"
        )
    )
    var patience: TimeLimit?

    @Option(
        name: .customLong("steady"),
        help: ArgumentHelp(
            "How long a node must stay ready to count as back, unless it was seen to go (30s).",
            valueName: "time"
        )
    )
    var steadiness: TimeLimit?

    @Flag(name: .shortAndLong, help: "Print errors only.")
    var quiet = false

    @OptionGroup var target: TargetOptions

    private static let usualPatience = Duration.seconds(900)

    /// As a plan has it.
    private var parallelism: UInt64? { drainsPlainly ? 0 : manner.parallel }

    /// The nodes and the command: one list to the parser, which drops the `--` between them.
    private var parts: (names: [String], command: [String]) {
        let typed = ProcessInfo.processInfo.arguments
        let count = typed.firstIndex(of: "--").map { typed.count - $0 - 1 } ?? 0
        return (Array(words.dropLast(count)), Array(words.suffix(count)))
    }

    func validate() throws {
        let (names, command) = parts
        if resume || forget {
            guard names.isEmpty, command.isEmpty, !isDryRun else {
                throw ValidationError("--resume and --forget are about the nodes of the last time")
            }
            return
        }
        guard !skipsCommand else { throw ValidationError("--skip-command goes with --resume") }
        guard !names.isEmpty else { throw ValidationError("which nodes? NODE… -- COMMAND") }
        guard !command.isEmpty else {
            throw ValidationError("what is to be done with them? NODE… -- COMMAND")
        }
    }

    func run() async throws {
        let progress = ProgressLine(isQuiet: quiet)
        try await ScriptRun(target: target, progress: progress).run { session in
            let nodes = NodeWork(session: session, progress: progress)
            if isDryRun { return try await rehearse(nodes) }
            let cluster = await session.snapshot().store.cluster.id.description
            let record = try StateRecord<MaintenancePlan>(
                folder: "maintenance",
                name: cluster,
                for: "a maintenance of this cluster"
            )
            let left = try record.read(version: MaintenancePlan.currentVersion)
            if forget {
                record.remove()
                progress.note(left.map { "forgotten: \($0.remainder)" } ?? "there was none")
                return .done
            }
            var work = MaintenanceWork(
                try resume ? self.resumed(left) : await begin(nodes, besides: left),
                nodes: nodes,
                record: record,
                patience: patience?.duration ?? Self.usualPatience,
                steadiness: steadiness?.duration ?? NodeReturn.usualSteadiness
            )
            do {
                return try await work.run()
            } catch {
                progress.warn("skep: \(work.plan.remainder); --resume goes on there")
                throw error
            }
        }
    }

    /// Says of each node what would keep it from being drained.
    private func rehearse(_ nodes: NodeWork) async throws -> CommandEnd {
        let work = manner.work(nodes)
        let plan = try await begin(nodes, besides: nil)
        var end = CommandEnd.done
        for stop in plan.stops {
            let refused = work.refused(try await work.risks(of: nodes.node(called: stop.id)).risks)
            let words = plan.words(for: stop).joined(separator: " ")
            nodes.progress.warn("\(stop.name): \(refused.isEmpty ? words : "is in the way:")")
            for risk in refused { nodes.progress.warn("  \(risk.words) (\(risk.kind.rawValue))") }
            if !refused.isEmpty { end = .failed }
        }
        return end
    }

    private func resumed(_ left: MaintenancePlan?) throws -> MaintenancePlan {
        guard var plan = left else {
            throw Failure(
                "no maintenance of this cluster was interrupted: NODE… -- COMMAND begins one"
            )
        }
        plan.resume(isCommandDone: skipsCommand)
        // What a refusal has asked for.
        plan.manner.accepted += manner.accept.map(\.rawValue)
        if let parallelism { plan.manner.parallelism = parallelism }
        return plan
    }

    private func begin(
        _ nodes: NodeWork,
        besides left: MaintenancePlan?
    ) async throws -> MaintenancePlan {
        if let left {
            throw Failure(
                "a maintenance of this cluster was interrupted: \(left.remainder). --resume goes on, "
                    + "--forget forgets it"
            )
        }
        let (names, command) = parts
        var found: [Node] = []
        for name in names {
            let node = try await nodes.node(called: name)
            guard !found.contains(where: { $0.id == node.id }) else {
                throw Failure("\(node.displayName) is named twice")
            }
            found.append(node)
        }
        let snapshot = await nodes.session.snapshot()
        let findings = ClusterFindings(snapshot, at: .current).all
        return MaintenancePlan(
            nodes: found,
            command: command,
            manner: .init(
                parallelism: parallelism ?? 1,
                accepted: manner.accept.map(\.rawValue)
            ),
            lame: findings.filter { $0.kind == .replicas }.map(\.id),
            cluster: snapshot.store.cluster.id.description,
            at: .current
        )
    }
}
