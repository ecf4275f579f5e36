package import Basics
import SwarmModel
package import SwarmStore

// Nodes that join, leave and fail, and how the dispatcher detects these changes.
extension Agents {
    private static let orphanDelay = Duration.seconds(86_400)
    /// The number of heartbeat periods after which a silent node is marked down.
    private static let gracePeriods: Int64 = 3
    /// The maximum number of times that an agent may re-register within eight seconds.
    private static let attemptsMaximum: UInt8 = 3

    // MARK: Commands

    /// Powers off a machine.
    ///
    /// Its containers are removed immediately, and its heartbeat times out later.
    package mutating func powerOff(_ node: NodeID, now: Moment) {
        timePassed(now: now)
        guard let slot = sessionSlot(of: node), sessions[slot]?.isPowered == true else { return }
        sessions[slot]?.isPowered = false
        sessions[slot]?.poweredOffAt = now
        for container in sessions[slot]?.containers ?? [] { remove(container) }
        sessions[slot]?.held = []
        sessions[slot]?.laneFreeAt = now
        loseContact(slot, now: now)
    }

    /// Powers a machine back on.
    ///
    /// Its agent registers within seconds.
    package mutating func powerOn(_ node: NodeID, now: Moment) {
        guard let slot = sessionSlot(of: node), sessions[slot]?.isPowered == false else { return }
        sessions[slot]?.isPowered = true
        expectRegistration(
            slot,
            within: DurationRange(.milliseconds(200), .milliseconds(3_600)),
            now: now
        )
    }

    /// Disconnects a node from the managers.
    ///
    /// Its containers keep running, but their status is not reported.
    package mutating func disconnect(_ node: NodeID, now: Moment) {
        guard let slot = sessionSlot(of: node), sessions[slot]?.isLinked == true else { return }
        sessions[slot]?.isLinked = false
        loseContact(slot, now: now)
    }

    /// Reconnects a node to the managers.
    package mutating func reconnect(_ node: NodeID, now: Moment) {
        guard let slot = sessionSlot(of: node), sessions[slot]?.isLinked == false else { return }
        sessions[slot]?.isLinked = true
        expectRegistration(
            slot,
            within: DurationRange(.milliseconds(200), .milliseconds(3_600)),
            now: now
        )
    }

    /// Skews a machine's clock by `offset`.
    ///
    /// Its agent timestamps status updates with the skewed clock.
    package mutating func skewClock(of node: NodeID, by offset: Duration) {
        guard let slot = sessionSlot(of: node) else { return }
        sessions[slot]?.clockOffset = offset == .zero ? nil : offset
        if offset != .zero { hasSkewedClocks = true }
    }

    /// Makes a node leave the swarm.
    ///
    /// Its containers stop, and it stays listed as ready until its heartbeat times out.
    package mutating func leave(_ node: NodeID, now: Moment) {
        guard let slot = sessionSlot(of: node) else { return }
        powerOff(node, now: now)
        sessions[slot]?.hasLeft = true
    }

    /// Pauses the dispatcher while there is no leader.
    ///
    /// Containers keep running, and their status updates are queued.
    package mutating func pauseDispatch() { isDispatching = false }

    /// Resumes the dispatcher.
    ///
    /// The next `run` delivers the queued status updates.
    package mutating func resumeDispatch() { isDispatching = true }

    /// Whether a machine is powered on and in the swarm.
    package func isPoweredOn(_ node: NodeID) -> Bool {
        sessionSlot(of: node).flatMap { sessions[$0] }.map { $0.isPowered && !$0.hasLeft } ?? false
    }

    /// Whether a machine has left the swarm and cannot return with this node ID.
    package func hasLeft(_ node: NodeID) -> Bool {
        sessionSlot(of: node).flatMap { sessions[$0]?.hasLeft } ?? false
    }

    /// Whether a node's network link to the managers is up.
    package func isLinked(_ node: NodeID) -> Bool {
        sessionSlot(of: node).flatMap { sessions[$0]?.isLinked } ?? false
    }

    // MARK: Store changes

