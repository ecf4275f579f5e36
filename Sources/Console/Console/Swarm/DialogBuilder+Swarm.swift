import Operations
import Basics
import Cells
import ClusterSession
import Localization
import Reports
import SwarmModel
import SwarmStore

extension DialogBuilder {
    func rotateContents(_ role: NodeRole) -> DialogContent {
        var contents = DialogContent(
            title: "Rotate the \(word: role.rawValue) join token",
            docker: "docker swarm join-token --rotate \(role.rawValue)",
            verb: "Rotate"
        )
        contents.warn("the old token stops working immediately")
        contents.addLine(
            "New nodes need the new token to join as a \(word: role.rawValue)."
        )
        contents.addLine("Nodes that have already joined are not affected.", .dim)
        contents.use(plan(.rotateJoinToken(role)))
        return contents
    }

    func rotateKeyContents() -> DialogContent {
        var contents = DialogContent(
            title: "Rotate the unlock key",
            docker: "docker swarm unlock-key --rotate",
            verb: "Rotate"
        )
        contents.addLine("Restarted managers need the new key. The old key stops working.")
        contents.use(plan(.rotateUnlockKey))
        contents.action = contents.action.map(showingNewKey)
        return contents
    }

    func lockContents(_ isOn: Bool) -> DialogContent {
        var contents = DialogContent(
            title: isOn ? "Enable autolock" : "Disable autolock",
            docker: "docker swarm update --autolock=\(isOn)",
            verb: isOn ? "Enable" : "Disable"
        )
        let stays: LocalizedText =
            cluster.snapshot.source.isEmbedded
            ? "A restarted manager stays locked until you run :unlock NODE KEY. The next page shows the key."
            : "A restarted manager stays locked until you run :unlock KEY on it. The next page shows the key."
        contents.addLine(
            isOn
                ? stays
                : "A restarted manager rejoins the swarm automatically."
        )
        if isOn { contents.addLine("Running managers are not affected.", .dim) }
        contents.use(plan(.autolock(isOn)))
        if isOn { contents.action = contents.action.map(showingNewKey) }
        return contents
    }

    /// Only a running manager can print the key that a restarted one needs.
    private func showingNewKey(after action: DialogAction) -> DialogAction {
        let page = TextPage.Content.unlockKey(outdated: store.cluster.unlockKey ?? "")
        return DialogAction(plan: action.plan, forecast: action.forecast) { model, confirmation in
            action.perform(&model, confirmation) + model.openText(page)
        }
    }

    func unlockContents(_ node: Node, key: String) -> DialogContent {
        var contents = DialogContent(
            title: "Unlock manager \(node.displayName)",
            docker: "docker swarm unlock",
            verb: "Unlock"
        )
        contents.addLine("If the key is correct, the manager rejoins the quorum.")
        contents.use(plan(.unlock(node, key: key)))
        return contents
    }

    func leaveContents(_ node: Node) -> DialogContent {
        let isManager = node.manager != nil
        var contents = DialogContent(
            title: "Make node \(node.displayName) leave the swarm",
            docker: isManager ? "docker swarm leave --force" : "docker swarm leave",
            verb: "Leave"
        )
        contents.isDestructive = true
        contents.confirmName = node.displayName
        contents.addLine(
            "The node's containers stop. The node is listed as down until you remove it."
        )
        if isManager {
            contents.addLine(
                "The manager still counts toward the quorum size. Demote it first, or remove it afterward.",
                .dim
            )
        }
        contents.use(plan(.leave(node)))
        return contents
    }

    func forceContents(_ node: Node) -> DialogContent {
        var contents = DialogContent(
            title: "Force a new cluster from manager \(node.displayName)",
            docker: "docker swarm init --force-new-cluster",
            verb: "Recover"
        )
        contents.isDestructive = true
        contents.confirmName = node.displayName
        contents.addLine(
            "This manager drops the other managers and becomes the only manager. It keeps its copy of the cluster state."
        )
        contents.warn("do not let any other manager return with its old state")
        if cluster.snapshot.managers.hasQuorum {
            contents.warn("the swarm still has a quorum, so this is not necessary")
        }
        contents.use(plan(.forceNewCluster(node)))
        return contents
    }
}
