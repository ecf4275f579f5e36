import Basics
package import ClusterSession
import Localization
package import SwarmModel

/// A promotion or an abort for the subcommands, built by the same code as the console's dialog.
package struct CanaryChange: Sendable {
    package enum Kind: Sendable {
        case promote(isFull: Bool)
        case abort
    }

    package private(set) var commands: [ClusterCommand] = []
    package let rejection: String?
    /// The warnings and the description of the change.
    package let lines: [String]

    package init(_ kind: Kind, of subject: ObjectReference, in snapshot: ClusterSnapshot) {
        let builder = DialogBuilder(
            cluster: ClusterState(snapshot, receivedAt: snapshot.wallTime(of: snapshot.now)),
            changes: []
        )
        let contents =
            switch kind {
            case .promote(let isFull): builder.promoteContents(subject, isFull: isFull)
            case .abort: builder.abortContents(subject)
            }
        rejection = contents.rejection?.english
        lines = (contents.dangers + contents.lines).map(\.text.string)
        if case .commands(let all) = contents.action { commands = all }
    }
}
