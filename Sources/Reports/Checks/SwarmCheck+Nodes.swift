import Basics
import ClusterSession
import Localization
import Operations
import SwarmModel
import SwarmStore

extension SwarmCheck {
    static let managers = [evenManagers, oneZone]
    static let nodes = [encryptedNetworks, certificates, forgottenNodes, unlimitedMemory]

    /// - Source: RFT-22: the majority of four managers is three.
    static let evenManagers = SwarmCheck(
        "even-managers",
        .swarm,
        .warning,
        "Even number of managers",
        cause:
            "quorum needs more than half of the managers, so one manager fewer would tolerate the same number of failures"
    ) { context in
        let managers = context.nodes.filter { $0.manager != nil }
        guard !managers.isEmpty, managers.count.isMultiple(of: 2) else { return [] }
        return [
            Match(objects: managers.map { .of($0) }, fixes: ManagerAdvice(context.store).oddNumber)
        ]
    }

    static let oneZone = SwarmCheck(
        "managers-in-one-zone",
        .swarm,
        .warning,
        "All managers are in one zone",
        cause:
            "if that zone fails, you cannot change the cluster and tasks in other zones are not replaced"
    ) { context in
        let managers = context.nodes.filter { $0.manager != nil }
        guard managers.count > 1 else { return [] }
        let zones = context.cluster.zonings.first {
            $0.values.joined().count == context.nodes.count
        }
        guard let (zone, members) = zones?.first(where: { managers.allSatisfy($0.value.contains) })
        else { return [] }
        let fix = ManagerAdvice(context.store).promotion("add a manager in another zone", count: 1)
        {
            !members.contains($0)
        }
        return [Match(objects: managers.map { .of($0, LocalizedText(named: zone)) }, fixes: [fix])]
    }

    /// Engines 29.0.0 to 29.2.0 compute the IPsec SPI, which selects the decryption key,
    /// differently from earlier and later versions.
    ///
    /// - Source: moby `51664a25d7`, "calculate SPI like older engines", and moby#51798.
    static let encryptedNetworks = SwarmCheck(
        "encrypted-networks",
        .node,
        .failure,
        "Engines with incompatible network encryption",
        message: "its network encryption is incompatible with other nodes",
        cause:
            "engines 29.0.0 to 29.2.0 tag encrypted traffic differently from other "
            + "versions, so names resolve but connections between the two groups fail"
    ) { context in
        let isUsed = context.store.networks.contains {
            $0.spec.driver.options["encrypted"].map { $0 != "false" } ?? false
        }
        guard isUsed else { return [] }
        let known = context.nodes.compactMap { node in
            EngineRelease(node.description.engineVersion).map { (node, $0) }
        }
        let odd = known.filter { EngineRelease.marksOtherwise.contains($0.1) }
        guard !odd.isEmpty, odd.count < known.count else { return [] }
        return odd.map {
            let version = LocalizedText(named: $0.0.description.engineVersion)
            return context.match($0.0, version, Fix("upgrade Docker to 29.2.1 or later"))
        }
    }

    /// Nodes renew their certificates automatically, but not while they are down.
    ///
    /// - Source: swarmkit `ca/renewer.go`: renewal occurs after 50 to 80% of the validity period.
    static let certificates = SwarmCheck(
        "certificates",
        .node,
        .warning,
        "Down nodes with expiring certificates",
        cause:
            "a node can renew its certificate only while connected to a manager, and "
            + "cannot reconnect after the certificate expires"
    ) { context in
        let validity = context.store.cluster.spec.certificateExpiry - Moment.zero
        guard validity > .zero else { return [] }
        return context.nodes.compactMap { node in
            guard node.status.state == .down, node.meta.updatedAt > .zero else { return nil }
            let away = context.now - node.meta.updatedAt
            guard away * 5 >= validity, StaleNode(node, in: context.store) == nil else {
                return nil
            }
            return context.match(
                node,
                away >= validity
                    ? "down for \(Age.text(away)), certificate expired"
                    : "down for \(Age.text(away)), certificate lifetime \(Age.text(validity))",
                Fix("bring the node back now"),
                Fix("remove it, and join it again", .removing(node, in: context.store))
            )
        }
    }

