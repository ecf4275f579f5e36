import Basics
import SwarmModel
import SwarmStore

/// The fewest tasks that have to move so that a cluster lies as Swarm would lay it out anew.
///
/// First each service: no node has two more of its tasks than another one that takes them. Then the
/// nodes: none has two more tasks than another one that takes a task of it which is alone there of
/// its service. Only such a task can be taken from a chosen node: a scale-down chooses for itself.
package struct RebalancePlan: Hashable, Sendable {
    /// One task that goes to another node.
    struct Move: Hashable, Sendable {
        enum Way: Hashable, Sendable {
            /// One replica more, and one fewer when it runs: Swarm takes from the fullest node.
            case exchange
            /// The service has to leave the node, where it has one task.
            case departure
        }

        let service: ServiceID
        let name: String
        let from: NodeID
        let to: NodeID
        let way: Way
    }

    /// A service that would have to move, and may not.
    struct Refusal: Hashable, Sendable {
        let service: ServiceID
        let name: String
        let reason: LocalizedText
    }

    /// More than anybody waits for: the next rebalance goes on.
    static let limit = 1_000

    private(set) var moves: [Move] = []
    private(set) var refusals: [Refusal] = []
    /// Services that an earlier rebalance has left with its mark: they are put back first.
    private(set) var leftovers: [ServiceID] = []
    private(set) var isCut = false

    var isEmpty: Bool { moves.isEmpty && leftovers.isEmpty }

    /// - Parameters:
    ///   - store: the cluster.
    ///   - service: the only one that may move; `nil` = all.
    init(_ store: Store, only service: ServiceID? = nil) {
        var spread = TaskSpread(store)
        var shares: [TaskSpread.Share] = []
        var fixed: [(share: TaskSpread.Share, reason: LocalizedText)] = []
        for candidate in store.services where service == nil || candidate.id == service {
            let share = spread.share(of: candidate, in: store)
            if let share, let reason = Self.reason(toStay: candidate, in: store) {
                fixed.append((share, reason))
            } else if let share {
                shares.append(share)
            } else if service != nil {
                refuse(candidate, Self.reason(toStay: candidate, in: store) ?? Self.incomplete)
            }
            if RebalanceMark.marks(candidate.spec) { leftovers.append(candidate.id) }
        }
        shares.sort { NaturalOrder.isLess($0.service.name, $1.service.name) }
        for index in shares.indices { level(&shares[index], &spread) }
        levelNodes(&shares, &spread)
        let nodes = spread.emptiestFirst
        for (share, reason) in fixed where service != nil || Self.wouldMove(share, nodes, spread) {
            refuse(share.service, reason)
        }
    }

    private mutating func refuse(_ service: Service, _ reason: LocalizedText) {
        refusals.append(Refusal(service: service.id, name: service.name, reason: reason))
    }

    // MARK: - Who stays

    private static let incomplete: LocalizedText = "not all of its replicas run"

    /// Why no task of a service may be moved by running it twice for a while; `nil` if one may.
    static func reason(toStay service: Service, in store: Store) -> LocalizedText? {
        switch service.spec.mode {
        case .global: return "a global service has a task on each node"
        case .replicatedJob, .globalJob: return "a job is not run twice"
        case .replicated: break
        }
        if RebalanceMark.marks(service.spec) { return "an earlier rebalance left it half done" }
        let nodes = Set(store.tasks(of: service.id).filter(\.isLive).compactMap(\.nodeID))
        let volumes = nodes.sorted().flatMap {
            DrainRisk.localVolumes(of: service, on: $0, in: store)
        }
        if let volume = volumes.first { return "its volume \(volume) would stay behind" }
        if let port = service.spec.endpoint?.ports.first(where: { $0.publishMode == .host }) {
            let number = port.publishedPort == 0 ? port.targetPort : port.publishedPort
            return "it is called at port \(number) of the node that it runs on"
        }
        if let preference = service.spec.task.placement.preferences.first {
            return "it is spread over \(preference), not over single nodes"
        }
        if service.updateStatus?.state.isPaused == true { return "its update is paused" }
        if service.updateStatus?.state.isActive == true { return "it is being updated" }
        return nil
    }

    /// Whether a service that stays is why the cluster is not level.
    private static func wouldMove(
        _ share: TaskSpread.Share,
        _ nodes: [Int],
        _ spread: TaskSpread
    ) -> Bool {
        if exchange(of: share, spread) != nil { return true }
        return share.slots.keys.contains {
            departure(of: share, from: $0, to: nodes, spread) != nil
        }
    }

    // MARK: - Services

    private mutating func level(_ share: inout TaskSpread.Share, _ spread: inout TaskSpread) {
        while let (from, to) = Self.exchange(of: share, spread) {
            guard add(share, from, to, .exchange, spread) else { return }
            spread.move(&share, from: from, to: to, keepsSlot: false)
        }
    }

    /// From where to where a task of an uneven service goes.
    private static func exchange(
        of share: TaskSpread.Share,
        _ spread: TaskSpread
    ) -> (from: Int, to: Int)? {
        guard let from = share.fullest, share.count(on: from) > 1, let to = spread.next(of: share),
            share.count(on: from) - share.count(on: to) > 1
        else { return nil }
        return (from, to)
    }

    /// - Returns: whether there is room for it in the plan.
    private mutating func add(
        _ share: TaskSpread.Share,
        _ from: Int,
        _ to: Int,
        _ way: Move.Way,
        _ spread: TaskSpread
    ) -> Bool {
        guard moves.count < Self.limit else {
            isCut = true
            return false
        }
        moves.append(
            Move(
                service: share.service.id,
                name: share.service.name,
                from: spread.node(at: from),
                to: spread.node(at: to),
                way: way
            )
        )
        return true
    }

    // MARK: - Nodes

    private mutating func levelNodes(
        _ shares: inout [TaskSpread.Share],
        _ spread: inout TaskSpread
    ) {
        var alone: [Int: Set<Int>] = [:]
        for (index, share) in shares.enumerated() {
            for (position, slots) in share.slots where slots.count == 1 {
                alone[position, default: []].insert(index)
            }
        }
        while let way = Self.departure(shares, alone, spread) {
            guard add(shares[way.share], way.from, way.to, .departure, spread) else { return }
            spread.move(&shares[way.share], from: way.from, to: way.to, keepsSlot: true)
            alone[way.from]?.remove(way.share)
            alone[way.to, default: []].insert(way.share)
        }
    }

    /// A task that could leave a node, and where it would go.
    private struct Departure {
        let share: Int
        let from: Int
        let to: Int
    }

    /// The task that makes the fullest node emptier and the emptiest one fuller.
    private static func departure(
        _ shares: [TaskSpread.Share],
        _ alone: [Int: Set<Int>],
        _ spread: TaskSpread
    ) -> Departure? {
        let nodes = spread.emptiestFirst
        guard let emptiest = nodes.first.map({ spread.tasks(at: $0) }) else { return nil }
        // Of nodes that are as full, the one with the least choice; else it may have none later.
        var fullest: [Departure] = []
        for from in nodes.reversed() {
            let tasks = spread.tasks(at: from)
            guard tasks - emptiest > 1,
                fullest.first.map({ spread.tasks(at: $0.from) == tasks }) ?? true
            else { break }
            let ways = (alone[from] ?? []).compactMap { index in
                departure(of: shares[index], from: from, to: nodes, spread)
                    .map { Departure(share: index, from: from, to: $0) }
            }
            if !ways.isEmpty,
                fullest.isEmpty || (ways.count, from) < (fullest.count, fullest[0].from)
            {
                fullest = ways
            }
        }
        return fullest.min { one, other in
            rank(of: one, shares, spread).lexicographicallyPrecedes(rank(of: other, shares, spread))
        }
    }

    /// The lower, the better: to an empty node; a service that no other full node could send there;
    /// one that has not moved yet.
    private static func rank(
        of way: Departure,
        _ shares: [TaskSpread.Share],
        _ spread: TaskSpread
    ) -> [Int] {
        let share = shares[way.share]
        let tasks = spread.tasks(at: way.to)
        let rivals = share.slots.count { position, slots in
            position != way.from && slots.count == 1 && spread.tasks(at: position) - tasks > 1
        }
        return [tasks, rivals, share.hasMoved ? 1 : 0, way.share]
    }

    /// Where the scheduler puts the only task of a service on a node if it has to leave it; `nil` if
    /// that makes nothing more level.
    private static func departure(
        of share: TaskSpread.Share,
        from: Int,
        to nodes: [Int],
        _ spread: TaskSpread
    ) -> Int? {
        guard share.count(on: from) == 1, spread.isOpen(from) else { return nil }
        let most = spread.tasks(at: from) - 2
        for to in nodes {
            if spread.tasks(at: to) > most { return nil }
            if share.count(on: to) == 0, spread.takes(share, at: to) { return to }
        }
        return nil
    }
}
