package import Basics
import ClusterSession
package import SwarmModel

/// The machines' zones, the default link quality and the injected link faults.
///
/// Links are symmetric.
///
/// An agent keeps its session while it can reach a manager that can reach the leader. Calls are
/// modeled as TCP, so packet loss makes a link slower. A link counts as cut if its round trip
/// exceeds 2 s for Raft or 5 s for agents.
package struct Topology: Codable, Sendable {
    /// The two endpoints of a link, in sorted order.
    struct Pair: Hashable, Comparable, Codable, Sendable {
        let one: LinkEnd
        let other: LinkEnd

        init(_ one: LinkEnd, _ other: LinkEnd) {
            (self.one, self.other) = one < other ? (one, other) : (other, one)
        }

        static func < (lhs: Pair, rhs: Pair) -> Bool {
            (lhs.one, lhs.other) < (rhs.one, rhs.other)
        }
    }

    package private(set) var defaults: LinkDefaults
    private var zones: [NodeID: String] = [:]
    private var altered: [Pair: LinkQuality] = [:]
    private var isolated: Set<NodeID> = []
    /// Optional, so that a cluster without such faults has the same stored form in all releases.
    private var overlay: [OverlayFault]?

    var overlayFaults: [OverlayFault] { overlay ?? [] }

    init(defaults: LinkDefaults) { self.defaults = defaults }

    // MARK: Machines

    /// Returns the zone of a machine, or `nil` if the machine is unknown.
    package func zone(of node: NodeID) -> String? { zones[node] }

    mutating func place(_ node: NodeID, in zone: String) { zones[node] = zone }

    /// Removes a machine and all faults on its links.
    mutating func forget(_ node: NodeID) {
        zones[node] = nil
        isolated.remove(node)
        overlay?.removeAll { $0.node == node || $0.peer == node }
        for pair in altered.keys where pair.one == .node(node) || pair.other == .node(node) {
            altered[pair] = nil
        }
    }

    // MARK: Faults

    mutating func alter(_ one: LinkEnd, _ other: LinkEnd, _ quality: LinkQuality) {
        altered[Pair(one, other)] = quality
    }

    mutating func isolate(_ node: NodeID) { isolated.insert(node) }

    mutating func add(_ fault: OverlayFault) { overlay = (overlayFaults + [fault]).uniqued() }

    mutating func repair(_ one: LinkEnd, _ other: LinkEnd) {
        overlay?.removeAll {
            Pair(.node($0.node), .node($0.peer ?? $0.node)) == Pair(one, other)
        }
        if one == other, case .node(let node) = one { isolated.remove(node) }
        altered[Pair(one, other)] = nil
    }

    mutating func heal() {
        altered = [:]
        isolated = []
        overlay = nil
    }

    /// Whether there are no link faults and the default links are fast enough for agent sessions.
    var isSound: Bool {
        isHealthy && defaults.withinZone.carriesSessions && defaults.betweenZones.carriesSessions
    }

    /// Whether no link has a fault.
    package var isHealthy: Bool { altered.isEmpty && isolated.isEmpty }

    // MARK: Links

    /// Returns the quality of the link between two machines.
    ///
    /// Any matching cut wins. Otherwise, the most specific fault applies: machine to machine, then
    /// machine to zone, then zone to zone.
    package func quality(between one: NodeID, and other: NodeID) -> LinkQuality {
        if one == other { return .immediate }
        let (zone, otherZone) = (zones[one] ?? "", zones[other] ?? "")
        let healthy = zone == otherZone ? defaults.withinZone : defaults.betweenZones
        if isHealthy { return healthy }
        if isolated.contains(one) || isolated.contains(other) { return .cut }
        let known = [
            Pair(.node(one), .node(other)),
            Pair(.node(one), .zone(otherZone)),
            Pair(.node(other), .zone(zone)),
            Pair(.zone(zone), .zone(otherZone)),
        ].compactMap { altered[$0] }
        return known.first(where: \.isCut) ?? known.first ?? healthy
    }

    /// Returns the zones and link faults as a value for display.
    ///
    /// - Parameters:
    ///   - nodes: The machines, in display order.
    ///   - strayed: The machines that cannot reach the managers.
    /// - Returns: The zones, links and machines in a deterministic order.
    func reading(nodes: [NodeID], strayed: [NodeID]) -> NetworkTopology {
        var members: [String: [NodeID]] = [:]
        for node in nodes { members[zones[node] ?? "", default: []].append(node) }
        return NetworkTopology(
            zones: members.keys.sorted().map { .init(name: $0, nodes: members[$0] ?? []) },
            defaults: defaults,
            troubled: altered.sorted { $0.key < $1.key }
                .map { .init($0.key.one, $0.key.other, $0.value) },
            isolated: isolated.sorted(),
            strayed: strayed,
            overlay: overlay
        )
    }
}