    /// After this long, maintenance on a node is assumed to be over.
    private static let maintenance = Duration.seconds(86_400)

    static let forgottenNodes = SwarmCheck(
        "forgotten-nodes",
        .node,
        .warning,
        "Ready nodes drained or paused for more than a day",
        cause:
            "these nodes accept no new tasks and have not changed since they were drained or paused"
    ) { context in
        context.nodes.compactMap { node in
            let since = context.now - node.meta.updatedAt
            guard node.spec.availability != .active, node.status.state == .ready,
                node.marker == nil, node.meta.updatedAt > .zero, since >= maintenance
            else { return nil }
            let word = node.spec.availability.rawValue
            return context.match(
                node,
                "availability \(word) for \(Age.text(since))",
                Fix(
                    "activate the node, then rebalance to move tasks there",
                    .activate(node: context.store.argument(for: node.id))
                )
            )
        }
    }

    static let unlimitedMemory = SwarmCheck(
        "unlimited-memory",
        .service,
        .warning,
        "Services without a memory limit on heavily reserved nodes",
        cause:
            "at least 90% of the node's memory is reserved, so a task that uses too much "
            + "can get other tasks killed"
    ) { context in
        let reservedMemory = context.reservedMemory
        var nodeNames: [ServiceID: [String]] = [:]
        for node in context.nodes {
            let all = node.description.resources.memoryBytes
            guard all > 0, let reserved = reservedMemory[node.id], reserved >= all / 10 * 9
            else { continue }
            var seen: Set<ServiceID> = []
            for task in context.store.tasks(on: node.id)
            where task.isLive && task.spec.value.resources.limits.memoryBytes == 0 {
                guard !task.isServiceless, seen.insert(task.serviceID).inserted else { continue }
                nodeNames[task.serviceID, default: []].append(node.displayName)
            }
        }
        return context.services.compactMap { service in
            guard let names = nodeNames[service.id] else { return nil }
            let fix = Fix("set a limit", .change(service, .memoryLimit("SIZE"))).needingInput()
            return context.match(service, "on \(Amount.list(names))", fix)
        }
    }
}

extension CheckContext {
    fileprivate var reservedMemory: [NodeID: Int64] {
        var reserved: [NodeID: Int64] = [:]
        for service in services where service.spec.task.resources.reservations.memoryBytes > 0 {
            for task in store.tasks(of: service.id) where task.isLive {
                guard let node = task.nodeID else { continue }
                reserved[node, default: 0] += task.spec.value.resources.reservations.memoryBytes
            }
        }
        return reserved
    }
}

/// The numeric part of an engine version, such as `29.1.3`.
struct EngineRelease: Hashable, Comparable, Sendable {
    /// The versions whose network encryption is incompatible with all other versions.
    static let marksOtherwise = EngineRelease(29, 0, 0)..<EngineRelease(29, 2, 1)

    private let parts: [Int]

    init(_ major: Int, _ minor: Int, _ patch: Int) { parts = [major, minor, patch] }

    /// Parses versions such as `29.1.3`, `28.0.0-rc.1` and `20.10.24+dfsg1`.
    ///
    /// Returns `nil` for other text.
    init?(_ text: String) {
        let fields = text.prefix { $0.isNumber || $0 == "." }.split(separator: ".")
        let numbers = fields.compactMap { Int($0) }
        guard numbers.count >= 2, numbers.count == fields.count else { return nil }
        parts = Array((numbers + [0]).prefix(3))
    }

    static func < (left: Self, right: Self) -> Bool {
        left.parts.lexicographicallyPrecedes(right.parts)
    }
}
