import ArgumentParser
import Basics
import ClusterSession
import Console
import ConsoleLoop
import FoundationEssentials
import Operations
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
            skep maintenance --resume [--skip-command] [-- <command> ...]
            """,
        discussion: """
            For each node in turn: drain it safely, run the command (an upgrade, a reboot), wait until \
            the node is back, let it take tasks, and wait until all services are whole. All nodes are \
            checked first. In the command, {} is the node's hostname, {id} its ID and {addr} its address:

              skep maintenance node1 node2 node3 -- ssh {} sudo reboot

            A connection that breaks (exit code 255) is a reboot if the node then restarts. Whatever \
            goes wrong stops it before the next node; --resume goes on. To resume on \
            another machine, give the command again.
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
        name: .customLong("stop-in-place"),
        parsing: .singleValue,
        help: ArgumentHelp(
            "Stop this service and start it on the same node afterwards, with its data. Can be repeated.",
            valueName: "service"
        )
    )
    var stoppedInPlace: [String] = []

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
            guard names.isEmpty, command.isEmpty || resume, !isDryRun else {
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
            _ = try await manner.work(nodes)
            if isDryRun { return try await check(try await begin(nodes, besides: nil), nodes) }
            try await session.writeGate.check()
            let snapshot = await session.snapshot()
            let file = try StateRecord<MaintenancePlan>(
                folder: "maintenance",
                name: snapshot.store.cluster.id.description,
                for: "a maintenance of this cluster"
            )
            let local = try file.read(version: MaintenancePlan.currentVersion)
            let record = MaintenanceRecord(in: snapshot.store)
            // This process holds the file's lock, so a run that began on this machine has ended.
            if let record, record.isActive(at: snapshot.now),
                record.plan.startedAt != local?.startedAt
            {
                let timeout = GoDuration.format(MaintenanceRecord.heartbeatTimeout)
                throw Failure(
                    "another skep is running a maintenance: \(record.plan.remainder). "
                        + "If that skep has crashed, try again after \(timeout)."
                )
            }
            let left = MaintenancePlan.interrupted(recorded: record?.plan, local: local)
            if forget {
                if let record { _ = try await session.perform(record.removal) }
                file.remove()
                progress.note(left.map { "forgotten: \($0.remainder)" } ?? "there was none")
                return .done
            }
            let plan = try await resume ? resumed(left, nodes) : begin(nodes, besides: left)
            if !plan.hasStarted, try await check(plan, nodes) != .done {
                // This lets --resume --accept RISK start the same plan.
                try file.write(plan)
                progress.warn("skep: maintenance did not start, and no node was changed")
                return .failed
            }
            var work = MaintenanceWork(
                plan,
                nodes: nodes,
                file: file,
                timeout: patience?.duration ?? Self.usualPatience,
                steadiness: steadiness?.duration ?? NodeReturn.usualSteadiness
            )
            return try await work.run()
        }
    }

    /// Checks every node before the first one is changed.
    private func check(_ plan: MaintenancePlan, _ nodes: NodeWork) async throws -> CommandEnd {
        var end = CommandEnd.done
        for stop in plan.stops {
            let check = try await MaintenanceCheck(of: stop.id, plan, nodes)
            if isDryRun, check.passes {
                nodes.progress.warn("\(check.name): \(check.command ?? "")")
            }
            // The first node's warnings are printed when its turn comes, which is right away.
            if isDryRun || !check.passes || stop != plan.stops.first {
                check.report(to: nodes.progress)
            }
            if !check.passes { end = .failed }
        }
        return end
    }

    /// The full names of the services in `--stop-in-place`.
    private func stoppedServices(_ nodes: NodeWork) async throws -> [String] {
        let store = await nodes.session.snapshot().store
        return try stoppedInPlace.map { try ServiceSelection.one($0, in: store).name }
    }

    private func resumed(_ left: MaintenancePlan?, _ nodes: NodeWork) async throws
        -> MaintenancePlan
    {
        guard var plan = left else {
            throw Failure(
                "no maintenance of this cluster was interrupted: NODE… -- COMMAND begins one"
            )
        }
        if !parts.command.isEmpty { plan.command = parts.command }
        guard !plan.command.isEmpty else {
            throw Failure(
                "this maintenance began on another machine, and the cluster does not store its command. "
                    + "Run skep maintenance --resume -- COMMAND."
            )
        }
        plan.resume(isCommandDone: skipsCommand)
        // What a refusal has asked for.
        plan.manner.accepted += manner.accept.map(\.description)
        plan.manner.stoppedInPlace =
            (plan.manner.stoppedInPlace ?? []) + (try await stoppedServices(nodes))
        if let parallelism { plan.manner.parallelism = parallelism }
        return plan
    }

    private func begin(
        _ nodes: NodeWork,
        besides left: MaintenancePlan?
    ) async throws -> MaintenancePlan {
        if let left, left.hasStarted {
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
        return MaintenancePlan(
            nodes: found,
            command: command,
            manner: .init(
                parallelism: parallelism ?? 1,
                accepted: manner.accept.map(\.description),
                stoppedInPlace: try await stoppedServices(nodes)
            ),
            lame: Maintenance.unhealthyServices(in: snapshot).map(\.id.description),
            cluster: snapshot.store.cluster.id.description,
            at: .current
        )
    }
}
