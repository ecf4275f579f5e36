package import Basics
package import ClusterSession
import Localization
package import SwarmModel
import SwarmStore

/// Runs a ``RebalancePlan``, one task at a time.
///
/// The source node is paused during each move.
package struct Rebalance: ClusterOperation {
    package enum Phase: Hashable, Sendable {
        case moving, canceling
        case done, canceled
        /// The rebalance has stopped, and any skep can resume it.
        case stopped(StopReason)

        package var isOver: Bool { self != .moving && self != .canceling }
    }

    /// One planned move and its progress.
    package struct Item: Sendable {
        package let move: RebalancePlan.Move
        package fileprivate(set) var state = TaskMove.State.waiting
        /// The planned destination, until the scheduler has chosen one.
        package fileprivate(set) var to: NodeID
    }

    /// How long a service may differ from the plan before it is skipped.
    private static let changeTimeout = Duration.seconds(10)

    package let plan: RebalancePlan
    package private(set) var phase = Phase.moving
    package private(set) var items: [Item]
    /// The cleanups of paused source nodes, which must finish before the next move.
    private var cleanups: [NodeCleanup]
    private var pausedNode: NodeID?
    private var hasSeenPause = false
    private var taskMove: TaskMove?
    private var changedSince: Moment?
    private var lease: NodeLease
    private var stopReason: StopReason?
    private var route = ""

    package init(_ plan: RebalancePlan, owner: OperationOwner? = nil) {
        var run = owner.map(NodeMarker.Run.init)
        run?.service = plan.only
        lease = NodeLease(run)
        self.plan = plan
        items = plan.moves.map { Item(move: $0, to: $0.to) }
        cleanups = plan.leftoverNodes.map { NodeCleanup($0) }
    }

    package var isOver: Bool { phase.isOver }
    package var claim: Claim.Kind? { .rebalance }
    package var obstacles: [Obstacle] { blocked.map { Obstacle($0.obstacle, of: $0.name) } }

    /// The progress, such as `rebalance: 1 of 3 tasks moved; web: node1 → node3`.
    package var status: String {
        "rebalance: \(moved) of \(Amount.count(items.count, "task")) moved\(route)"
    }

    package var moved: Int { items.count { $0.state == .moved } }
    /// The move that is in progress or comes next.
    package var current: Item? { items.first { !$0.state.isOver } }

    /// The planned moves that did not happen.
    package var blocked: [(name: String, obstacle: MoveObstacle)] {
        items.compactMap { item in item.state.obstacle.map { (item.move.name, $0) } }
    }

    /// A cancellation restores the service and the node of the current move.
    ///
    /// Moved tasks stay where they are.
    package mutating func stop(_ reason: StopReason) {
        guard !phase.isOver else { return }
        switch reason {
        case .canceled: phase = .canceling
        case .failed: phase = .stopped(reason)
        case .interrupted, .timedOut, .stalled: stopReason = reason
        }
    }

    package mutating func observe(_ snapshot: ClusterSnapshot) {
        func name(_ id: NodeID) -> String { snapshot.store.node(id)?.displayName ?? id.description }
        route = current.map { "; \($0.move.name): \(name($0.move.from)) → \(name($0.to))" } ?? ""
    }

    package mutating func step(_ snapshot: ClusterSnapshot) -> [ClusterCommand] {
        guard !phase.isOver else { return [] }
        let store = snapshot.store
        if let stopReason {
            let source = pausedNode.flatMap { store.node($0) }
            if let release = source.flatMap(lease.release) { return [release] }
            phase = .stopped(stopReason)
            return []
        }
        let commands = next(store, now: snapshot.observed)
        guard let source = pausedNode.flatMap({ store.node($0) }), source.isPaused(for: .rebalance)
        else { return commands }
        return lease.renew(on: source, besides: commands, now: snapshot.now)
    }

    private mutating func next(_ store: Store, now: Moment) -> [ClusterCommand] {
        while true {
            let index = phase == .moving ? items.firstIndex { !$0.state.isOver } : nil
            if index == nil { release(store) }
            if !cleanups.isEmpty {
                if let commands = cleanups[0].next(store, now: now) { return commands }
                cleanups.removeFirst()
                continue
            }
            guard let index else {
                phase = phase == .moving ? .done : .canceled
                return []
            }
            let command = advance(index, store, now: now)
            guard command == nil, items[index].state.isOver || phase != .moving else {
                return command.map { [$0] } ?? []
            }
            // Reactivate the source node between moves, because the plan assumed that the scheduler
            // can use it.
            taskMove = nil
            changedSince = nil
            release(store)
        }
    }

    private mutating func release(_ store: Store) {
        guard let node = pausedNode else { return }
        // If a drain has taken over the node, that drain reverts the rebalance's temporary service
        // changes.
        if store.node(node)?.marker?.kind != .drain { cleanups.append(NodeCleanup(node)) }
        pausedNode = nil
        hasSeenPause = false
    }

    private mutating func advance(_ index: Int, _ store: Store, now: Moment) -> ClusterCommand? {
        let move = items[index].move
        guard let service = store.service(move.service), let source = store.node(move.from) else {
            items[index].state = .blocked(.serviceRemoved)
            return nil
        }
        if taskMove == nil {
            if let obstacle = obstacle(to: move, of: service, source, store, now: now) {
                items[index].state = .blocked(obstacle)
            }
            guard changedSince == nil, items[index].state == .waiting else { return nil }
            taskMove = TaskMove(.rebalance, of: service, from: move.from, in: store)
            pausedNode = source.id
        }
        if source.isPaused(for: .rebalance) {
            hasSeenPause = true
        } else if hasSeenPause || source.marker != nil || source.spec.availability == .drain {
            // Another client has changed the node.
            phase = .canceling
            return nil
        } else {
            return source.pausing(for: .rebalance, lease.run)
        }
        let command = taskMove?.step(store, now: now)
        items[index].state = taskMove?.state ?? .waiting
        items[index].to = taskMove?.destination ?? items[index].to
        return command
    }

    /// Checks that the plan still applies.
    ///
    /// The previous move may need a moment to take effect.
    private mutating func obstacle(
        to move: RebalancePlan.Move,
        of service: Service,
        _ source: Node,
        _ store: Store,
        now: Moment
    ) -> MoveObstacle? {
        let running = store.tasks(of: service.id).filter(\.isServing)
        let holder = ChangePlan(
            using: [.node(source.id)],
            by: Requester(claim),
            in: store,
            now: now
        ).refusals.first?.claim
        let obstacle =
            holder.map { .nodeInUse($0.name) }
            ?? RebalancePlan.obstacle(to: service, in: store, allowsDowntime: move.stopsFirst)
        let isAsPlanned =
            obstacle == nil && UInt64(running.count) == service.spec.mode.replicas
            && running.count { $0.nodeID == move.from } == move.sourceCount
            && store.node(move.to)?.acceptsNewTasks == true && source.marker == nil
        changedSince = isAsPlanned ? nil : changedSince ?? now
        guard let changedSince, now - changedSince >= Self.changeTimeout else { return nil }
        return obstacle ?? .changedMeanwhile
    }
}
