package import Basics
package import SwarmModel
package import SwarmStore

/// The releases of a service with their outcomes.
///
/// Every update overwrites Swarm's `PreviousSpec`, so that alone cannot identify the previous
/// release. This combines skep's record with the service's two specs and its task history.
package struct ReleaseHistory: Sendable {
    /// The earlier releases, oldest first.
    private var earlier: [Release] = []
    package private(set) var current: Release
    let currentHealth: ReleaseHealth
    /// Whether the current release has yet to replace all tasks, or to be promoted.
    let isUnfinished: Bool
    private let skipsFailedReleases: Bool

    /// All releases, oldest first.
    ///
    /// The last one is the current release.
    package var releases: [Release] { earlier + [current] }

    package init(of service: Service, in store: Store, now: Moment) {
        var timeline = ReleaseTimeline(of: service, in: store)
        current = timeline.finish()
        // A rollback must not return the service to the node that its volumes were moved from.
        earlier = timeline.releases.map { release in
            var release = release
            release.spec = release.spec.keepingVolumes(of: service, in: store)
            return release
        }
        currentHealth = ReleaseHealth(of: current, service, in: store, now: now)
        isUnfinished = currentHealth.hasOtherTasks || service.spec.canary != nil
        skipsFailedReleases = store.flaw != .rollsBackToFailedRelease
        for index in earlier.indices
        where earlier[index].outcome != .succeeded && earlier[index].outcome != .failed {
            let health = ReleaseHealth(of: earlier[index], service, in: store, now: now)
            earlier[index].outcome = Self.outcome(recorded: earlier[index].outcome, health)
        }
        if current.outcome != .succeeded { current.outcome = currentOutcome(of: service) }
    }

    /// The release that a rollback restores.
    package var previousGood: Release? {
        guard skipsFailedReleases else { return earlier.last }
        return releases.previousGood { !$0.spec.isSameRelease(as: current.spec) }
    }

    /// The spec that restores a release.
    ///
    /// Settings that changed together with a later release are restored too. Settings that changed
    /// separately, such as a scale, are kept.
    package func spec(restoring target: Release) -> ServiceSpec {
        var spec = current.spec
        for (before, after) in zip(releases, releases.dropFirst()).reversed()
        where before.number >= target.number {
            after.initialSettings?.revert(&spec, to: before.spec)
        }
        (spec.task, spec.endpoint) = (target.spec.task, target.spec.endpoint)
        // docker stack deploy compares this label to decide whether the image has changed.
        spec.labels[StackLabel.image] = target.spec.labels[StackLabel.image]
        return spec
    }

    /// The outcome of a spec that the service has or had, such as one in a stack's history.
    package func outcome(of spec: ServiceSpec) -> ReleaseOutcome {
        releases.last { $0.spec.isSameRelease(as: spec) }?.outcome ?? .unknown
    }

    private func currentOutcome(of service: Service) -> ReleaseOutcome {
        let health = currentHealth
        let isAlone = !isUnfinished
        let isRollingOut =
            !isAlone || !health.hasRunningTask
            || service.previousSpec?.withoutMarker.isSameRelease(as: current.spec) != true
        if service.updateStatus?.state.isPaused == true, isRollingOut { return .failed }
        if isAlone, health.isHealthy { return .succeeded }
        if health.isFailing || current.outcome == .failed { return .failed }
        return isAlone && service.spec.mode.replicas == 0 ? .unknown : .inProgress
    }

    private static func outcome(
        recorded: ReleaseOutcome,
        _ health: ReleaseHealth
    ) -> ReleaseOutcome {
        if health.isFailing { return .failed }
        if recorded == .incomplete { return .incomplete }
        if health.isHealthy { return .succeeded }
        return health.slots == 0 || health.hasRunningTask ? .unknown : .incomplete
    }
}

