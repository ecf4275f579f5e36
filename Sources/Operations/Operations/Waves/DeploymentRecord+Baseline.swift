import Basics
package import SwarmModel
package import SwarmStore

extension DeploymentRecord.Baseline {
    init(before target: ServiceSpec, in store: Store, now: Moment) {
        let service = store.service(named: target.name)
        name = target.name
        spec = service.map { service in
            if let approved = service.approvedRelease(in: store, now: now) { return approved.spec }
            let history = ReleaseHistory(of: service, in: store, now: now)
            let stable = history.stable
            return stable.number == history.current.number
                ? service.userSpec : history.spec(restoring: stable)
        }
        images = [spec, service?.spec].compactMap { $0?.task.container.image }
        releases = []
        if let service { add(service.userSpec) }
        add(target)
    }

    /// Records a spec that the service can have without a release by another client.
    mutating func add(_ target: ServiceSpec) {
        images = (images + [target, target.withoutMarker].map(\.task.container.image)).uniqued()
        // Another client can end a canary without its deferred changes.
        for release in [target.withoutMarker, target.withoutDeferredChanges] {
            if knownReleases.contains(where: release.isSameRelease) { continue }
            releases = (releases ?? []) + [release]
        }
    }

    var knownReleases: [ServiceSpec] { [spec].compactMap(\.self) + (releases ?? []) }

    /// Whether another client has deployed the service since.
    package func isSuperseded(in store: Store) -> Bool {
        guard let service = store.service(named: name) else { return false }
        guard images.contains(service.spec.task.container.image) else { return true }
        guard releases != nil else { return false }
        let current = service.userSpec
        return !knownReleases.contains {
            current.hasRelease(of: $0) || current.hasRelease(of: $0.adapted(to: service, in: store))
        }
    }

    /// Why the service cannot be restored, or `nil` if it can.
    package func obstacle(in store: Store) -> RollbackObstacle? {
        guard let service = store.service(named: name), let spec, undo(in: store) != nil else {
            return nil
        }
        return RollbackObstacle(of: spec.adapted(to: service, in: store), for: service, in: store)
    }

    /// The command that restores the service, or `nil` if it needs none.
    package func undo(in store: Store) -> ClusterCommand? {
        guard let service = store.service(named: name), !isSuperseded(in: store) else { return nil }
        guard let spec = spec?.adapted(to: service, in: store) else {
            return .removeService(service.id)
        }
        var current = service.userSpec
        current.task.forceUpdate = spec.task.forceUpdate
        if service.spec.canary == nil, current.hasNoDifferences(from: spec) { return nil }
        if spec.isSameRelease(as: current) { return service.updating(to: spec) }
        let restored = spec.replacingPendingTasks(of: service, in: store)
        return service.hasPreviousSpec(restored, in: store)
            ? .rollbackService(service.id, version: service.meta.version)
            : service.updating(to: restored.markedAsRollback)
    }

    /// The command that continues a paused rollback of the restored service.
    ///
    /// Any update does that.
    func resumption(in store: Store) -> ClusterCommand? {
        guard let service = store.service(named: name), !isSuperseded(in: store),
            service.updateStatus?.state == .rollbackPaused
        else { return nil }
        return service.updating(to: service.spec)
    }
}

extension ServiceSpec {
    /// Compares two specs, ignoring the defaults that an engine fills in.
    package func hasNoDifferences(from other: ServiceSpec) -> Bool {
        SpecDifference.between(self, other) { $0.description }.isEmpty
    }

    /// Compares two releases, ignoring the defaults that an engine fills in.
    package func hasRelease(of other: ServiceSpec) -> Bool {
        if isSameRelease(as: other) { return true }
        var expected = self
        expected.task = other.task
        expected.task.forceUpdate = task.forceUpdate
        expected.endpoint = other.endpoint
        return hasNoDifferences(from: expected)
    }
}
