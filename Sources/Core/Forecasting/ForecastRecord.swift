import Agents
import Basics
import ClusterSession
import SwarmModel
import SwarmStore
import SwarmWorld

/// Tracks the pending work and the running replicas of the simulated cluster during a forecast.
///
/// This type examines only the differences between stores, so its cost is proportional to the
/// changes.
struct ForecastRecord {
    /// The number of failures after which a slot is considered permanently failing.
    static let failuresMaximum = 3

    /// Identifies a task slot across all services.
    struct SlotKey: Hashable {
        let service: ServiceID
        let slotKey: TaskSlot
    }

    private(set) var services: Set<ServiceID> = []
    /// The services that a command changes directly.
    private(set) var targets: Set<ServiceID> = []
    let first: Store
    private(set) var last: Store
    /// Tasks that have not reached their desired state.
    private var travelling: Set<TaskID> = []
    /// Tasks of the affected services that could not be scheduled.
    private var waiting: Set<TaskID> = []
    /// Stopping tasks of any service, which will free resources.
    private var stopping: Set<TaskID> = []
    private(set) var updating: Set<ServiceID> = []
    private(set) var failures: [SlotKey: Int] = [:]
    /// For each slot, the longest time that a task ran before it failed.
    private(set) var longestRuns: [SlotKey: Duration] = [:]
    /// The tasks that have ended by themselves, including those that the history no longer has.
    private(set) var exits: [ServiceID: [SwarmTask]] = [:]
    /// Machines that are powered off, whether or not the managers have noticed.
    private(set) var dark: Set<NodeID> = []
    /// Machines whose loss the managers have not detected yet.
    private var unnoticed: Set<NodeID> = []
    private(set) var nodes = NodeRecord()
    let skipped: SkippedTaskRecord
    private(set) var curves: [ServiceID: RunningCurve] = [:]
    /// Services that a command created and that are not in the store yet.
    private var made: Set<ServiceID> = []
    let start: Moment
    /// The time of the last change to a tracked object, ignoring background activity of managers
    /// and logs.
    var lastChange: Moment { max(lastNodeChange, lastMove, serviceChanges.values.max() ?? start) }
    /// The time of the last change to a tracked task.
    var lastMove: Moment { taskChanges.values.max() ?? start }
    private var lastNodeChange: Moment
    private var serviceChanges: [ServiceID: Moment] = [:]
    private var taskChanges: [ServiceID: Moment] = [:]

    init(in world: World) {
        first = world.store
        last = world.store
        start = world.now
        lastNodeChange = world.now
        skipped = SkippedTaskRecord(in: world)
        for node in first.nodes where !world.agents.isPoweredOn(node.id) { dark.insert(node.id) }
        guard first.taskTally.live > first.taskTally.desired else { return }
        for task in first.allTasks where isStopping(task) { stopping.insert(task.id) }
    }

    /// Starts tracking the services that a command affects.
    mutating func concern(_ command: ClusterCommand, in world: World) {
        for id in ConcernedServices([command], in: world).ids { follow(id, at: world.now) }
        if let id = command.changedService { targets.insert(id) }
        if case .fault = command { nodes.awaitDetection(in: world) }
    }

    /// Starts tracking a service that a command created.
    mutating func record(_ outcome: CommandOutcome) {
        guard let id = outcome.createdID.flatMap({ ServiceID($0) }) else { return }
        // Defer tracking until the new service appears in the store. None of its tasks can run
        // before then.
        if last.service(id) == nil { made.insert(id) }
    }

    /// Stops tracking a service, and discards its changes.
    mutating func ignore(_ id: ServiceID) {
        services.remove(id)
        updating.remove(id)
        serviceChanges[id] = nil
        taskChanges[id] = nil
        let tasks = last.tasks(of: id).map(\.id)
        travelling.subtract(tasks)
        waiting.subtract(tasks)
    }

    mutating func follow(_ id: ServiceID, at now: Moment) {
        guard services.insert(id).inserted else { return }
        let tasks = last.tasks(of: id)
        curves[id] = RunningCurve(tasks.filter(runs).map(\.id), at: now)
        for task in tasks {
            if isTravelling(task) { travelling.insert(task.id) }
            if Self.isRefused(task) { waiting.insert(task.id) }
        }
        if let service = last.service(id) { record(service) }
    }

    /// Records a command's effect on machines, which the store shows only later.
    mutating func noteEffect(_ command: ClusterCommand, at now: Moment) {
        switch command {
        case .fault(.powerOff(let id)), .leaveSwarm(let id, _): markPoweredOff(id, at: now)
        case .fault(.isolate(let id)): unnoticed.insert(id)
        case .fault(.powerOn(let id)): dark.remove(id)
        default: break
        }
    }

