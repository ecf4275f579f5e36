import Agents
import Basics
import ClusterSession
import Scheduling
import SwarmModel
import SwarmStore
import SwarmWorld

/// Tracks the pending work and the running replicas of the simulated cluster during a forecast.
///
/// This type examines only the differences between stores, so its cost is proportional to the
/// changes.
struct ForecastRecord {
    /// The number of failures after which a slot is considered permanently failing.
    private static let failuresMaximum = 3

    /// Identifies a task slot across all services.
    private struct SlotKey: Hashable {
        let service: ServiceID
        let slotKey: TaskSlot
    }

    private var services: Set<ServiceID> = []
    private let first: Store
    private var last: Store
    /// Tasks that have not reached their desired state.
    private var travelling: Set<TaskID> = []
    /// Tasks of the affected services that could not be scheduled.
    private var waiting: Set<TaskID> = []
    /// Stopping tasks of any service, which will free resources.
    private var stopping: Set<TaskID> = []
    private var updating: Set<ServiceID> = []
    private var failures: [SlotKey: Int] = [:]
    /// For each slot, the longest time that a task ran before it failed.
    private var longestRuns: [SlotKey: Duration] = [:]
    /// Machines that are powered off, whether or not the managers have noticed.
    private var dark: Set<NodeID> = []
    /// Machines whose loss the managers have not detected yet.
    private var unnoticed: Set<NodeID> = []
    private var nodes = NodeRecord()
    private let skipped: SkippedTaskRecord
    private var curves: [ServiceID: RunningCurve] = [:]
    /// Services that a command created and that are not in the store yet.
    private var made: Set<ServiceID> = []
    private let start: Moment
    /// The time of the last change to a tracked object, ignoring background activity of managers
    /// and logs.
    private(set) var lastChange: Moment
    /// The time of the last change to a tracked task.
    private var lastMove: Moment

    init(in world: World) {
        first = world.store
        last = world.store
        start = world.now
        lastChange = world.now
        lastMove = world.now
        skipped = SkippedTaskRecord(in: world)
        for node in first.nodes where !world.agents.isPoweredOn(node.id) { dark.insert(node.id) }
        guard first.taskTally.live > first.taskTally.desired else { return }
        for task in first.allTasks where isStopping(task) { stopping.insert(task.id) }
    }

    /// Starts tracking the services that a command affects.
    mutating func concern(_ command: ClusterCommand, in world: World) {
        for id in ConcernedServices([command], in: world).ids { follow(id, at: world.now) }
        if case .fault = command { nodes.awaitDetection(in: world) }
    }

    /// Starts tracking a service that a command created.
    mutating func record(_ outcome: CommandOutcome) {
        guard let id = outcome.createdID.flatMap({ ServiceID($0) }) else { return }
        // Defer tracking until the new service appears in the store. None of its tasks can run
        // before then.
        if last.service(id) == nil { made.insert(id) }
    }

    private mutating func follow(_ id: ServiceID, at now: Moment) {
        guard services.insert(id).inserted else { return }
        let tasks = last.tasks(of: id)
        curves[id] = RunningCurve(tasks.count { runs($0) }, at: now)
        for task in tasks {
            if isTravelling(task) { travelling.insert(task.id) }
            if Self.isRefused(task) { waiting.insert(task.id) }
        }
        if let service = last.service(id) { record(service) }
    }

    /// Records a command's effect on machines, which the store shows only later.
    mutating func willGive(_ command: ClusterCommand, at now: Moment) {
        switch command {
        case .fault(.powerOff(let id)), .leaveSwarm(let id, _): darken(id, at: now)
        case .fault(.isolate(let id)): unnoticed.insert(id)
        case .fault(.powerOn(let id)): dark.remove(id)
        default: break
        }
    }

