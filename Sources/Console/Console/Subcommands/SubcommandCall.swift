import Basics
import Localization
import Operations
package import Procedures
import Reports
import SwarmModel

/// A skep subcommand that the console runs on its own cluster.
package struct SubcommandCall: Hashable, Sendable {
    package let arguments: [String]
    let title: LocalizedText
    /// The subcommand to interrupt first.
    package var replaces: OperationID?
    /// Whether no dialog has confirmed the change yet.
    package var needsConfirmation = false

    /// What a key runs.
    ///
    /// Only the arguments of a typed line meet the parser.
    package private(set) var procedure: AnyProcedure?

    init(_ arguments: [String], title: LocalizedText? = nil) {
        let name = arguments.prefix { !$0.hasPrefix("-") }.prefix(3).joined(separator: " ")
        self.arguments = arguments
        self.title = title ?? LocalizedText(named: name)
    }

    init(_ procedure: some SubcommandProcedure, title: LocalizedText? = nil) {
        self.init(procedure.arguments, title: title)
        self.procedure = AnyProcedure(procedure)
    }

    static func stop(stack: String) -> Self {
        Self(StopStacks([stack]), title: "Scale stack \(stack) to 0")
    }

    static func start(stack: String) -> Self {
        Self(StartStacks([stack]), title: "Start stack \(stack)")
    }

    var commandLine: QuotedCommand { .joining(["skep"] + arguments.map { "\($0)" }) }

    /// Whether the subcommand can change the cluster.
    var isChange: Bool {
        Subcommands.contains(arguments, in: Subcommands.changing)
            && !arguments.prefix { $0 != "--" }.contains(
                where: ["--dry-run", "--rehearse", "--help", "-h"].contains
            )
    }

    /// Whether the maintenance board shows the subcommand's output.
    var isMaintenance: Bool {
        isChange
            && arguments.dropFirst(arguments.first == "operations" ? 2 : 0).first == "maintenance"
    }
}
