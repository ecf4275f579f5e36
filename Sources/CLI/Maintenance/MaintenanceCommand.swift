import ArgumentParser
import FoundationEssentials
import Grammar
import Operations
import Procedures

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

    private var parts: (names: [String], command: [String]) {
        let names = arguments.prefix { $0 != "--" }
        return (Array(names), Array(arguments.dropFirst(names.count + 1)))
    }

    func validate() throws {
        let (names, command) = parts
        if resume || forget {
            guard names.isEmpty, resume || command.isEmpty && !change.isDryRun else {
                throw ValidationError(
                    """
                    --resume and --forget apply to the interrupted maintenance: they accept no \
                    nodes, and --forget accepts no command or --dry-run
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

    var procedure: RunMaintenance {
        var maintenance = RunMaintenance(forget ? .forget : resume ? .resume : .start(parts.names))
        maintenance.command = parts.command
        maintenance.skipsCommand = skipsCommand
        maintenance.skipsNode = skipsNode
        maintenance.accepted = drainOptions.accept
        maintenance.stoppedInPlace = stoppedInPlace
        maintenance.parallelism = drainsPlainly ? 0 : drainOptions.parallel
        maintenance.expectedVersion = expectedVersion
        maintenance.nodeTimeout = timeLimit?.duration
        maintenance.steadiness = steadiness?.duration
        maintenance.skipsDiscovery = skipsDiscovery
        return maintenance
    }

    func run(in console: HostingConsole?) async throws {
        // A console waits for the user's own work instead.
        guard resume || forget || !parts.command.isEmpty || console != nil else {
            throw ValidationError("a command is required: NODE… -- COMMAND")
        }
        try await change.run(procedure, in: console, probing: probe)
    }
}
