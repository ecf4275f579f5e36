import ArgumentParser
import Hosting

/// `skep local`: the console on a cluster of this machine whose replicas run for real.
struct LocalCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "local",
        abstract: "Open the console on a cluster whose replicas are processes of this machine.",
        discussion: """
            Its nodes are simulated, so that one can be drained or lost; what services ask for runs. \
            Replicas run on when skep ends, and it takes them over when it starts again. \
            skep local down ends them and removes the cluster.
            """,
        subcommands: [LocalDownCommand.self]
    )

    @Option(help: "How many nodes a cluster has that is created now.")
    var nodes = 5

    @Option(help: "What a replica is: a process of this machine.")
    var runtime = LocalRuntime.process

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
        let local = LocalCluster(folder: try options.cluster.stateFolder(below: LocalCluster.name))
        try await ConsoleRun(options: options).open(local, nodes: nodes)
    }
}

/// What can run the replicas of a cluster of this machine.
enum LocalRuntime: String, CaseIterable, ExpressibleByArgument {
    case process
}

/// `skep local down`: ends all replicas and removes the cluster.
struct LocalDownCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "down",
        abstract: "End all replicas and remove the cluster with all that it made, volumes included."
    )

    @OptionGroup var options: ConsoleOptions

    func run() async throws {
        let local = LocalCluster(folder: try options.cluster.stateFolder(below: LocalCluster.name))
        guard local.folder.holdsCluster else { return print("there is no such cluster") }
        try await local.remove()
        print("removed the cluster, its replicas and their volumes")
    }
}
