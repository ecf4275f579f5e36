package import Basics
import HashTreeCollections
package import SwarmModel
package import SwarmStore

/// Follows one update or rollback of a service, slot by slot, and keeps it when it is over.
///
/// It is fed with differences, so that it costs what changes; it can also be made from a service
/// and its tasks at any time, for a rollout that began before.
package struct RolloutTracker: Sendable {
    package enum Kind: Hashable, Sendable {
        case update, manualRollback, automaticRollback
    }

    /// The update that an automatic rollback put an end to.
    package struct Failure: Hashable, Sendable {
        package let image: String
        package let message: String
        package let failures: Int
    }

    package private(set) var service: Service
    package private(set) var kind: Kind
    /// When the updater was started last; another start counts failures anew (UPD-67).
    package private(set) var startedAt: Moment?
    /// When it was started first.
    private var beganAt: Moment?
    /// What was there before, as far as it is known.
    package private(set) var oldImage: String?
    /// A tree, since the past keeps what the tracker was like from moment to moment.
    private var slots: TreeDictionary<TaskSlot, SlotProgress> = [:]
    /// All places in order.
    package private(set) var places: [TaskSlot] = []
    package private(set) var stages: [Int] = Array(
        repeating: 0,
        count: SlotProgress.Stage.allCases.count
    )
    /// Tasks of this rollout that ended too early, each slot's first one only (UPD-32).
    package private(set) var failures: Set<TaskID> = []
    /// When the last new task came up.
    package private(set) var lastRunning: Moment?
    /// How long finished slots took from creation to running.
    package private(set) var spans: [Duration] = []
    package private(set) var failed: Failure?
    /// Tasks of another spec that may stay all the same: only constraints differ, which they meet.
    private var spared: Set<TaskID> = []
    /// Places that had nothing to replace when it began.
    private var keptCount = 0
    private var downNodes: Set<NodeID> = []
    /// New tasks that were given up on their nodes before they ran.
    private var unstarted: [TaskID: TaskSummary] = [:]

    /// Whether tasks are looked at now and then, so that a state may pass unseen.
    package let isSampled: Bool

    /// What nodes are called, for the order of a global service's places.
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
        let places = Self.places(of: service, tasks, in: store)
        spared = Self.spared(tasks, by: service) { store?.node($0) }
        downNodes = store?.downNodes ?? []
        for task in tasks {
            noteUnstarted(task)
            if places.contains(task.place) { place(task) }
        }
        keptCount = slots.values.count { slot in
            slot.stage == .up && (beganAt == nil || slot.new.map(isKept) == true)
        }
        sortPlaces()
        if isOver { keepWhatIsLeft() }
    }

    /// Follows the rollout of a service in a store.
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

    /// A pause or a scale overwrites the previous spec, so the tasks being replaced come first.
    private static func oldImage(of service: Service, _ tasks: [SwarmTask]) -> String? {
        let previous = service.previousSpec?.task
        guard previous?.runsSame(as: service.spec.task) == true else {
            return previous?.container.image
        }
        let old = tasks.first { $0.isWanted && !$0.spec.value.runsSame(as: service.spec.task) }
        return old?.image ?? previous?.container.image
    }

    /// The updater asks once, when it begins (UPD-4).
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

    /// Swarm is through, so that what it has left running had nothing to be replaced for.
    private mutating func keepWhatIsLeft() {
        for (place, slot) in slots where slot.new == nil && slot.old?.state == .running {
            keep(SlotProgress(place: place, new: slot.old))
        }
    }

    /// The places that the service has: of one that was given up, only history is left.
    private static func places(
        of service: Service,
        _ tasks: [SwarmTask],
        in store: Store?
    ) -> Set<TaskSlot> {
        let wanted = Set(tasks.filter { $0.desiredState <= .complete }.map(\.place))
        if let replicas = service.spec.mode.replicas, wanted.count >= replicas { return wanted }
        // The others have ended by themselves, and the restart policy leaves them so.
        let ended = tasks.filter { $0.desiredState == .shutdown && $0.state != .shutdown }
        return wanted.union(ended.map(\.place).filter { store?.isGivenUp($0, by: service) != true })
    }

    private static func kind(of service: Service) -> Kind {
        if service.spec.marker?.kind == .rollback { return .manualRollback }
        guard let status = service.updateStatus, status.state.isRollback else { return .update }
        // The engine's own words tell a rollback that was asked for (UPD-60) while it is under way;
        // after that, that it has kept the spec that it came from.
        let isManual =
            status.state.isActive
            ? status.message.hasPrefix("manually") : service.previousSpec != nil
        return isManual ? .manualRollback : .automaticRollback
    }

    package var state: UpdateStatus.State? { service.updateStatus?.state }
    package var isOver: Bool { state == .completed || state == .rollbackCompleted }
    package func count(_ stage: SlotProgress.Stage) -> Int { stages[stage.rawValue] }
    /// Whether it stands: the tasks that are next cannot come to run, and no others are begun.
    package var isBlocked: Bool {
        guard state?.isActive == true, count(.working) == 0, count(.up) < count else {
            return false
        }
        let waitedFor = count(.blocked) + stranded.count
        let width = config.parallelism == 0 ? count : Int(clamping: config.parallelism)
        return waitedFor > 0 && (waitedFor >= width || count(.untouched) == 0)
    }
    /// Tasks that the updater waits for without end: they will neither run nor fail (UPD-25).
    package var stranded: [TaskSummary] {
        guard let startedAt else { return [] }
        return unstarted.values.map(located)
            .filter { $0.createdAt >= startedAt && $0.node != nil && $0.isStranded }
            .sorted { $0.id < $1.id }
    }
    package func name(of node: NodeID) -> String { nodeNames[node]?.string ?? node.short }
    /// How many places there are.
    package var count: Int { slots.count }
    /// How many of them the updater has to see to: batches and the ratio of failures go by these.
    package var dirtyCount: Int { max(0, count - keptCount) }
    package func slot(at place: TaskSlot) -> SlotProgress? { slots[place] }

    /// Takes over what changed in the service's own object.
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

    /// Takes over what changed in one of the service's tasks.
    package mutating func record(_ task: SwarmTask) {
        noteUnstarted(task)
        if task.desiredState == .remove {
            let newest = slots[task.place].flatMap { $0.new ?? $0.old }
            if newest?.id == task.id { leave(task.place) }
            return
        }
        // What was on its way at the end is followed until it runs.
        if isOver, slots[task.place].map({ $0.stage == .up }) ?? true { return }
        // What is left of a place that was given up may still be stopping.
        guard slots[task.place] != nil || task.desiredState <= .complete else { return }
        let count = slots.count
        place(task)
        if slots.count != count { sortPlaces() }
    }

    /// Takes over which nodes are down; O(places).
    package mutating func record(downNodes nodes: Set<NodeID>) {
        guard nodes != downNodes else { return }
        downNodes = nodes
        for slot in slots.values { keep(slot) }
    }

    /// Takes in that the swarm has forgotten a task, whose end may have passed unseen.
    package mutating func forget(_ task: SwarmTask) {
        unstarted[task.id] = nil
        guard var slot = slots[task.place] else { return }
        // A task that lives goes only with its place.
        if slot.new?.id == task.id, slot.new?.isDead == false { return leave(task.place) }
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

    /// Forgets a place that the service has no more, also when the rollout is over.
    package mutating func leave(_ place: TaskSlot) {
        guard let slot = slots.removeValue(forKey: place) else { return }
        stages[slot.stage.rawValue] -= 1
        sortPlaces()
    }

    /// Whether a task is as the service's spec wants it (UPD-1, UPD-4).
    package static func isClean(_ task: SwarmTask, for service: Service) -> Bool {
        if let version = task.specVersion, version == service.specVersion { return true }
        return task.spec == service.taskSpec && !service.wantsOtherEndpoint(than: task)
    }

    private mutating func place(_ task: SwarmTask) {
        let place = task.place
        var slot = slots[place] ?? SlotProgress(place: place)
        if isNew(task, in: slot) {
            takeNew(task, into: &slot)
        } else if task.meta.createdAt >= slot.old?.createdAt ?? .zero || slot.old?.id == task.id {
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
        (slot.old, slot.new) = (slot.old.map(located), slot.new.map(located))
        let before = slots.updateValue(slot, forKey: slot.place)
        if let before { stages[before.stage.rawValue] -= 1 }
        stages[slot.stage.rawValue] += 1
    }

    /// Whether a task is what the rollout wants in its place.
    ///
    /// After a rollback the tasks that the failed update has stopped are clean again, and yet
    /// they are the past.
    private func isNew(_ task: SwarmTask, in slot: SlotProgress) -> Bool {
        guard spared.contains(task.id) || Self.isClean(task, for: service) else { return false }
        if slot.new?.id == task.id || task.isLive && task.desiredState <= .running { return true }
        return beganAt.map { task.milestones.created >= $0 } ?? false
    }

    private mutating func takeNew(_ task: SwarmTask, into slot: inout SlotProgress) {
        let known = slot.new
        if let known, known.id != task.id, !Self.supersedes(task, known) { return }
        if known?.id != task.id { slot.attempts += 1 }
        let wasRunning = known?.id == task.id && known?.milestones.running != nil
        let glimpse = TaskSummary(task)
        slot.new = glimpse
        noteFailure(of: task, attempts: slot.attempts)
        guard !wasRunning, !isKept(glimpse), let running = task.milestones.running else { return }
        lastRunning = max(lastRunning ?? running, running)
        spans.append(running - task.milestones.created)
    }

    /// Whether a clean task takes the place of another one: of two, one that may stay, else the newer one.
    private static func supersedes(_ task: SwarmTask, _ known: TaskSummary) -> Bool {
        let mayStay = task.desiredState <= .running
        guard mayStay == (known.desired <= .running) else { return mayStay }
        return task.meta.createdAt >= known.createdAt
    }

    /// Whether a clean task was there before the rollout began, and never had to go.
    package func isKept(_ task: TaskSummary) -> Bool {
        beganAt.map { task.milestones.created < $0 } ?? false
    }

    /// UPD-31: ended before it ran, or within the monitor period after.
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

    private mutating func sortPlaces() {
        places = slots.keys.sorted { one, other in
            guard case .node(let left) = one, case .node(let right) = other,
                let name = nodeNames[left]?.string, let otherName = nodeNames[right]?.string,
                name != otherName
            else { return one < other }
            return NaturalOrder.isLess(name, otherName)
        }
    }

    /// The configuration that the rollout goes by (UPD-16).
    package var config: UpdateConfig {
        let isUpdate = kind == .update || state?.isRollback == false
        let wanted = isUpdate ? service.spec.update : service.spec.rollback
        return wanted ?? .standard
    }

    /// What an automatic rollback needs to know of the update that it ends.
    package func asFailure(message: String) -> Failure {
        Failure(
            image: service.spec.task.container.image,
            message: message,
            failures: failures.count
        )
    }
}

extension Store {
    /// O(nodes).
    package var downNodes: Set<NodeID> { Set(nodes { $0.status.state == .down }.map(\.id)) }
}
