package import Basics
package import ClusterSession
import Localization
package import SwarmModel
import SwarmStore

/// A change of one node.
package struct NodeRequest: ChangeRequest {
    package enum Kind: Sendable {
        case availability(NodeAvailability)
        case role(NodeRole)
        case labels([KeyEdit])
    }

    private let kind: Kind
    private let id: NodeID

    package init(_ kind: Kind, of id: NodeID) {
        self.kind = kind
        self.id = id
    }

    package func title(of name: String) -> String {
        switch kind {
        case .availability(.active): "activate \(name)"
        case .availability(.pause): "pause \(name)"
        case .availability(.drain): "drain \(name) --now"
        case .role(let role): "\(role == .manager ? "promote" : "demote") \(name)"
        case .labels(let edits): "label \(name) \(edits.names)"
        }
    }

    package func draft(in snapshot: ClusterSnapshot) -> ChangeDraft {
        guard let node = snapshot.store.node(id) else {
            return ChangeDraft(subject: id.short, rejection: "the \(word: "node") no longer exists")
        }
        var spec = node.spec
        switch kind {
        case .availability(let availability): spec.availability = availability
        case .role(let role): spec.role = role
        case .labels(let edits): for edit in edits { spec.labels[edit.name] = edit.value }
        }
        var draft = ChangeDraft(
            subject: node.displayName,
            commands: spec == node.spec ? [] : [node.updating { $0 = spec }]
        )
        if node.status.state == .down, node.spec.role == .worker, spec.role == .manager {
            draft.warn("The node is down, so it becomes a manager only when it returns.")
        }
        return draft
    }
}
