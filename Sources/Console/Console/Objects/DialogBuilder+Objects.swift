import Basics
import Cells
import ClusterSession
import Localization
import NodeCalls
import Operations
import Reports
import SwarmModel
import SwarmStore

extension DialogBuilder {
    func removeContents(_ reference: ObjectReference) -> DialogContent {
        let kind = ClusterState.kindWord(of: reference)
        guard cluster.exists(reference) else { return Self.gone(kind) }
        let name = cluster.name(of: reference).string
        var contents = DialogContent(
            title: "Remove \(word: kind) \(name)",
            docker: "docker \(kind) rm \(name)",
            verb: "Remove"
        )
        contents.isDestructive = true
        contents.confirmName = name
        contents.use(plan(.remove(reference)))
        let users = cluster.usage.users(of: reference).compactMap { store.service($0)?.name }
        if !users.isEmpty { contents.rejection = "in use by \(Amount.list(users))" }
        switch reference {
        case .network(let id) where store.network(id)?.spec.ingress == true:
            contents.warn(
                "this is the ingress network, which published ports need for the routing mesh"
            )
        case .volume(_, let node):
            contents.docker = contents.docker.noting("on \(cluster.nodeName(node))")
            contents.warn("the volume's data on \(cluster.nodeName(node)) is permanently deleted")
            addCopy(of: name, on: node, usedBy: Amount.list(users), to: &contents)
        default:
            let warnings = ObjectNeeds(of: reference, in: cluster).warnings
            for warning in warnings { contents.warn(warning) }
            if users.isEmpty, warnings.isEmpty { contents.addLine("No service uses it.") }
        }
        return contents
    }

    private func addCopy(
        of name: String,
        on node: NodeID,
        usedBy users: String,
        to contents: inout DialogContent
    ) {
        let copy = DataLocation.copy(of: name, on: node, in: store, now: cluster.snapshot.now)
        switch copy {
        case .outdated: contents.addLine("\(users) uses the copy on another node.")
        case .leftBehind:
            contents.rejection =
                "\(users) has left this data behind, and runs without it on another node"
        case .unknown: contents.rejection = "skep cannot tell which copy \(users) needs"
        case .inUse, .partial, nil: break
        }
        if copy == .leftBehind || copy == .unknown {
            contents.addLine(
                "To remove this copy, first choose another one with the service label skep.data=NODE."
            )
        }
        if copy == .outdated {
            contents.rejection =
                ChangePlan(using: [.disk(node)], in: cluster.snapshot).refusals.first?.reason
        }
        // A manager removes only its own volumes, and none that a stopped container holds.
        guard !cluster.snapshot.source.isEmbedded,
            copy != nil || store.volume(named: name, on: node) == nil
        else { return }
        contents.action = DialogAction(
            .prune(PrunePlan(removing: name, on: node, cluster.held.nodes[node]))
        )
    }
}
