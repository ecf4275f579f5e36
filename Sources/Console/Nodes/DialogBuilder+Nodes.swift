import Basics
import Cells
import ClusterSession
import Operations
import SwarmModel
import SwarmStore

extension DialogBuilder {
    func availabilityContents(
        _ node: Node,
        _ availability: NodeAvailability,
        leaving: Set<NodeID>
    ) -> DialogContent {
        // Remove skep's temporary placement constraints too. Otherwise Swarm could stop tasks once
        // the node is active.
        if availability == .active, node.marker != nil {
            return cleanupContents(of: node.id)
        }
        let verb: LocalizedText =
            switch availability {
            case .active: "Activate"
            case .pause: "Pause"
            case .drain: "Drain"
            }
        var contents = DialogContent(
            title: "\(verb) node \(node.displayName)",
            docker:
                "docker node update --availability \(availability.rawValue) \(node.displayName)",
            verb: verb
        )
        var spec = node.spec
        spec.availability = availability
        contents.action = .command(.updateNode(node.id, version: node.meta.version, spec: spec))
        if node.spec.availability == availability {
            contents.refusal = "the node's availability is already \(availability.rawValue)"
            return contents
        }
        switch availability {
        case .active:
            contents.say("The node can receive new tasks again.")
            contents.say(
                "Existing tasks do not move back. Use rebalance to spread them evenly.",
                .dim
            )
        case .pause:
            contents.say("Running tasks stay, but the node receives no new tasks (cordon).")
        case .drain:
            let estimate = DrainEstimate(node, in: cluster, leaving: leaving)
            estimate.describe(&contents)
            if leaving.count == 1 {
                contents.alternative = .safeDrain(node.id, docker: Self.safeDrainDocker(node))
                let names = Amount.list(estimate.stopFirst.map(\.service.name))
                contents.say(
                    names.isEmpty
                        ? "skep's safe drain starts each replacement before it stops the old task."
                        : "Safe drain starts replacements first, except for \(names).",
                    .dim
                )
            }
        }
        return contents
    }

    func safeDrainContents(_ node: Node, _ parallelism: UInt64) -> DialogContent {
        var contents = DialogContent(
            title: "Safe drain of node \(node.displayName)",
            docker: Self.safeDrainDocker(node),
            verb: "Safe drain"
        )
        let reading = DrainEstimate(node, in: cluster, leaving: [node.id])
        reading.tellTasks(&contents, stopsFirst: false)
        contents.say(
            reading.stopFirst.isEmpty
                ? "Each replacement starts before the old task stops, \(parallelism) at a time per service."
                : "For all other services, each replacement starts before the old task stops."
        )
        contents.say("skep pauses the node and changes each service's spec temporarily.", .dim)
        contents.action = .safeDrain(node.id, parallelism: parallelism)
        if node.spec.availability == .drain {
            contents.refusal =
                "the node's availability is already \(NodeAvailability.drain.rawValue)"
        }
        return contents
    }

    private static func safeDrainDocker(_ node: Node) -> QuotedCommand {
        let constraint = ServiceMarker.constraint(avoiding: node.id)
        return .joining([
            "docker node update --availability pause \(node.displayName);",
            "docker service update --constraint-add \(constraint) SERVICE …",
        ])
    }

    func roleContents(_ node: Node, _ role: NodeRole) -> DialogContent {
        let isPromotion = role == .manager
        var contents = DialogContent(
            title: isPromotion
                ? "Promote node \(node.displayName)" : "Demote node \(node.displayName)",
            docker: "docker node \(isPromotion ? "promote" : "demote") \(node.displayName)",
            verb: isPromotion ? "Promote" : "Demote"
        )
        guard node.spec.role != role else {
            contents.refusal = "the node is already a \(word: role.rawValue)"
            return contents
        }
        var spec = node.spec
        spec.role = role
        contents.action = .command(.updateNode(node.id, version: node.meta.version, spec: spec))
        let managers = cluster.snapshot.managers
        let quorum =
            isPromotion
            ? QuorumImpact.gaining(from: managers) : QuorumImpact.losing(node, from: managers)
        contents.describe(quorum)
        contents.say(
            isPromotion
                ? "The node becomes a voting manager. Its tasks keep running."
                : "The node becomes a worker. Its tasks keep running."
        )
        return contents
    }

