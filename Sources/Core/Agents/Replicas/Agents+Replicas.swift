package import Basics
package import SwarmModel
package import SwarmStore

// Containers that a real runtime runs, as with `skep local`. The runtime's reports replace the
// simulated delays, and all other rules stay the same.
extension Agents {
    /// The time that a forecast assumes for each step of a real runtime.
    private static let usualStep = Duration.milliseconds(300)

    /// Switches to a real runtime.
    ///
    /// Call this only before any container exists.
    package mutating func useRuntime() {
        precondition(
            containers.count == 0,
            "cannot switch to a real runtime while simulated containers exist"
        )
        replicas = .runtime
    }

    /// The initial runtime state of a new container, or `nil` for a simulated container.
    mutating func replicaLife(of task: SwarmTask) -> ObservedContainerState? {
        guard replicas == .runtime, task.spec.value.runtime == .container else { return nil }
        wakeCount &+= 1
        let check = task.spec.value.container.effectiveHealthCheck(of: ImageProfile())
        return ObservedContainerState(number: wakeCount, health: check == nil ? .none : .starting)
    }

    /// Records that the runtime's desired containers (``DesiredContainerState``) may have changed.
    mutating func noteOrders() { orderEdition &+= 1 }

    // MARK: - Reports

    /// Applies the runtime's report about a container.
    ///
    /// - Returns: whether the report changed anything. A report may be repeated after a restart.
    package mutating func take(_ report: ReplicaReport, now: Moment) -> Bool {
        timePassed(now: now)
        guard let slot = containerSlot(of: report.task), let container = containers[slot],
            let replica = container.replica, container.phase != .ended, container.ending == nil
        else { return false }
        switch report.event {
        case .created(let id, let isChecked):
            guard replica.id != id else { return false }
            containers[slot]?.replica?.id = id
            containers[slot]?.replica?.health = isChecked ? .starting : .none
        case .ready:
            guard container.phase == .preparing else { return false }
            becomeReady(slot, at: now)
        case .refused(let error): refuse(slot, container, error, at: now)
        case .started(_, let pid, let endpoints):
            if container.phase == .preparing { becomeReady(slot, at: now) }
            let hasChanged = replica.pid != pid || replica.endpoints != endpoints
            containers[slot]?.replica?.pid = pid
            containers[slot]?.replica?.endpoints = endpoints
            if containers[slot]?.phase == .starting {
                processStarts(slot, at: now)
            } else if !hasChanged {
                return false
            }
            noteOrders()
        case .health(let isHealthy, let record):
            let health =
                isHealthy.map { $0 ? ContainerHealth.healthy : .unhealthy } ?? replica.health
            let hasChanged = record != nil && record != healthRecords[report.task]
            if hasChanged { healthRecords[report.task] = record }
            guard replica.health != health else { return hasChanged }
            containers[slot]?.replica?.health = health
            healthChanged(slot, at: now)
        case .ended(let code, let error): processEnded(slot, container, code, error, at: now)
        }
        return true
    }

    private mutating func refuse(
        _ slot: Int32,
        _ container: Container,
        _ error: String,
        at now: Moment
    ) {
        let isMade = container.phase != .preparing
        var ending = Container.Ending(state: isMade ? .failed : .rejected, moment: now)
        ending.hadContainer = isMade
        ending.error = error
        if container.replica?.stop?.reason == .shutdown { ending.state = .shutdown }
        finish(slot, ending)
    }

    private mutating func healthChanged(_ slot: Int32, at now: Moment) {
        guard let container = containers[slot], container.phase == .started else { return }
        if container.replica?.health == .unhealthy {
            // The engine stops an unhealthy container (AGT-26).
            order(slot, .unhealthy, container.stopSignal, grace: container.stopGrace, at: now)
        } else if container.runningAt == nil {
            containers[slot]?.runningAt = now
            queueReport(slot, at: now)
            noteOrders()
        }
    }

    private mutating func processEnded(
        _ slot: Int32,
        _ container: Container,
        _ code: Int32,
        _ error: String,
        at now: Moment
    ) {
        switch container.replica?.stop?.reason {
        case .shutdown:
            var ending = Container.Ending(state: .shutdown, moment: now)
            ending.exitCode = code
            finish(slot, ending)
        case .unhealthy:
            end(slot, code: code, at: now, suffix: ": dockerexec: unhealthy container")
        case .byHand: end(slot, code: code, at: now)
        case nil where container.startedAt == nil && !error.isEmpty:
            var ending = Container.Ending(state: .failed, moment: now)
            ending.error = error
            ending.exitCode = code
            finish(slot, ending)
        case nil: end(slot, code: code, at: now, suffix: error.isEmpty ? "" : ": \(error)")
        }
    }

