import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

extension DialogBuilder {
    func roleContents(_ node: Node, _ role: NodeRole) -> DialogContent {
        let isPromotion = role == .manager
        var contents = DialogContent(
            title: isPromotion
                ? "Promote node \(node.displayName)" : "Demote node \(node.displayName)",
            docker:
                "docker node \(isPromotion ? "promote" : "demote") \(store.argument(for: node.id))",
            verb: isPromotion ? "Promote" : "Demote"
        )
        guard node.spec.role != role else {
            contents.rejection = "the node is already a \(word: role.rawValue)"
            return contents
        }
        contents.use(plan(.role(role), of: node))
        if !isPromotion {
            contents.rejection = cluster.snapshot.managers.rejection(ofDemoting: node)
        }
        if node.status.state == .down { return contents }
        contents.addLine(
            isPromotion
                ? "The node becomes a voting manager. Its tasks keep running."
                : "The node becomes a worker. Its tasks keep running."
        )
        return contents
    }

    /// Pass `typed` if the user has written the command.
    func removeContents(_ node: Node, typed: ClusterCommand? = nil) -> DialogContent {
        let removal = plan(.remove(.node(node.id)))
        let force = (typed ?? removal.commands.first) == .removeNode(node.id, force: true)
        var contents = DialogContent(
            title: "Remove node \(node.displayName)",
            docker: force
                ? "docker node rm --force \(store.argument(for: node.id))"
                : "docker node rm \(store.argument(for: node.id))",
            verb: "Remove"
        )
        contents.isDestructive = true
        contents.confirmName = node.displayName
        contents.use(removal)
        if node.manager != nil {
            if node.spec.role == .manager, node.status.state != .ready {
                contents.confirmName = nil
                contents.offers = [
                    DialogOffer(
                        verb: "Demote first",
                        explanation: "You can remove the node once it is a worker.",
                        change: .role(node.id, .worker)
                    )
                ]
            }
            return contents
        }
        if force, node.status.state == .ready {
            contents.warn(
                "this force-removes a ready node; drain it and make it leave the swarm first"
            )
        }
        let volumes = cluster.volumes.count { $0.node == node.id }
        let owners = store.services.filter {
            let location = DataLocation(of: $0, in: store, now: cluster.snapshot.now)
            return !location.dataOnNode.isEmpty && location.nodes?.contains(node.id) == true
        }
        if !owners.isEmpty {
            let names = Amount.list(owners.map(\.name).sorted())
            contents.warn("this node has the data of \(names)")
        } else if volumes > 0 {
            contents.warn("you lose access to \(Amount.count(volumes, "volume")) on this node")
        }
        return contents
    }

    func labelContents(_ node: Node, input: String) -> DialogContent {
        var contents = DialogContent(
            title: "Labels of node \(node.displayName)",
            docker: "",
            verb: "Save"
        )
        var spec = node.spec
        let labels = contents.readLabels(input, from: originalInput, onto: spec.labels) { labels in
            spec.labels = labels
            return SpecDifference.between(node.spec, spec)
        }
        guard let labels else {
            if contents.fieldError == nil {
                contents.docker =
                    "docker node update --label-add KEY=VALUE \(store.argument(for: node.id))"
            }
            return contents
        }
        contents.docker = LabelText.docker(
            "node",
            store.argument(for: node.id),
            node.spec.labels,
            to: labels
        )
        contents.use(plan(.labels(KeyEdit.all(from: node.spec.labels, to: labels)), of: node))
        return contents
    }

    func addContents(_ role: NodeRole, zone: String, name: String) -> DialogContent {
        let trimmed = name.isEmpty ? nextNodeName : name
        var contents = DialogContent(
            title: "Add a \(word: role.rawValue)",
            docker: "docker swarm join --token TOKEN ADDRESS",
            verb: "Join"
        )
        contents.fieldLabel = "hostname (default: \(nextNodeName))"
        if cluster.nodeNames.values.contains(trimmed.safe) {
            contents.fieldError = "node \(trimmed) already exists"
        }
        contents.addLine(
            "A simulated machine with 4 cores and 8 GiB joins as a \(word: role.rawValue)."
        )
        if cluster.snapshot.topology.zones.contains(where: { $0.name == zone }) {
            contents.addLine("The node is in zone \(zone).", .dim)
        } else {
            contents.addLine("The node is the first in zone \(zone).", .dim)
        }
        contents.use(plan(.addNode(NewNode(hostname: trimmed, role: role, zone: zone))))
        return contents
    }

    private var nextNodeName: String {
        let taken = Set(cluster.nodeNames.values.map(\.string))
        var number = cluster.nodeOrder.count + 1
        while taken.contains("node\(number)") { number += 1 }
        return "node\(number)"
    }
}
