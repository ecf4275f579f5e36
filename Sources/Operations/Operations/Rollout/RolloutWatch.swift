import Basics
package import ClusterSession
package import SwarmModel
import SwarmStore

/// Watches services until all of them converge or one of them cannot.
package struct RolloutWatch: Sendable {
    package enum Outcome: String, Hashable, Sendable {
        case done, failed, superseded
        /// The canaries have reached a step at which the watch ends.
        case canary
    }

    package enum CanaryStop: Sendable {
        /// The watch waits for each promotion.
        case never
        /// The watch ends at a step that needs an operator, or gates that it does not have.
        case atManualStep
        case atNextStep
    }

    package private(set) var services: [ServiceWatch]

    package var canaryStop = CanaryStop.never
    /// Whether the watch fails after ``ProgressClock/timeout`` without progress.
    package var endsWhenIdle = true
    package private(set) var hasTimedOut = false
    package var events: [RolloutEvent] = []
    /// Why the wait ended without an outcome.
    ///
    /// Swarm continues the updates.
    package private(set) var stopReason: StopReason?

    private var supervisor = RolloutSupervisor()
    private var limits = WaitLimits()
    private var wereChangesOver = false

    package var canaries: CanarySupervisor {
        get { supervisor.canaries }
        set { supervisor.canaries = newValue }
    }

    package init(_ services: [ServiceWatch]) { self.services = services }

    /// Makes a global service that matches no node count as done.
    package mutating func allowNoEligibleNode() {
        for index in services.indices { services[index].allowsNoEligibleNode = true }
    }

    /// Returns the commands that complete or roll back the watched updates (see
    /// ``RolloutSupervisor``).
    package mutating func step(_ snapshot: ClusterSnapshot) -> [ClusterCommand] {
        guard stopReason == nil else { return [] }
        let store = snapshot.store
        for watch in services {
            guard let service = store.service(watch.id) else { continue }
            if watch.role == .changed, !watch.ignoresCanary || service.spec.canary == nil {
                supervisor.add(service)
            }
        }
        let commands = supervisor.step(snapshot)
        for index in services.indices {
            guard let service = store.service(services[index].id), services[index].role == .changed
            else { continue }
            if canaries.hasUncheckedRelease(service.id) {
                services[index].requireCanary(of: service)
            }
            if let obstacle = canaries.obstacles[service.id] { services[index].fail(obstacle) }
            guard !commands.isEmpty else { continue }
            if let reason = canaries.decisions.first(where: { $0.command.service == service.id })?
                .failure
            {
                services[index].noteRollback(of: service, because: reason, in: snapshot)
            } else if case .rollBack = RolloutSupervisor.action(
                for: service,
                in: store,
                now: snapshot.now
            ) {
                services[index].noteRollback(of: service, in: snapshot)
            }
        }
        return commands
            + resumptions(in: snapshot).filter { resumption in
                !commands.contains { $0.service == resumption.service }
            }
    }

    /// Pins the new services that run, and continues the starts that add one slot at a time.
    ///
    /// It also resumes the updates that a successful exit has paused, which reruns no completed slot.
    private func resumptions(in snapshot: ClusterSnapshot) -> [ClusterCommand] {
        let (store, now) = (snapshot.store, snapshot.now)
        return services.compactMap { watch in
            guard let service = store.service(watch.id) else { return nil }
            if watch.hasStartedTask(in: store),
                let pin = service.pinningOnceRunning(in: store, now: now)
            {
                return pin
            }
            if watch.state.isOver { return nil }
            if service.isPartlyStarted {
                return SlotStart(of: DataLocation(of: service, in: store, now: now))?.nextSpec.map(
                    service.updating
                )
            }
            let needsResume = OneShotRuns(of: service, in: store, now: now)?.needsResume == true
            return needsResume ? service.updating(to: service.spec) : nil
        }
    }

    /// Records that the caller has rolled back a failed update.
    ///
    /// `service` and `snapshot` are the state before the rollback.
    package mutating func noteRollback(of service: Service, in snapshot: ClusterSnapshot) {
        for index in services.indices where services[index].id == service.id {
            services[index].noteRollback(of: service, in: snapshot)
        }
    }

    package mutating func stop(_ reason: StopReason) { stopReason = stopReason ?? reason }

    /// Processes a new snapshot.
    ///
    /// - Returns: The changes since the previous snapshot.
    package mutating func look(at snapshot: ClusterSnapshot) -> [RolloutEvent] {
        // A canary reads all of its services, so they share one.
        let current = services.compactMap { snapshot.store.service($0.id) }
        var canaries: [ServiceID: Canary] = [:]
        for canary in Canary.all(of: current, in: snapshot.store, now: snapshot.now) {
            for member in canary.members { canaries[member.service.id] = canary }
        }
        var events: [RolloutEvent] = []
        for index in services.indices where services[index].role == .changed {
            events += services[index].look(at: snapshot, canary: canaries[services[index].id])
        }
        for index in services.indices where services[index].role != .changed {
            // An unchanged service is judged at the end, because the change can break or repair it.
            if !wereChangesOver { services[index].reopen() }
            let seen = services[index].look(at: snapshot, canary: canaries[services[index].id])
            if wereChangesOver { events += seen }
        }
        wereChangesOver = services.allSatisfy { $0.role != .changed || $0.state.isOver }
        giveUpOnStuckServices(in: snapshot)
        return events
    }

    /// The services that decide the outcome now.
    private var judged: [ServiceWatch] { services.filter(isJudged) }

    private func isJudged(_ watch: ServiceWatch) -> Bool {
        watch.role == .changed || wereChangesOver
    }

    private mutating func giveUpOnStuckServices(in snapshot: ClusterSnapshot) {
        let (store, now) = (snapshot.store, snapshot.now)
        let open = services.indices.filter { isJudged(services[$0]) && !services[$0].state.isOver }
        limits.observe(open.map { services[$0] }, canaries: canaries.canaries, in: store, now: now)
        // On a fast simulated clock, minutes can pass between two reads of the engine.
        let seen = snapshot.lostContact == nil ? snapshot.observed : now
        if endsWhenIdle, !open.isEmpty, limits.idleTime(at: seen) >= ProgressClock.timeout {
            hasTimedOut = true
        }
        for index in open {
            let watch = services[index]
            var reason = limits.reasonToGiveUp(on: watch, in: store, now: now)
            if hasTimedOut {
                reason = "\(StopReason.stalled(ProgressClock.timeout)): \(watch.state.message)"
            } else if canaryStop != .never, watch.isPaused, !watch.isCanary, !watch.ignoresCanary,
                watch.occasion == .presence
            {
                reason =
                    "its update is paused. To continue it, run skep rollout resume \(watch.name)"
            }
            guard let reason else { continue }
            services[index].fail(reason)
            supervisor.ignore(watch.id)
        }
    }

    private var isAtCanaryStop: Bool {
        guard canaryStop != .never, canaries.isHolding else { return false }
        if canaryStop == .atManualStep, !canaries.needsOperator { return false }
        if services.contains(where: \.isRollingBack) { return false }
        return judged.contains(where: \.hasFailed)
            || judged.allSatisfy { $0.isCanary || $0.state.isOver }
    }

    /// The result, or `nil` while the rollout is in progress.
    ///
    /// A single failed service fails the whole rollout.
    package var outcome: Outcome? {
        if hasTimedOut { return .failed }
        let services = judged
        if isAtCanaryStop { return services.contains(where: \.hasFailed) ? .failed : .canary }
        guard supervisor.isOver else { return nil }
        var isDone = services.count == self.services.count
        for service in services {
            switch service.state {
            case .failed: return .failed
            case .done: continue
            default: isDone = false
            }
        }
        if services.contains(where: { if case .superseded = $0.state { true } else { false } }) {
            return .superseded
        }
        return isDone ? .done : nil
    }

    /// Why the watch has ended without success, if it has.
    var failureReason: String? {
        guard outcome == .failed || outcome == .superseded else { return nil }
        let stopped = judged.filter { $0.state.isOver && $0.state != .done }
        let first = stopped.first { $0.role == .changed } ?? stopped.first
        return first.map { "\($0.name): \($0.state.message)" }
    }

    /// A one-line progress summary of the unfinished services.
    package var status: String {
        let open = judged.filter { $0.state != .done }
        if open.isEmpty { return "done" }
        let parts = open.prefix(4).map { service in
            switch service.state {
            case .turning(_, _, let obstacle?): "\(service.tally) \(obstacle)"
            case .rollingBack: "\(service.tally) rolling back"
            default: service.tally
            }
        }
        let rest = open.count > parts.count ? ", and \(open.count - parts.count) more" : ""
        let done = judged.count - open.count
        return parts.joined(separator: ", ") + rest + (done > 0 ? "; \(done) done" : "")
    }
}

extension ServiceWatch {
    /// The name and replica count, such as `web 3/5`.
    fileprivate var tally: String { "\(name) \(up)/\(desired)" }
}
