import Basics
import ClusterSession
import Operations
import SwarmModel
import SwarmStore

extension SwarmCheck {
    static let managers = [evenManagers, oneZone]
    static let nodes = [encryptedNetworks, certificates, forgottenNodes, unlimitedMemory]

    /// - Source: RFT-22: a majority of four is three.
    static let evenManagers = SwarmCheck(
        "even-managers",
        .warning,
        "The managers are even in number",
        reason:
            "one more can be lost by one manager fewer just as well: a majority is more than half",
        wayOut: "docker node promote NODE, or docker node demote NODE, makes their number odd"
    ) { ground in
        let managers = ground.nodes.filter { $0.manager != nil }
        return managers.count.isMultiple(of: 2) ? managers.map { ground.subject($0) } : []
    }

    /// The labels by which people say where a machine stands.
    private static let zoneLabels = ["zone", "az", "datacenter", "dc", "region", "rack"]

    static let oneZone = SwarmCheck(
        "managers-in-one-zone",
        .warning,
        "All managers stand in one zone",
        reason: "when that zone is lost, nothing can be changed or replaced in the others",
        wayOut: "promote a node of another zone: docker node promote NODE"
    ) { ground in
        let managers = ground.nodes.filter { $0.manager != nil }
        guard managers.count > 1 else { return [] }
        let topology: [(Node) -> String] = [{ ground.cluster.zone(of: $0.id) }]
        let labels = zoneLabels.map { label in { (node: Node) in node.spec.labels[label] ?? "" } }
        for zone in topology + labels {
            // Where some nodes say nothing, nothing is known.
            let zones = Set(ground.nodes.map(zone))
            guard zones.count > 1, !zones.contains("") else { continue }
            guard Set(managers.map(zone)).count == 1 else { return [] }
            return managers.map { ground.subject($0, LocalizedText(named: zone($0))) }
        }
        return []
    }

    /// Engines from 29.0.0 to 29.2.0 derive the index by which the receiver finds the key otherwise
    /// than those before and after them.
    ///
    /// - Source: moby `51664a25d7`, "calculate SPI like older engines", and moby#51798.
    static let encryptedNetworks = SwarmCheck(
        "encrypted-networks",
        .failure,
        "Engines that cannot speak to the others over encrypted networks",
        reason:
            "engines 29.0.0 to 29.2.0 mark encrypted traffic otherwise than all others: names are "
            + "found, but no connection comes about between the two kinds",
        wayOut: "update these nodes to 29.2.1 or later"
    ) { ground in
        let isUsed = ground.store.networks.contains {
            $0.spec.driver.options["encrypted"].map { $0 != "false" } ?? false
        }
        guard isUsed else { return [] }
        let known = ground.nodes.compactMap { node in
            EngineRelease(node.description.engineVersion).map { (node, $0) }
        }
        let odd = known.filter { EngineRelease.marksOtherwise.contains($0.1) }
        guard !odd.isEmpty, odd.count < known.count else { return [] }
        return odd.map {
            ground.subject($0.0, LocalizedText(named: $0.0.description.engineVersion))
        }
    }

    /// Nodes renew their certificates themselves, but not while they are away.
    ///
    /// - Source: swarmkit `ca/renewer.go`: a renewal comes after 50 to 80 % of the time.
    static let certificates = SwarmCheck(
        "certificates",
        .warning,
        "Nodes that were away for so long that their certificates run out",
        reason:
            "a node renews its certificate only while it reaches a manager; without a valid one "
            + "it is not let in again",
        wayOut: "bring it back now, or remove it and let it join anew: docker node rm NODE"
    ) { ground in
        let validity = ground.store.cluster.spec.certificateExpiry - Moment.zero
        guard validity > .zero else { return [] }
        return ground.nodes.compactMap { node in
            guard node.status.state == .down, node.meta.updatedAt > .zero else { return nil }
            let away = ground.now - node.meta.updatedAt
            guard away * 5 >= validity else { return nil }
            return ground.subject(
                node,
                away >= validity
                    ? "away for \(Age.text(away)): it has run out"
                    : "away for \(Age.text(away)), valid for \(Age.text(validity)) at most"
            )
        }
    }

    /// After that long nobody is at work on it any more.
    private static let maintenance = Duration.seconds(86_400)

    static let forgottenNodes = SwarmCheck(
        "forgotten-nodes",
        .warning,
        "Nodes that are ready and take no tasks for more than a day",
        reason: "they were drained or paused, and nothing has changed about them since",
        wayOut: "docker node update --availability active NODE, then rebalance moves tasks there"
    ) { ground in
        ground.nodes.compactMap { node in
            let since = ground.now - node.meta.updatedAt
            guard node.spec.availability != .active, node.status.state == .ready,
                node.marker == nil, node.meta.updatedAt > .zero, since >= maintenance
            else { return nil }
            let word = node.spec.availability.rawValue
            return ground.subject(node, "availability \(word) for \(Age.text(since))")
        }
    }

    static let unlimitedMemory = SwarmCheck(
        "unlimited-memory",
        .warning,
        "Services without a memory limit on nodes whose memory is given away",
        reason:
            "at least 90 % of the node's memory is reserved: what takes more than its share there "
            + "has other tasks killed",
        wayOut: "docker service update --limit-memory 512m SERVICE"
    ) { ground in
        var places: [ServiceID: [String]] = [:]
        for node in ground.nodes {
            let all = node.description.resources.memoryBytes
            guard all > 0, let reserved = ground.reservedMemory[node.id], reserved >= all / 10 * 9
            else { continue }
            var seen: Set<ServiceID> = []
            for task in ground.store.tasks(on: node.id)
            where task.isLive && task.spec.value.resources.limits.memoryBytes == 0 {
                guard !task.isServiceless, seen.insert(task.serviceID).inserted else { continue }
                places[task.serviceID, default: []].append(node.displayName)
            }
        }
        return ground.services.compactMap { service in
            places[service.id].map { ground.subject(service, "on \(Amount.list($0))") }
        }
    }
}

/// An engine's version, as far as it has numbers: `29.1.3`.
struct EngineRelease: Hashable, Comparable, Sendable {
    /// Those that mark the traffic of encrypted networks otherwise than all others.
    static let marksOtherwise = EngineRelease(29, 0, 0)..<EngineRelease(29, 2, 1)

    private let parts: [Int]

    init(_ major: Int, _ minor: Int, _ patch: Int) { parts = [major, minor, patch] }

    /// Reads `29.1.3`, `28.0.0-rc.1` and `20.10.24+dfsg1`; `nil` for what is no version.
    init?(_ text: String) {
        let words = text.prefix { $0.isNumber || $0 == "." }.split(separator: ".")
        let numbers = words.compactMap { Int($0) }
        guard numbers.count >= 2, numbers.count == words.count else { return nil }
        parts = Array((numbers + [0]).prefix(3))
    }

    static func < (left: Self, right: Self) -> Bool {
        left.parts.lexicographicallyPrecedes(right.parts)
    }
}
