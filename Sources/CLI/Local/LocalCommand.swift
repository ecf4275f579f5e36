import ArgumentParser
import ClusterSession
import Grammar
import Hosting
import Operations

/// `skep local`: opens the console on a local cluster whose replicas are real processes or
/// containers.
struct LocalCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "local",
        abstract:
            "Run a cluster of local processes or containers.",
        discussion: """
            Opens the console on a cluster whose replicas run on this machine. The nodes are \
            simulated, so you can drain them or make them fail.

            Replicas keep running after skep exits, and skep adopts them on the next start. Run \
            `skep local down` to stop them and remove the cluster.

            Examples:
              skep local
              skep local --runtime docker --nodes 3
              skep local down
            """,
        subcommands: [LocalDownCommand.self]
    )

    @Option(help: ArgumentHelp("Number of nodes in a new cluster.", valueName: "count"))
    var nodes = LocalCluster.usualNodes

    @OptionGroup var replicas: RuntimeOptions
    @OptionGroup var options: ConsoleOptions

    func validate() throws {
        guard (1...50).contains(nodes) else {
            throw ValidationError("--nodes must be from 1 to 50, not \(nodes)")
        }
        guard options.cluster.speed == 1 else {
            throw ValidationError(
                """
                --speed applies only to simulated clusters, because local replicas run in real \
                time
                """
            )
        }
    }

    func run() async throws {
        let local = try LocalCluster(
            options.cluster,
            runtime: replicas.runtime,
            engine: replicas.engine
        )
        try await ConsoleRun(options: options).open(local, nodes: nodes)
    }
}

/// The options that select the runtime of a local cluster.
struct RuntimeOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            """
            Runtime for the replicas of a new cluster. The default is process, or docker with \
            --engine.
            """,
            valueName: "name"
        )
    )
    var runtime: RuntimeChoice.Kind?

    @Option(
        help: ArgumentHelp(
            "Socket of the Docker or Podman engine. (default: the socket that its CLI uses)",
            valueName: "address"
        )
    )
    var engine: String?

    func validate() throws {
        guard runtime != .process || engine == nil else {
            throw ValidationError("--engine requires --runtime docker or --runtime podman")
        }
    }
}

/// `skep local down`: stops all replicas and removes the cluster.
struct LocalDownCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "down",
        abstract: "Stop all replicas and remove the local cluster.",
        discussion: """
            Removes every resource that the cluster created. If the cluster has volumes, this \
            needs --accept data.

            Examples:
              skep local down
              skep local down --state ./cluster --accept data
            """
    )

    @OptionGroup var replicas: RuntimeOptions
    @OptionGroup var options: ConsoleOptions
    @OptionGroup var risks: AcceptOption

    func run() async throws {
        let local = try LocalCluster(
            options.cluster,
            runtime: replicas.runtime,
            engine: replicas.engine
        )
        guard local.directory.holdsCluster else { return print("no local cluster found") }
        try options.view.readOnly.gate(for: LocalCluster.name).check()
        try await local.remove(deletesVolumes: risks.accept.contains(RiskAcceptance(.data)))
        print("removed the cluster, its replicas and their volumes")
    }
}
