package import Basics
package import SwarmModel
package import SwarmStore

/// The stored release history of one service.
///
/// It is a config that no service mounts, so it never changes a spec or replaces a task. The data
/// of a config is immutable, so each write creates a new config and removes the old one.
package struct ReleaseRecord: Codable, Sendable {
    /// The label that identifies a history config.
    ///
    /// Its value is the service ID.
    fileprivate static let label = "skep.releases"
    package static let maximumReleases = 10
    /// The maximum size of a record.
    ///
    /// Swarm rejects configs above 500 KiB before Docker 24.
    private static let maximumBytes = 400_000
    private static let currentVersion = 1

    private var version = currentVersion
    private(set) var releases: [Release]
    /// The release that skep was about to deploy.
    ///
    /// The update may not have been applied.
    private(set) var next: Release?
    private(set) var writtenAt = Moment.zero

    init?(of service: ServiceID, in store: Store) {
        guard let config = Self.configs(of: service, in: store).last,
            let record = try? JSONValue(bytes: config.spec.data).decoded(Self.self),
            record.version == Self.currentVersion, record.releases.allSatisfy(\.hasValidNumber)
        else { return nil }
        self = record
        // Each skep session measures time from its own starting point, so shift the stored times to
        // this session's clock.
        let offset = config.meta.createdAt - writtenAt
        for index in releases.indices {
            releases[index].startedAt = releases[index].startedAt.map { $0 + offset }
        }
        writtenAt = config.meta.createdAt
    }

    /// The record to store before a service gets a new spec.
    fileprivate init(
        _ history: ReleaseHistory,
        before spec: ServiceSpec,
        isRollback: Bool,
        now: Moment
    ) {
        releases = history.releases
        writtenAt = now
        let target = history.previousGood
        if !spec.isSameRelease(as: history.current.spec) {
            if history.current.outcome == .inProgress, history.isUnfinished {
                releases[releases.count - 1].outcome = .incomplete
            }
            let restored = (releases + [target].compactMap(\.self)).last {
                isRollback && $0.spec.isSameRelease(as: spec)
            }
            next = Release(
                number: history.current.number + 1,
                spec: spec,
                restores: restored?.number,
                initialSettings: ServiceSettings(spec)
            )
        }
        while releases.count > Self.maximumReleases || data.count > Self.maximumBytes,
            let oldest = releases.dropLast().firstIndex(where: { $0.number != target?.number })
        {
            releases.remove(at: oldest)
        }
    }

    /// The command that stores the releases of a backup, or `nil` if the service has a history of
    /// its own or is not at the last of those releases.
    static func restoring(_ releases: [Release], of service: Service, in store: Store, now: Moment)
        -> ClusterCommand?
    {
        guard releases.count > 1, var last = releases.last, service.previousSpec == nil,
            configs(of: service.id, in: store).isEmpty,
            last.spec.hasNoDifferences(from: service.userSpec)
        else { return nil }
        last.spec = service.userSpec
        return Self(releases: releases.dropLast() + [last], now: now).creation(
            for: service,
            generation: 1
        )
    }

    private init(releases: [Release], now: Moment) { (self.releases, writtenAt) = (releases, now) }

    fileprivate func creation(for service: Service, generation: Int) -> ClusterCommand {
        var labels = [Self.label: service.id.description]
        labels[StackLabel.namespace] = service.stack
        return .createConfig(
            ConfigSpec(
                name: "skep-releases.\(service.id).\(generation)",
                labels: labels,
                data: data
            )
        )
    }

    fileprivate var data: [UInt8] { Array(((try? OrderedJSON.compact(self)) ?? "").utf8) }

    /// Returns the configs that hold a service's release history, oldest first.
    ///
    /// There is more than one only if skep was interrupted.
    fileprivate static func configs(of service: ServiceID, in store: Store) -> [Config] {
        let id = service.description
        return store.configs.filter { $0.spec.labels[label] == id }
            .sorted { generation(of: $0) < generation(of: $1) }
    }

    fileprivate static func isFromNewerSkep(_ config: Config) -> Bool {
        (try? JSONValue(bytes: config.spec.data))?["version"]?.integer ?? 0 > Int64(currentVersion)
    }

    fileprivate static func generation(of config: Config) -> Int {
        config.name.split(separator: ".").last.flatMap { Int32($0) }.map(Int.init) ?? 0
    }

    package static func isRecord(_ config: Config) -> Bool { config.spec.labels[label] != nil }

    /// The records of services that no longer exist.
    package static func orphans(in store: Store, now: Moment) -> [Config] {
        store.configs.filter { config in
            // An engine's service list can lag behind its config list.
            guard let id = config.spec.labels[label].flatMap({ ServiceID($0) }) else {
                return false
            }
            return store.service(id) == nil && now - config.meta.createdAt > .seconds(10)
        }
    }
}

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

    package init(around command: ClusterCommand, in store: Store, now: Moment) {
        var obsolete: [Config] = []
        switch command {
        case .updateService(let id, let version, let spec):
            guard let service = store.service(id), service.meta.version == version else { break }
            var updated = service
            (updated.spec, updated.previousSpec) = (spec, service.spec)
            let isRollback = spec.marker?.kind == .rollback
            obsolete = record(service, before: updated.userSpec, isRollback, store, now)
        case .rollbackService(let id, _):
            guard let service = store.service(id), let spec = service.previousSpec else { break }
            obsolete = record(service, before: spec.withoutMarker, true, store, now)
        case .removeService(let id): obsolete = ReleaseRecord.configs(of: id, in: store)
        case .updateNode: break
        default: return
        }
        removals = (obsolete + ReleaseRecord.orphans(in: store, now: now))
            .map { .removeConfig($0.id) }
    }

    /// Returns the configs that the new record replaces.
    private mutating func record(
        _ service: Service,
        before spec: ServiceSpec,
        _ isRollback: Bool,
        _ store: Store,
        _ now: Moment
    ) -> [Config] {
        let history = ReleaseHistory(of: service, in: store, now: now)
        let record = ReleaseRecord(history, before: spec, isRollback: isRollback, now: now)
        if record.next == nil {
            // A change of settings needs a write only if the history has changed.
            let stored = ReleaseRecord(of: service.id, in: store)?.releases.last
            let isStored =
                stored?.number == history.current.number
                && stored?.outcome == history.current.outcome
            if isStored || record.releases.count == 1 { return [] }
        }
        let old = ReleaseRecord.configs(of: service.id, in: store)
        if old.contains(where: ReleaseRecord.isFromNewerSkep) { return [] }
        let generation = (old.last.map(ReleaseRecord.generation) ?? 0) + 1
        write = record.creation(for: service, generation: generation)
        return old
    }
}
