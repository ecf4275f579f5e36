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
    }

    /// `nil` when there is nothing to do.
    package let command: ClusterCommand?
    /// Why it cannot be done.
    package let refusal: String?
    /// What somebody may regret.
    package let warnings: [String]

    package init(_ kind: Kind, of id: ServiceID, in snapshot: ClusterSnapshot) {
        let received = snapshot.wallTime(of: snapshot.now)
        let cluster = ClusterState(snapshot, receivedAt: received)
        let (change, input): (Change, String) =
            switch kind {
            case .scale(let replicas): (.scale(id), "\(replicas)")
            case .hold: (.holdUpdate(id), "")
            case .resume: (.resumeUpdate(id), "")
            case .rollback: (.rollback(id), "")
            }
        if kind == .rollback, let service = snapshot.store.service(id),
            DrainMark.isPrevious(of: service)
        {
            // A box can be left at its warning; a script would take it for done.
            let way = service.stack.map { "`skep rollout undo \($0)` takes back a deployment" }
            refusal =
                "its last update was a safe drain's or a rebalance's, and Swarm keeps none before it: "
                + (way ?? "update it to what it was")
            command = nil
            warnings = []
            return
        }
        let contents = DialogBuilder(cluster: cluster, changes: [change])
            .contents(of: change, input: input)
        refusal = (contents.refusal ?? contents.fieldError).map(\.english)
        // The sign is the box's.
        warnings = contents.dangers.map { line in
            line.spans.map(\.text.string).joined().replacing(#/^▲ /#, with: "")
        }
        if refusal == nil, case .command(let command) = contents.action {
            self.command = command
        } else {
            command = nil
        }
    }
}
