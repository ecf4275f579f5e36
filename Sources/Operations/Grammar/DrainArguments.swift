package import ArgumentParser
import ClusterSession
package import Operations

package struct DrainArguments: SharedArguments {
    @Argument(help: ArgumentHelp("Node to drain.", valueName: "node"), completion: .nodes)
    package var name: String

    @Flag(
        help: "Refuse unless every task can move and the swarm keeps its quorum without the node."
    )
    package var safe = false

    @Flag(help: "Stop all tasks at once, as docker does, before their replacements run.")
    package var now = false

    @Option(
        name: .customLong("stop-in-place"),
        parsing: .singleValue,
        help: ArgumentHelp(
            "Stop a service with local data until the node is active again. Can be repeated.",
            valueName: "service"
        ),
        completion: .services
    )
    package var stoppedInPlace: [String] = []

    @OptionGroup package var drainOptions: DrainOptions

    package func validate() throws {
        if now, safe || drainOptions.parallel != nil {
            throw ValidationError(
                "--now moves no task first, so remove \(safe ? "--safe" : "--parallel")"
            )
        }
    }

    package init() {}
}

/// The options that a drain and a maintenance share.
package struct DrainOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Number of tasks per service to move at the same time. (default: 1)",
            valueName: "count"
        )
    )
    package var parallel: UInt64?

    @Option(
        parsing: .singleValue,
        help: ArgumentHelp(
            "Accept a risk: capacity, constraint, data, job, operation, quorum, release or service. Add :NAME to limit it to one service or node. Can be repeated.",
            valueName: "risk"
        )
    )
    package var accept: [RiskAcceptance] = []

    package func validate() throws {
        guard parallel != 0 else { throw ValidationError("--parallel must be at least 1") }
    }

    package init() {}
}
