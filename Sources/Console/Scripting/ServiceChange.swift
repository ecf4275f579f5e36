package import Basics
package import ClusterSession
package import SwarmModel
import SwarmStore

/// A change of a service as its box in the console makes it, for who has no screen.
package struct ServiceChange: Sendable {
    package enum Kind: Hashable, Sendable {
        case scale(UInt64)
        /// The update stops after the slots at work.
        case hold
        case resume
        case rollback
        case rollbackTo(release: Int)
    }

    /// `nil` when there is nothing to do.
    package let command: ClusterCommand?
    /// Why it cannot be done.
    package let refusal: String?
    /// What somebody may regret.
    package let warnings: [String]
    /// What the change does, as the dialog shows it.
    package let details: [String]

    package init(_ kind: Kind, of id: ServiceID, in snapshot: ClusterSnapshot) {
        let received = snapshot.wallTime(of: snapshot.now)
        let cluster = ClusterState(snapshot, receivedAt: received)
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
        refusal = (contents.refusal ?? contents.fieldError).map(\.english)
        // The sign is the box's.
        warnings = contents.dangers.map { line in
            line.spans.map(\.text.string).joined().replacing(#/^▲ /#, with: "")
        }
        details = contents.lines.map { $0.spans.map(\.text.string).joined() }
        if refusal == nil, case .command(let command) = contents.action {
            self.command = command
        } else {
            command = nil
        }
    }
}
