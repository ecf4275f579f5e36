package import Basics
package import SwarmModel
package import SwarmStore

/// The progress of a canary release, stored in the service's ``ServiceMarker``.
///
/// Every write makes Swarm replace another task (UPD-10), so this holds only values that change
/// when a task is to be replaced. All other progress is derived from the tasks.
package struct CanaryState: Hashable, Codable, Sendable {
    package let plan: CanaryPlan
    /// The names of the services that are promoted and aborted together.
    let members: [String]
    /// The highest version of the service's tasks at the start, which separates the failures of an
    /// earlier attempt.
    let since: UInt64
    var startedBy: OperationOwner?
    var step = 0
    /// The number of updated slots after the latest batch.
    var expected = 0
    /// The number of batches, which makes each spec differ from the one before.
    var batches = 0
    /// Whether the remaining bake times and gates are skipped.
    var isFull = false

    package var isAtLastStep: Bool { plan.isLast(step) }
    var isValid: Bool { plan.isValid && (0...plan.count).contains(step) }
}

extension ServiceSpec {
    package var canary: CanaryState? {
        labels[ServiceMarker.Kind.canary.label] == nil ? nil : marker?.canary
    }

    /// Returns the spec that starts a canary release of this spec.
    package func startingCanary(
        _ plan: CanaryPlan,
        with members: [String],
        replacing service: Service,
        by owner: OperationOwner? = nil,
        in store: Store
    ) -> ServiceSpec {
        let since = store.tasks(of: service.id).map(\.meta.version).max() ?? 0
        let total = mode.replicas.map { Int(clamping: $0) } ?? store.tally(of: service.id).desired
        return batch(
            CanaryState(plan: plan, members: members.sorted(), since: since, startedBy: owner),
            updated: 0,
            of: total
        )
    }

    /// Returns the spec that makes Swarm replace the next tasks of a step and then wait.
    ///
    /// A batch is no larger than the user's parallelism. The last batch of a step is one task,
    /// because an election or a scale repeats the latest batch (UPD-11, UPD-67).
    fileprivate func batch(_ state: CanaryState, updated: Int, of total: Int) -> ServiceSpec {
        let missing = state.plan.replicas(at: state.step, of: total) - updated
        let limit = Int(clamping: (update ?? .standard).parallelism)
        let size = max(1, min(missing - 1, limit == 0 ? .max : limit))
        var marker = ServiceMarker(.canary)
        marker.canary = state
        marker.canary?.expected = updated + size
        marker.canary?.batches &+= 1
        return marker.applied(to: self) { update in
            guard !state.isAtLastStep else { return }
            (update.parallelism, update.delay) = (UInt64(size), ServiceMarker.pauseDelay)
        }
    }
}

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
            var (hasOld, hasNew, start) = (false, false, Moment?.none)
            for task in store.tasks(of: service.id, shownIn: slot)
            where task.desiredState != .remove && (task.isLive || task.meta.version > state.since) {
                let isNew = template.matches(task) && !service.wantsOtherEndpoint(than: task)
                if isNew { new.append(task) } else { old.append(task) }
                guard task.isDesired, task.isLive else { continue }
                if isNew { hasNew = true } else { hasOld = true }
                if isNew, task.state == .running { start = task.startTime }
            }
            if hasNew { updated += 1 }
            if let start { starts.append(start) }
            hasOverlap = hasOverlap || hasOld && hasNew
        }
        starts.sort()
        failures = new.filter(\.hasFailed).map { TaskFailure($0, in: store) }.sorted {
            $0.moment < $1.moment
        }
    }

    /// The canaries that an election or a replaced task would give more new tasks.
    package static func partial(in store: Store) -> [ServiceCanary] {
        store.services.compactMap { ServiceCanary($0, in: store) }
            .filter { !$0.state.isAtLastStep && $0.updated < $0.total }
    }

    /// The percentage of the slots that have the new release.
    package var percent: Int { total == 0 ? 0 : min(100, (updated * 200 + total) / (total * 2)) }

    package func target(at step: Int) -> Int { state.plan.replicas(at: step, of: total) }

    private var config: UpdateConfig { service.userSpec.update ?? .standard }
    var monitor: Duration { config.effectiveMonitor }

    /// When the service reached a step, or `nil` if it has not.
    func arrival(at step: Int, in store: Store, now: Moment) -> Moment? {
        let target = target(at: step)
        // Swarm stops scheduling a pending task when the spec changes (NSN-3), so wait for all of them.
        guard starts.count >= max(target, updated) else { return nil }
        if state.plan.isLast(step) {
            guard state.isAtLastStep, RolloutSupervisor.isComplete(service, in: store, now: now)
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
        (state.step, state.isFull) = (step, isFull)
        return service.updating(to: service.userSpec.batch(state, updated: updated, of: total))
    }

    /// The rollback that aborts the canary, or `nil` if the old release is no longer known.
    ///
    /// If no earlier release was good, it restores the one that the canary was replacing.
    package func rollback(in store: Store, now: Moment) -> Rollback? {
        do {
            return try Rollback(of: service, in: store, now: now)
        } catch {
            guard case .noGoodRelease(let number) = error else { return nil }
            return try? Rollback(of: service, to: number, in: store, now: now)
        }
    }
}

extension Service {
    /// The rollback to the last approved release, if the service is in a canary.
    package func approvedRelease(in store: Store, now: Moment) -> Rollback? {
        ServiceCanary(self, in: store)?.rollback(in: store, now: now)
    }
}

extension SwarmTask {
    /// When a running task started.
    package var startTime: Moment { milestones.running ?? status.timestamp }
}
