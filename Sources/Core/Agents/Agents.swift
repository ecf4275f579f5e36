package import Basics
package import SwarmModel
package import SwarmStore

/// Simulates the dispatcher, the agent on every node, and their containers.
///
/// Like the other controllers, this type receives store changes in `observe` and writes in `run`.
/// Agent-side work happens in ``timePassed(now:)``, even without a leader. Work that needs the
/// dispatcher waits for ``run(_:now:)``. Commands such as ``powerOff(_:now:)`` affect the agents
/// immediately and reach the store on the next `run`.
///
/// Random values depend only on the seed, the object and the purpose (see ``Chance``). Predictable
/// events are computed instead of simulated with timers, so healthy containers and idle nodes cost
/// nothing.
///
/// - Complexity: O(log n) per task step, and O(tasks on the node) per registration.
/// - Source: DIS-1 to DIS-38, AGT-1 to AGT-31, LIF-1 to LIF-22.
package struct Agents: Codable, Sendable {
    /// The available images and the behavior of their containers.
    package private(set) var catalog: ImageCatalog
    /// The wall-clock time of ``Moment/zero``, used for timestamps in log lines.
    package var epoch = WallTime(nanoseconds: 0)
    /// Whether every known image is already on every node, so that no pulls are needed.
    package var preloadsImages = false
    /// Whether container behavior comes from the simulation or from a real runtime.
    package internal(set) var replicas = ReplicaSource.simulation
    /// Whether the engine that runs the replicas is unreachable.
    package var isRuntimeSilent = false
    /// The injected errors with which nodes reject new tasks, the newest last.
    package var taskFaults: [TaskFault] = []
    let seed: UInt64

    var sessions = SlotTable<NodeSession>()
    var containers = SlotTable<Container>()
    var sessionCount: UInt32 = 0
    var deadlines = TimerQueue()
    /// Fired timers that need the dispatcher and the store, in firing order.
    var due: [DueTimer] = []
    /// The indexes in `containers` of the containers that have a queued status update.
    var outbox: [Int32] = []
    var isFlushDue = false
    var isDispatching = true
    var wakeCount: UInt32 = 0
    var epochCount: UInt32 = 0
    /// Whether any machine's clock has been skewed.
    ///
    /// This value is derived and not saved.
    var hasSkewedClocks = false
    /// The container commands that run in the simulated shell, with their output.
    var runs = SlotTable<ContainerCommandState>()
    /// The health check results of real replicas, and of simulated containers that were stopped as
    /// unhealthy.
    ///
    /// A record is kept as long as its task exists.
    var healthRecords: [TaskID: HealthRecord] = [:]
    /// The heartbeat period from the cluster spec, in nanoseconds (DIS-1).
    var heartbeatPeriod: Int64 = 5_000_000_000

    // The following lookup tables and caches are derived from the other properties and are not
    // saved.
    var sessionSlots = ObjectIndex()
    var containerSlots = ObjectIndex()
    var images = ImageTable()
    var newestRecipe: ContainerTemplate?
    /// The behavior of real containers in a forecast, and the templates that were derived from it.
    var observed = ObservedContainers()
    var observedRecipes: [ObjectIdentifier: ContainerTemplate] = [:]
    var runSlots = ObjectIndex()
    /// The indexes of containers whose commands are waiting for a response from the cluster, such
    /// as a DNS lookup.
    ///
    /// The cluster responds before it finishes processing its current input.
    var asked: [Int32] = []
    /// The earliest timestamp that new command output can get.
    ///
    /// Commands advance only on the 100 ms status ticks, so their output must not be dated before
    /// the current tick.
    var writingAt = Moment.zero
    /// Incremented whenever the desired containers of a real runtime (``DesiredContainerState``) may have
    /// changed.
    package internal(set) var orderEdition: UInt64 = 0

    package init(catalog: ImageCatalog, seed: UInt64) {
        self.catalog = catalog
        self.seed = seed
    }

    /// The next time that ``timePassed(now:)`` has a visible effect, rounded up to the 100 ms tick
    /// on which status updates are written.
    ///
    /// Work that falls between two ticks runs at the later tick but keeps its own timestamps.
    package var nextDeadline: Moment? { deadlines.next.map { Self.beat(notBefore: $0) } }

    /// The interval in nanoseconds between the ticks on which status updates are written (DIS-6).
    static let beatLength: Int64 = 100_000_000

    static func beat(notBefore moment: Moment) -> Moment {
        let beats = (moment.nanoseconds + beatLength - 1) / beatLength
        return Moment(nanoseconds: beats * beatLength)
    }

    /// Runs the agent-side work that is due by `now`.
    package mutating func timePassed(now: Moment) {
        writingAt = now
        while let (moment, wake) = deadlines.popDue(at: now) {
            switch wake {
            case .container(let slot, let count):
                guard containers[slot]?.wake == count else { continue }
                takeNextStep(slot, at: moment)
            default: due.append(DueTimer(moment: moment, wake: wake))
            }
        }
    }

    /// Runs the work that needs the dispatcher, unless the dispatcher is paused.
    package mutating func run(_ store: inout Store, now: Moment) {
        timePassed(now: now)
        while isDispatching, !due.isEmpty {
            let waiting = due
            due = []
            for item in waiting { dispatch(item, &store, now: now) }
            timePassed(now: now)
        }
    }

    private mutating func dispatch(_ item: DueTimer, _ store: inout Store, now: Moment) {
        switch item.wake {
        case .delivery(let session):
            // Deliveries are on time unless the dispatcher was paused.
            let isLate = now - item.moment > .nanoseconds(Self.beatLength)
            deliver(to: session, store, now: isLate ? now : item.moment)
        case .flush: flush(&store, now: now)
        case .registration(let session, let number):
            guard sessions[session]?.number == number else { return }
            register(session, &store, now: now)
        case .expiry(let session, let epoch):
            guard sessions[session]?.epoch == epoch else { return }
            expire(session, &store, now: now)
        case .orphaning(let session, let epoch):
            guard sessions[session]?.epoch == epoch else { return }
            orphanTasks(of: session, &store, now: now)
        case .container: return
        }
    }

    /// Handles a store change without writing to the store.
    package mutating func observe(_ change: StoreChange, now: Moment) {
        switch change {
        case .task(let before, let after): observeTask(before: before, after: after, now: now)
        case .node(let before, let after): observeNode(before: before, after: after, now: now)
        case .cluster(_, let after):
            let period = after.spec.heartbeatPeriod.nanoseconds
            heartbeatPeriod = period > 0 ? period : 5_000_000_000
        case .service, .network, .secret, .config, .volume: return
        }
    }

    // MARK: - Timers

    /// Sets a container's timer to `moment`, replacing any earlier timer.
    mutating func wake(_ slot: Int32, at moment: Moment) {
        wakeCount &+= 1
        containers[slot]?.wake = wakeCount
        deadlines.add(.container(slot: slot, wake: wakeCount), at: moment)
    }

    /// Cancels a container's pending timer.
    mutating func dismissWake(_ slot: Int32) {
        wakeCount &+= 1
        containers[slot]?.wake = wakeCount
    }
}

