import Basics
import ClusterSession
import SwarmModel
import SwarmStore

/// Carries a ``RebalancePlan`` out: one task after the other, each replacement first.
///
/// A value that is driven by snapshots, as ``SafeDrain`` is: what is to be done next is read off the
/// cluster. What does not come to run is undone.
struct Rebalance: Sendable {
    enum Phase: Hashable, Sendable {
        case moving, canceling
        case done, canceled
        /// The cluster went to another time line, which knows nothing of it.
        case left

        var isOver: Bool { self != .moving && self != .canceling }
    }

    /// One task that moves.
    struct Item: Sendable {
        enum State: Hashable, Sendable {
            case waiting, moving, moved
            /// It did not come to run, and its service is being put back.
            case undoing(String)
            /// It stays; why.
            case staying(String)
        }

        let move: RebalancePlan.Move
        fileprivate(set) var state = State.waiting
        /// Where it was and is, as it has come about.
        fileprivate(set) var from: NodeID
        fileprivate(set) var to: NodeID
        fileprivate var watch = ReplacementWatch()
        /// The service's tasks before.
        fileprivate var known: Set<TaskID> = []
        /// Since when all of its tasks run.
        fileprivate var completeSince: Moment?
        /// Since when the service is not as it was when the plan was made.
        fileprivate var changedSince: Moment?
        fileprivate var refusals = 0

        init(_ move: RebalancePlan.Move) {
            self.move = move
            from = move.from
            to = move.to
        }
    }

    /// So often a command is given before its refusal counts.
    private static let attempts = 10
    /// How long a service may be other than planned before it is left alone.
    private static let patience = Duration.seconds(10)

    let plan: RebalancePlan
    private(set) var phase = Phase.moving
    private(set) var items: [Item]
    private var turn = CommandTurn()

    init(_ plan: RebalancePlan) {
        self.plan = plan
        items = plan.moves.map { Item($0) }
    }

    // MARK: - Progress

    var moved: Int { items.count { $0.state == .moved } }
    /// The item that is at work, or comes next.
    var current: Item? { items.first { $0.state.isOpen } }

    /// What was to move, and stays: why.
    var staying: [(name: String, reason: String)] {
        items.compactMap {
            if case .staying(let reason) = $0.state { return ($0.move.name, reason) }
            return nil
        }
    }

    var lastRefusal: String? { turn.lastRefusal }

    /// Whether its page has nothing new to show since another look.
    func looks(like before: Rebalance) -> Bool {
        phase == before.phase && items.elementsEqual(before.items) { $0.state == $1.state }
    }

    // MARK: - What the user may say

    /// Puts the service back that is at work; what has moved stays.
    mutating func cancel() {
        if !phase.isOver { phase = .canceling }
    }

    mutating func leave() { phase = .left }

    /// Takes the answer to a command.
    mutating func receive(_ result: Result<CommandOutcome, EngineError>, now: Moment) {
        turn.receive(result, now: now)
        guard case .failure(let error) = result,
            let index = items.firstIndex(where: { $0.state.isOpen })
        else { return }
        items[index].refusals += 1
        if items[index].refusals >= Self.attempts, items[index].state == .waiting {
            items[index].state = .staying(error.message)
        }
    }

    // MARK: - The next step

    /// Looks at the cluster and says what to do next; nothing while an answer is outstanding.
    mutating func step(_ store: Store, now: Moment) -> [ClusterCommand] {
        guard !phase.isOver, turn.isOurs(store, now: now) else { return [] }
        let commands = next(store, now: now)
        turn.pass(commands, now: now)
        return commands
    }

    private mutating func next(_ store: Store, now: Moment) -> [ClusterCommand] {
        for id in plan.leftovers {
            if let service = store.service(id), RebalanceMark.marks(service.spec) {
                return [Self.restoring(service)]
            }
        }
        guard phase == .moving else { return putBack(store) }
        while let index = items.firstIndex(where: { $0.state.isOpen }) {
            let commands = advance(index, store, now: now)
            // One that has ended leaves its turn to the next.
            if !commands.isEmpty || items[index].state.isOpen { return commands }
        }
        phase = .done
        return []
    }

    private mutating func putBack(_ store: Store) -> [ClusterCommand] {
        for item in items {
            if let service = store.service(item.move.service), RebalanceMark.marks(service.spec) {
                return [Self.restoring(service)]
            }
        }
        phase = .canceled
        return []
    }

