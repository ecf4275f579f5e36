import ArgumentParser
import ClusterSession
import Hosting

/// `skep local`: the console on a cluster of this machine whose replicas run for real.
struct LocalCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "local",
        abstract:
            "Open the console on a cluster whose replicas are processes or containers of this machine.",
        discussion: """
            Its nodes are simulated, so that one can be drained or lost; what services ask for runs. \
            Replicas run on when skep ends, and it takes them over when it starts again. \
            skep local down ends them and removes the cluster.
            """,
        subcommands: [LocalDownCommand.self]
    )

    @Option(help: "How many nodes a cluster has that is created now.")
    var nodes = LocalCluster.usualNodes

    @OptionGroup var replicas: RuntimeOptions
    @OptionGroup var options: ConsoleOptions

    func validate() throws {
        guard (1...50).contains(nodes) else {
            throw ValidationError("--nodes must be from 1 to 50, not \(nodes)")
        }
        guard options.cluster.speed == 1 else {
            throw ValidationError(
                "--speed is for simulated clusters: real replicas have the wall's"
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

/// What runs the replicas of a cluster of this machine.
struct RuntimeOptions: ParsableArguments {
    @Option(
        help: "What runs the replicas of a cluster that is created now; process if none is named."
    )
    var runtime: RuntimeChoice.Kind?

    @Option(
        help: ArgumentHelp(
            "The socket of Docker or Podman, if not where their commands look.",
            valueName: "address"
        )
    )
    var engine: String?

    func validate() throws {
        guard runtime != .process || engine == nil else {
            throw ValidationError("--engine is for --runtime docker or podman: processes need none")
        }
    }
}

/// `skep local down`: ends all replicas and removes the cluster.
struct LocalDownCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "down",
        abstract: "End all replicas and remove the cluster with all that it made, volumes included."
    )

    @OptionGroup var replicas: RuntimeOptions
    @OptionGroup var options: ConsoleOptions

    func run() async throws {
        let local = try LocalCluster(
            options.cluster,
            runtime: replicas.runtime,
            engine: replicas.engine
        )
        guard local.folder.holdsCluster else { return print("there is no such cluster") }
        try options.view.readOnly.gate(for: LocalCluster.name).check()
        try await local.remove()
        print("removed the cluster, its replicas and their volumes")
    }
}
