package import ArgumentParser
import ClusterSession
package import Operations

/// The `--accept` option of the commands that ``Admission`` can refuse.
package struct AcceptOption: ParsableArguments {
    @Option(
        parsing: .singleValue,
        help: ArgumentHelp(
            "Continue despite a refusal: operation, data, job, release or image. Add :NAME to limit it to one service or node. Can be repeated.",
            valueName: "risk"
        ),
        completion: .list([RiskKind.operation, .data, .job, .release, .image].map(\.rawValue))
    )
    package var accept: [RiskAcceptance] = []

    package init() {}
}

extension RiskAcceptance: ExpressibleByArgument {
    package init?(argument: String) { self.init(argument) }

    package static var defaultCompletionKind: CompletionKind {
        .list(
            RiskKind.allCases.filter { ![.downtime, .image, .release].contains($0) }.map(\.rawValue)
        )
    }
}