/// Reconstructs the releases since the last ``ReleaseRecord``, including those that other clients
/// deployed.
private struct ReleaseTimeline {
    private(set) var releases: [Release]
    private let service: Service
    private let store: Store
    private let record: ReleaseRecord?
    private let current: ServiceSpec
    /// Swarm's previous spec, if it is another release.
    private let previous: ServiceSpec?

    init(of service: Service, in store: Store) {
        self.service = service
        self.store = store
        record = ReleaseRecord(of: service.id, in: store)
        releases = record?.releases ?? []
        let (current, previous) = (service.userSpec, service.previousSpec?.withoutMarker)
        self.current = current
        self.previous = previous.flatMap { $0.isSameRelease(as: current) ? nil : $0 }
    }

    /// Returns the current release.
    ///
    /// ``releases`` then contains the earlier ones.
    mutating func finish() -> Release {
        let isRollback =
            service.updateStatus?.state.isRollback == true || service.spec.marker?.kind == .rollback
        var runs = taskRuns()
        var start = runs.last?.spec == current ? runs.popLast()?.start : nil
        for run in runs { observe(run.spec, since: run.start) }
        if let previous, releases.last?.spec.isSameRelease(as: current) != true || !runs.isEmpty {
            if isRollback, releases.isEmpty { observe(current, since: nil) }
            observe(previous, since: nil)
            start = min(start ?? service.meta.updatedAt, service.meta.updatedAt)
        }
        let count = releases.count
        observe(current, since: start, isRollback: isRollback)
        var release = releases.removeLast()
        guard releases.count == count, let last = releases.indices.last else { return release }
        if previous != nil { release.initialSettings = ServiceSettings(current) }
        // Only an automatic rollback leaves no previous spec (UPD-61).
        if isRollback, service.previousSpec == nil { releases[last].outcome = .failed }
        return release
    }

    /// The specs that new tasks were created from, in order, each with the time of its first task.
    private func taskRuns() -> [(spec: ServiceSpec, start: Moment)] {
        let known = [current, previous, record?.next?.spec, releases.last?.spec].compactMap(\.self)
        let tasks = store.tasks(of: service.id).filter { task in
            record.map { task.meta.createdAt >= $0.writtenAt } ?? true
        }
        var runs: [(spec: ServiceSpec, start: Moment)] = []
        var comparison: TemplateComparison?
        // A rollback can create its task at the same time as the restart of the failed task.
        func order(_ task: SwarmTask) -> (Moment, Int) {
            (task.meta.createdAt, task.spec == service.taskSpec ? 1 : 0)
        }
        for task in tasks.sorted(by: { order($0) < order($1) }) {
            if comparison?.matches(task) == true { continue }
            let spec = known.first { $0.task.runsSame(as: task.spec.value) }
            runs.append((spec ?? specInferred(from: task), task.meta.createdAt))
            comparison = TemplateComparison(task.spec.value)
        }
        return runs
    }

    private func specInferred(from task: SwarmTask) -> ServiceSpec {
        var spec = current
        spec.task = task.spec.value
        spec.task.placement = current.task.placement
        if spec.labels[StackLabel.image] != nil {
            spec.labels[StackLabel.image] = String(task.image.prefix { $0 != "@" })
        }
        return spec
    }

    private mutating func observe(_ spec: ServiceSpec, since: Moment?, isRollback: Bool = false) {
        if let last = releases.indices.last, releases[last].spec.isSameRelease(as: spec) {
            // Keep only a spec that Swarm reports. The spec that skep recorded before a deployment
            // may be out of date.
            if spec == current || spec == previous { releases[last].spec = spec }
            return
        }
        let number = (releases.last?.number ?? 0) + 1
        var release = Release(number: number, spec: spec, startedAt: since)
        if isRollback {
            release.restores = releases.last { $0.spec.isSameRelease(as: spec) }?.number
        }
        if let next = record?.next, next.number == number, next.spec.isSameRelease(as: spec) {
            release.restores = next.restores ?? release.restores
            (release.initialSettings, release.startedAt) = (next.initialSettings, record?.writtenAt)
        }
        releases.append(release)
    }
}
