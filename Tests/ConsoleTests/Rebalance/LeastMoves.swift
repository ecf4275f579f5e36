import SwarmModel
import SwarmStore

@testable import Console
@testable import Operations

/// The least number of moves that make a cluster as level as it is after a rebalance, by search
/// through all that Swarm can be told in whatever order.
///
/// Deeper and deeper, cut where no number of moves that is left can be enough. Swarm's own choices
/// are written here once more, as its source has them.
struct LeastMoves {
    /// The node of each slot of a service.
    private typealias Slots = [Int: Int]

    private struct State: Hashable {
        var services: [Slots]
        /// Tasks on each node, those that stay included.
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

    /// Whether fewer moves than that lead to a cluster in which every service is level, and the
    /// nodes' squares add up to no more.
    mutating func isPossible(inFewerThan count: Int, squares: Int) -> Bool {
        guard count > 0 else { return false }
        seen = [:]
        return search(start, left: count - 1, squares: squares)
    }

    /// How far the nodes are from being level.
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

    /// Moves that are needed at least, each of which takes one task from a node.
    private func bound(_ state: State, squares: Int) -> Int {
        var uneven = 0
        for (service, slots) in state.services.enumerated() {
            let places = takers[service]
            guard !places.isEmpty else { continue }
            let counts = places.map { place in slots.values.count { $0 == place } }.sorted(by: >)
            let (least, more) = counts.reduce(0, +).quotientAndRemainder(dividingBy: places.count)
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

    // MARK: - What Swarm can be told

    /// Where the scheduler puts one more: the fewest of the service, then the fewest of all.
    private func choice(_ service: Int, in state: State, but node: Int? = nil) -> Int? {
        takers[service].filter { $0 != node }.min { one, other in
            let counts = [one, other].map { place in
                state.services[service].values.count { $0 == place }
            }
            return (counts[0], state.loads[one], one) < (counts[1], state.loads[other], other)
        }
    }

    /// One replica more and one fewer: the last of the keep-order goes.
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

    /// A constraint against a node where the service has one task.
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