    private mutating func advance(
        _ index: Int,
        _ store: Store,
        now: Moment
    ) -> [ClusterCommand] {
        guard let service = store.service(items[index].move.service) else {
            items[index].state = .staying("the service is gone")
            return []
        }
        let isMarked = RebalanceMark.marks(service.spec)
        switch items[index].state {
        case .waiting where !isMarked: return begin(index, service, store, now: now)
        case .waiting, .moving:
            guard isMarked else {
                note(index, store)
                items[index].state = .moved
                return []
            }
            items[index].state = .moving
            if let reason = obstacle(index, service, store, now: now) {
                items[index].state = .undoing(reason)
            } else if !isComplete(index, service, store, now: now) {
                return []
            }
            return [Self.restoring(service)]
        case .undoing(let reason):
            if isMarked { return [Self.restoring(service)] }
            items[index].state = .staying(reason)
            return []
        case .moved, .staying: return []
        }
    }

    private mutating func begin(
        _ index: Int,
        _ service: Service,
        _ store: Store,
        now: Moment
    ) -> [ClusterCommand] {
        // Also one that the move before has brought about.
        if service.updateStatus?.state.isActive == true { return [] }
        if let reason = RebalancePlan.reason(toStay: service, in: store) {
            items[index].state = .staying(reason.english)
            return []
        }
        let move = items[index].move
        let tasks = store.tasks(of: service.id)
        let running = tasks.filter { $0.state == .running && $0.desiredState == .running }
        let left = running.count { $0.nodeID == move.from }
        let isOpen = store.node(move.to)?.acceptsNewTasks == true
        guard UInt64(running.count) == service.spec.mode.replicas, isOpen,
            move.way == .exchange || left == 1
        else {
            // The move before may still have to take its last effect.
            let since = items[index].changedSince ?? now
            items[index].changedSince = since
            if now - since >= Self.patience {
                items[index].state = .staying("it has changed meanwhile")
            }
            return []
        }
        items[index].known = Set(tasks.map(\.id))
        return [
            .updateService(
                service.id,
                version: service.meta.version,
                spec: RebalanceMark.marked(service.spec, for: move)
            )
        ]
    }

    /// Why the task that is to come does not; `nil` while it may.
    private mutating func obstacle(
        _ index: Int,
        _ service: Service,
        _ store: Store,
        now: Moment
    ) -> String? {
        let known = items[index].known
        let failed = store.tasks(of: service.id).last {
            !known.contains($0.id) && ($0.state == .failed || $0.state == .rejected)
        }
        if let failed {
            let error = failed.status.error
            return "its replacement failed: " + (error.isEmpty ? failed.status.message : error)
        }
        return items[index].watch.obstacle(service, store, now: now)
    }

    /// Whether the new task runs, and has done so for as long as an update would watch it.
    private mutating func isComplete(
        _ index: Int,
        _ service: Service,
        _ store: Store,
        now: Moment
    ) -> Bool {
        let move = items[index].move
        let tasks = store.tasks(of: service.id).filter { $0.desiredState <= .running }
        let isWhole =
            UInt64(tasks.count) >= service.spec.mode.replicas ?? 0
            && tasks.allSatisfy { $0.state == .running }
            && service.updateStatus?.state.isActive != true
            && (move.way == .exchange || !tasks.contains { $0.nodeID == move.from })
        guard isWhole else {
            items[index].completeSince = nil
            return false
        }
        let since = items[index].completeSince ?? now
        items[index].completeSince = since
        // An update has watched it already.
        let monitor = (service.spec.update ?? .standard).effectiveMonitor
        return move.way == .departure || now - since >= monitor
    }

    /// Notes which task has gone, and which one came.
    private mutating func note(_ index: Int, _ store: Store) {
        let tasks = store.tasks(of: items[index].move.service)
        let known = items[index].known
        let wanted = tasks.filter { $0.desiredState <= .running }
        if let node = wanted.first(where: { !known.contains($0.id) })?.nodeID {
            items[index].to = node
        }
        let gone = tasks.last { known.contains($0.id) && $0.desiredState > .running && $0.isLive }
        if let node = gone?.nodeID { items[index].from = node }
    }

    private static func restoring(_ service: Service) -> ClusterCommand {
        .updateService(
            service.id,
            version: service.meta.version,
            spec: RebalanceMark.unmarked(service.spec)
        )
    }
}

extension Rebalance.Item.State {
    /// Whether something is still to be done about it.
    fileprivate var isOpen: Bool {
        switch self {
        case .waiting, .moving, .undoing: true
        case .moved, .staying: false
        }
    }
}
