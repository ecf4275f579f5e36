package import ArgumentParser
import ClusterSession
package import Operations

package struct DrainArguments: SharedArguments {
    @Argument(help: ArgumentHelp("Node to drain.", valueName: "node"), completion: .nodes)
    package var name: String

    @Flag(help: "Start each replacement task before stopping the old task. Implies --wait.")
    package var safe = false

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

    package init() {}
}

/// The options of a safe drain.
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
            "Accept a risk: capacity, constraint, data, job, operation, quorum or service. Add :NAME to limit it to one service or node. Can be repeated.",
            valueName: "risk"
        )
    )
    package var accept: [RiskAcceptance] = []

    package func validate() throws {
        guard parallel != 0 else { throw ValidationError("--parallel must be at least 1") }
    }

    /// Whether an option was given that only a safe drain has.
    package var impliesSafeDrain: Bool {
        parallel != nil || accept.contains { ![.operation, .data].contains($0.kind) }
    }

    package init() {}
}
