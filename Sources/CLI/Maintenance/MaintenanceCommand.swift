import ArgumentParser
import Basics
import ClusterSession
import FoundationEssentials
import Localization
import Operations
import POSIX
import SwarmModel
import SwarmStore

/// `skep maintenance`: drains each node in turn, runs a command and reactivates the node.
struct MaintenanceCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "maintenance",
        abstract: "Run a command on drained nodes, one at a time.",
        usage: """
            skep maintenance <node> ... [options] -- <command> ...
            skep maintenance --resume [--skip-command | --skip-node] [-- <command> ...]
            """,
        discussion: """
            Checks all nodes first. Then, for each node, it drains the node safely, runs the \
            command (such as an upgrade or a reboot), waits for the node to return, reactivates \
            it, and waits until services have all their replicas and the node is back in service \
            discovery.

            The command runs on this machine. In the command, {} is the node's hostname, {id} \
            is its ID and {addr} is its address. A dropped connection (exit code 255) counts as \
            a reboot if the node then restarts.

            Any failure stops the maintenance before the next node. Use --resume to continue. \
            To resume from another machine, pass the command again.

            Examples:
              skep maintenance node1 node2 node3 -- ssh {} sudo reboot
              skep maintenance node1 node2 --dry-run -- ssh {} sudo reboot
              skep maintenance node3 --stop-in-place db -- ssh {} sudo reboot
              skep maintenance --resume
            """
    )

    @Argument(
        help: ArgumentHelp(
            "Nodes in the order to process them, followed by -- and the command.",
            valueName: "node"
        ),
        completion: .nodes
    )
    var arguments: [String] = []

    @Flag(help: "Resume an interrupted maintenance.")
    var resume = false

    @Flag(
        name: .customLong("skip-command"),
        help: "With --resume, skip the command for the current node because you ran it yourself."
    )
    var skipsCommand = false

    @Flag(
        name: .customLong("skip-node"),
        help: "With --resume, return the current node to service and continue with the next one."
    )
    var skipsNode = false

    @Flag(help: "Discard an interrupted maintenance without changing the nodes.")
    var forget = false

    @Flag(name: .customLong("dry-run"), help: "Check the nodes for risks without making changes.")
    var isDryRun = false

    @Flag(
        name: .customLong("plain-drain"),
        help: "Use Docker's drain, which stops tasks before their replacements run."
    )
    var drainsPlainly = false

    @OptionGroup var manner: DrainOptions

    @Option(
        name: .customLong("stop-in-place"),
        parsing: .singleValue,
        help: ArgumentHelp(
            """
            Stop this service and restart it on the same node afterward, with its data. Can be \
            repeated.
            """,
            valueName: "service"
        ),
        completion: .services
    )
    var stoppedInPlace: [String] = []

    @Option(
        name: .customLong("node-timeout"),
        help: ArgumentHelp(
            """
            Maximum time without progress while a node drains, a node returns or services \
            recover. (default: 15m)
            """,
            valueName: "duration"
        )
    )
    var timeLimit: TimeLimit?

    @Option(
        name: .customLong("steady"),
        help: ArgumentHelp(
            """
            Time that a node must stay ready to count as back, if skep did not see it go down. \
            (default: 30s)
            """,
            valueName: "duration"
        )
    )
    var steadiness: TimeLimit?

    @Option(
        name: .customLong("expect-version"),
        help: ArgumentHelp(
            "Stop if a node does not run this Docker version after the command.",
            valueName: "version"
        ),
        transform: DockerVersion.parse
    )
    var expectedVersion: DockerVersion?

    @Flag(
        name: .customLong("no-discovery-check"),
        help: "Do not check that each node is back in service discovery."
    )
    var skipsDiscovery = false

    @OptionGroup var timeout: TimeoutOption
    @OptionGroup var output: OutputOptions

    @OptionGroup var probe: ProbeOptions
    @OptionGroup var target: TargetOptions

    /// The parallelism as stored in a plan, where 0 means Docker's drain.
    private var parallelism: UInt64? { drainsPlainly ? 0 : manner.parallel }

    /// The nodes and the command.
    ///
    /// The parser drops the `--` between them and returns a single list.
    private var parts: (names: [String], command: [String]) {
        let typed = HostingConsole.current?.arguments ?? ProcessInfo.processInfo.arguments
        let count = typed.firstIndex(of: "--").map { typed.count - $0 - 1 } ?? 0
        return (Array(arguments.dropLast(count)), Array(arguments.suffix(count)))
    }

    func validate() throws {
        let (names, command) = parts
        if resume || forget {
            guard names.isEmpty, command.isEmpty || resume, !isDryRun else {
                throw ValidationError(
                    """
                    --resume and --forget apply to the interrupted maintenance: they accept no \
                    nodes or --dry-run, and --forget accepts no command
                    """
                )
            }
            return
        }
        guard !skipsCommand else { throw ValidationError("--skip-command requires --resume") }
        guard !skipsNode else { throw ValidationError("--skip-node requires --resume") }
        guard !names.isEmpty else {
            throw ValidationError("at least one node is required: NODE… -- COMMAND")
        }
        guard !command.isEmpty || HostingConsole.current != nil else {
            throw ValidationError("a command is required: NODE… -- COMMAND")
        }
    }

    func run() async throws {
        let progress = output.progress
        try await ScriptRun(changing: target, progress, timeout: timeout.limit, isDryRun: isDryRun)
            .run(probing: probe) { session in
                let nodes = NodeWork(session: session, progress: progress)
                try await manner.checkNames(in: session)
                try await session.snapshot().requireAccess(to: ["config"])
                if isDryRun {
                    let snapshot = await session.snapshot()
                    let record = MaintenanceRecord(in: snapshot.store)
                    try Self.requireInterrupted(record, in: snapshot)
                    return try await check(try await begin(nodes, besides: record?.plan), nodes)
                }
                try await session.writeGate.check()
                let snapshot = await session.snapshot()
                let file = try MaintenanceWork.file(of: snapshot.store)
                let local = try file.read(version: MaintenancePlan.currentVersion)
                let record = MaintenanceRecord(in: snapshot.store)
                // This process holds the lock on the local plan file, so a run that began on this
                // machine is no longer active.
                if record?.plan.startedAt != local?.startedAt {
                    try Self.requireInterrupted(record, in: snapshot)
                }
                let left = MaintenancePlan.interrupted(recorded: record?.plan, local: local)
                if forget {
                    if let record { _ = try await session.perform(record.removal) }
                    file.remove()
                    progress.note(
                        left.map { "discarded the interrupted maintenance: \($0.remainder)" }
                            ?? "no interrupted maintenance found"
                    )
                    return .done
                }
                var plan = try await resume ? resumed(left, nodes) : begin(nodes, besides: left)
                if let expectedVersion { plan.manner.expectedVersion = "\(expectedVersion)" }
                if let timeLimit { plan.manner.nodeTimeout = timeLimit.duration }
                if let steadiness { plan.manner.steadiness = steadiness.duration }
                if skipsDiscovery { plan.manner.skipsDiscovery = true }
                HostingConsole.current?.report(plan)
                if !plan.hasStarted, try await check(plan, nodes) != .done {
                    // Save the plan, so that `--resume --accept RISK` can start it later.
                    try file.write(plan)
                    progress.warn("skep: maintenance did not start, and no node was changed")
                    return .failed
                }
                return try await MaintenanceWork(nodes: nodes, file: file).run(plan)
            }
    }

    private static func requireInterrupted(
        _ record: MaintenanceRecord?,
        in snapshot: ClusterSnapshot
    )
        throws
    {
        guard record?.isActive(at: snapshot.now) == true,
            let claim = Claim(ofMaintenanceIn: snapshot.store, now: snapshot.now)
        else { return }
        throw Failure(
            "another skep is running a maintenance: \(claim.progress). It is \(claim.description). \(claim.remedy) "
                + "If that skep has crashed, try again after \(GoDuration.format(Lease.timeout))."
        )
    }

    /// Checks every node before the first one is changed.
    private func check(_ plan: MaintenancePlan, _ nodes: NodeWork) async throws -> CommandEnd {
        var end = CommandEnd.done
        for stop in plan.stops where stop.isSkipped != true {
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
                """
                this cluster has no interrupted maintenance. Start one with skep maintenance \
                NODE… -- COMMAND.
                """
            )
        }
        if !parts.command.isEmpty { plan.command = parts.command }
        guard !plan.command.isEmpty || HostingConsole.current != nil else {
            let store = await nodes.session.snapshot().store
            let names = plan.stops.map { NodeID($0.id).flatMap(store.node)?.displayName ?? $0.name }
            throw Failure(
                "this machine has no command for the maintenance of \(names.joined(separator: ", ")). "
                    + "Run skep maintenance --resume -- COMMAND."
            )
        }
        if skipsNode { plan.skipNode() } else { plan.resume(isCommandDone: skipsCommand) }
        // Merge in options such as `--accept`, which the error from the previous attempt may have
        // suggested.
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
                "a maintenance of this cluster was interrupted: \(left.remainder). Use "
                    + "--resume to continue it or --forget to discard it."
            )
        }
        let (names, command) = parts
        var found: [Node] = []
        for name in names {
            let node = try await nodes.node(called: name)
            guard !found.contains(where: { $0.id == node.id }) else {
                throw Failure("\(node.displayName) is listed more than once")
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
            at: .now
        )
    }
}
