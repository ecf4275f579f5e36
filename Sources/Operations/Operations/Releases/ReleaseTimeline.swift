import Basics
import ClusterSession
import SwarmModel
import SwarmStore

/// Reconstructs the releases since the last ``ReleaseRecord``, including those that other clients
/// deployed.
struct ReleaseTimeline {
    private(set) var releases: [Release]
    let record: ReleaseRecord?
    private let service: Service
    private let store: Store
    private let current: ServiceSpec
    /// Swarm's previous spec, if it is another release.
    private let previous: ServiceSpec?

    init(of service: Service, in store: Store) {
        self.service = service
        self.store = store
        record = ReleaseRecord(of: service.id, in: store)
        releases = record?.releases ?? []
        let current = service.userSpec
        let previous = service.previousSpec?.withoutMarker
        self.current = current
        self.previous = previous.flatMap { $0.isSameRelease(as: current) ? nil : $0 }
    }

    /// Returns the current release.
    ///
    /// ``releases`` then contains the earlier ones.
    mutating func finish() -> Release {
        let isRollback =
            service.updateStatus?.state.isRollback == true || service.spec.marker?.kind == .rollback
            || (previous == nil && service.previousSpec?.marker?.kind == .rollback)
        var runs = taskRuns()
        var start = runs.last?.spec == current ? runs.popLast()?.start : nil
        let isUnchanged =
            runs.isEmpty && record?.next?.outcome != .succeeded && !hasUpdatedSinceRecord
            && releases.last?.spec.isSameRelease(as: current) == true
        // If the release is still the recorded one, the previous spec can be older than the record.
        let newPrevious = previous.flatMap { !isUnchanged || isRecordedUpdate($0) ? $0 : nil }
        let shown = runs.map(\.spec) + [newPrevious, current].compactMap(\.self)
        if let forgotten = forgottenRelease(before: shown) { observe(forgotten, since: nil) }
        for run in runs { observe(run.spec, since: run.start) }
        if let forgottenFailure { observe(forgottenFailure, since: nil) }
        if let previous = newPrevious {
            if isRollback, releases.isEmpty { observe(current, since: nil) }
            observe(previous, since: nil)
            noteCanary(in: service.previousSpec)
            // An automatic rollback keeps the start time of the update that it undoes.
            let latest = isRollback ? service.meta.updatedAt : service.lastUpdate
            start = min(start ?? latest, latest)
        }
        let count = releases.count
        observe(current, since: start, isRollback: isRollback)
        noteCanary(in: service.spec)
        noteLostEvidence()
        var release = releases.removeLast()
        guard releases.count == count, let last = releases.indices.last else { return release }
        if previous != nil { release.initialSettings = ServiceSettings(current) }
        // Only an automatic rollback leaves no previous spec (UPD-61).
        if isRollback, service.previousSpec == nil { releases[last].outcome = .failed }
        return release
    }

    /// Marks the new releases of other clients whose predecessor or start Swarm no longer shows.
    ///
    /// Swarm removes the oldest tasks of a slot first, and a good release has run in every slot. A
    /// remaining task therefore shows that no later good release is missing.
    private mutating func noteLostEvidence() {
        let unrecorded = releases.indices.dropFirst(max(1, record?.releases.count ?? 0))
        for index in unrecorded {
            let release = releases[index]
            let replacedPrevious = index == releases.count - 1 && previous != nil
            if replacedPrevious || release.number == record?.next?.number || release.restores != nil
            {
                continue
            }

            let tasks = store.tasks(of: service.id)
            var predecessor = TemplateComparison(releases[index - 1].spec.task)
            let isContinuous = tasks.contains { task in
                if let record, task.meta.createdAt < record.writtenAt { return true }
                guard let start = release.startedAt else { return false }
                return task.meta.createdAt <= start && predecessor.matches(task)
            }
            if !isContinuous { releases[index].followsGap = true }

            var own = TemplateComparison(release.spec.task)
            let oldest = Dictionary(grouping: tasks, by: \.slotKey).values.compactMap { slot in
                slot.min { $0.meta.createdAt < $1.meta.createdAt }
            }
            if release.startedAt == nil || oldest.contains(where: { own.matches($0) }) {
                releases[index].isStartLost = true
            }
        }
    }

