package import Basics
package import SwarmModel
package import SwarmStore

/// The tasks of one service in a canary release.
package struct ServiceCanary: Sendable {
    /// How long a batch may take to appear in the task list.
    ///
    /// After that, the batch is assumed to have been lost to a scale or an election.
    private static let batchTimeout = Duration.seconds(10)

    package let service: Service
    package let state: CanaryState
    package let total: Int
    /// The number of slots with a task of the new release, whether or not it is running yet.
    package private(set) var updated = 0
    /// The tasks of each release, without those that had ended before the canary began.
    package private(set) var old: [SwarmTask] = []
    package private(set) var new: [SwarmTask] = []
    /// The failed tasks of the new release, oldest first.
    package let failures: [TaskFailure]
    /// The start times of the running tasks of the new release, earliest first.
    private var starts: [Moment] = []
    /// Whether a start-first update has yet to stop an old task.
    private var hasOverlap = false

    package init?(_ service: Service, in store: Store) {
        guard let state = service.spec.canary else { return nil }
        self.service = service
        self.state = state
        total = ServiceSlots(of: service, in: store).desired
        var template = TemplateComparison(service.spec.task)
        for slot in store.shownSlots(of: service.id) {
            var hasOld = false
            var hasNew = false
            var start: Moment?
            let tasks = store.tasks(of: service.id, shownIn: slot)
            // An engine restart gives a new version to a task that had ended before the canary.
            let lastUnchanged = tasks.filter { $0.meta.version <= state.since }.map(
                \.meta.createdAt
            ).max()
            for task in tasks where task.desiredState != .remove {
                if task.isDead, let lastUnchanged, task.meta.createdAt <= lastUnchanged { continue }
                let isNew =
                    state.hasNewTasks(at: state.step) && template.matches(task)
                    && !service.wantsOtherEndpoint(than: task)
                if isNew { new.append(task) } else { old.append(task) }
                guard task.isDesired, task.isLive else { continue }
                if isNew { hasNew = true } else { hasOld = true }
                if isNew, task.state == .running { start = task.startTime }
            }
            if hasNew { updated += 1 }
            if let start { starts.append(start) }
            hasOverlap = hasOverlap || (hasOld && hasNew)
        }
        starts.sort()
        // Only servers have canaries, so an exit with code 0 is a failure too.
        failures = new.filter { $0.hasFailed || $0.state == .complete }
            .map { TaskFailure($0, in: store) }.sorted { $0.moment < $1.moment }
    }

    /// The canaries that an election or a replaced task would give more new tasks.
    package static func partial(in store: Store) -> [ServiceCanary] {
        store.services.compactMap { ServiceCanary($0, in: store) }
            .filter { !$0.state.isAtLastStep && $0.state.role == nil && $0.updated < $0.total }
    }

    /// The percentage of the slots that have the new release.
    package var percent: Int { total == 0 ? 0 : min(100, (updated * 200 + total) / (total * 2)) }

    /// Whether more tasks are new than skep has asked for.
    package var hasSpread: Bool {
        !state.isAtLastStep && updated > max(target(at: state.step), state.expected)
    }

    package func target(at step: Int) -> Int {
        state.hasNewTasks(at: step) ? state.plan.replicas(at: step, of: total) : 0
    }

    private var config: UpdateConfig { service.userSpec.update ?? .standard }
    var monitor: Duration { config.effectiveMonitor }

    /// When the service reached a step, or `nil` if it has not.
    func arrival(at step: Int, in store: Store, now: Moment) -> Moment? {
        // A stopped canary has no evidence, which is not a pass.
        if total == 0, state.expected > 0 { return nil }
        let target = target(at: step)
        // Swarm stops scheduling a pending task when the spec changes (NSN-3), so wait for all of them.
        guard starts.count >= max(target, updated) else { return nil }
        if state.plan.isLast(step) {
            guard state.isAtLastStep,
                state.role == .settings
                    || RolloutSupervisor.isComplete(service, in: store, now: now)
            else { return nil }
        }
        return target == 0 ? service.meta.updatedAt : starts[target - 1]
    }

    /// Whether the step needs another batch, and the previous batch and its delay have ended.
    func needsBatch(for step: Int, now: Moment) -> Bool {
        if state.plan.isLast(step) { return !state.isAtLastStep }
        guard updated < target(at: step), starts.count == updated else { return false }
        let last = starts.last ?? service.meta.updatedAt
        let isVisible = updated >= state.expected && !hasOverlap
        return now - last >= config.delay
            && (isVisible || now - max(last, service.meta.updatedAt) >= Self.batchTimeout)
    }

    func batch(for step: Int, isFull: Bool) -> ClusterCommand {
        var state = state
        state.step = step
        state.isFull = isFull
        return service.updating(
            to: service.userSpec.batch(state, replacing: service.spec, updated: updated, of: total)
        )
    }

    /// The rollback that aborts the canary.
    ///
    /// If no earlier release was good, it restores the one that the canary was replacing, unless
    /// only the canary works or that release was a canary too.
    package func rollback(in store: Store, now: Moment) throws(Rollback.Rejection) -> Rollback {
        do {
            return try Rollback(of: service, in: store, now: now)
        } catch {
            guard case .noGoodRelease(let number) = error else { throw error }
            let rollback = try Rollback(of: service, to: number, in: store, now: now)
            if rollback.history.wouldBreak(with: rollback.spec) { throw error }
            return rollback
        }
    }
}

extension Service {
    /// The last good release and its spec, if a later release is unfinished.
    ///
    /// That release may no longer be able to run.
    package func approvedRelease(in store: Store, now: Moment) -> (
        release: Release, spec: ServiceSpec
    )? {
        guard let canary = ServiceCanary(self, in: store) else {
            let history = ReleaseHistory(of: self, in: store, now: now)
            guard history.isOpen, let good = history.previousGood else { return nil }
            return (good, history.spec(restoring: good))
        }
        do {
            let rollback = try canary.rollback(in: store, now: now)
            return (rollback.target, rollback.spec)
        } catch {
            guard case .cannotRun(let number, _) = error else { return nil }
            let history = ReleaseHistory(of: self, in: store, now: now)
            return history.releases.first { $0.number == number }.map {
                ($0, history.spec(restoring: $0))
            }
        }
    }
}
