import Agents
package import Basics
package import ClusterSession
package import SwarmModel
import SwarmStore
import SwarmWorld

/// Runs a cluster in this process, as the sole owner of its simulation state (`World`).
///
/// Converts this computer's time (host time) to the simulated cluster's time, writes every accepted
/// command to the journal before responding, and publishes snapshots. The host sleeps between
/// deadlines, so an idle cluster uses no CPU.
package actor ClusterHost {
    /// The minimum interval between two passes over due work.
    ///
    /// Deadlines within the interval are batched.
    private static let shortestRest = Duration.milliseconds(8)
    /// How far a paused clock may advance to get a command's response.
    private static let agreementTime = Duration.seconds(1)
    /// How long the simulation may process due work before it yields to other callers.
    private static let workLimit = Duration.milliseconds(20)

    package nonisolated let identity: ClusterIdentity
    package nonisolated let isNew: Bool
    /// The problems found while opening the cluster, shown to the user.
    package nonisolated let notes: [String]
    /// Whether the replicas are real processes or containers instead of being simulated.
    package nonisolated let hasRealReplicas: Bool

    nonisolated let origin: CopyOrigin?

    let clock: any HostClock
    var keeper: JournalCheckpointer
    private(set) var world: World
    private(set) var virtualClock: VirtualClock
    var secrets: SecretSealing
    private var sequence: UInt64
    private var pending: [RequestID: CheckedContinuation<Response, Never>] = [:]
    var publisher = Publisher()
    var readers = LogReaders()
    /// The callers that are waiting for the clock to change.
    var sleepers = LogReaders()
    /// The standalone containers and events of the simulated machines' engines, which are not part
    /// of the swarm.
    nonisolated let stateCache = EngineStateCache()
    nonisolated let engines: EngineHosts
    var topologyReading = TopologyCache()
    /// Runs the replicas in a cluster with real replicas.
    private(set) var replicas: ReplicaHost?
    /// The latest version of the replicas' desired state that may have been sent to the runtime.
    private var markedOrders: UInt64 = 0
    /// The storage failure that observers were last notified of.
    private var shownFailure: HostingError?
    private var history: WorldHistory
    /// Incremented whenever the cluster is rewound.
    private(set) var era: UInt64 = 0
    private var alarm: Alarm?
    private var lastLook: Duration
    /// The host time until which no work is due, or `nil` if unknown.
    private var restsUntil: Duration?
    package private(set) var isClosed = false

    typealias Response = Result<CommandOutcome, EngineError>

    private struct Alarm {
        let time: Duration
        let task: Task<Void, Never>
    }

    /// Opens the cluster stored in a directory, or creates one there.
    ///
    /// - Throws: ``HostingError`` with a message for the user. Nothing is changed in that case.
    package static func open(
        _ configuration: HostConfiguration,
        clock: any HostClock = SystemHostClock()
    ) async throws(HostingError) -> ClusterHost {
        let begun = clock.now
        let opened = try Opened(configuration, epoch: clock.wallTime)
        let host = ClusterHost(opened, configuration, clock, begun: begun)
        await host.rearm()
        await host.engines.comeUp(EngineContext(host))
        return host
    }

    private init(
        _ opened: Opened,
        _ configuration: HostConfiguration,
        _ clock: any HostClock,
        begun: Duration
    ) {
        let recovery = opened.recovery
        identity = recovery.identity
        isNew = recovery.isNew
        notes = recovery.notes
        hasRealReplicas = recovery.world.agents.replicas == .runtime
        origin = configuration.copy?.origin
        self.clock = clock
        world = recovery.world
        sequence = recovery.sequence
        lastLook = clock.now
        history = WorldHistory(recovery.world, sequence: recovery.sequence, at: clock.now)
        virtualClock = VirtualClock(
            showing: recovery.world.now,
            // Start a new cluster's clock at its epoch. Otherwise it would lag behind real time by
            // the time taken to open it.
            at: recovery.isNew ? begun : clock.now,
            state: configuration.clock
        )
        secrets = SecretSealing(location: opened.keyLocation)
        keeper = JournalCheckpointer(opened, at: clock.now)
        engines = EngineHosts(configuration.engineFiles, stateCache)
    }

    deinit { alarm?.task.cancel() }

    package var now: Moment { max(world.now, virtualClock.moment(at: clock.now)) }

    /// The number of callers waiting for a response.
    package var waitingCount: Int { pending.count }

    // MARK: - Commands

    /// Runs a command and returns when the cluster has committed it.
    ///
    /// A rejected command has no effect. A command waits while the managers have no leader.
    /// Canceling the calling task ends the wait but does not cancel the command.
    ///
    /// - Parameters:
    ///   - command: the command to run.
    ///   - node: the node whose engine receives the command. `nil` selects an available manager.
    /// - Returns: the command's outcome.
    /// - Throws: the engine's error if the command is rejected.
    package func perform(
        _ command: ClusterCommand,
        via node: NodeID? = nil
    ) async throws(EngineError) -> CommandOutcome {
        guard !isClosed else { throw .closed }
        let sealed = try secrets.sealed(command, journal: keeper.journal)
        catchUp()
        let id = sequence + 1
        let moment = now
        let input = JournalInput(sequence: id, moment: moment, command: sealed, node: node)
        // Encode the command once, for both the journal and the size limit check.
        let payload = try? input.payload
        // Apply to a copy, so that a command that is rejected or cannot be journaled has no effect.
        var next = world
        let effects = next.apply(
            input.request,
            at: moment,
            encodedLength: payload?.utf8.count
        )
        let result = effects.response(to: id)
        if case .failure(let rejection)? = result { throw rejection }
        defer { noteStorage() }
        try keeper.append(input, payload: payload)
        history.record(input)
        world = next
        sequence = id
        deliver(effects)
        changed()
        if let response = try result?.get() { return response }
        if let result = respondWhilePaused(to: id) { return try result.get() }
        return try await wait(for: id).get()
    }

    /// Advances a paused clock just long enough for the managers to commit a command.
    private func respondWhilePaused(to id: RequestID) -> Response? {
        guard virtualClock.state.isPaused else { return nil }
        let end = now + Self.agreementTime
        while let due = world.nextDeadline, due <= end {
            let effects = world.apply(.timePassed, at: due)
            virtualClock.fallBack(to: world.now, at: clock.now)
            deliver(effects)
            guard let result = effects.response(to: id) else { continue }
            keeper.timePassed(to: world.now, at: clock.now, mustMark: true)
            changed()
            return result
        }
        keeper.timePassed(to: world.now, at: clock.now, mustMark: true)
        restsUntil = nil
        return nil
    }

    private func wait(for id: RequestID) async -> Response {
        await withTaskCancellationHandler {
            await withCheckedContinuation { pending[id] = $0 }
        } onCancel: {
            Task { await giveUp(id) }
        }
    }

    private func giveUp(_ id: RequestID) {
        pending.removeValue(forKey: id)?.resume(returning: .failure(.canceled))
    }

    private func deliver(_ effects: [Effect]) {
        for case .response(let id, let result) in effects {
            pending.removeValue(forKey: id)?.resume(returning: result)
        }
    }

    // MARK: - Time

    /// Pauses or resumes the cluster's clock, or changes its speed.
    package func setClock(_ state: ClockState) throws(EngineError) {
        try requireOwnTime()
        guard VirtualClock.speeds.contains(state.speed) else {
            throw EngineError(
                status: 400,
                message: "the speed must be from \(VirtualClock.speeds.lowerBound) to "
                    + "\(VirtualClock.speeds.upperBound), not \(state.speed)"
            )
        }
        catchUp()
        virtualClock.change(to: state, at: clock.now)
        changed()
        sleepers.wakeAll()
    }

    /// Skips the cluster's clock forward and immediately processes everything due in that interval.
    package func skip(_ duration: Duration) {
        guard !isClosed else { return }
        let target = now + duration
        deliver(world.apply(.timePassed, at: target))
        virtualClock.fallBack(to: target, at: clock.now)
        keeper.timePassed(to: world.now, at: clock.now, mustMark: true)
        changed()
        sleepers.wakeAll()
    }

    /// Processes the work that is due.
    ///
    /// If the work would block other callers for too long, the cluster's clock is set back instead.
    private func catchUp() {
        let start = clock.now
        if let restsUntil, start < restsUntil { return }
        let present = virtualClock.moment(at: start)
        var effects: [Effect] = []
        var isBusy = false
        let version = eventVersion
        while let due = world.nextDeadline, due <= present {
            isBusy = true
            effects += world.apply(.timePassed, at: due)
            guard clock.now - start < Self.workLimit else {
                virtualClock.fallBack(to: world.now, at: clock.now)
                break
            }
        }
        lastLook = start
        // Skip publishing if the only activity was messages between the managers.
        guard isBusy, version != eventVersion || !effects.isEmpty else { return }
        publisher.record()
        noteHistory(at: start)
        keeper.timePassed(to: world.now, at: start, mustMark: !effects.isEmpty)
        deliver(effects)
    }

    /// A counter that increases with every change that subscribers or the replica runtime must be
    /// notified of.
    private var eventVersion: UInt64 { world.edition &+ world.agents.orderEdition }

    /// Journals the current time, so that the desired state about to be sent to the replica runtime
    /// is reproduced after a crash.
    func markOrders() {
        guard markedOrders != world.agents.orderEdition else { return }
        markedOrders = world.agents.orderEdition
        keeper.timePassed(to: world.now, at: clock.now, mustMark: true)
        checkDisk(isUrgent: true)
    }

    private func checkDisk(isUrgent: Bool = false) {
        keeper.checkDisk(at: world.now, clock.now, isUrgent: isUrgent)
        noteStorage()
    }

    /// Notifies the observers if the state directory has failed or recovered.
    private func noteStorage() {
        guard shownFailure != keeper.failure else { return }
        shownFailure = keeper.failure
        if shownFailure == nil { Task { [engines] in await engines.save() } }
        publisher.record()
        rearm()
    }

    func use(_ replicas: ReplicaHost?) { self.replicas = replicas }

    /// Records that the cluster changed and notifies its observers.
    private func changed() {
        publisher.record()
        noteHistory(at: clock.now)
        saveIfDue()
        publishIfDue()
        rearm()
    }

    /// Saves the state for rewinding, checking first whether it is due, because passing the state
    /// copies it.
    private func noteHistory(at time: Duration) {
        guard history.isDue(at: time, tasks: world.store.taskCount) else { return }
        history.record(world, sequence: sequence, at: time)
    }

    private func saveIfDue() {
        guard keeper.isSnapshotDue(of: world.now, sequence: sequence, at: clock.now) else { return }
        keeper.save(world, sequence: sequence, at: clock.now) { [weak self] in
            await self?.snapshotSaved()
        }
    }

    private func snapshotSaved() { keeper.saved() }

    package var isSaving: Bool { keeper.isSaving }

    /// Limits the journal to this many 4 KiB pages, so that tests can simulate a full disk.
    package func limitJournal(toPages pages: Int) throws(HostingError) {
        try keeper.journal.limitSize(toPages: pages)
    }

    private func publishIfDue() {
        let time = clock.now
        guard publisher.isDue(at: time), !isAboutToRing(at: time) else { return }
        publisher.publish(makeSnapshot(), at: time)
        readers.wakeAll()
    }

    /// Returns whether the timer for the next deadline is about to fire and process the due work.
    ///
    /// The timer then wakes the readers, so a command's response is not delayed by that work. A
    /// timer that is late because of overload does not count.
    private func isAboutToRing(at time: Duration) -> Bool {
        guard let alarm else { return false }
        return alarm.time <= time && time - alarm.time < publisher.interval
    }

    // MARK: - Timelines

    /// Returns the time just before the last action since `start`, or `nil` if there was none.
    package func beforeLastDeed(since start: Moment) -> Moment? {
        history.beforeLastDeed(since: start)
    }

    /// The earliest time that the cluster can be rewound to.
    package var earliestMoment: Moment { history.earliest }

    /// Rewinds the cluster to an earlier time and pauses the clock.
    ///
    /// The later history is kept in a separate journal.
    ///
    /// Callers that are waiting for a response from the abandoned timeline get an error.
    ///
    /// - Returns: the location of the abandoned timeline, or `nil` for an in-memory cluster.
    /// - Throws: an error if the time is outside the retained history or the journal cannot be
    ///   written.
    package func branch(at moment: Moment) async throws(EngineError) -> String? {
        try requireOwnTime()
        while keeper.isSaving {
            await keeper.settle()
        }
        guard !isClosed else { throw .closed }
        catchUp()
        guard moment <= now, let (past, number) = history.world(at: moment) else {
            throw EngineError(
                status: 410,
                message:
                    "the cluster cannot be rewound to earlier than "
                    + "\(history.earliest.nanoseconds / 1_000_000_000) s after its start"
            )
        }
        let kept: String?
        do {
            kept = try keeper.branch(to: past, sequence: number, at: clock.now)
        } catch {
            throw EngineError(status: 500, message: "\(error)")
        }
        goOver(to: past, sequence: number)
        virtualClock.change(
            to: ClockState(isPaused: true, speed: virtualClock.state.speed),
            at: clock.now
        )
        virtualClock.fallBack(to: past.now, at: clock.now)
        changed()
        return kept
    }

    /// Starts a new swarm to replace one that every machine has left.
    ///
    /// The old journal is kept.
    ///
    /// - Throws: an error if the journal cannot be written.
    package func restart() async throws(EngineError) {
        while keeper.isSaving {
            await keeper.settle()
        }
        guard !isClosed else { throw .closed }
        catchUp()
        var other = world
        _ = other.apply(.timePassed, at: now)
        other = other.restarted
        do {
            _ = try keeper.branch(to: other, sequence: sequence, at: clock.now)
        } catch {
            throw EngineError(status: 500, message: "\(error)")
        }
        for id in pending.keys.sorted() {
            pending.removeValue(forKey: id)?.resume(returning: .failure(.undone))
        }
        goOver(to: other, sequence: sequence)
        changed()
    }

    /// Replaces the simulation state, after a rewind or for a new swarm.
    ///
    /// Callers that are waiting for later commands get an error.
    private func goOver(to other: World, sequence number: UInt64) {
        for id in pending.keys.sorted() where id > number {
            pending.removeValue(forKey: id)?.resume(returning: .failure(.undone))
        }
        sleepers.wakeAll()
        history.cut(at: other, sequence: number, time: clock.now)
        world = other
        sequence = number
        era += 1
        topologyReading = TopologyCache()
    }

    // MARK: - Alarm

    /// Sets the timer that wakes the host for the next deadline.
    ///
    /// An earlier timer is left running and is set again when it fires.
    func rearm() {
        let deadline = isClosed ? nil : world.nextDeadline.flatMap { virtualClock.time(of: $0) }
        let other = isClosed ? nil : nextTimeOfOthers
        restsUntil = Self.earlier(deadline, other) ?? Duration.nanoseconds(Int64.max)
        let earliest = Self.earlier(deadline.map { max($0, lastLook + Self.shortestRest) }, other)
        if let alarm, let earliest, alarm.time <= earliest { return }
        alarm?.task.cancel()
        alarm = earliest.map { time in
            let task = Task { [weak self, clock] in
                await clock.sleep(until: time)
                if !Task.isCancelled { await self?.ring() }
            }
            return Alarm(time: time, task: task)
        }
    }

    /// When the cluster's observers must next be notified, or `nil` if no notification is pending.
    private var nextTimeOfOthers: Duration? {
        let next = Self.earlier(readers.nextTime, publisher.nextTime(readersWait: !readers.isEmpty))
        return Self.earlier(next, keeper.retryTime)
    }

    private static func earlier(_ one: Duration?, _ other: Duration?) -> Duration? {
        guard let one, let other else { return one ?? other }
        return min(one, other)
    }

    private func ring() {
        alarm = nil
        restsUntil = nil
        look()
    }

    /// Processes the work that is due, then saves and publishes the state if needed.
    func look() {
        guard !isClosed else { return }
        checkDisk()
        if let restsUntil, clock.now < restsUntil { return }
        catchUp()
        readers.wake(upTo: clock.now)
        saveIfDue()
        publishIfDue()
        rearm()
    }

    // MARK: - Closing

    /// Saves the cluster and unlocks its directory.
    ///
    /// Callers that are waiting for a response get an error.
    package func close() async {
        guard !isClosed else { return }
        await replicas?.leave()
        replicas = nil
        await engines.close()
        guard !isClosed else { return }
        catchUp()
        isClosed = true
        rearm()
        let waiting = pending
        pending = [:]
        for (_, continuation) in waiting { continuation.resume(returning: .failure(.closed)) }
        publisher.finish()
        readers.wakeAll()
        sleepers.wakeAll()
        _ = world.apply(.timePassed, at: now)
        await keeper.close(world, sequence: sequence)
    }
}
