package import Basics
package import ClusterSession
package import Localization
package import SwarmModel

/// The link quality between machines and zones, according to the cluster's topology.
package struct LinkStatus: Sendable {
    package let topology: NetworkTopology
    private let zones: [NodeID: String]

    package init(_ topology: NetworkTopology) {
        self.topology = topology
        var zones: [NodeID: String] = [:]
        for zone in topology.zones {
            for node in zone.nodes { zones[node] = zone.name }
        }
        self.zones = zones
    }

    /// Returns the fault on the link between exactly these endpoints, or `nil` if there is none.
    package func problem(between one: LinkEnd, and other: LinkEnd) -> LinkQuality? {
        topology.troubled.first { $0.joins(one, other) }?.quality
    }

    /// Returns the link quality between two machines.
    ///
    /// If the link is cut between the machines or between their zones, the cut takes precedence.
    package func quality(between one: NodeID, and other: NodeID) -> LinkQuality {
        if one == other { return .immediate }
        if topology.isolated.contains(one) || topology.isolated.contains(other) { return .cut }
        let zone = zones[one] ?? ""
        let otherZone = zones[other] ?? ""
        let healthy =
            zone == otherZone ? topology.defaults.withinZone : topology.defaults.betweenZones
        guard !topology.troubled.isEmpty else { return healthy }
        let known = [
            problem(between: .node(one), and: .node(other)),
            problem(between: .node(one), and: .zone(otherZone)),
            problem(between: .node(other), and: .zone(zone)),
            problem(between: .zone(zone), and: .zone(otherZone)),
        ].compactMap(\.self)
        return known.first(where: \.isCut) ?? known.first ?? healthy
    }

    /// Returns the overall link quality between two endpoints, ignoring faults on individual
    /// machines within a zone.
    package func quality(between one: LinkEnd, and other: LinkEnd) -> LinkQuality {
        if let known = problem(between: one, and: other) { return known }
        switch (one, other) {
        case (.node(let one), .node(let other)): return quality(between: one, and: other)
        case (.zone(let one), .zone(let other)):
            return one == other ? topology.defaults.withinZone : topology.defaults.betweenZones
        case (.node(let node), .zone(let zone)), (.zone(let zone), .node(let node)):
            return quality(between: .zone(zones[node] ?? ""), and: .zone(zone))
        }
    }

    /// Returns the machines at one end of a link: a single node, or all nodes of a zone.
    package func nodes(of end: LinkEnd) -> [NodeID] {
        switch end {
        case .node(let node): [node]
        case .zone(let name): topology.zones.first { $0.name == name }?.nodes ?? []
        }
    }
}

extension NetworkTopology.Link {
    func joins(_ one: LinkEnd, _ other: LinkEnd) -> Bool {
        self.one == one && self.other == other || self.one == other && self.other == one
    }
}

extension LinkQuality {
    /// A short description, such as `cut`, `400ms ±50ms, 20% lost` or `0ms`.
    package var text: String {
        if isCut { return localized("cut") }
        var message = Age.milliseconds(latency)
        if jitter > .zero { message += " ±\(Age.milliseconds(jitter))" }
        if loss > 0 { message += localized(", \(Self.percent(loss)) lost") }
        if duplication > 0 { message += localized(", \(Self.percent(duplication)) duplicated") }
        return message
    }

    package static func percent(_ share: Double) -> String {
        let tenths = Int((share * 1_000).rounded())
        return tenths % 10 == 0 ? "\(tenths / 10)%" : "\(tenths / 10).\(tenths % 10)%"
    }
}

extension ClusterState {
    package func text(of fault: OverlayFault) -> LocalizedText {
        let node = nodeName(fault.node).string
        let ends: LocalizedText =
            fault.peer.map { "\(node) and \(nodeName($0).string)" } ?? "\(node) and all other nodes"
        return switch fault.kind {
        case .gossip: "Port 7946 is blocked between \(ends)."
        case .vxlan: "UDP 4789 is blocked between \(ends)."
        case .mtu: "The MTU is \(OverlayFault.pathMTU) between \(ends)."
        case .offload: "Checksum offload corrupts TCP packets between \(ends)."
        case .stale: "A stale forwarding entry hides one task between \(ends)."
        }
    }

    /// Returns the display name of a link endpoint.
    package func name(of end: LinkEnd) -> String {
        switch end {
        case .node(let node): nodeName(node).string
        case .zone(let name): name
        }
    }
}