    func removeContents(_ node: Node) -> DialogContent {
        let isReady = node.status.state == .ready
        var contents = DialogContent(
            title: "Remove node \(node.displayName)",
            docker: isReady
                ? "docker node rm --force \(node.displayName)"
                : "docker node rm \(node.displayName)",
            verb: "Remove"
        )
        contents.isDestructive = true
        contents.confirmName = node.displayName
        contents.action = .command(.removeNode(node.id, force: isReady))
        if node.spec.role == .manager || node.manager != nil {
            contents.describe(QuorumImpact.losing(node, from: cluster.snapshot.managers))
            contents.refusal =
                "demote the node first: a manager cannot be removed, even with --force"
        }
        let live = tellLoss(of: [node.id], areRemoved: true, &contents)
        if live > 0 {
            let count = Amount.count(live, "task")
            contents.say(
                live == 1
                    ? "\(count) on this node becomes orphaned and is replaced elsewhere."
                    : "\(count) on this node become orphaned and are replaced elsewhere."
            )
        }
        if isReady {
            contents.warn(
                "this force-removes a ready node; drain it and make it leave the swarm first"
            )
        }
        let volumes = store.volumes.count { $0.node == node.id }
        if volumes > 0 {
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
                contents.docker = "docker node update --label-add KEY=VALUE \(node.displayName)"
            }
            return contents
        }
        let moved = servicesLeaving(node, labels: labels)
        if !moved.isEmpty {
            contents.warn(
                "the node no longer meets the constraints of \(Amount.list(moved)): their tasks here stop immediately"
            )
        }
        contents.docker = LabelText.docker("node", node.displayName, node.spec.labels, to: labels)
        contents.action = .command(.updateNode(node.id, version: node.meta.version, spec: spec))
        return contents
    }

    /// Returns the services on this node whose constraints the new labels violate.
    private func servicesLeaving(_ node: Node, labels: [String: String]) -> [String] {
        var changed = node
        changed.spec.labels = labels
        let services = Set(store.tasks(on: node.id).filter(\.isLive).map(\.serviceID)).sorted()
        return services.compactMap { store.service($0) }.filter { service in
            let rules = try? Constraint.parse(service.spec.task.placement.constraints)
            return rules.map { !$0.allMatch(changed) } ?? false
        }.map(\.name)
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
        contents.say(
            "A simulated machine with 4 cores and 8 GiB joins as a \(word: role.rawValue)."
        )
        if cluster.snapshot.topology.zones.contains(where: { $0.name == zone }) {
            contents.say("The node is in zone \(zone).", .dim)
        } else {
            contents.say("The node is the first in zone \(zone).", .dim)
        }
        if role == .manager { contents.describe(.gaining(from: cluster.snapshot.managers)) }
        contents.action = .command(.addNode(NewNode(hostname: trimmed, role: role, zone: zone)))
        return contents
    }

    private var nextNodeName: String {
        let taken = Set(cluster.nodeNames.values.map(\.string))
        var number = cluster.nodeOrder.count + 1
        while taken.contains("node\(number)") { number += 1 }
        return "node\(number)"
    }
}

extension DialogContent {
    /// Describes the effect on the quorum, and rejects a change that would lose it.
    mutating func describe(_ quorum: QuorumImpact) {
        lines.append([Span("quorum ", .dim), Span(quorum.words, .manager)])
        for warning in quorum.warnings { warn(warning) }
        if let reason = quorum.refusal { refusal = reason }
    }
}
