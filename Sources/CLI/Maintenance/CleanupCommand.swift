import ArgumentParser
import Procedures
import Stacks

/// `skep cleanup`: removes the temporary changes that interrupted operations left in the cluster.
struct CleanupCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "cleanup",
        abstract: "Remove leftovers of interrupted operations.",
        discussion: """
            An interrupted operation can leave temporary changes on nodes and services, such as \
            a constraint or an update config, and `docker service rollback` can bring them \
            back. This command restores the original specs, cancels any rebalance, deletes \
            the releases and credentials of removed services, and removes the partial copies of failed \
            volume moves.

            skep keeps earlier specs, with their environment values, in Swarm configs. After \
            --records, you cannot roll back to them.

            Examples:
              skep cleanup --dry-run
              skep cleanup
              skep cleanup --records history --dry-run
            """
    )

    @Option(
        help: ArgumentHelp(
            "Also delete the earlier releases and deployments (history), or all of skep's records (all).",
            valueName: "which"
        )
    )
    var records: RecordCleanup.Extent?

    @OptionGroup var change: ChangeOptions

    func run(in console: HostingConsole?) async throws {
        try await change.run(CleanUp(records: records), in: console)
    }
}

extension RecordCleanup.Extent: ExpressibleByArgument {}
