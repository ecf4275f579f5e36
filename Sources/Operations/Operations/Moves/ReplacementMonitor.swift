import Basics
import SwarmModel
import SwarmStore

/// Follows the tasks that Swarm creates during a ``TaskMove``.
struct ReplacementMonitor: Sendable {
    enum Result: Hashable {
        case inProgress
        /// All replacements have run for the monitor period.
        case settled
        case failed(MoveObstacle)
        /// Another client has changed the task template.
        case specChanged
    }

    private(set) var hasReplacedOtherTasks = false
    /// Whether Swarm has created replacement tasks.
    ///
    /// A resumed move cannot identify new tasks, so it assumes that there are some.
    private(set) var hasReplacements: Bool
    private(set) var destination: NodeID?
    private let template: TaskSpec
    /// All tasks that existed before the move.
    private let known: Set<TaskID>
    /// The running tasks on other nodes, which the move must leave alone.
    private let bystanders: [TaskSlot: TaskID]
    private var startedAt: Moment?
    private var pending = PendingTaskTimer()

    init(_ service: Service, leaving node: NodeID, in store: Store, isResumed: Bool = false) {
        let tasks = store.tasks(of: service.id)
        hasReplacements = isResumed
        template = service.userSpec.task
        known = Set(tasks.map(\.id))
        let slots = Dictionary(grouping: tasks.filter { $0.isLive && $0.isDesired }, by: \.slotKey)
        bystanders = slots.compactMapValues { tasks in
            tasks.count == 1 && tasks[0].nodeID != node && tasks[0].state == .running
                ? tasks[0].id : nil
        }
    }

    mutating func check(_ service: Service, _ store: Store, now: Moment) -> Result {
        guard service.userSpec.task == template else { return .specChanged }
        let tasks = store.tasks(of: service.id)
        let created = tasks.filter { !known.contains($0.id) }
        hasReplacements = hasReplacements || !created.isEmpty
        destination = created.last { $0.isDesired }?.nodeID
        if created.contains(where: { replaces(in: $0.slotKey, store) }) {
            hasReplacedOtherTasks = true
        }
        if let obstacle = failure(service, created, store)
            ?? pending.obstacle(service, store, now: now)
        {
            return .failed(obstacle)
        }
        // A task that was already waiting for its restart delay is not part of the move.
        let desired = tasks.filter { $0.isLive && $0.isDesired }
        let moved = desired.filter { !known.contains($0.id) || $0.spec == service.taskSpec }
        guard Set(desired.map(\.slotKey)).count == desired.count else { return .inProgress }
        let start = startedAt ?? now
        startedAt = start
        let monitor = (service.spec.update ?? .standard).effectiveMonitor
        return Readiness(of: moved, monitor: monitor, observed: now, since: start) == .ready
            ? .settled : .inProgress
    }

    /// Whether a new task in this slot replaces a task that had no reason to stop.
    private func replaces(in slot: TaskSlot, _ store: Store) -> Bool {
        guard let task = bystanders[slot].flatMap({ store.task($0) }),
            let node = task.nodeID.flatMap({ store.node($0) })
        else { return false }
        return (task.state == .running || task.state == .shutdown) && !node.isInvalidForTasks
    }

    private func failure(
        _ service: Service,
        _ created: [SwarmTask],
        _ store: Store
    ) -> MoveObstacle? {
        let status = service.updateStatus?.state.isPaused == true ? service.updateStatus : nil
        let failed = status?.culprit.flatMap { store.task($0) } ?? created.last(where: \.hasFailed)
        guard failed != nil || status != nil else { return nil }
        let messages = [failed?.shownError, status?.message, failed?.status.message]
        return .replacementFailed(messages.compactMap(\.self).first { !$0.isEmpty } ?? "")
    }
}

/// Detects new tasks that will not start.
struct PendingTaskTimer: Sendable {
    /// How long a new task may wait for a node or an address.
    private static let timeout = Duration.seconds(10)

    private var since: Moment?

    mutating func obstacle(_ service: Service, _ store: Store, now: Moment) -> MoveObstacle? {
        if service.updateStatus?.state.isActive == true, service.spec.isPausedByOperator {
            return .pausedByOperator
        }
        let tasks = store.tasks(of: service.id)
        // The updater waits without a time limit for a task that was lost before it ran (UPD-25).
        if service.updateStatus?.state.isActive == true,
            tasks.contains(where: { $0.state < .running && $0.desiredState > .running }),
            !RolloutTracker(service: service, in: store, isSampled: true).stranded.isEmpty
        {
            return .replacementLost
        }
        let waiting = tasks.first {
            $0.desiredState <= .running && ($0.state < .pending || $0.isRefused)
        }
        since = waiting == nil ? nil : since ?? now
        guard let waiting, let since, now - since >= Self.timeout else { return nil }
        return waiting.state < .pending ? .noAddress : .unschedulable(waiting.status.error)
    }
}