    private mutating func darken(_ id: NodeID, at now: Moment) {
        guard !dark.contains(id) else { return }
        for task in last.tasks(on: id) where services.contains(task.serviceID) && runs(task) {
            curves[task.serviceID]?.add(-1, at: now)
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
            lastChange = world.now
            if let after = change.after { record(after) } else { updating.remove(service.id) }
        }
        for change in differences.nodes {
            lastChange = world.now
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
        lastChange = now
        lastMove = now
        let delta =
            (change.after.map { runs($0) } == true ? 1 : 0)
            - (change.before.map { runs($0) } == true ? 1 : 0)
        if delta != 0 { curves[task.serviceID]?.add(delta, at: now) }
        guard let after = change.after else {
            travelling.remove(task.id)
            waiting.remove(task.id)
            return
        }
        if Self.isRefused(after) { waiting.insert(after.id) } else { waiting.remove(after.id) }
        if after.state == .failed || after.state == .rejected, change.before?.state != after.state {
            let slot = slot(of: after)
            failures[slot, default: 0] += 1
            let began = after.milestones.running ?? after.status.timestamp
            let run = max(.zero, after.status.timestamp - began)
            longestRuns[slot] = max(longestRuns[slot] ?? .zero, run)
        }
        if isTravelling(after) { travelling.insert(after.id) } else { travelling.remove(after.id) }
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
    private func isTravelling(_ task: SwarmTask) -> Bool {
        if task.isDead { return false }
        if task.desiredState > .complete {
            // An unreachable node will not report that the task has stopped.
            guard let id = task.nodeID else { return true }
            return last.node(id)?.status.state == .ready && !dark.contains(id)
        }
        if task.state == .running { return false }
        return !task.isRefused
    }

    private func runs(_ task: SwarmTask) -> Bool {
        guard task.state == .running, task.desiredState <= .complete else { return false }
        return task.nodeID.map { !dark.contains($0) } ?? false
    }

    // MARK: Result

    func fill(_ forecast: inout Forecast, in world: World) {
        forecast.duration = lastChange - start
        forecast.lastMove = lastMove - start
        let ids = services.sorted()
        var outlooks: [Forecast.Outlook] = []
        for id in ids {
            guard let service = last.service(id) ?? first.service(id), var curve = curves[id] else {
                continue
            }
            curve.close(at: world.now)
            var outlook = Forecast.Outlook(
                service: id,
                name: service.name,
                before: curve.first,
                lowest: curve.lowest,
                after: curve.last,
                below: curve.below,
                update: updateState(of: id)
            )
            outlook.spec = last.service(id)?.spec
            outlook.isRolledBackBySwarm = service.isRolledBackBySwarm
            outlook.candidates = candidates(for: id, in: world)
            outlooks.append(outlook)
            forecast.replicas += replicas(
                of: id,
                at: world.now,
                goesOn: world.managersSummary.hasQuorum
            )
            forecast.tasks += last.tasks(of: id).map { Forecast.TaskEnd($0) }
        }
        forecast.services = outlooks.sorted { ($0.name, $0.service) < ($1.name, $1.service) }
        let order = Dictionary(
            uniqueKeysWithValues: forecast.services.map(\.service).enumerated().map { ($1, $0) }
        )
        forecast.replicas.sort {
            (order[$0.service] ?? 0, $0.slot) < (order[$1.service] ?? 0, $1.slot)
        }
        forecast.tasks.sort { $0.id < $1.id }
        forecast.nodes = nodes.changes(from: first, to: last)
        forecast.skipped = skipped.changes(in: world)
    }

    private func candidates(for id: ServiceID, in world: World) -> [NodeID] {
        guard let service = last.service(id),
            service.spec.task.container.mounts.contains(where: { $0.kind == .volume })
        else { return [] }
        return world.nodes(accepting: SwarmTask(nextOf: service, in: last))
    }

    private func updateState(of id: ServiceID) -> UpdateStatus.State? {
        guard let status = last.service(id)?.updateStatus else { return nil }
        let isInProgress = updating.contains(id)
        return isInProgress || status != first.service(id)?.updateStatus ? status.state : nil
    }

    private func replicas(
        of service: ServiceID,
        at end: Moment,
        goesOn: Bool
    ) -> [Forecast.Replica] {
        let slots = Set(first.shownSlots(of: service)).union(last.shownSlots(of: service))
        return slots.sorted().compactMap { slot in
            let before = first.tasks(of: service, shownIn: slot)
            let tasks = last.tasks(of: service, shownIn: slot)
            let (old, new) = (Self.desired(before), Self.desired(tasks))
            if let old, let new, old.id == new.id, old.state == new.state, old.nodeID == new.nodeID
            {
                return failure(beside: new, tasks, in: SlotKey(service: service, slotKey: slot))
            }
            guard let shown = new ?? old ?? tasks.last else { return nil }
            if old == nil, new == nil, tasks.last?.id == before.last?.id { return nil }
            return Forecast.Replica(
                service: service,
                slot: slot,
                name: name(of: shown),
                from: old.flatMap { $0.state == .running ? $0.nodeID : nil },
                to: new?.nodeID,
                outcome: outcome(
                    of: new,
                    tasks,
                    in: SlotKey(service: service, slotKey: slot),
                    at: end,
                    goesOn: goesOn
                ),
                after: new.flatMap { $0.state == .running ? $0.status.timestamp - start : nil }
            )
        }
    }

    /// Returns the failure to report for a slot whose old task keeps running because its
    /// replacement tasks failed.
    private func failure(
        beside task: SwarmTask,
        _ all: [SwarmTask],
        in slot: SlotKey
    ) -> Forecast.Replica? {
        guard failures[slot] != nil, let failed = all.last(where: \.hasEndedBadly) else {
            return nil
        }
        return Forecast.Replica(
            service: slot.service,
            slot: slot.slotKey,
            name: name(of: task),
            from: nil,
            to: nil,
            outcome: .failing(failed.status.error),
            after: nil
        )
    }

    private func slot(of task: SwarmTask) -> SlotKey {
        // If the service was removed during the forecast, only the initial store has its mode.
        let store = task.jobIteration != nil && last.service(task.serviceID) == nil ? first : last
        return SlotKey(service: task.serviceID, slotKey: store.shownSlot(of: task))
    }

    /// Returns the newest task of a slot that is meant to run.
    private static func desired(_ tasks: [SwarmTask]) -> SwarmTask? {
        tasks.last { $0.desiredState <= .complete && !$0.isDead } ?? nil
    }

    private func name(of task: SwarmTask) -> String {
        guard case .node(let node) = slot(of: task).slotKey else {
            return "\(task.serviceName).\(task.slot)"
        }
        let host = (last.node(node) ?? first.node(node))?.displayName ?? node.description
        return "\(task.serviceName) on \(host)"
    }

    private func outcome(
        of task: SwarmTask?,
        _ all: [SwarmTask],
        in slot: SlotKey,
        at end: Moment,
        goesOn: Bool
    ) -> Forecast.Replica.Outcome {
        if let failed = failures[slot], failed >= Self.failuresMaximum || task == nil {
            let errors = all.filter(\.hasEndedBadly)
            // A task that has not outlived its failed predecessors is assumed to fail like them.
            let ran = task.map { end - $0.status.timestamp } ?? .zero
            let isAlive = task?.state == .running && ran > (longestRuns[slot] ?? .zero) * 2
            if let error = errors.last?.status.error, !isAlive {
                let isJob = last.service(slot.service)?.spec.mode.isJob ?? false
                // A dead task that is still meant to run is only waiting for its restart.
                let isFinal = task == nil && all.last?.desiredState ?? .shutdown > .running
                return isFinal && !isJob ? .failed(error) : .failing(error)
            }
        }
        guard let task else { return all.last?.state == .complete ? .complete : .stopped }
        if task.state == .running { return .running }
        if goesOn, task.state == .new, end - task.meta.createdAt > .seconds(1) {
            return .unallocated
        }
        if goesOn, isTravelling(task) { return .underWay(task.state) }
        let message = task.status.error.isEmpty ? task.status.message : task.status.error
        return .waiting(message)
    }
}

extension SwarmTask {
    fileprivate var hasEndedBadly: Bool { state == .failed || state == .rejected }
}

/// The number of running replicas of a service over time.
private struct RunningCurve {
    private var points: [(moment: Moment, count: Int)]

    init(_ count: Int, at moment: Moment) { points = [(moment, count)] }

    var first: Int { points[0].count }
    var last: Int { points[points.count - 1].count }
    /// The lowest count that lasted longer than an instant.
    private(set) var lowest = 0
    /// The total time during which the count was below both its initial and its final value.
    private(set) var below = Duration.zero

    mutating func add(_ delta: Int, at moment: Moment) {
        let count = last + delta
        if points[points.count - 1].moment == moment, points.count > 1 {
            points[points.count - 1].count = count
        } else {
            points.append((moment, count))
        }
    }

    mutating func close(at end: Moment) {
        let floor = min(first, last)
        lowest = last
        var next = end
        for (moment, count) in points.reversed() {
            if next > moment {
                lowest = min(lowest, count)
                if count < floor { below += next - moment }
            }
            next = moment
        }
    }
}