    private mutating func markPoweredOff(_ id: NodeID, at now: Moment) {
        guard !dark.contains(id) else { return }
        for task in last.tasks(on: id) where services.contains(task.serviceID) && runs(task) {
            curves[task.serviceID]?.add(-1, for: task.id, at: now)
        }
        dark.insert(id)
        unnoticed.insert(id)
    }

    // MARK: Tracking

    mutating func follow(_ world: World) {
        let store = world.store
        let differences = store.differences(from: last)
        for id in made where store.service(id) != nil { follow(id, at: world.now) }
        made = []
        last = store
        for change in differences.tasks { record(change, at: world.now) }
        for change in differences.services {
            guard let service = change.after ?? change.before, services.contains(service.id) else {
                continue
            }
            serviceChanges[service.id] = world.now
            if let after = change.after { record(after) } else { updating.remove(service.id) }
        }
        for change in differences.nodes {
            lastNodeChange = world.now
            nodes.record(change, after: world.now - start)
            if let node = change.after ?? change.before { noticeLoss(of: node) }
        }
    }

    private mutating func noticeLoss(of node: Node) {
        guard node.status.state == .down else { return }
        unnoticed.remove(node.id)
        // A down node sends no more reports, so stop waiting for its tasks.
        for task in last.tasks(on: node.id) where !isTravelling(task) {
            travelling.remove(task.id)
            stopping.remove(task.id)
        }
    }

    private mutating func record(_ service: Service) {
        switch service.updateStatus?.state {
        case .updating, .rollbackStarted: updating.insert(service.id)
        default: updating.remove(service.id)
        }
    }

    private mutating func record(_ change: Difference<SwarmTask>, at now: Moment) {
        guard let task = change.after ?? change.before else { return }
        if let after = change.after, isStopping(after) {
            stopping.insert(task.id)
        } else {
            stopping.remove(task.id)
        }
        // Ignore the removal of old tasks from the history.
        guard services.contains(task.serviceID), change.after != nil || task.isLive else { return }
        taskChanges[task.serviceID] = now
        let delta =
            (change.after.map { runs($0) } == true ? 1 : 0)
            - (change.before.map { runs($0) } == true ? 1 : 0)
        if delta != 0 { curves[task.serviceID]?.add(delta, for: task.id, at: now) }
        guard let after = change.after else {
            travelling.remove(task.id)
            waiting.remove(task.id)
            return
        }
        if Self.isRefused(after) { waiting.insert(after.id) } else { waiting.remove(after.id) }
        if [.complete, .failed, .rejected].contains(after.state), change.before?.isDead != true {
            exits[after.serviceID, default: []].append(after)
        }
        if after.state == .failed || after.state == .rejected, change.before?.state != after.state {
            let slot = slot(of: after)
            failures[slot, default: 0] += 1
            let began = after.milestones.running ?? after.status.timestamp
            let run = max(.zero, after.status.timestamp - began)
            longestRuns[slot] = max(longestRuns[slot] ?? .zero, run)
        }
        if isTravelling(after) { travelling.insert(after.id) } else { travelling.remove(after.id) }
    }

    func slot(of task: SwarmTask) -> SlotKey {
        // If the service was removed during the forecast, only the initial store has its mode.
        let store = task.jobIteration != nil && last.service(task.serviceID) == nil ? first : last
        return SlotKey(service: task.serviceID, slotKey: store.shownSlot(of: task))
    }

    // MARK: Convergence

    /// Whether any affected object has not converged yet.
    func isInProgress(in world: World) -> Bool {
        if !updating.isEmpty || !unnoticed.isEmpty || nodes.isInProgress(in: world) { return true }
        // A pending task may get the resources that a stopping task frees.
        if !waiting.isEmpty, !stopping.isEmpty { return true }
        if world.store.nodes.contains(where: { $0.role != $0.spec.role }) { return true }
        return travelling.contains { id in
            guard let task = last.task(id) else { return false }
            return failures[slot(of: task), default: 0] < Self.failuresMaximum
        }
    }

    private static func isRefused(_ task: SwarmTask) -> Bool {
        task.isRefused && task.desiredState <= .complete
    }

    private func isStopping(_ task: SwarmTask) -> Bool {
        task.desiredState > .complete && isTravelling(task)
    }

    /// Whether the task has not reached its desired state and still can.
    func isTravelling(_ task: SwarmTask) -> Bool {
        if task.isDead { return false }
        if task.desiredState > .complete {
            // Only a reachable node reports that the task has stopped. After a rollback, a task without a
            // node stays pending.
            guard let id = task.nodeID else { return false }
            return last.node(id)?.status.state == .ready && !dark.contains(id)
        }
        if task.state == .running { return false }
        return !task.isRefused
    }

    private func runs(_ task: SwarmTask) -> Bool {
        guard task.state == .running, task.desiredState <= .complete else { return false }
        return task.nodeID.map { !dark.contains($0) } ?? false
    }
}
