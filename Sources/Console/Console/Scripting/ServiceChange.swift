package import Basics
package import ClusterSession
import Localization
package import SwarmModel
import SwarmStore

/// A service change for the subcommands, built by the same code as the console's dialog.
package struct ServiceChange: Sendable {
    package enum Kind: Hashable, Sendable {
        case scale(UInt64)
        /// Pauses the update after the slots in progress.
        case hold
        case resume
        case rollback
        case rollbackTo(release: Int)
    }

    /// The command to send, or `nil` if there is nothing to do.
    package let command: ClusterCommand?
    /// The reason that the change is rejected.
    package let rejection: String?
    /// Warnings about the risks of the change.
    package let warnings: [String]
    /// A description of the change, as the dialog shows it.
    package let details: [String]

    package init(
        _ kind: Kind,
        of id: ServiceID,
        by author: String? = nil,
        in snapshot: ClusterSnapshot
    ) {
        let received = snapshot.wallTime(of: snapshot.now)
        var cluster = ClusterState(snapshot, receivedAt: received)
        cluster.author = author
        let (change, input): (Change, String) =
            switch kind {
            case .scale(let replicas): (.scale(id), "\(replicas)")
            case .hold: (.holdUpdate(id), "")
            case .resume: (.resumeUpdate(id), "")
            case .rollback: (.rollback(id), "")
            case .rollbackTo(let release): (.rollback(id, to: release), "")
            }
        let contents = DialogBuilder(cluster: cluster, changes: [change])
            .contents(of: change, input: input)
        rejection = (contents.rejection ?? contents.fieldError).map(\.english)
        // Strip the dialog's warning symbol.
        warnings = contents.dangers.map { line in
            line.spans.map(\.text.string).joined().replacing(#/^▲ /#, with: "")
        }
        details = contents.lines.map { $0.spans.map(\.text.string).joined() }
        if rejection == nil, case .command(let command) = contents.action {
            self.command = command
        } else {
            command = nil
        }
    }
}