// MARK: - Lookup

extension Agents {
    /// The index of a node's session in `sessions`, or `nil` if the node has no session.
    func sessionSlot(of node: NodeID) -> Int32? {
        sessionSlots.position(of: node.digits) { sessions[Int32($0)]?.node == node }
            .map { Int32($0) }
    }

    /// The index of a task's container in `containers`, or `nil` if the task has no container.
    func containerSlot(of task: TaskID) -> Int32? {
        containerSlots.position(of: task.digits) { containers[Int32($0)]?.task == task }
            .map { Int32($0) }
    }
}

// MARK: - Persistence

extension Agents {
    private enum CodingKeys: String, CodingKey {
        case catalog, epoch, preloadsImages, seed, sessions, containers, sessionCount, deadlines
        case due, outbox, isFlushDue, isDispatching, wakeCount, epochCount, heartbeatPeriod, images
        case runs, replicas, isRuntimeSilent, healthRecords, taskFaults
    }

    /// An entry of `healthRecords`, which is stored as a sorted list to keep the bytes stable.
    private struct StoredHealth: Codable {
        let task: TaskID
        let record: HealthRecord
    }

    package init(from decoder: any Decoder) throws {
        let fields = try decoder.container(keyedBy: CodingKeys.self)
        catalog = try fields.decode(ImageCatalog.self, forKey: .catalog)
        epoch = try fields.decode(WallTime.self, forKey: .epoch)
        preloadsImages = try fields.decode(Bool.self, forKey: .preloadsImages)
        seed = try fields.decode(UInt64.self, forKey: .seed)
        sessions = try fields.decode(SlotTable<NodeSession>.self, forKey: .sessions)
        containers = try fields.decode(SlotTable<Container>.self, forKey: .containers)
        sessionCount = try fields.decode(UInt32.self, forKey: .sessionCount)
        deadlines = try fields.decode(TimerQueue.self, forKey: .deadlines)
        due = try fields.decode([DueTimer].self, forKey: .due)
        outbox = try fields.decode([Int32].self, forKey: .outbox)
        isFlushDue = try fields.decode(Bool.self, forKey: .isFlushDue)
        isDispatching = try fields.decode(Bool.self, forKey: .isDispatching)
        wakeCount = try fields.decode(UInt32.self, forKey: .wakeCount)
        epochCount = try fields.decode(UInt32.self, forKey: .epochCount)
        heartbeatPeriod = try fields.decode(Int64.self, forKey: .heartbeatPeriod)
        images = try fields.decode(ImageTable.self, forKey: .images)
        runs =
            try fields.decodeIfPresent(SlotTable<ContainerCommandState>.self, forKey: .runs) ?? runs
        replicas = try fields.decodeIfPresent(ReplicaSource.self, forKey: .replicas) ?? replicas
        isRuntimeSilent = try fields.decodeIfPresent(Bool.self, forKey: .isRuntimeSilent) ?? false
        taskFaults = try fields.decodeIfPresent([TaskFault].self, forKey: .taskFaults) ?? []
        for entry in try fields.decodeIfPresent([StoredHealth].self, forKey: .healthRecords) ?? [] {
            healthRecords[entry.task] = entry.record
        }
        for slot in 0..<Int32(runs.slotEnd) {
            if let task = runs[slot]?.task { runSlots.add(task.digits, at: Int(slot)) }
        }
        for slot in 0..<Int32(sessions.slotEnd) {
            if let node = sessions[slot]?.node { sessionSlots.add(node.digits, at: Int(slot)) }
            if sessions[slot]?.clockOffset != nil { hasSkewedClocks = true }
        }
        for slot in 0..<Int32(containers.slotEnd) {
            if let task = containers[slot]?.task { containerSlots.add(task.digits, at: Int(slot)) }
            guard let run = containers[slot]?.run.flatMap({ runs[$0] }) else { continue }
            if run.question != nil || run.probe?.question != nil { asked.append(slot) }
        }
    }