    /// An election rewrites a service's timestamps, but not the start of its update.
    private var hasUpdatedSinceRecord: Bool {
        guard let record, let start = service.updateStatus?.startedAt else { return false }
        return start > record.writtenAt
    }

    /// Whether a spec can only come from the update that skep recorded last, so that it was applied.
    private func isRecordedUpdate(_ spec: ServiceSpec) -> Bool {
        record?.next?.spec.isSameRelease(as: spec) == true
            && releases.dropLast().last?.spec.isSameRelease(as: spec) != true
    }

    /// The release that skep deployed and Swarm rolled back, if Swarm has since removed its tasks.
    private var forgottenFailure: ServiceSpec? {
        guard service.isRolledBackBySwarm, let record, let next = record.next,
            (releases.last?.number ?? 0) < next.number, let start = service.updateStatus?.startedAt
        else { return nil }
        return start >= record.writtenAt ? next.spec : nil
    }

    /// skep's last rollback or converged release, if Swarm shows only what came after it.
    ///
    /// A good release must stay a rollback target, and one that was undone must not become one again.
    private func forgottenRelease(before shown: [ServiceSpec]) -> ServiceSpec? {
        guard let record, let next = record.next, let last = releases.last,
            next.restores != nil || next.outcome == .succeeded
        else { return nil }
        if let change = shown.first(where: { !$0.isSameRelease(as: last.spec) }) {
            return next.spec.isSameRelease(as: change) ? nil : next.spec
        }
        if next.outcome == .succeeded { return next.spec }
        // Only new tasks show that another client has deployed the undone release again.
        guard previous == nil, service.meta.updatedAt > record.writtenAt else { return nil }
        let running = store.tasks(of: service.id).filter(\.isServing)
        guard let oldest = running.map(\.meta.createdAt).min() else { return nil }
        return oldest > record.writtenAt ? next.spec : nil
    }

    /// Updates the newest release with the marker of a spec that Swarm reports for it.
    private mutating func noteCanary(in spec: ServiceSpec?) {
        guard let last = releases.indices.last, releases[last].outcome != .succeeded else { return }
        if spec?.hasUnpromotedRelease == true {
            releases[last].canary = .open
        } else if releases[last].canary == .open {
            releases[last].canary = .bypassed
        }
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
            let spec = known.first { $0.task.runsSameContainers(as: task.spec.value) }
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
        var number = (releases.last?.number ?? 0) + 1
        if let next = record?.next, next.number == number, !next.spec.isSameRelease(as: spec) {
            // A forgotten release keeps its number, because its stack can return to it.
            number += 1
        }
        // A deployment of another image replaces a canary, and does not continue it.
        let images = [spec, previous ?? spec].map { ImageMessages.short($0.task.container.image) }
        let replacesCanary = spec == current && service.spec.canary == nil && images[0] != images[1]
        var release = Release(number: number, spec: spec, startedAt: since)
        if isRollback {
            release.restores = releases.last { $0.spec.isSameRelease(as: spec) }?.number
        } else if releases.last?.canary == .open, !replacesCanary,
            (service.spec.canary ?? service.previousSpec?.canary) != nil
        {
            // Another client has changed the service during the canary.
            release.canary = .open
        }
        if let next = record?.next, next.number == number {
            release.restores = next.restores ?? release.restores
            release.isAutomatic = next.isAutomatic
            release.initialSettings = next.initialSettings
            release.startedAt = record?.writtenAt
            release.author = next.author
            release.canary = next.canary
            if next.outcome == .succeeded { release.outcome = .unknown }
        }
        releases.append(release)
    }
}
