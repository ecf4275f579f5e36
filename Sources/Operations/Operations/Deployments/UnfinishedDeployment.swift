package import Basics
package import SwarmModel
package import SwarmStore

/// The part of a ``DeploymentRecord`` that still applies to the live cluster.
///
/// A record does not apply to a service that someone has released since. Once such a release has
/// repaired the stack, it depends on the other services as they are, so none is undone.
package struct UnfinishedDeployment: Sendable {
    /// After this time, others may depend on the services that the deployment has added.
    private static let adoptionTime = Duration.seconds(3_600)

    package let record: DeploymentRecord
    /// The services that an undo restores or removes.
    package private(set) var baselines: [ServiceBaseline]
    /// The services that someone has released or removed since.
    package let released: [String]
    /// The plan as the deployment began, which is slow to decode.
    private let recorded: DeploymentPlan?
    private let store: Store
    private let now: Moment

    package init?(of stack: String, in store: Store, now: Moment) {
        guard let record = DeploymentRecord(of: stack, in: store) else { return nil }
        self.init(record, in: store, now: now)
    }

    /// Returns `nil` if later releases have left nothing to resume or undo.
    init?(_ record: DeploymentRecord, in store: Store, now: Moment) {
        let recorded = record.plan
        let released = record.releasedServices(recorded, in: store, now: now)
        self.recorded = recorded
        self.record = record
        self.store = store
        self.now = now
        self.released = released
        baselines = record.progress.baselines.filter { !released.contains($0.name) }
        for (index, baseline) in baselines.enumerated() {
            guard let service = store.service(named: baseline.name) else { continue }
            baselines[index].add(service.userSpec)
            if baseline.sent == nil {
                baselines[index].sent = recorded?.spec(of: baseline.name).map(ServiceSettings.init)
            }
        }
        guard !released.isEmpty, !record.isActive(at: now) else { return }

        baselines = baselines.filter { $0.spec != nil || isUnsuccessful($0) }
        let isRepaired =
            !hasUnsuccessfulWave && (lastWave.contains(where: released.contains) || !hasStepsLeft)
        guard isRepaired else { return }
        baselines = []
        if !hasStepsLeft { return nil }
    }

    package static func all(in store: Store, now: Moment) -> [UnfinishedDeployment] {
        DeploymentRecord.all(in: store).compactMap { Self($0, in: store, now: now) }
    }

    /// The plan that resumes the deployment, or `nil` if the record has none.
    package var plan: DeploymentPlan? {
        recorded?.remainder(of: record.stack, keeping: released, in: store)
    }

    package var scope: RollbackScope {
        var scope = record.progress.scope(of: record.stack, limitedTo: baselines)
        scope.includeCanaries(in: store, now: now)
        return scope
    }

    /// The services that an undo removes although they work.
    package var workingAdditions: [String] {
        baselines.filter {
            $0.spec == nil && store.service(named: $0.name) != nil && !isUnsuccessful($0)
        }
        .map(\.name)
    }

    /// Whether an undo has begun, and a service has yet to complete its rollback.
    package var isRollingBack: Bool {
        record.progress.isUndoing == true
            && baselines.compactMap { store.service(named: $0.name) }.contains {
                $0.updateStatus?.state.isActive == true || $0.spec.marker?.kind == .rollback
            }
    }

    /// Whether a canary has begun since, so that an abort of the stack means that canary.
    package var hasLaterCanary: Bool {
        released.contains { name in
            let isOwn = recorded?.specs.contains { $0.name == name && $0.canary != nil } == true
            return !isOwn && store.service(named: name)?.spec.canary != nil
        }
    }

    /// Whether this was the stack's first deployment, and all of its services work now.
    package var removesWorkingStack: Bool {
        let additions = workingAdditions
        let added = Set(additions + record.progress.jobs)
        let services = store.services.filter { $0.stack == record.stack }
        return !additions.isEmpty && services.allSatisfy { added.contains($0.name) }
    }

    /// The baselines that the next deployment of the stack takes over.
    ///
    /// Unless it resumes or fixes this deployment, it returns to the specs that it finds.
    func baselines(for next: DeploymentPlan) -> [ServiceBaseline] {
        let isRepeated = next.specs.allSatisfy { spec in
            recorded?.spec(of: spec.name)?.isSameRelease(as: spec.withoutMarker) == true
        }
        let isOpen =
            now - record.lease.renewedAt < Self.adoptionTime
            && (hasStepsLeft || hasUnsuccessfulWave)
        if isRepeated, isOpen, next.isAtomic == recorded?.isAtomic { return baselines }
        guard isRepeated || hasUnsuccessfulWave else { return [] }
        return baselines.filter { $0.spec != nil || isUnsuccessful($0) }
    }

    /// The services at which the deployment stopped.
    private var lastWave: [String] {
        let progress = record.progress
        guard progress.isUndoing != true, progress.wave > 0,
            let wave = recorded?.waves.dropFirst(progress.wave - 1).first
        else { return progress.baselines.map(\.name) + progress.jobs }
        return wave.map(\.name)
    }

    private var hasUnsuccessfulWave: Bool {
        let names = lastWave
        return baselines.contains { names.contains($0.name) && isUnsuccessful($0) }
    }

    private func isUnsuccessful(_ baseline: ServiceBaseline) -> Bool {
        guard let service = store.service(named: baseline.name) else { return false }
        return ReleaseVerdict(of: service, in: store, now: now) != .working
    }

    /// Whether a service still lacks the release that the deployment or its undo would give it.
    private var hasStepsLeft: Bool {
        if record.progress.isUndoing == true {
            return !RollbackSteps(scope, in: store, now: now).changes.isEmpty
        }
        return !unsentSpecs.isEmpty
    }

    /// The releases that a resumed or running deployment has yet to send.
    package var unsentSpecs: [ServiceSpec] {
        if record.progress.isUndoing == true { return [] }
        return (plan?.specs ?? []).filter {
            store.service(named: $0.name)?.userSpec.isSameRelease(as: $0.withoutMarker) != true
        }
    }
}

