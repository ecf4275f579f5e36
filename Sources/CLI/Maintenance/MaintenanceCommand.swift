import ArgumentParser
import Basics
import ClusterSession
import FoundationEssentials
import Grammar
import Localization
import Operations
import POSIX
import Stacks
import SwarmModel
import SwarmStore

/// `skep maintenance`: drains each node in turn, runs a command and reactivates the node.
struct MaintenanceCommand: ScriptCommand {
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

    @Flag(
        name: .customLong("plain-drain"),
        help: "Use Docker's drain, which stops tasks before their replacements run."
    )
    var drainsPlainly = false

    @OptionGroup var drainOptions: DrainOptions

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

    @OptionGroup var probe: ProbeOptions
    @OptionGroup var change: ChangeOptions

    /// The parallelism as stored in a plan, where 0 means Docker's drain.
    private var parallelism: UInt64? { drainsPlainly ? 0 : drainOptions.parallel }

    private var parts: (names: [String], command: [String]) {
        let names = arguments.prefix { $0 != "--" }
        return (Array(names), Array(arguments.dropFirst(names.count + 1)))
    }

    func validate() throws {
        let (names, command) = parts
        if resume || forget {
            guard names.isEmpty, command.isEmpty || resume, !change.isDryRun else {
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
    }

    func run(in console: HostingConsole?) async throws {
        // A console waits for the user's own work instead.
        guard resume || forget || !parts.command.isEmpty || console != nil else {
            throw ValidationError("a command is required: NODE… -- COMMAND")
        }
        try await change.run(in: console, probing: probe) { session, progress in
            let nodes = NodeRunner(session: session, progress: progress)
            try await drainOptions.checkNames(in: session)
            try await session.snapshot().requireAccess(to: ["config"])
            if change.isDryRun {
                let snapshot = await session.snapshot()
                let record = MaintenanceRecord(in: snapshot.store)
                try MaintenanceRunner.requireInterrupted(record, in: snapshot)
                return try await MaintenanceRunner.check(
                    try await begin(nodes, besides: record?.plan),
                    nodes,
                    isDryRun: true
                )
            }
            let runner = try await MaintenanceRunner(locking: nodes)
            let left = runner.interrupted
            if forget {
                try await session.discardMaintenance()
                runner.file.remove()
                progress.note(
                    left.map { "discarded the interrupted maintenance: \($0.remainder)" }
                        ?? "no interrupted maintenance found"
                )
                return .done
            }
            var plan = try await resume ? resumed(runner, nodes) : begin(nodes, besides: left)
            if let expectedVersion { plan.drainOptions.expectedVersion = "\(expectedVersion)" }
            if let timeLimit { plan.drainOptions.nodeTimeout = timeLimit.duration }
            if let steadiness { plan.drainOptions.steadiness = steadiness.duration }
            if skipsDiscovery { plan.drainOptions.skipsDiscovery = true }
            return try await runner.run(plan)
        }
    }

    /// The full names of the services in `--stop-in-place`.
    private func stoppedServices(_ nodes: NodeRunner) async throws -> [String] {
        let store = await nodes.session.snapshot().store
        let known = ServiceSelection(in: store, nodes.progress)
        return try stoppedInPlace.map {
            try known.one($0).name
        }
    }

    private func resumed(_ runner: MaintenanceRunner, _ nodes: NodeRunner) async throws
        -> MaintenancePlan
    {
        var plan = try await runner.interruptedPlan(command: parts.command)
        if skipsNode { plan.skipNode() } else { plan.resume(isCommandDone: skipsCommand) }
        // Merge in options such as `--accept`, which the error from the previous attempt may have
        // suggested.
        plan.drainOptions.accepted += drainOptions.accept.map(\.description)
        plan.drainOptions.stoppedInPlace =
            (plan.drainOptions.stoppedInPlace ?? []) + (try await stoppedServices(nodes))
        if let parallelism { plan.drainOptions.parallelism = parallelism }
        return plan
    }

    private func begin(
        _ nodes: NodeRunner,
        besides left: MaintenancePlan?
    ) async throws -> MaintenancePlan {
        if let left, left.hasStarted {
            throw CLIError(
                "a maintenance of this cluster was interrupted: \(left.remainder). Use "
                    + "--resume to continue it or --forget to discard it."
            )
        }
        let (names, command) = parts
        var found: [Node] = []
        for name in names {
            let node = try await nodes.node(called: name)
            guard !found.contains(where: { $0.id == node.id }) else {
                throw CLIError("\(node.displayName) is listed more than once")
            }
            found.append(node)
        }
        let snapshot = await nodes.session.snapshot()
        return MaintenancePlan(
            nodes: found,
            command: command,
            drainOptions: .init(
                parallelism: parallelism ?? 1,
                accepted: drainOptions.accept.map(\.description),
                stoppedInPlace: try await stoppedServices(nodes)
            ),
            alreadyDegraded: Maintenance.unhealthyServices(in: snapshot).map(\.id.description),
            cluster: snapshot.store.cluster.id.description,
            at: .now
        )
    }
}
