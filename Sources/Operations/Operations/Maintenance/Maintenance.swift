package import Basics
package import ClusterSession
package import SwarmModel
import SwarmStore

/// Drains nodes one at a time, asks the caller to run the user's command for each node, and returns
/// the node to service.
///
/// Each step is stored in a ``MaintenanceRecord`` before it is taken.
package struct Maintenance: Sendable {
    /// Work that the caller, such as `skep maintenance`, must do before the run can continue.
    package enum Request: Hashable, Sendable {
        /// Check the risks of draining the node, then call ``approve()`` or ``stop(because:)``.
        case checkRisks(NodeID)
        /// Call ``commandStarted()``, run the command, then call ``commandEnded(status:now:)``.
        case runCommand(NodeID)
        /// Check that the node works, then call ``approve()`` or ``stop(because:)``.
        ///
        /// This is requested before the node gets tasks again, and once more afterward.
        case verify(NodeID)
    }

    package enum Failure: Hashable, Sendable {
        case quorum
        case risks
        case cannotPin(service: String, PinnedService.Rejection)
        /// The drain was canceled because of these services, or by another client.
        case drainCanceled(blocked: [String: MoveObstacle])
        case commandFailed
        case verificationFailed(String)
        case timedOut, interrupted
        /// Another skep process has resumed or discarded this maintenance run.
        case takenOver
    }

    /// The exit code of ssh when it cannot connect, and when a reboot closes the connection.
    package static let connectionClosedStatus: Int32 = 255
    /// The time to wait after a node returns, because the managers need a moment to notice which
    /// tasks it has lost.
    private static let settleTime = Duration.seconds(3)

    package private(set) var plan: MaintenancePlan
    package private(set) var request: Request?
    package private(set) var failure: Failure?
    package private(set) var isOver = false
    package private(set) var drain: SafeDrain?
    /// The services that are not healthy again yet.
    package private(set) var unhealthy: [String] = []
    package private(set) var nodeReturn: NodeReturn?

    private let owner: String
    private let steadiness: Duration
    private var gate = CommandGate()
    private var isDrainInFlight = false
    private var isOwner = false
    private var isApproved = false
    private var isCommandRunning = false
    private var isBack = false
    private var isNodeRestored = false
    private var restartDeadline: Moment?
    private var settledSince: Moment?

    /// Starts or resumes a plan.
    ///
    /// `owner` must be unique to this process.
    package init(_ plan: MaintenancePlan, owner: String, steadiness: Duration) {
        self.plan = plan
        self.owner = owner
        self.steadiness = steadiness
    }

    package var lastError: String? { gate.lastError }

    /// Returns the services that lack replicas.
    ///
    /// Maintenance does not wait for the services that were unhealthy at the start.
    package static func unhealthyServices(in snapshot: ClusterSnapshot) -> [Service] {
        snapshot.store.services.filter { service in
            let slots = ServiceSlots(of: service, in: snapshot.store)
            // Tasks of the previous release also count, for example during a paused update.
            let running = snapshot.store.tasks(of: service.id).filter {
                $0.state == .running && $0.isDesired
            }
            return !service.spec.mode.isJob
                && Set(running.map(\.slotKey)).count + slots.complete < slots.desired
        }
    }

    // MARK: - Input from the caller

    package mutating func approve() { (isApproved, request) = (true, nil) }

    /// Stops the run, leaving the nodes as they are, and marks the ``MaintenanceRecord`` as
    /// interrupted.
    package mutating func stop(because reason: Failure) {
        (failure, request) = (failure ?? reason, nil)
    }

    package mutating func commandStarted() { (isCommandRunning, request) = (true, nil) }

    /// Reports the exit code of the user's command, or `nil` if the command could not be started.
    package mutating func commandEnded(status: Int32?, now: Moment) {
        if status == Self.connectionClosedStatus {
            restartDeadline = now + max(steadiness * 2, NodeReturn.usualSteadiness)
        } else {
            finishCommand(succeeded: status == 0)
        }
    }

    package mutating func receive(_ result: Result<CommandOutcome, EngineError>, now: Moment) {
        gate.receive(result, now: now)
        if isDrainInFlight { drain?.receive(result, now: now) }
    }

    // MARK: - Steps

    package mutating func step(_ snapshot: ClusterSnapshot) -> [ClusterCommand] {
        let (store, now) = (snapshot.store, snapshot.now)
        guard !isOver else { return [] }
        request = nil
        observeNode(snapshot)
        guard snapshot.lostContact == nil, gate.isOpen(store, now: now) else { return [] }
        isDrainInFlight = false
        let commands = recordProgress(store, now: now) ?? next(snapshot)
        return gate.send(commands, now: now)
    }

    /// Returns the commands that write or remove the ``MaintenanceRecord``, or `nil` if it is up to
    /// date.
    private mutating func recordProgress(_ store: Store, now: Moment) -> [ClusterCommand]? {
        let record = MaintenanceRecord(in: store)
        if record?.owner == owner { isOwner = true }
        if plan.current == nil || failure != nil || isOwner && record?.owner != owner {
            if let record, record.owner == owner {
                return [
                    plan.current == nil
                        ? record.removal : MaintenanceRecord.write(plan, owner: "", in: store)
                ]
            }
            if plan.current != nil { stop(because: .takenOver) }
            isOver = true
            return []
        }
        if record != nil { plan.isInCluster = true }
        if let record, isOwner, record.plan == plan.withoutCommand,
            now - record.config.meta.updatedAt < MaintenanceRecord.heartbeatInterval
        {
            return nil
        }
        return [MaintenanceRecord.write(plan, owner: owner, in: store)]
    }

    private mutating func next(_ snapshot: ClusterSnapshot) -> [ClusterCommand] {
        guard let stop = plan.current else { return [] }
        guard let node = NodeID(stop.id).flatMap({ snapshot.store.node($0) }) else {
            if !isCommandRunning { advance(to: .done) }
            return []
        }
        switch stop.step {
        case .waiting, .draining: return empty(node, snapshot)
        case .running, .broken:
            guard !isCommandRunning else { break }
            // The drain may have taken long enough for another manager to fail.
            if node.spec.availability != .drain
                || snapshot.store.flaw != .skipsQuorumCheck && !keepsQuorum(without: node, snapshot)
            {
                advance(to: .draining)
            } else {
                request = .runCommand(node.id)
            }
        case .returning:
            if isApproved { advance(to: .settling) } else if isBack { request = .verify(node.id) }
        case .settling: return restore(node, as: stop.availability ?? .active, snapshot)
        case .done: break
        }
        return []
    }

    private mutating func advance(to step: MaintenancePlan.Step) {
        plan.record(step)
        (drain, nodeReturn, restartDeadline, settledSince) = (nil, nil, nil, nil)
        (isApproved, isCommandRunning, isBack, isNodeRestored) = (false, false, false, false)
    }

    private func keepsQuorum(without node: Node, _ snapshot: ClusterSnapshot) -> Bool {
        let managers = snapshot.managers
        let lost = node.manager?.reachability == .reachable ? 1 : 0
        return managers.reachable - lost >= managers.quorum
            || plan.acceptances.accepts(.quorum, service: nil, node: node.displayName)
    }

    private mutating func empty(_ node: Node, _ snapshot: ClusterSnapshot) -> [ClusterCommand] {
        let store = snapshot.store
        guard isApproved else {
            if keepsQuorum(without: node, snapshot) {
                request = .checkRisks(node.id)
            } else {
                stop(because: .quorum)
            }
            return []
        }
        if plan.current?.step == .waiting {
            plan.record(.draining)
            return []
        }
        if drain == nil {
            guard let pins = pinServices(to: node, in: store) else { return [] }
            guard pins.isEmpty else { return pins }
            if plan.manner.parallelism == 0, node.spec.availability != .drain {
                return [node.unmarking(as: .drain)]
            }
        }
        var drain = drain ?? SafeDrain(node, parallelism: plan.manner.parallelism, in: store)
        let commands = drain.step(store, now: snapshot.now)
        drain.resolveObstacles(accepting: plan.acceptances)
        (self.drain, isDrainInFlight) = (drain, true)
        guard drain.isOver else { return commands }
        if drain.phase == .done {
            advance(to: .running)
            return []
        }
        let unpins = unpinServices(from: node, in: store)
        if unpins.isEmpty {
            let blocked = drain.blocked.compactMap { move in move.obstacle.map { (move.name, $0) } }
            stop(because: .drainCanceled(blocked: Dictionary(blocked) { first, _ in first }))
        }
        isDrainInFlight = false
        return unpins
    }

    /// Returns the commands that pin the `--stop-in-place` services to their nodes, or `nil` if a
    /// service cannot be pinned.
    private mutating func pinServices(to node: Node, in store: Store) -> [ClusterCommand]? {
        var commands: [ClusterCommand] = []
        for service in plan.servicesToStop(on: node.id, in: store)
        where !PinnedService.isPinned(service, to: node.id) && store.flaw != .abandonsLocalData {
            do throws(PinnedService.Rejection) {
                commands.append(try PinnedService.pin(service, to: node.id, in: store))
            } catch {
                stop(because: .cannotPin(service: service.name, error))
                return nil
            }
        }
        return commands
    }

    private func unpinServices(from node: Node, in store: Store) -> [ClusterCommand] {
        store.services
            .filter {
                PinnedService.isPinned($0, to: node.id) && PinnedService.isBack($0, in: store)
            }
            .map { $0.updating(to: $0.userSpec) }
    }

    /// Checks whether the node has restarted.
    ///
    /// This runs at every step, because a node can restart while the managers accept no writes.
    private mutating func observeNode(_ snapshot: ClusterSnapshot) {
        guard let stop = plan.current, let id = NodeID(stop.id),
            isCommandRunning || stop.step == .returning
        else { return }
        var watch = nodeReturn ?? NodeReturn(id, steadiness: steadiness)
        isBack = watch.read(snapshot, at: snapshot.wallTime(of: snapshot.now))
        nodeReturn = watch
        if let restartDeadline, watch.hasRestarted || snapshot.now >= restartDeadline {
            finishCommand(succeeded: watch.hasRestarted)
        }
    }

    private mutating func finishCommand(succeeded: Bool) {
        advance(to: succeeded ? .returning : .broken)
        if !succeeded { stop(because: .commandFailed) }
    }

    private mutating func restore(
        _ node: Node,
        as availability: NodeAvailability,
        _ snapshot: ClusterSnapshot
    ) -> [ClusterCommand] {
        let store = snapshot.store
        // A task that is pinned to this node can start only if the node is active, even if the user
        // had paused the node.
        let hasPinned = store.services.contains { PinnedService.isPinned($0, to: node.id) }
        let target = hasPinned ? .active : availability
        // Do not change the node again once its availability is restored, or if another operation
        // has paused it.
        if !isNodeRestored, node.marker == nil, node.spec.availability != target {
            return [node.unmarking(as: target)]
        }
        if target == availability { isNodeRestored = true }
        unhealthy = Self.unhealthyServices(in: snapshot)
            .filter { !plan.lame.contains($0.id.description) }.map(\.name)
        if node.status.state != .ready { unhealthy.append(node.displayName) }
        settledSince = unhealthy.isEmpty && !hasPinned ? settledSince ?? snapshot.now : nil
        if let settledSince, snapshot.now - settledSince >= Self.settleTime {
            if isApproved { advance(to: .done) } else { request = .verify(node.id) }
        }
        return unpinServices(from: node, in: store)
    }
}