extension DeploymentRecord {
    /// The stack's services that someone has released or removed since the deployment, by name.
    fileprivate func releasedServices(_ plan: DeploymentPlan?, in store: Store, now: Moment)
        -> [String]
    {
        let replaced = progress.baselines.filter {
            $0.isSuperseded(in: store) || ($0.spec != nil && store.service(named: $0.name) == nil)
        }
        var names = Set(replaced.map(\.name))
        guard !isActive(at: now) else { return names.sorted() }
        for service in store.services where service.stack == stack {
            if names.contains(service.name) { continue }
            if hasLaterRelease(service, plan, in: store, now: now) { names.insert(service.name) }
        }
        return names.sorted()
    }

    private func hasLaterRelease(
        _ service: Service,
        _ plan: DeploymentPlan?,
        in store: Store,
        now: Moment
    ) -> Bool {
        guard service.meta.updatedAt > lease.renewedAt else { return false }
        let baseline = progress.baselines.first { $0.name == service.name }
        let isStarted = baseline != nil || progress.jobs.contains(service.name)
        // A skep that was killed can have sent a spec after its last heartbeat.
        let end = lease.renewedAt + (isStarted && !lease.owner.isEmpty ? Lease.timeout : .zero)
        if service.meta.createdAt > end { return true }

        let sent = isStarted ? plan?.spec(of: service.name) : nil
        let known = (baseline?.knownReleases ?? []) + [sent].compactMap(\.self)
        let since = sent == nil ? end : lease.renewedAt
        return ReleaseHistory(of: service, in: store, now: now).releases.contains { release in
            guard let start = release.startedAt, start > since else { return false }
            return !known.contains {
                release.spec.isSameRelease(as: $0.adapted(to: service, in: store))
            }
        }
    }
}
