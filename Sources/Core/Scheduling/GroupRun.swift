import Basics
import HeapModule
import SwarmModel
import SwarmStore

/// The state of scheduling one group of identical tasks.
struct GroupRun: Sendable {
    let needs: TaskNeeds
    /// The index of the service's counts in ``NodeSet/services``.
    let service: Int32
    /// The nodes on which the group's service version failed at least five times, by node index.
    let faulty: [Int32: Int32]
    var fit: FixedFit
    /// How many nodes each filter has rejected since a node last passed all filters.
    var tally = RejectionTally()
    var turns: BranchTieBreaker
    private let rules: RuleVersion
    /// The total number of tasks in the group.
    private(set) var size: Int
    /// The unscheduled tasks in reverse order, so that the next task is last.
    private var waiting: [TaskID]

    init(
        _ tasks: [TaskID],
        needs: TaskNeeds,
        service: Int32,
        faulty: [Int32: Int32],
        fit: FixedFit,
        rules: RuleVersion
    ) {
        self.rules = rules
        turns = Self.turns(of: tasks.first, rules)
        self.needs = needs
        self.service = service
        self.faulty = faulty
        self.fit = fit
        size = tasks.count
        waiting = tasks.reversed()
    }

    private static func turns(of task: TaskID?, _ rules: RuleVersion) -> BranchTieBreaker {
        BranchTieBreaker(of: rules < .second ? nil : task)
    }

    var count: Int { waiting.count }

    mutating func takeNext() -> TaskID? { waiting.popLast() }

    /// Returns a copy of this state with only the next task waiting, or `nil` if no task is
    /// waiting.
    func nextAlone() -> GroupRun? {
        guard let next = waiting.last else { return nil }
        var alone = self
        alone.size = 1
        alone.waiting = [next]
        alone.turns = Self.turns(of: next, rules)
        return alone
    }

    /// Removes and returns the unscheduled tasks in order.
    mutating func takeRest() -> [TaskID] {
        defer { waiting = [] }
        return waiting.reversed()
    }
}

// MARK: - Filtering

extension NodeSet {
    /// Returns the first filter that rejects the node for this group (SCH-30).
    func rejection(of run: inout GroupRun, by position: Int32) -> FilterRejection? {
        rejection(
            run.needs,
            by: position,
            fixed: run.fit.rejection(by: position, in: self),
            replicas: services.count(run.service, on: position)
        )
    }

    /// Whether a node is ready, active and meets the ``FixedNeeds``, which placing tasks cannot
    /// change.
    func isCandidate(_ position: Int32, for run: inout GroupRun) -> Bool {
        self[position].acceptsNewTasks && run.fit.rejection(by: position, in: self) == nil
    }

    /// Returns why a node has no capacity for another task: resources, host ports or the replica
    /// limit.
    ///
    /// Unlike ``isCandidate(_:for:)``, the result can change with every placement.
    func roomRejection(of run: GroupRun, by position: Int32) -> FilterRejection? {
        if !hasResources(run.needs, on: position) { return .insufficientResources }
        return crowdRejection(
            run.needs,
            on: position,
            replicas: services.count(run.service, on: position)
        )
    }

    func rank(_ position: Int32, for run: GroupRun) -> NodeRank {
        NodeRank(
            failures: run.faulty.isEmpty ? 0 : run.faulty[position] ?? 0,
            serviceTasks: services.count(run.service, on: position),
            info: self[position],
            node: position
        )
    }

    /// Runs the filters on every node to explain why none accepts the group (SCH-30).
    func tallyOfRejections(of run: inout GroupRun) -> RejectionTally {
        var tally = RejectionTally()
        for position in positionRange where self[position].exists {
            if let rejection = rejection(of: &run, by: position) { tally.count(rejection) }
        }
        return tally
    }
}

// MARK: - Choosing the best nodes

extension NodeSet {
    /// Returns the given nodes that pass ``isCandidate(_:for:)``, as a heap with the best node on
    /// top.
    func candidates(
        among positions: some Sequence<Int32>,
        for run: inout GroupRun
    ) -> Heap<NodeRank> {
        var ranks: [NodeRank] = []
        ranks.reserveCapacity(positions.underestimatedCount)
        for position in positions where isCandidate(position, for: &run) {
            ranks.append(rank(position, for: run))
        }
        return Heap(ranks)
    }

    /// Returns up to `count` nodes with capacity, best first.
    ///
    /// - Source: RNK-5.
    func best(
        _ count: Int,
        among positions: some Sequence<Int32>,
        for run: inout GroupRun
    ) -> [Int32] {
        var heap = candidates(among: positions, for: &run)
        var chosen: [Int32] = []
        chosen.reserveCapacity(min(count, heap.count))
        while chosen.count < count, let rank = heap.popMin() {
            if roomRejection(of: run, by: rank.node) == nil { chosen.append(rank.node) }
        }
        return chosen
    }
}

/// The nodes that meet one set of ``FixedNeeds``, ordered by their number of active tasks.
///
/// All small groups of tasks in one scheduling pass use this order, so that they do not each scan
/// all nodes.
///
/// A node's load only increases within a pass. A stale rank is therefore a lower bound, and needs
/// refreshing only when it reaches the top of the heap.
struct LoadOrder: Sendable {
    private var heap: Heap<NodeRank>
    private var lent: [Int32] = []

    init(for run: inout GroupRun, in nodes: NodeSet) {
        var ranks: [NodeRank] = []
        ranks.reserveCapacity(nodes.count)
        for position in nodes.positionRange where nodes.isCandidate(position, for: &run) {
            ranks.append(Self.rank(position, in: nodes))
        }
        heap = Heap(ranks)
    }

    /// Removes and returns up to `count` nodes with capacity for a group, best first.
    mutating func take(_ count: Int, for run: GroupRun, in nodes: NodeSet) -> [Int32] {
        var chosen: [Int32] = []
        var used: [NodeRank] = []
        while chosen.count < count, let node = takeLeastLoaded(in: nodes) {
            let rank = nodes.rank(node, for: run)
            if rank.major > 0 {
                used.append(rank)
            } else if nodes.roomRejection(of: run, by: node) == nil {
                chosen.append(node)
            }
        }
        guard chosen.count < count, !used.isEmpty else { return chosen }
        used.sort()
        for rank in used where chosen.count < count {
            if nodes.roomRejection(of: run, by: rank.node) == nil { chosen.append(rank.node) }
        }
        return chosen
    }

    /// Reinserts the nodes that `take` removed, ranked by their current number of tasks.
    mutating func giveBack(in nodes: NodeSet) {
        for node in lent { heap.insert(Self.rank(node, in: nodes)) }
        lent.removeAll(keepingCapacity: true)
    }

    private mutating func takeLeastLoaded(in nodes: NodeSet) -> Int32? {
        while let best = heap.min {
            let now = Self.rank(best.node, in: nodes)
            if now.minor == best.minor {
                heap.removeMin()
                lent.append(best.node)
                return best.node
            }
            heap.replaceMin(with: now)
        }
        return nil
    }

    private static func rank(_ position: Int32, in nodes: NodeSet) -> NodeRank {
        NodeRank(failures: 0, serviceTasks: 0, info: nodes[position], node: position)
    }
}