    /// Creates an agent for a new node, or removes the agent of a deleted node.
    ///
    /// A node that is created ready starts registered, a node that is created down starts powered
    /// off, and any other node registers shortly.
    mutating func observeNode(before: Node?, after: Node?, now: Moment) {
        if let after, before == nil, sessionSlot(of: after.id) == nil {
            switch after.status.state {
            case .ready: addSession(for: after.id, status: .ready, now: now)
            case .down: addSession(for: after.id, status: .down, now: now)
            case .unknown, .disconnected: addSession(for: after.id, status: .unknown, now: now)
            }
        } else if let before, after == nil, let slot = sessionSlot(of: before.id) {
            removeSession(slot)
        }
    }

    private mutating func addSession(
        for node: NodeID,
        status: NodeSession.Status,
        now: Moment
    ) {
        var session = NodeSession(node: node, number: sessionCount, status: status)
        session.isPowered = status != .down
        sessionCount += 1
        let slot = sessions.insert(session)
        sessionSlots.add(node.digits, at: Int(slot))
        if status == .unknown {
            let soon = DurationRange(.milliseconds(120), .milliseconds(200))
            expectRegistration(slot, within: soon, now: now)
        }
    }

    private mutating func removeSession(_ slot: Int32) {
        guard let session = sessions[slot] else { return }
        for container in session.containers { remove(container) }
        sessionSlots.remove(session.node.digits, at: Int(slot))
        sessions.remove(slot)
    }

    // MARK: Heartbeat failures

    /// Stops a node's heartbeats.
    ///
    /// Individual heartbeats are not simulated. Instead, the node times out three heartbeat periods
    /// after the time of its last heartbeat (DIS-1, DIS-2, DIS-10).
    private mutating func loseContact(_ slot: Int32, now: Moment) {
        guard let session = sessions[slot] else { return }
        let wasConnected = session.isConnected
        sessions[slot]?.isConnected = false
        guard wasConnected, session.standing != .down else { return }
        let epoch = startEpoch(slot)
        var random = KeyedRandom.generator(
            seed ^ session.node.seed,
            UInt64(bitPattern: now.nanoseconds),
            .hardware
        )
        let jitter = DurationRange(.zero, .seconds(1)).draw(using: &random) - 500_000_000
        let period = max(heartbeatPeriod + jitter, Self.beatLength)
        let sinceBeat = Int64(random.next() % UInt64(period))
        let silence = Self.gracePeriods * period - sinceBeat
        deadlines.add(
            .expiry(session: slot, epoch: epoch),
            at: now + .nanoseconds(silence)
        )
    }

    /// Invalidates a node's pending timers, and returns the epoch number that new timers must
    /// carry.
    ///
    /// Epochs are unique across sessions, because a session's index in `sessions` can be reused.
    private mutating func startEpoch(_ slot: Int32) -> UInt32 {
        epochCount &+= 1
        sessions[slot]?.epoch = epochCount
        return epochCount
    }

    private mutating func expectRegistration(
        _ slot: Int32,
        within range: DurationRange,
        now: Moment
    ) {
        guard let session = sessions[slot], session.canConnect else { return }
        let time = KeyedRandom.duration(
            range,
            seed ^ session.node.seed,
            UInt64(bitPattern: now.nanoseconds),
            .process
        )
        deadlines.add(
            .registration(session: slot, number: session.number),
            at: now + .nanoseconds(time)
        )
    }

    /// Marks a node as down after a heartbeat timeout.
    ///
    /// Its tasks are orphaned 24 hours later (DIS-2, DIS-4).
    mutating func expire(_ slot: Int32, _ store: inout Store, now: Moment) {
        guard let session = sessions[slot], var node = store.node(session.node) else { return }
        node.status.state = .down
        node.status.message =
            session.standing == .unknown
            ? "heartbeat failure for node in \"unknown\" state" : "heartbeat failure"
        store.put(node)
        sessions[slot]?.standing = .down
        sessions[slot]?.registeredAt = nil
        awaitOrphaning(slot, now: now)
    }

    private mutating func awaitOrphaning(_ slot: Int32, now: Moment) {
        guard let epoch = sessions[slot]?.epoch else { return }
        deadlines.add(.orphaning(session: slot, epoch: epoch), at: now + Self.orphanDelay)
    }

