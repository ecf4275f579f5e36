package import Basics
package import ClusterSession
import Localization
package import SwarmModel
import SwarmStore

/// Drains nodes one at a time, asks the front end to run the user's command for each node, and returns
/// the node to service.
///
/// Each step is stored in a ``MaintenanceRecord`` before it is taken.
package struct Maintenance: ClusterOperation {
    package enum Failure: Hashable, Sendable {
        case quorum
        case risks
        case cannotPin(service: String, StopInPlace.Rejection)
        /// The drain was canceled because of these services, or by another client.
        case drainCanceled(blocked: [String: MoveObstacle])
        case displaced(LeftData)
        case commandFailed
        /// The command lost its connection, but the node did not restart.
        case notRestarted
        case verificationFailed(String)
        case stopped(StopReason)
        /// Another skep process has resumed or discarded this maintenance run.
        case takenOver
    }

    /// The exit code of ssh when it cannot connect, and when a reboot closes the connection.
    package static let connectionClosedStatus: Int32 = 255
    /// The time to wait after a node returns, because the managers need a moment to notice which
    /// tasks it has lost.
    private static let settleTime = Duration.seconds(3)

    package private(set) var plan: MaintenancePlan
    package private(set) var failure: Failure?
    package private(set) var drain: SafeDrain?
    /// The services that are not healthy again yet.
    package private(set) var unhealthy: [String] = []
    package private(set) var nodeReturn: NodeReturn?

    /// The deployment or the job that must end before the node is drained.
    package private(set) var blocker: String?
    private let owner: String
    private var effect: OperationEffect?
    private var cleanup: NodeCleanup?
    private var hasReleasedRecord = false
    private var isOwner = false
    private var isApproved = false
    private var isCommandRunning = false
    private var isBack = false
    private var isNodeRestored = false
    private var restartDeadline: Moment?
    private var settledSince: Moment?

    /// Starts or resumes a plan.
    package init(_ plan: MaintenancePlan, owner: OperationOwner) {
        self.plan = plan
        self.plan.author = owner.author
        self.owner = owner.id
    }

    package var claim: Claim.Kind? { .maintenance }
    package var isOver: Bool { hasReleasedRecord && effect == nil }
    package var effects: [OperationEffect] { [effect].compactMap(\.self) }
    package var stallTimeout: Duration? { effect == nil ? plan.drainOptions.nodeTimeout : nil }

    package var status: String {
        guard let stop = plan.current else { return "finishing" }
        let text =
            switch stop.step {
            case .waiting, .draining:
                drain?.summary ?? blocker.map { "waiting for \($0) to end" }
                    ?? "preparing the drain"
            case .running, .broken: "waiting for the node to restart"
            case .returning where nodeReturn?.wasAway == true: "waiting for the node to return"
            case .returning: "checking that it stays ready"
            case .settling where unhealthy.isEmpty, .done: "waiting for services to converge"
            case .settling: "waiting for \(unhealthy.joined(separator: ", "))"
            }
        return "\(stop.name): \(text)"
    }

    /// Returns the services that lack replicas.
    ///
    /// Maintenance does not wait for the services that were unhealthy at the start.
    package static func unhealthyServices(in snapshot: ClusterSnapshot) -> [Service] {
        snapshot.store.services.filter { service in
            let slots = ServiceSlots(of: service, in: snapshot.store)
            // Tasks of the previous release also count, for example during a paused update.
            let running = snapshot.store.tasks(of: service.id).filter(\.isServing)
            return !Workload(of: service, in: snapshot.store, now: snapshot.now).exits
                && Set(running.map(\.slotKey)).count + slots.complete < slots.desired
        }
    }

    // MARK: - Input from the runner

    /// Stops the run, leaving the nodes as they are, and marks the ``MaintenanceRecord`` as
    /// interrupted.
    package mutating func stop(_ reason: StopReason) {
        // A rejected write after a failure means that the record cannot be released.
        if case .failed = reason, failure != nil { hasReleasedRecord = true }
        if reason == .interrupted { effect = nil }
        stop(because: .stopped(reason))
    }

    private mutating func stop(because reason: Failure) {
        failure = failure ?? reason
        // Killing the user's command, such as a package upgrade, could damage the node.
        if !isCommandRunning { effect = nil }
    }

    package mutating func finish(
        _ effect: OperationEffect,
        _ result: OperationEffect.Result,
        now: Moment
    ) {
        guard effect == self.effect else { return }
        self.effect = nil
        switch (effect, result) {
        case (.runCommand, .exited(Self.connectionClosedStatus)):
            restartDeadline =
                now + max(plan.drainOptions.steadiness * 2, NodeReturn.usualSteadiness)
        case (.runCommand, _): finishCommand(failure: result == .exited(0) ? nil : .commandFailed)
        case (_, .succeeded): isApproved = true
        case (.verifyNode, .failed(let problem)): stop(because: .verificationFailed(problem))
        default: stop(because: .risks)
        }
    }

    // MARK: - Steps

    package mutating func step(_ snapshot: ClusterSnapshot) -> [ClusterCommand] {
        guard !hasReleasedRecord else { return [] }
        if let commands = recordProgress(snapshot.store, now: snapshot.now) { return commands }
        return effect == nil ? next(snapshot) : []
    }

    /// Returns the commands that write or remove the ``MaintenanceRecord``, or `nil` if it is up to
    /// date.
    private mutating func recordProgress(_ store: Store, now: Moment) -> [ClusterCommand]? {
        let record = MaintenanceRecord(in: store)
        if record?.lease.owner == owner { isOwner = true }
        if plan.current == nil || failure != nil || (isOwner && record?.lease.owner != owner) {
            if let record, record.lease.owner == owner {
                return [
                    plan.current == nil
                        ? record.removal : MaintenanceRecord.write(plan, owner: "", in: store)
                ]
            }
            if plan.current != nil { stop(because: .takenOver) }
            hasReleasedRecord = true
            return []
        }
        if record != nil { plan.isInCluster = true }
        if let record, isOwner, record.plan == plan.withoutCommand,
            !record.lease.needsRenewal(at: now)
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
        if stop.isSkipped == true, stop.step != .settling || node.status.state != .ready {
            return skip(node, at: stop.step, snapshot)
        }
        switch stop.step {
        case .waiting, .draining: return empty(node, snapshot)
        case .running, .broken:
            guard !isCommandRunning, checkData(in: snapshot.store) else { break }
            // The drain may have taken long enough for another manager to fail.
            if node.spec.availability != .drain
                || !keepsQuorum(without: node, snapshot)
            {
                advance(to: .draining)
            } else {
                isCommandRunning = true
                effect = .runCommand(node.id)
            }
        case .returning:
            if isApproved {
                advance(to: .settling)
            } else if isBack {
                effect = .verifyNode(node.id)
            }
        case .settling: return restore(node, as: stop.availability ?? .active, snapshot)
        case .done: break
        }
        return []
    }

    /// Reverts the drain of a skipped node.
    ///
    /// A node that is down stays drained, and its services pinned.
    private mutating func skip(
        _ node: Node,
        at step: MaintenancePlan.Step,
        _ snapshot: ClusterSnapshot
    ) -> [ClusterCommand] {
        if step == .draining {
            var cleanup = cleanup ?? NodeCleanup(node.id)
            let commands = cleanup.next(snapshot.store, now: snapshot.now)
            self.cleanup = commands == nil ? nil : cleanup
            if let commands { return commands }
        }
        advance(to: step == .waiting || node.status.state != .ready ? .done : .settling)
        return []
    }

    private mutating func advance(to step: MaintenancePlan.Step) {
        plan.record(step)
        drain = nil
        nodeReturn = nil
        restartDeadline = nil
        settledSince = nil
        isApproved = false
        isCommandRunning = false
        isBack = false
        isNodeRestored = false
    }

    /// Returns `false` and stops the run if a service has left its data.
    private mutating func checkData(in store: Store) -> Bool {
        guard let left = DataLocation.left(during: plan, in: store).first else { return true }
        stop(because: .displaced(left))
        return false
    }

    private func keepsQuorum(without node: Node, _ snapshot: ClusterSnapshot) -> Bool {
        let managers = snapshot.managers
        let lost = node.manager?.reachability == .reachable ? 1 : 0
        return managers.reachable - lost >= managers.quorum
            || plan.acceptances.accepts(.quorum, service: nil, node: node.displayName)
    }

    private mutating func empty(_ node: Node, _ snapshot: ClusterSnapshot) -> [ClusterCommand] {
        let store = snapshot.store
        blocker = drain == nil ? plan.blocker(of: node, in: snapshot) : nil
        if blocker != nil {
            // A deployment waits for a draining node, so both must not wait.
            advance(to: .waiting)
            return []
        }
        guard isApproved else {
            if keepsQuorum(without: node, snapshot) {
                effect = .checkRisks(node.id)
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
            if !pins.isEmpty {
                plan.recordData(of: plan.servicesToStop(on: node.id, in: store), in: store)
            }
            guard pins.isEmpty else { return pins }
            if plan.drainOptions.parallelism == 0, node.spec.availability != .drain {
                return [node.unmarking(as: .drain)]
            }
        }
        var options = SafeDrain.Options(parallelism: plan.drainOptions.parallelism)
        options.accepted = plan.acceptances
        var drain = drain ?? SafeDrain(node, options, in: store)
        let commands = drain.step(snapshot)
        self.drain = drain
        guard drain.isOver else { return commands }
        if drain.phase == .done {
            advance(to: .running)
            return []
        }
        plan.recordData(of: [], in: store)
        let unpins = unpinServices(from: node, in: store)
        if unpins.isEmpty, Set(drain.blocked.map(\.obstacle)) == [.runInProgress] {
            advance(to: .waiting)
        } else if unpins.isEmpty {
            let blocked = drain.blocked.compactMap { move in move.obstacle.map { (move.name, $0) } }
            stop(because: .drainCanceled(blocked: Dictionary(blocked) { first, _ in first }))
        }
        return unpins
    }

    /// Returns the commands that pin the `--stop-in-place` services to their nodes, or `nil` if a
    /// service cannot be pinned.
    private mutating func pinServices(to node: Node, in store: Store) -> [ClusterCommand]? {
        var commands: [ClusterCommand] = []
        for service in plan.servicesToStop(on: node.id, in: store)
        where !StopInPlace.holds(service, on: node.id) {
            do throws(StopInPlace.Rejection) {
                commands.append(try StopInPlace.mark(service, on: node.id, in: store))
            } catch {
                stop(because: .cannotPin(service: service.name, error))
                return nil
            }
        }
        return commands
    }

    private func unpinServices(from node: Node, in store: Store) -> [ClusterCommand] {
        store.services { StopInPlace.holds($0, on: node.id) }.compactMap {
            StopInPlace.unmark($0, on: node, in: store)
        }
    }

    /// Checks whether the node has restarted.
    ///
    /// This runs at every step, because a node can restart while the managers accept no writes.
    package mutating func observe(_ snapshot: ClusterSnapshot) {
        drain?.observe(snapshot)
        guard let stop = plan.current, let id = NodeID(stop.id),
            isCommandRunning || stop.step == .returning
        else { return }
        var watch = nodeReturn ?? NodeReturn(id, steadiness: plan.drainOptions.steadiness)
        isBack = watch.read(snapshot, at: snapshot.wallTime(of: snapshot.now))
        nodeReturn = watch
        if let restartDeadline, watch.hasRestarted || snapshot.now >= restartDeadline {
            finishCommand(failure: watch.hasRestarted ? nil : .notRestarted)
        }
    }

    private mutating func finishCommand(failure: Failure?) {
        advance(to: failure == nil ? .returning : .broken)
        if let failure { stop(because: failure) }
    }

    private mutating func restore(
        _ node: Node,
        as availability: NodeAvailability,
        _ snapshot: ClusterSnapshot
    ) -> [ClusterCommand] {
        let store = snapshot.store
        // A task that is pinned to this node can start only if the node is active, even if the user
        // had paused the node.
        let hasPinned = store.services.contains { StopInPlace.holds($0, on: node.id) }
        let target = hasPinned ? .active : availability
        // Do not change the node again once its availability is restored, or if another operation
        // has paused it.
        if !isNodeRestored, node.marker == nil, node.spec.availability != target {
            return [node.unmarking(as: target)]
        }
        if target == availability { isNodeRestored = true }
        // The node returns first, so that a displaced service can go back to its data.
        guard hasPinned || plan.current?.isSkipped == true || checkData(in: store) else {
            return []
        }
        unhealthy = Self.unhealthyServices(in: snapshot)
            .filter { !plan.alreadyDegraded.contains($0.id.description) }.map(\.name)
        if node.status.state != .ready { unhealthy.append(node.displayName) }
        settledSince = unhealthy.isEmpty && !hasPinned ? settledSince ?? snapshot.now : nil
        if let settledSince, snapshot.now - settledSince >= Self.settleTime {
            if isApproved || plan.current?.isSkipped == true {
                advance(to: .done)
            } else {
                effect = .verifyNode(node.id)
            }
        }
        return unpinServices(from: node, in: store)
    }
}
