package import Basics
package import SwarmModel
package import SwarmStore

/// The extra commands that keep the stored release history up to date when a service is changed or
/// removed.
package struct ReleaseBookkeeping: Sendable {
    /// The command to send before the service is changed.
    ///
    /// It stores the release history, because the change overwrites Swarm's previous spec.
    package private(set) var write: ClusterCommand?
    /// The commands that remove obsolete history configs.
    ///
    /// Send them after the change, unless `write` failed.
    package private(set) var removals: [ClusterCommand] = []

    /// `isRollback` is needed only for a rollback that looks like an ordinary update.

    package init(
        around command: ClusterCommand,
        isRollback: Bool = false,
        isAutomatic: Bool = false,

        by author: String? = nil,
        in store: Store,
        now: Moment
    ) {
        func record(of service: Service, before spec: ServiceSpec, isRollback: Bool)
            -> ReleaseRecord
        {
            ReleaseRecord(
                of: service,
                before: spec,
                isRollback: isRollback,
                isAutomatic: isAutomatic,
                by: author,
                in: store,
                now: now
            )
        }
        var obsolete: [Config] = []
        switch command {
        case .updateService(let id, let version, let spec):
            guard let service = store.service(id), service.meta.version == version else { break }
            let isRollback = isRollback || spec.marker?.kind == .rollback
            obsolete = save(
                record(of: service, before: spec, isRollback: isRollback),
                of: service,
                in: store
            )
        case .rollbackService(let id, _):
            guard let service = store.service(id), let spec = service.previousSpec else { break }
            obsolete = save(
                record(of: service, before: spec, isRollback: true),
                of: service,
                in: store
            )
        case .removeService(let id): obsolete = ReleaseRecord.configs(of: id, in: store)

        default: return
        }

        removals = obsolete.map { .removeConfig($0.id) }
    }

    /// Records the releases that no update by skep has recorded, before Swarm can forget them.
    package init(remembering service: Service, in store: Store, now: Moment) {
        guard service.spec.marker == nil, !service.spec.mode.isJob, service.spec.mode.replicas != 0,
            let record = ReleaseRecord(catchingUpWith: service, in: store, now: now)
        else { return }
        removals = replace(with: record, of: service, in: store).map { .removeConfig($0.id) }
    }

    /// Returns the configs that the new record replaces.
    private mutating func save(_ record: ReleaseRecord, of service: Service, in store: Store)
        -> [Config]
    {
        if record.next == nil, let current = record.releases.last {
            // A change of settings needs a write only if the history has changed.
            let stored = ReleaseRecord(of: service.id, in: store)?.releases.last
            let isStored =
                stored?.number == current.number && stored?.outcome == current.outcome
                && stored?.canary == current.canary
            // A stop removes the tasks, which are the only evidence that the release has run.
            let startsOrStops =
                (stored?.spec.mode.replicas == 0) != (current.spec.mode.replicas == 0)
            if !startsOrStops, isStored || record.releases.count == 1 { return [] }
        }
        return replace(with: record, of: service, in: store)
    }

    private mutating func replace(with record: ReleaseRecord, of service: Service, in store: Store)
        -> [Config]
    {
        let old = ReleaseRecord.configs(of: service.id, in: store)
        if old.contains(where: ReleaseRecord.isFromNewerSkep) { return [] }
        let generation = (old.last.map(ReleaseRecord.generation) ?? 0) + 1
        write = record.creation(for: service, generation: generation, replacing: old.last)
        return old
    }
}
