import Basics
import Localization
import Operations
import Scheduling
import SwarmModel
import SwarmStore

/// Why no node is eligible for a service, and the change that makes one eligible.
struct PlacementAdvice {
    private(set) var reason: LocalizedText
    private(set) var fixes: [Fix]
    private var briefReason: LocalizedText?

    /// The reason in a few words.
    var brief: LocalizedText { briefReason ?? reason }

    static func brief(unavailable node: Node) -> LocalizedText {
        let name = node.displayName
        guard node.status.state == .ready else {
            return node.status.state == .down ? "\(name) is down" : "\(name) is not ready"
        }
        return node.spec.availability == .drain ? "\(name) is drained" : "\(name) is paused"
    }

    /// Returns `nil` if a node is eligible, even if it is full.
    init?(_ service: Service, in store: Store) {
        let fit = TaskFit(service, in: store)
        let nodes = store.nodes
        let matching = nodes.filter { fit.mismatch(with: $0) == nil }
        if nodes.isEmpty || matching.contains(where: \.acceptsNewTasks) { return nil }
        let available = nodes.filter(\.acceptsNewTasks)
        let rules = service.parsedConstraints
        let allowed = available.filter { rules.allMatch($0) }
        if let node = Self.awaited(among: matching, in: store) {
            (reason, fixes) = Self.unavailable(node, in: store)
            let state = Self.brief(unavailable: node)
            briefReason = matching.count == 1 ? "\(state) and is its only node" : state
            if let claim = Claim(of: service, in: store, now: store.now),
                claim.kind == .maintenance,
                claim.state == .running
            {
                // The user's command may be running on that node.
                fixes = [Fix(claim.remedy)]
            } else if service.spec.pin != nil {
                reason = "it is pinned to its data, and \(state)"
                fixes = [fixes[0], .leavingData(service)]
            }
        } else if let pin = service.spec.pin, service.spec.marker == nil,
            !pin.removedNodes(in: store).isEmpty
        {
            let names = Amount.list(pin.removedNodes(in: store))
            reason = "it is pinned to its data on \(names), which is no longer in the swarm"
            fixes = [Fix("join \(names) to the swarm again"), .leavingData(service)]
        } else if let rejoined = service.spec.pin?.rejoinedNodes(in: store).first {
            reason =
                "it is pinned to its data on \(rejoined.displayName), which has joined again with another ID"
            fixes = [Fix("replace the tasks", .restart(service: service.name))]
        } else if service.spec.marker?.kind.isPin == true,
            let claim = Claim(of: service, in: store, now: store.now)
        {
            // The constraint keeps the service away from missing or partial data.
            reason = "it is held by \(claim.signature)"
            fixes = claim.state == .running ? [Fix(claim.remedy)] : claim.fixes
        } else if available.isEmpty {
            reason = "no node is ready and active"
            fixes = [Fix("activate a node"), Fix("add a node", .addNode)]
        } else if let node = allowed.first(where: { fit.missingPlugins(on: $0).isEmpty }) {
            let platforms = service.spec.task.placement.platforms.map(Self.text)
            reason =
                "the image is for \(Amount.list(platforms)), but \(node.displayName) is \(Self.text(node.description.platform))"
            fixes = [Fix("use an image for the nodes' platform"), .addingNode]
        } else if let node = allowed.first {
            let plugins = Amount.list(fit.missingPlugins(on: node).map(\.name))
            reason = "missing plugin: \(plugins)"
            fixes = [Fix("install the plugin \(plugins) on a node, or change the service's driver")]
        } else {
            let advice = ConstraintAdvice(service: service, nodes: available, store: store)
            reason = advice.reason
            fixes = advice.fixes
        }
        fixes = fixes.withRisks(for: service, in: store)
    }

    /// Returns the node that a service waits for, because no available node matches it.
    static func unavailableNode(for service: Service, in store: Store) -> Node? {
        let fit = TaskFit(service, in: store)
        let matching = store.nodes { fit.mismatch(with: $0) == nil }
        return matching.contains(where: \.acceptsNewTasks)
            ? nil : awaited(among: matching, in: store)
    }

    /// A node that only needs to come back may hold the service's data, so it goes before other advice.
    private static func awaited(among matching: [Node], in store: Store) -> Node? {
        matching.first { $0.status.state == .ready }
            ?? matching.first { StaleNode($0, in: store) == nil }
    }

    private static func text(_ platform: Platform) -> String {
        "\(platform.os)/\(platform.architecture)"
    }

    private static func unavailable(
        _ node: Node,
        in store: Store
    ) -> (LocalizedText, [Fix]) {
        let name = node.displayName
        guard node.status.state == .ready else {
            return (
                "\(name) matches, but its status is \(node.status.state.rawValue)",
                [Fix("bring \(name) back"), .addingNode]
            )
        }
        return (
            "\(name) matches, but its availability is \(node.spec.availability.rawValue)",
            [Fix("activate it", .activate(node: store.argument(for: node.id)))]
        )
    }
}

extension Fix {
    static let addingNode = Fix("add a matching node", .addNode)

    fileprivate static func leavingData(_ service: Service) -> Fix {
        Fix(
            "start it on another node without its data",
            .shell("skep restart \(service.name) --accept data")
        ).needingInput()
    }
}
