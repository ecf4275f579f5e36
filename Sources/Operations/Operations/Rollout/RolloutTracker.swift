package import Basics
import HashTreeCollections
package import SwarmModel
package import SwarmStore

/// Tracks one update or rollback of a service per slot, and keeps the result afterward.
///
/// The tracker is updated incrementally, so its cost is proportional to the changes. It can also be
/// created from a service and its tasks for a rollout that is already in progress.
package struct RolloutTracker: Sendable {
    package enum Kind: Hashable, Sendable {
        case update, manualRollback, automaticRollback
    }

    /// The failed update that triggered an automatic rollback.
    package struct Failure: Hashable, Sendable {
        package let image: String
        package let message: String
        package let failures: Int
    }

    package private(set) var service: Service
    package private(set) var kind: Kind
    /// The time at which Swarm last started or restarted this update.
    ///
    /// Each start resets the failure count (UPD-67).
    package private(set) var startedAt: Moment?
    /// The time at which Swarm first started this update.
    package private(set) var beganAt: Moment?
    /// The image before the rollout, if known.
    package private(set) var oldImage: String?
    /// The progress of each slot.
    ///
    /// A persistent tree is cheap to copy, and the history keeps a copy of the tracker for each
    /// moment.
    private var slots: TreeDictionary<TaskSlot, SlotProgress> = [:]
    /// All slots, sorted.
    package private(set) var slotKeys: [TaskSlot] = []
    package private(set) var stages: [Int] = Array(
        repeating: 0,
        count: SlotProgress.Stage.allCases.count
    )
    /// The number of slots whose old task is still running.
    package private(set) var runningOld = 0
    /// The tasks of this rollout that failed early.
    ///
    /// Only the first per slot counts (UPD-32).
    package private(set) var failures: Set<TaskID> = []
    /// The time at which the latest new task started running.
    package private(set) var lastRunning: Moment?
    /// The time from creation to running for each finished slot.
    package private(set) var spans: [Duration] = []
    package private(set) var failed: Failure?
    /// Tasks with an older spec that need no replacement, because only the constraints changed and
    /// their nodes satisfy them.
    private var spared: Set<TaskID> = []
    /// The number of slots that were already up to date when the rollout began.
    private var keptCount = 0
    private var downNodes: Set<NodeID> = []
    /// New tasks whose desired state changed to shutdown before they ran.
    private var unstarted: [TaskID: TaskSummary] = [:]

    /// Whether tasks are polled, so that intermediate states can be missed.
    package let isSampled: Bool

    /// Node names, used to sort the slots of a global service.
    private let nodeNames: [NodeID: SafeText]

    package init(
        service: Service,
        tasks: [SwarmTask],
        nodeNames: [NodeID: SafeText] = [:],
        isSampled: Bool = false,
        after failed: Failure? = nil,
        in store: Store? = nil
    ) {
        self.service = service
        self.isSampled = isSampled
        self.nodeNames = nodeNames
        self.failed = failed
        kind = Self.kind(of: service)
        startedAt = service.updateStatus?.startedAt
        beganAt = startedAt
        oldImage = Self.oldImage(of: service, tasks)
        let slotKeys = Self.slotKeys(of: service, tasks, in: store)
        spared = Self.spared(tasks, by: service) { store?.node($0) }
        downNodes = store?.downNodes ?? []
        for task in tasks {
            noteUnstarted(task)
            if slotKeys.contains(task.slotKey) { assignSlot(task) }
        }
        keptCount = slots.values.count { slot in
            slot.stage == .up && (beganAt == nil || slot.new.map(isKept) == true)
        }
        sortSlots()
        if isOver { keepWhatIsLeft() }
    }

    /// Creates a tracker for the rollout of a service in a store.
    package init(
        service: Service,
        in store: Store,
        nodeNames: [NodeID: SafeText] = [:],
        isSampled: Bool,
        after failed: Failure? = nil
    ) {
        self.init(
            service: service,
            tasks: store.tasks(of: service.id),
            nodeNames: nodeNames,
            isSampled: isSampled,
            after: failed,
            in: store
        )
    }

    /// Returns the image before the rollout.
    ///
    /// A pause or a scale overwrites the previous spec, so the image of the tasks being replaced is
    /// preferred.
    private static func oldImage(of service: Service, _ tasks: [SwarmTask]) -> String? {
        let previous = service.previousSpec?.task
        guard previous?.runsSameContainers(as: service.spec.task) == true else {
            return previous?.container.image
        }
        let old = tasks.first {
            $0.isDesired && !$0.spec.value.runsSameContainers(as: service.spec.task)
        }
        return old?.image ?? previous?.container.image
    }

    /// Returns the tasks that need no replacement.
    ///
    /// The updater decides this once, at its start (UPD-4).
    private static func spared(
        _ tasks: [SwarmTask],
        by service: Service,
        _ node: (NodeID) -> Node?
    ) -> Set<TaskID> {
        var dirtiness = TaskDirtiness(service: service)
        let staying = tasks.filter { task in
            task.isLive && task.desiredState <= .running && task.spec != service.taskSpec
                && !dirtiness.isDirty(task, on: task.nodeID.flatMap(node))
                && !service.wantsOtherEndpoint(than: task)
        }
        return Set(staying.map(\.id))
    }

    /// After the update completes, old tasks that are still running did not need a replacement.
    private mutating func keepWhatIsLeft() {
        for (slotKey, slot) in slots where slot.new == nil && slot.old?.state == .running {
            keep(SlotProgress(slot: slotKey, new: slot.old))
        }
    }

    /// Returns the service's current slots, excluding removed slots that have only task history.
    private static func slotKeys(
        of service: Service,
        _ tasks: [SwarmTask],
        in store: Store?
    ) -> Set<TaskSlot> {
        let desired = Set(tasks.filter { $0.desiredState <= .complete }.map(\.slotKey))
        if let replicas = service.spec.mode.replicas, desired.count >= replicas { return desired }
        // Also include slots whose task exited and is not restarted because of the restart policy.
        let ended = tasks.filter { $0.desiredState == .shutdown && $0.state != .shutdown }
        return desired.union(
            ended.map(\.slotKey).filter { store?.isGivenUp($0, by: service) != true }
        )
    }

    private static func kind(of service: Service) -> Kind {
        if service.spec.marker?.kind == .rollback { return .manualRollback }
        // Removing the marker of a complete rollback clears Swarm's status.
        if service.updateStatus == nil, let previous = service.previousSpec,
            previous.marker?.kind == .rollback,
            previous.withoutMarker == service.spec
        {
            return .manualRollback
        }
        guard let status = service.updateStatus, status.state.isRollback else { return .update }
        // While in progress, a manual rollback (UPD-60) is identified by the engine's message.
        // Afterward, it is identified by still having a previous spec.
        let isManual =
            status.state.isActive
            ? status.message.hasPrefix("manually") : service.previousSpec != nil
        return isManual ? .manualRollback : .automaticRollback
    }

    package var state: UpdateStatus.State? { service.updateStatus?.state }
    package var isOver: Bool { state == .completed || state == .rollbackCompleted }
    package func count(_ stage: SlotProgress.Stage) -> Int { stages[stage.rawValue] }
    /// Whether the rollout is stalled: the next tasks cannot start, and no other slots are started.
    package var isBlocked: Bool {
        guard state?.isActive == true, count(.working) == 0, count(.up) < count else {
            return false
        }
        let waitedFor = count(.blocked) + stranded.count
        let width = config.parallelism == 0 ? count : Int(clamping: config.parallelism)
        return waitedFor > 0 && (waitedFor >= width || count(.untouched) == 0)
    }
    /// Tasks that will neither run nor fail, so the updater waits for them forever (UPD-25).
    package var stranded: [TaskSummary] {
        guard let startedAt else { return [] }
        return unstarted.values.map(located)
            .filter { $0.createdAt >= startedAt && $0.node != nil && $0.isStranded }
            .sorted { $0.id < $1.id }
    }
    package func name(of node: NodeID) -> String { nodeNames[node]?.string ?? node.short }
    package var count: Int { slots.count }
    /// The number of slots that need an update, which determines the batches and the failure ratio.
    package var dirtyCount: Int { max(0, count - keptCount) }
    package func slot(at slotKey: TaskSlot) -> SlotProgress? { slots[slotKey] }

    /// Applies a change to the service object.
    package mutating func record(_ next: Service) {
        let old = service.updateStatus
        service = next
        guard let status = next.updateStatus, let started = status.startedAt else { return }
        if started != startedAt, status.state.isActive {
            startedAt = started
            beganAt = beganAt ?? started
            failures = []
        }
        if old?.state != status.state, status.state == .rollbackStarted {
            kind = Self.kind(of: next)
        }
        if old?.state != status.state, isOver { keepWhatIsLeft() }
    }

    /// Applies a change to one of the service's tasks.
    package mutating func record(_ task: SwarmTask) {
        noteUnstarted(task)
        if task.desiredState == .remove {
            let newest = slots[task.slotKey].flatMap { $0.new ?? $0.old }
            if newest?.id == task.id { leave(task.slotKey) }
            return
        }

        // A task of a removed slot may still be stopping.
        guard slots[task.slotKey] != nil || task.desiredState <= .complete else { return }
        let count = slots.count
        assignSlot(task)
        if slots.count != count { sortSlots() }
    }

    /// Updates the set of down nodes.
    ///
    /// The cost is proportional to the number of slots.
    package mutating func record(downNodes nodes: Set<NodeID>) {
        guard nodes != downNodes else { return }
        downNodes = nodes
        for slot in slots.values { keep(slot) }
    }

    /// Handles the deletion of a task, whose final state may have been missed.
    package mutating func forget(_ task: SwarmTask) {
        unstarted[task.id] = nil
        guard var slot = slots[task.slotKey] else { return }
        // An active task is deleted only together with its slot.
        if slot.new?.id == task.id, slot.new?.isDead == false { return leave(task.slotKey) }
        guard slot.old?.id == task.id, slot.old?.isDead == false else { return }
        slot.old?.state = .shutdown
        keep(slot)
    }

    private mutating func noteUnstarted(_ task: SwarmTask) {
        let isOne =
            task.state < .running && task.desiredState > .running
            && Self.isClean(task, for: service)
        if isOne {
            unstarted[task.id] = TaskSummary(task)
        } else if !unstarted.isEmpty {
            unstarted[task.id] = nil
        }
    }

    /// Removes a slot that the service no longer has, even after the rollout has ended.
    package mutating func leave(_ slotKey: TaskSlot) {
        guard let slot = slots.removeValue(forKey: slotKey) else { return }
        stages[slot.stage.rawValue] -= 1
        if slot.runsOld { runningOld -= 1 }
        sortSlots()
    }

    /// Whether a task matches the service's current spec (UPD-1, UPD-4).
    package static func isClean(_ task: SwarmTask, for service: Service) -> Bool {
        if let version = task.specVersion, version == service.specVersion { return true }
        return task.spec == service.taskSpec && !service.wantsOtherEndpoint(than: task)
    }

    /// Whether the rollout keeps a task, or has created it.
    package func isUpToDate(_ task: SwarmTask) -> Bool {
        spared.contains(task.id) || Self.isClean(task, for: service)
    }

    private mutating func assignSlot(_ task: SwarmTask) {
        let slotKey = task.slotKey
        var slot = slots[slotKey] ?? SlotProgress(slot: slotKey)
        if isNew(task, in: slot) {
            takeNew(task, into: &slot)
        } else if slot.old.map({ Self.replacesOld($0, with: task) }) ?? true {
            slot.old = TaskSummary(task)
        }
        keep(slot)
    }

    private func located(_ task: TaskSummary) -> TaskSummary {
        var task = task
        task.isCutOff = task.node.map(downNodes.contains) ?? false
        return task
    }

    private mutating func keep(_ slot: SlotProgress) {
        var slot = slot
        slot.old = slot.old.map(located)
        slot.new = slot.new.map(located)
        let before = slots.updateValue(slot, forKey: slot.slot)
        if let before { stages[before.stage.rawValue] -= 1 }
        stages[slot.stage.rawValue] += 1
        runningOld += (slot.runsOld ? 1 : 0) - (before?.runsOld == true ? 1 : 0)
    }

    /// Whether a task is the up-to-date task of its slot.
    ///
    /// After a rollback, the tasks that the failed update stopped match the spec again, but they
    /// must not count as new.
    private func isNew(_ task: SwarmTask, in slot: SlotProgress) -> Bool {
        guard isUpToDate(task) else { return false }
        if slot.new?.id == task.id || (task.isLive && task.desiredState <= .running) { return true }
        return beganAt.map { task.milestones.created >= $0 } ?? false
    }

    private mutating func takeNew(_ task: SwarmTask, into slot: inout SlotProgress) {
        let known = slot.new
        let glimpse = TaskSummary(task)
        // A task that replaces another after the rollout is not one of its attempts.
        let isLater =
            isOver && service.updateStatus?.completedAt.map { task.meta.createdAt > $0 } == true
        if glimpse.hasFailed, !isKept(glimpse), !isLater { slot.countFailure(of: glimpse) }
        if let known, known.id != task.id, !Self.supersedes(task, known) { return }
        if isLater {
            slot.new = glimpse
            return
        }
        // A rollback also finds the tasks that ran its spec before the update.
        if known?.id != task.id, task.isDesired || !isKept(glimpse) { slot.attempts += 1 }
        let wasRunning = known?.id == task.id && known?.milestones.running != nil
        slot.new = glimpse
        noteFailure(of: task, attempts: slot.attempts)
        guard !wasRunning, !isKept(glimpse), let running = task.milestones.running else { return }
        lastRunning = max(lastRunning ?? running, running)
        spans.append(running - task.milestones.created)
    }

    /// A start-first update can leave two old tasks, and only the running one matters.
    private static func replacesOld(_ known: TaskSummary, with task: SwarmTask) -> Bool {
        if known.id == task.id { return true }
        let isKnownServing = known.state == .running && known.desired <= .running
        return task.isServing == isKnownServing ? supersedes(task, known) : task.isServing
    }

    /// Whether a task supersedes another old or new task of its slot.
    ///
    /// A task that should keep running wins, and otherwise the newer task wins.
    private static func supersedes(_ task: SwarmTask, _ known: TaskSummary) -> Bool {
        let mayStay = task.desiredState <= .running
        guard mayStay == (known.desired <= .running) else { return mayStay }
        return task.meta.createdAt >= known.createdAt
    }

    /// Whether an up-to-date task predates the rollout and never needed a replacement.
    package func isKept(_ task: TaskSummary) -> Bool {
        beganAt.map { task.milestones.created < $0 } ?? false
    }

    /// Records a task that ended before it ran or within the monitor period (UPD-31).
    private mutating func noteFailure(of task: SwarmTask, attempts: Int) {
        guard task.isDead, attempts == 1, task.desiredState <= .running || task.state >= .failed,
            let startedAt, task.milestones.created >= startedAt
        else { return }
        let ended = task.milestones.ended ?? task.status.timestamp
        if let running = task.milestones.running, ended - running > config.effectiveMonitor {
            return
        }
        failures.insert(task.id)
    }

    private mutating func sortSlots() {
        slotKeys = slots.keys.sorted { one, other in
            guard case .node(let left) = one, case .node(let right) = other,
                let name = nodeNames[left]?.string, let otherName = nodeNames[right]?.string,
                name != otherName
            else { return one < other }
            return NaturalOrder.isLess(name, otherName)
        }
    }

    /// The update or rollback config that applies to the rollout (UPD-16).
    package var config: UpdateConfig {
        let isUpdate = kind == .update || state?.isRollback == false
        let desired = isUpdate ? service.spec.update : service.spec.rollback
        return desired ?? .standard
    }

    /// Summarizes this update for the automatic rollback that ends it.
    package func asFailure(message: String) -> Failure {
        Failure(
            image: service.spec.task.container.image,
            message: message,
            failures: failures.count
        )
    }
}

extension Store {
    /// The IDs of the nodes that are down, found by scanning all nodes.
    package var downNodes: Set<NodeID> { Set(nodes { $0.status.state == .down }.map(\.id)) }
}