    // MARK: - Instructions

    /// Instructs the runtime to stop a container after it has left the load balancers.
    private mutating func order(
        _ slot: Int32,
        _ reason: ObservedContainerState.Stop.Reason,
        _ signal: UInt8?,
        grace: Int64,
        after leaving: Duration = .zero,
        at now: Moment
    ) {
        containers[slot]?.phase = .stopping
        containers[slot]?.replica?.stop = ObservedContainerState.Stop(
            reason: reason,
            signal: signal,
            grace: grace,
            isDue: leaving == .zero
        )
        if leaving == .zero { dismissWake(slot) } else { wake(slot, at: now + leaving) }
        noteOrders()
    }

    /// Sends the stop signal now that the container has left the load balancers (AGT-29).
    mutating func sendStopSignal(_ slot: Int32) {
        containers[slot]?.replica?.stop?.isDue = true
        noteOrders()
    }

    /// Shuts down a starting or running container at the swarm's request.
    ///
    /// `leaving` is the time that it takes to leave the load balancers.
    mutating func shutDownReplica(_ slot: Int32, after leaving: Duration, at now: Moment) {
        guard let container = containers[slot] else { return }
        let grace = container.stopGrace
        order(slot, .shutdown, container.stopSignal, grace: grace, after: leaving, at: now)
        queueReport(slot, at: now)
    }

    /// Whether a container is stopping for a reason other than a shutdown by the swarm.
    func isStoppedByOthers(_ container: Container) -> Bool {
        guard container.phase == .stopping, container.ending == nil else { return false }
        return container.replica?.stop.map { $0.reason != .shutdown } ?? false
    }

    /// Instructs the runtime to stop a container immediately, after a direct request to its engine.
    ///
    /// - Returns: whether the container belongs to a real runtime.
    mutating func stopReplica(
        _ slot: Int32,
        by signal: UInt8?,
        grace: Int64,
        at now: Moment
    ) -> Bool {
        guard let container = containers[slot], container.replica != nil else { return false }
        let reason = container.replica?.stop?.reason ?? .byHand
        order(slot, reason, signal, grace: grace, at: now)
        return true
    }

    // MARK: - Forecasts

    /// Lets a rehearsal play a bad release, with the special tags of a simulated cluster.
    package mutating func interpretNewTags(in store: Store) {
        let specs = store.services.flatMap { [$0.spec, $0.previousSpec] }
        observed.realImages = Set(
            specs.compactMap { $0?.task.container.image } + store.allTasks.map(\.image)
        )
    }

    /// Makes a copy that is used for a forecast simulate real containers, as they behaved in the
    /// store's task history.
    package mutating func beginForecast(observing store: Store, now: Moment) {
        replicas = .forecast
        observed = ObservedContainers(in: store, at: now)
        for slot in 0..<Int32(containers.slotEnd) {
            guard let container = containers[slot], let replica = container.replica else {
                continue
            }
            containers[slot]?.replica = nil
            if let task = store.task(container.task) {
                let recipe = observedRecipe(for: task.spec)
                let (exit, health) = (
                    plannedExit(recipe, container.seed), healthWatch(recipe, container.seed)
                )
                containers[slot]?.exit = exit
                if container.runningAt == nil { containers[slot]?.health = health }
            }
            switch container.phase {
            case .preparing, .starting: wake(slot, at: now + Self.usualStep)
            case .started:
                if container.runningAt == nil, containers[slot]?.health == nil {
                    containers[slot]?.runningAt = now
                    queueReport(slot, at: now)
                }
                awaitNextChange(slot, at: now)
            case .stopping where container.ending == nil:
                let isDesired = replica.stop?.reason == .shutdown
                finish(
                    slot,
                    .init(state: isDesired ? .shutdown : .failed, moment: now + Self.usualStep)
                )
            case .ready, .stopping, .ended: break
            }
        }
    }

    mutating func observedRecipe(for spec: Shared<TaskSpec>) -> ContainerTemplate {
        if let known = observedRecipes[ObjectIdentifier(spec)] { return known }
        let profile = observed.profile(of: spec.value)
        let recipe = ContainerTemplate(
            spec,
            image: profile.map { images.add($0) } ?? -1,
            profile: profile ?? ImageProfile(),
            record: observed.record(of: spec.value)
        )
        observedRecipes[ObjectIdentifier(spec)] = recipe
        return recipe
    }
}
