package import Basics
import SwarmModel
package import SwarmStore

/// The fewest task moves that balance a cluster the way a fresh scheduling run would.
///
/// Services are balanced first, until no node has two more of a service's tasks than another
/// eligible node. Nodes are balanced next: a service's only task on a node moves to an eligible
/// node that has at least two fewer tasks in total.
package struct RebalancePlan: Hashable, Sendable {
    /// The move of one task to another node.
    package struct Move: Hashable, Sendable {
        package let service: ServiceID
        package let name: String
        package let from: NodeID
        package let to: NodeID
        /// The service's tasks on the source node before this move.
        let sourceCount: Int
        /// Whether the task stops before its replacement starts.
        package let stopsFirst: Bool
    }

    /// A service that needs to move but is not allowed to.
    package struct Rejection: Hashable, Sendable {
        package let service: ServiceID
        package let name: String
        package let obstacle: MoveObstacle
    }

    /// The maximum number of moves, more than a user would wait for.
    ///
    /// Another rebalance can do the rest.
    static let limit = 1_000

    /// The only service that may move, or `nil` for all services.
    package let only: ServiceID?
    package private(set) var moves: [Move] = []
    package private(set) var rejections: [Rejection] = []
    /// Services that still have a temporary change (``ServiceMarker``) from an earlier rebalance.
    ///
    /// They are restored first.
    package private(set) var leftovers: [ServiceID] = []
    /// The source nodes of an interrupted rebalance.
    private(set) var leftoverNodes: [NodeID?] = []
    package private(set) var isCut = false
    private var stopFirstServices: Set<ServiceID> = []

    package var hasLeftovers: Bool { !leftoverNodes.isEmpty }
    package var isEmpty: Bool { moves.isEmpty && !hasLeftovers }

    /// - Parameters:
    ///   - store: The cluster state.
    ///   - service: The only service that may move, or `nil` for all services.
    package init(_ store: Store, only service: ServiceID? = nil) {
        only = service
        var spread = TaskSpread(store)
        var shares: [TaskSpread.Share] = []
        var fixed: [(share: TaskSpread.Share, reason: MoveObstacle)] = []
        leftoverNodes = store.nodes.filter { $0.marker?.kind == .rebalance }.map(\.id)
        for candidate in store.services where service == nil || candidate.id == service {
            let share = spread.share(of: candidate, in: store)
            // A rebalance is optional, so it stops a task first only if the user named its service.
            let obstacle = Self.obstacle(to: candidate, in: store, allowsDowntime: service != nil)
            if let share, let obstacle {
                fixed.append((share, obstacle))
            } else if let share {
                shares.append(share)
                if Self.dataUses(of: candidate, in: store).contains(where: { !$0.allowsOverlap }) {
                    stopFirstServices.insert(candidate.id)
                }
            } else if service != nil {
                refuse(candidate, obstacle ?? .missingReplicas)
            }
            guard let marker = candidate.spec.marker, marker.kind == .rebalance else { continue }
            leftovers.append(candidate.id)
            if !leftoverNodes.contains(marker.node) { leftoverNodes.append(marker.node) }
        }
        shares.sort { NaturalOrder.isLess($0.service.name, $1.service.name) }
        for index in shares.indices { level(&shares[index], &spread) }
        levelNodes(&shares, &spread)
        let nodes = spread.emptiestFirst
        for (share, reason) in fixed where service != nil || Self.wouldMove(share, nodes, spread) {
            refuse(share.service, reason)
        }
    }

    private mutating func refuse(_ service: Service, _ obstacle: MoveObstacle) {
        rejections.append(Rejection(service: service.id, name: service.name, obstacle: obstacle))
    }

    // MARK: - Services that cannot move

    /// Returns why a rebalance must not move a service's tasks, or `nil` if they can move.
    static func obstacle(
        to service: Service,
        in store: Store,
        allowsDowntime: Bool
    ) -> MoveObstacle? {
        switch service.spec.mode {
        case .global: return .globalService
        case .replicatedJob, .globalJob: return .job
        case .replicated: break
        }
        if Workload(of: service, in: store, now: store.now).exits { return .job }
        if let obstacle = MoveObstacle(pausing: service) { return obstacle }
        if service.spec.marker != nil { return .otherOperation }
        let uses = dataUses(of: service, in: store)
        let location = DataLocation(of: service, in: store, now: store.now)
        if let volume = (location.dataOnNode + location.uncertainData).first {
            return .localVolume(volume)
        }
        if let port = service.spec.endpoint?.ports.first(where: { $0.publishMode == .host }) {
            return .hostPort(port.publishedPort == 0 ? port.targetPort : port.publishedPort)
        }
        if let preference = service.spec.task.placement.preferences.first {
            return .spreadPreference(preference)
        }
        if service.updateStatus?.state.isPaused == true { return .pausedByFailure }
        if service.updateStatus?.state.isActive == true { return .updateInProgress }
        return allowsDowntime || uses.allSatisfy(\.allowsOverlap) ? nil : .needsDowntime
    }

    private static func dataUses(of service: Service, in store: Store) -> [DataUse] {
        Set(store.tasks(of: service.id).filter(\.isLive).compactMap(\.nodeID)).sorted()
            .map { DataUse(of: service, on: $0, in: store) }
    }

    /// Whether a service that cannot move contributes to the imbalance.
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
            guard add(share, from, to, spread) else { return }
            spread.move(&share, from: from, to: to)
        }
    }

    /// Returns the source and destination of the next move for an unbalanced service.
    private static func exchange(
        of share: TaskSpread.Share,
        _ spread: TaskSpread
    ) -> (from: Int, to: Int)? {
        guard let from = share.fullest, share.count(on: from) > 1, let to = spread.next(of: share),
            share.count(on: from) - share.count(on: to) > 1
        else { return nil }
        return (from, to)
    }

    /// - Returns: Whether the move was added, which fails once the plan has the maximum number of
    ///   moves.
    private mutating func add(
        _ share: TaskSpread.Share,
        _ from: Int,
        _ to: Int,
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
                sourceCount: share.count(on: from),
                stopsFirst: stopFirstServices.contains(share.service.id)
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
        while let move = Self.departure(shares, alone, spread) {
            guard add(shares[move.share], move.from, move.to, spread) else { return }
            spread.move(&shares[move.share], from: move.from, to: move.to)
            alone[move.from]?.remove(move.share)
            alone[move.to, default: []].insert(move.share)
        }
    }

    /// A candidate move, as indexes of the service and of the source and destination nodes.
    private struct Departure {
        let share: Int
        let from: Int
        let to: Int
    }

    /// Returns the best move from the busiest nodes to a less busy node.
    private static func departure(
        _ shares: [TaskSpread.Share],
        _ alone: [Int: Set<Int>],
        _ spread: TaskSpread
    ) -> Departure? {
        let nodes = spread.emptiestFirst
        guard let emptiest = nodes.first.map({ spread.tasks(at: $0) }) else { return nil }
        // Among equally busy nodes, pick the node with the fewest possible moves, because it might
        // have none later.
        var fullest: [Departure] = []
        for from in nodes.reversed() {
            let tasks = spread.tasks(at: from)
            guard tasks - emptiest > 1,
                fullest.first.map({ spread.tasks(at: $0.from) == tasks }) ?? true
            else { break }
            let moves = (alone[from] ?? []).compactMap { index in
                departure(of: shares[index], from: from, to: nodes, spread)
                    .map { Departure(share: index, from: from, to: $0) }
            }
            if !moves.isEmpty,
                fullest.isEmpty || (moves.count, from) < (fullest.count, fullest[0].from)
            {
                fullest = moves
            }
        }
        return fullest.min { one, other in
            rank(of: one, shares, spread).lexicographicallyPrecedes(rank(of: other, shares, spread))
        }
    }

    /// Ranks a move, lowest first.
    ///
    /// Prefers an emptier destination, then a service that fewer other busy nodes could move there,
    /// then a service that has not moved yet.
    private static func rank(
        of move: Departure,
        _ shares: [TaskSpread.Share],
        _ spread: TaskSpread
    ) -> [Int] {
        let share = shares[move.share]
        let tasks = spread.tasks(at: move.to)
        let rivals = share.slots.count { position, slots in
            position != move.from && slots.count == 1 && spread.tasks(at: position) - tasks > 1
        }
        return [tasks, rivals, share.hasMoved ? 1 : 0, move.share]
    }

    /// Predicts where the scheduler would place a service's only task on a node.
    ///
    /// Returns `nil` if the move would not improve the balance.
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
