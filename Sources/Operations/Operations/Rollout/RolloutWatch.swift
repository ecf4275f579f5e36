import Basics
package import ClusterSession
package import SwarmModel
import SwarmStore

/// Watches services until all of them converge or one of them cannot.
package struct RolloutWatch: Sendable {
    package enum Outcome: String, Hashable, Sendable {
        case done, failed, superseded
        /// The canaries have reached their step. See ``stopsAtCanaryStep``.
        case canary
    }

    package private(set) var services: [ServiceWatch]

    /// Whether the watch ends when the canaries have reached their current step.
    package var stopsAtCanaryStep = false

    /// Whether a crash loop or a task without a node ends the watch, although Swarm keeps trying.
    package var endsWhenStuck = false
    package var events: [RolloutEvent] = []
    /// Why the wait ended without an outcome.
    ///
    /// Swarm continues the updates.
    package private(set) var stopReason: StopReason?

    private var supervisor = RolloutSupervisor()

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
            // A scale has no gates, and must end before the canary does.
            if !watch.isScale || service.spec.canary == nil { supervisor.add(service) }
        }
        let commands = supervisor.step(snapshot)
        for index in services.indices {
            guard let service = store.service(services[index].id) else { continue }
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
            if watch.occasion == .change, let pin = service.pinningOnceRunning(in: store, now: now)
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
        let events = services.indices.flatMap {
            services[$0].look(at: snapshot, canary: canaries[services[$0].id])
        }
        if endsWhenStuck { failStuckServices(in: snapshot) }
        return events
    }

    private mutating func failStuckServices(in snapshot: ClusterSnapshot) {
        let store = snapshot.store
        for (index, watch) in services.enumerated()
        where !watch.state.isOver && !watch.isRollingBack {
            guard let service = store.service(watch.id),
                RolloutSupervisor.action(for: service, in: store, now: snapshot.now) == nil
            else { continue }
            let unplaced = store.tasks(of: service.id).first { task in
                task.isDesired && task.isRefused
                    && snapshot.now - task.meta.createdAt > StuckTask.limit
            }
            guard let reason = watch.crashLoop(in: store) ?? unplaced?.status.error else {
                continue
            }
            services[index].fail(reason)
            supervisor.ignore(service.id)
        }
    }

    /// The result, or `nil` while the rollout is in progress.
    ///
    /// A single failed service fails the whole rollout.
    package var outcome: Outcome? {
        if stopsAtCanaryStep, canaries.isHolding, !services.contains(where: \.isRollingBack) {
            return services.contains(where: \.hasFailed) ? .failed : .canary
        }
        guard supervisor.isOver else { return nil }
        var isDone = true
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

    /// Why a deployment or its rollback must stop waiting, which includes a crash loop.
    func failureReason(in store: Store) -> String? {
        if outcome == .failed || outcome == .superseded {
            let stopped = services.first { $0.state.isOver && $0.state != .done }
            return stopped.map { "\($0.name): \($0.state.message)" }
        }
        return services.compactMap { $0.crashLoop(in: store) }.first
    }

    /// A one-line progress summary of the unfinished services.
    package var status: String {
        let open = services.filter { $0.state != .done }
        if open.isEmpty { return "done" }
        let parts = open.prefix(4).map { service in
            switch service.state {
            case .turning(_, _, let obstacle?): "\(service.tally) \(obstacle)"
            case .rollingBack: "\(service.tally) rolling back"
            default: service.tally
            }
        }
        let rest = open.count > parts.count ? ", and \(open.count - parts.count) more" : ""
        let done = services.count - open.count
        return parts.joined(separator: ", ") + rest + (done > 0 ? "; \(done) done" : "")
    }
}

extension ServiceWatch {
    /// Describes a slot that keeps failing, and that Swarm would restart forever.
    fileprivate func crashLoop(in store: Store) -> String? {
        guard !state.isOver, !isRollingBack, let last = failures.last,
            let service = store.service(id),
            (service.spec.task.restart?.maxAttempts ?? 0) == 0
        else { return nil }
        let seen = failures.filter { $0.location == last.location }.map(\.task)
        guard seen.count >= SlotStatus.crashLoop,
            let slot = SlotStatus.all(of: service, in: store, now: store.now).first(where: {
                $0.failures.contains { $0.id == last.task }
            })
        else { return nil }
        // A short task history has deleted some of the failures that the watch has seen.
        let present = seen.count { id in
            store.task(id) == nil || slot.failures.contains { $0.id == id }
        }
        guard present >= SlotStatus.crashLoop, slot.state != .steady, slot.state != .finished else {
            return nil
        }
        return "a task keeps failing: \(last.message)"
    }

    /// The name and replica count, such as `web 3/5`.
    fileprivate var tally: String { "\(name) \(up)/\(desired)" }
}