    package func encode(to encoder: any Encoder) throws {
        var fields = encoder.container(keyedBy: CodingKeys.self)
        try fields.encode(catalog, forKey: .catalog)
        try fields.encode(epoch, forKey: .epoch)
        try fields.encode(preloadsImages, forKey: .preloadsImages)
        try fields.encode(seed, forKey: .seed)
        try fields.encode(sessions, forKey: .sessions)
        try fields.encode(containers, forKey: .containers)
        try fields.encode(sessionCount, forKey: .sessionCount)
        try fields.encode(deadlines, forKey: .deadlines)
        try fields.encode(due, forKey: .due)
        try fields.encode(outbox, forKey: .outbox)
        try fields.encode(isFlushDue, forKey: .isFlushDue)
        try fields.encode(isDispatching, forKey: .isDispatching)
        try fields.encode(wakeCount, forKey: .wakeCount)
        try fields.encode(epochCount, forKey: .epochCount)
        try fields.encode(heartbeatPeriod, forKey: .heartbeatPeriod)
        try fields.encode(images, forKey: .images)
        if runs.slotEnd > 0 { try fields.encode(runs, forKey: .runs) }
        if replicas != .simulation { try fields.encode(replicas, forKey: .replicas) }
        if isRuntimeSilent { try fields.encode(true, forKey: .isRuntimeSilent) }
        if !taskFaults.isEmpty { try fields.encode(taskFaults, forKey: .taskFaults) }
        if !healthRecords.isEmpty {
            let entries = healthRecords.sorted { $0.key < $1.key }.map(StoredHealth.init)
            try fields.encode(entries, forKey: .healthRecords)
        }
    }
}
