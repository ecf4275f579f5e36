import SwarmModel
import SwarmStore

@testable import Console
@testable import Operations

/// Finds the minimum number of moves that balance a cluster as well as a rebalance did, by
/// searching every sequence of Swarm operations.
///
/// Uses iterative deepening and prunes branches that the remaining moves cannot finish. Swarm's
/// placement choices are reimplemented here from its source.
struct LeastMoves {
    /// Maps each slot of a service to its node.
    private typealias Slots = [Int: Int]

    private struct State: Hashable {
        var services: [Slots]
        /// The number of tasks on each node, including tasks that cannot move.
        var loads: [Int]
    }

    private let start: State
    private let takers: [[Int]]
    private let open: [Int]
    private var seen: [State: Int] = [:]

    init(_ store: Store) {
        let nodes = store.nodes
        open = nodes.indices.filter { nodes[$0].acceptsNewTasks }
        var start = State(services: [], loads: nodes.map { _ in 0 })
        var takers: [[Int]] = []
        for service in store.services {
            var slots: Slots = [:]
            for task in store.tasks(of: service.id) where task.desiredState <= .running {
                guard let node = nodes.firstIndex(where: { $0.id == task.nodeID }) else { continue }
                slots[task.slot] = node
                start.loads[node] += 1
            }
            guard service.isReplicated,
                RebalancePlan.obstacle(to: service, in: store, allowsDowntime: false) == nil
            else { continue }
            start.services.append(slots)
            takers.append(open.filter { service.parsedConstraints.allMatch(nodes[$0]) })
        }
        (self.start, self.takers) = (start, takers)
    }

    /// Returns whether fewer than `count` moves can balance every service while keeping the sum of
    /// squared node loads at or below `squares`.
    mutating func isPossible(inFewerThan count: Int, squares: Int) -> Bool {
        guard count > 0 else { return false }
        seen = [:]
        return search(start, left: count - 1, squares: squares)
    }

    /// Returns the sum of squared node loads, which measures imbalance.
    static func squares(_ store: Store) -> Int {
        store.nodes.filter(\.acceptsNewTasks).reduce(0) { sum, node in
            let count = store.tasks(on: node.id).count { $0.desiredState <= .running }
            return sum + count * count
        }
    }

    // MARK: - Searching

    private mutating func search(_ state: State, left: Int, squares: Int) -> Bool {
        let bound = bound(state, squares: squares)
        if bound == 0 { return true }
        guard bound <= left, seen[state].map({ $0 < left }) ?? true else { return false }
        seen[state] = left
        for service in state.services.indices {
            var next = [exchange(service, in: state)]
            for node in open { next.append(departure(service, from: node, in: state)) }
            for state in next.compactMap(\.self)
            where search(state, left: left - 1, squares: squares) {
                return true
            }
        }
        return false
    }

    /// Returns a lower bound on the moves needed, given that each move takes one task off a node.
    private func bound(_ state: State, squares: Int) -> Int {
        var uneven = 0
        for (service, slots) in state.services.enumerated() {
            let indices = takers[service]
            guard !indices.isEmpty else { continue }
            let counts = indices.map { index in slots.values.count { $0 == index } }.sorted(by: >)
            let (least, more) = counts.reduce(0, +).quotientAndRemainder(dividingBy: indices.count)
            for (rank, count) in counts.enumerated() {
                uneven += max(0, count - least - (rank < more ? 1 : 0))
            }
        }
        var loads = open.map { state.loads[$0] }.sorted()
        var steps = 0
        while loads.reduce(0, { $0 + $1 * $1 }) > squares, let last = loads.last {
            guard last - loads[0] > 1 else { return .max }
            loads[loads.count - 1] -= 1
            loads[0] += 1
            loads.sort()
            steps += 1
        }
        return max(uneven, steps)
    }

    // MARK: - Swarm operations

    /// Returns the scheduler's choice for a new task: the node with the fewest tasks of the
    /// service, then the fewest tasks overall.
    private func choice(_ service: Int, in state: State, but node: Int? = nil) -> Int? {
        takers[service].filter { $0 != node }.min { one, other in
            let counts = [one, other].map { index in
                state.services[service].values.count { $0 == index }
            }
            return (counts[0], state.loads[one], one) < (counts[1], state.loads[other], other)
        }
    }

    /// Scales up by one and back down, which removes the last task in Swarm's keep order.
    private func exchange(_ service: Int, in state: State) -> State? {
        guard let to = choice(service, in: state) else { return nil }
        var next = state
        let free = (1...).first { state.services[service][$0] == nil } ?? 0
        next.services[service][free] = to
        next.loads[to] += 1
        var onNode: [Int: Int] = [:]
        var order: [(rank: Int, slot: Int)] = []
        for (slot, node) in next.services[service].sorted(by: { $0.key < $1.key }) {
            onNode[node, default: 0] += 1
            order.append((onNode[node, default: 0], slot))
        }
        guard let last = order.max(by: { ($0.rank, $0.slot) < ($1.rank, $1.slot) }),
            let from = next.services[service].removeValue(forKey: last.slot)
        else { return nil }
        next.loads[from] -= 1
        return next == state ? nil : next
    }

    /// Adds a constraint that excludes a node where the service has exactly one task.
    private func departure(_ service: Int, from node: Int, in state: State) -> State? {
        let slots = state.services[service].filter { $0.value == node }
        guard slots.count == 1, let slot = slots.first?.key,
            let to = choice(service, in: state, but: node)
        else { return nil }
        var next = state
        next.services[service][slot] = to
        next.loads[node] -= 1
        next.loads[to] += 1
        return next
    }
}
