package import Basics
import Localization
package import Operations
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

    init(_ arguments: [String], title: LocalizedText) {
        self.arguments = arguments
        self.title = title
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

package enum SubcommandReport: Sendable {
    case line(SafeText, isWarning: Bool)
    /// The current step, and how much of it is done if that is known.
    case status(SafeText, fraction: Double?)
    /// A new question, or `nil` once the subcommand no longer waits for an answer.
    case question(SubcommandQuestion?)
    case maintenance(MaintenancePlan)
    /// The risks that have stopped the subcommand, and that the user can accept.
    case risks([Risk], node: String)
    /// The services that the subcommand waits for.
    case services([ServiceWatch])
    /// A line from the user's command of a maintenance.
    case commandOutput(SafeText)
    /// An argument is invalid, or names nothing in the cluster.
    case rejected(SafeText)
    case ended(Int32)
}

package struct SubcommandQuestion: Hashable, Sendable {
    package enum Kind: Hashable, Sendable {
        case confirmation, text
        /// A confirmation for which the user types this name.
        case deletion(of: String)
        /// Whether the user has finished the work on a drained node.
        case nodeWork(NodeID)
    }

    let kind: Kind
    let text: String

    package init(_ kind: Kind, _ text: String) { (self.kind, self.text) = (kind, text) }
}

package enum SubcommandInput: Hashable, Sendable {
    case pause(Bool)
    case answer(String)
}
