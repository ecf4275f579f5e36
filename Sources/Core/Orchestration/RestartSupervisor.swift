import Basics
import SwarmModel
import SwarmStore

/// Replaces terminated and evicted tasks according to the attempt limit and delay of their restart
/// policy.
///
/// - Source: RST-1 to RST-23.
struct RestartSupervisor: Codable, Sendable {
    var history = RestartHistory()
    private(set) var starts = DelayedStarts()

    var nextDeadline: Moment? { starts.nextDeadline }

    /// Shuts down a task and creates its replacement if the restart policy allows it.
    ///
    /// Does nothing if the task was already shut down (RST-1). A task whose own start is still
    /// delayed is checked again when the delay ends (RST-2).
    ///
    /// - Source: RST-1 to RST-8.
    mutating func restart(
        _ task: SwarmTask,
        of service: Service,
        in store: inout Store,
        turn: inout ReconcileContext
    ) {
        guard task.desiredState <= .complete else { return }
        if starts.isHeld(task.id) { return starts.restartAfterwards(task.id) }
        store.raiseDesired(of: task.id, to: .shutdown)
        guard history.allowsRestart(of: task, of: service)
        else { return }
        let slot = service.spec.mode.runsOnEveryNode ? task.nodeID.map(TaskSlot.node) : nil
        let replacement = turn.makeTask(
            of: service,
            in: slot ?? .slot(task.slot),
            desired: .ready
        )
        store.create(replacement)
        history.record(replacement, of: service, at: turn.now)
        let node = task.nodeID.flatMap { store.node($0) }
        let delay = Self.delay(after: task, on: node)
        start(replacement.id, delay: delay, after: task, in: &store, now: turn.now)
    }

    /// - Source: RST-5, NOD-1.
    private static func delay(after task: SwarmTask, on node: Node?) -> Duration {
        if node?.spec.availability == .drain { return .zero }
        return task.spec.value.restart?.effectiveDelay ?? RestartPolicy.standardDelay
    }

    /// Starts a READY task once the delay has elapsed and the old task has stopped.
    ///
    /// If `predecessor` is a live task, waits up to one minute for it. Pass `nil` if there is no
    /// old task.
    ///
    /// - Source: RST-20, RST-23.
    mutating func start(
        _ task: TaskID,
        delay: Duration = .zero,
        after predecessor: SwarmTask?,
        in store: inout Store,
        now: Moment
    ) {
        let awaited = predecessor.flatMap { Self.canStop($0, in: store) ? $0.id : nil }
        if delay <= .zero, awaited == nil, !starts.isHeld(task) {
            return Self.startNow(task, in: &store)
        }
        starts.hold(task, for: delay, after: awaited, now: now)
    }

    /// Whether waiting for a task to stop is useful.
    ///
    /// A task on a node that is removed or down never reports that it stopped.
    ///
    /// - Source: RST-6, RST-20.
    private static func canStop(_ task: SwarmTask, in store: Store) -> Bool {
        guard let task = store.task(task.id), task.isLive else { return false }
        guard let id = task.nodeID else { return true }
        guard let node = store.node(id) else { return false }
        return node.status.state != .down
    }

    /// - Source: RST-21, JOB-7.
    static func startNow(_ id: TaskID, in store: inout Store) {
        guard let task = store.task(id), task.desiredState < .running else { return }
        store.raiseDesired(of: id, to: task.jobIteration == nil ? .running : .complete)
    }

    /// Starts the tasks that have finished waiting for their restart delay and for the old task.
    ///
    /// - Returns: the started tasks, in order.
    mutating func startEnded(in store: inout Store, turn: inout ReconcileContext) -> [TaskID] {
        guard starts.hasEnded(at: turn.now) else { return [] }
        let ended = starts.takeEnded(at: turn.now)
        for hold in ended {
            Self.startNow(hold.task, in: &store)
            if hold.restartsAfterwards { restartLate(hold.task, in: &store, turn: &turn) }
        }
        return ended.map(\.task)
    }

    /// - Source: RST-2.
    private mutating func restartLate(
        _ id: TaskID,
        in store: inout Store,
        turn: inout ReconcileContext
    ) {
        guard let task = store.task(id), task.desiredState <= .running,
            let service = store.service(task.serviceID)
        else { return }
        restart(task, of: service, in: &store, turn: &turn)
    }

    func isHeld(_ task: TaskID) -> Bool { starts.isHeld(task) }
    mutating func noteStop(of task: TaskID) { starts.noteStop(of: task) }
    mutating func noteRemoval(of task: TaskID) {
        starts.noteRemoval(of: task)
        starts.noteStop(of: task)
    }
}