    /// Orphans the tasks of a node that has been down for 24 hours (LIF-20).
    func orphanTasks(of slot: Int32, _ store: inout Store, now: Moment) {
        guard let session = sessions[slot], session.standing == .down else { return }
        for var task in store.tasks(on: session.node)
        where task.state >= .assigned && task.state <= .running {
            var status = task.status
            status.state = .orphaned
            if task.observe(status) { store.update(task) }
        }
    }

    // MARK: Registration

    /// Opens a session for an agent.
    ///
    /// The node becomes ready, receives all its assignments and sends its queued status updates
    /// (DIS-5, DIS-30, AGT-3).
    mutating func register(_ slot: Int32, _ store: inout Store, now: Moment) {
        guard let session = sessions[slot], session.canConnect, !session.isConnected,
            var node = store.node(session.node)
        else { return }
        guard isAdmitted(slot, now: now) else {
            let backOff = DurationRange(.milliseconds(100), .seconds(8))
            return expectRegistration(slot, within: backOff, now: now)
        }
        if store.rules >= .fifth, let stop = session.poweredOffAt,
            session.registeredAt.map({ $0 <= stop }) ?? true
        {
            reportEndedTasks(of: session, before: stop, &store, now: now)
        }
        sessions[slot]?.isConnected = true
        sessions[slot]?.standing = .ready
        _ = startEpoch(slot)
        sessions[slot]?.pending = []
        node.status.state = .ready
        node.status.message = ""
        if node.status.address.isEmpty { node.status.address = session.address }
        store.put(node)
        for container in session.containers {
            guard let task = containers[container]?.task, store.task(task) == nil else { continue }
            remove(container)
        }
        for task in store.tasks(on: session.node) where task.state >= .assigned {
            assign(task.id, to: slot, store, now: now)
        }
        releaseReports(of: slot, now: now)
        for container in sessions[slot]?.containers ?? [] { queueReport(container, at: now) }
    }

    /// A restarted engine gives a new time to each ended task whose container is gone, as all are here.
    ///
    /// - Source: swarmkit `agent/exec/controller.go`, `Do`.
    private func reportEndedTasks(
        of session: NodeSession,
        before stop: Moment,
        _ store: inout Store,
        now: Moment
    ) {
        for var task in store.tasks(on: session.node)
        where task.isDead && task.status.container != nil && task.meta.updatedAt <= stop {
            task.status.timestamp = now + (session.clockOffset ?? .zero)
            store.update(task)
        }
    }

    /// Whether an agent may open a session.
    ///
    /// Repeated registrations are rate-limited (DIS-8).
    private mutating func isAdmitted(_ slot: Int32, now: Moment) -> Bool {
        if let last = sessions[slot]?.registeredAt {
            let earlier = now - last > .seconds(8) ? 0 : sessions[slot]?.attempts ?? 0
            sessions[slot]?.attempts = min(earlier, Self.attemptsMaximum) + 1
            guard earlier < Self.attemptsMaximum else { return false }
        } else {
            sessions[slot]?.attempts = nil
        }
        sessions[slot]?.registeredAt = now
        return true
    }

    /// Resets all sessions after a leader change, because the new leader has received no
    /// heartbeats.
    ///
    /// Live nodes register within seconds, managers first. The other nodes are marked down after
    /// twice the usual timeout (DIS-3).
    package mutating func leaderChanged(_ store: inout Store, now: Moment) {
        isDispatching = true
        for slot in 0..<Int32(sessions.slotEnd) {
            guard let session = sessions[slot], var node = store.node(session.node) else {
                continue
            }
            sessions[slot]?.isConnected = false
            sessions[slot]?.registeredAt = nil
            let epoch = startEpoch(slot)
            // Trust the store, because the previous leader's pending writes may have been lost.
            if node.status.state == .down {
                sessions[slot]?.standing = .down
                awaitOrphaning(slot, now: now)
            } else {
                sessions[slot]?.standing = .unknown
                node.status.state = .unknown
                node.status.message =
                    "Node moved to \"unknown\" state due to leadership change in cluster"
                store.put(node)
                let grace = Duration.nanoseconds(2 * Self.gracePeriods * heartbeatPeriod)
                deadlines.add(.expiry(session: slot, epoch: epoch), at: now + grace)
            }
            let isManager = node.role == .manager
            let soon = DurationRange(.milliseconds(250), .milliseconds(isManager ? 450 : 8_500))
            expectRegistration(slot, within: soon, now: now)
        }
    }
}
