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
    static let label = "skep.releases"
    /// The label that shows that skep has seen ``next`` run in every slot.
    static let convergedLabel = "skep.releases.converged"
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
    /// The creation time of the service, which relates the stored times to any session's clock.
    private var serviceCreatedAt: Moment?
    /// The names of the networks that the specs refer to by ID.
    private(set) var networks: [String: String]?

    init?(of service: ServiceID, in store: Store) {
        guard let config = Self.configs(of: service, in: store).last,
            let record = try? JSONValue(bytes: config.spec.data).decoded(Self.self),
            record.version == Self.currentVersion, record.releases.allSatisfy(\.hasValidNumber)
        else { return nil }
        self = record
        // Each skep session measures time from its own starting point, so shift the stored times to
        // this session's clock.
        var offset = config.meta.createdAt - writtenAt
        // That offset includes the duration of the write, which would add up with each record.
        if let serviceCreatedAt, let created = store.service(service)?.meta.createdAt {
            offset = created - serviceCreatedAt
        }
        for index in releases.indices {
            releases[index].startedAt = releases[index].startedAt.map { $0 + offset }
        }
        writtenAt = config.meta.createdAt
        if config.spec.labels[Self.convergedLabel] != nil { next?.outcome = .succeeded }
    }

    /// The record to store before a service gets a new spec, which can have a marker.
    init(
        of service: Service,
        before marked: ServiceSpec,
        isRollback: Bool,
        isAutomatic: Bool = false,
        by author: String?,
        in store: Store,
        now: Moment
    ) {
        let history = ReleaseHistory(of: service, in: store, now: now)
        var updated = service
        updated.spec = marked
        updated.previousSpec = service.spec
        let spec = updated.userSpec
        releases = history.releases
        writtenAt = now
        serviceCreatedAt = service.meta.createdAt
        let ids = releases.flatMap { $0.spec.task.networks.map(\.target) }
        let names = ids.compactMap { id in
            (store.network(id)?.name ?? history.networks[id.description]).map {
                (id.description, $0)
            }
        }
        networks = names.isEmpty ? nil : Dictionary(names) { first, _ in first }
        let target = history.previousGood
        if !spec.isSameRelease(as: history.current.spec) {
            if history.current.outcome == .inProgress {
                let hasRun = !history.isUnfinished && history.currentHealth.hasRunningTask
                releases[releases.count - 1].outcome = hasRun ? .unknown : .incomplete
            }
            let restored = (releases + [target].compactMap(\.self)).last {
                isRollback && $0.spec.isSameRelease(as: spec)
            }
            next = Release(
                number: history.current.number + 1,
                spec: spec,
                restores: restored?.number ?? (isRollback ? forgottenNumber(of: spec) : nil),
                isAutomatic: isRollback && isAutomatic ? true : nil,
                initialSettings: ServiceSettings(spec),
                author: author,
                canary: marked.hasUnpromotedRelease ? .open : nil
            )
        } else {
            releases[releases.count - 1].spec.mode = spec.mode
            releases[releases.count - 1].noteReplicas(marked.mode.replicas, isOpen: history.isOpen)
            if service.spec.canary != nil, marked.canary == nil {
                releases[releases.count - 1].canary = nil
            }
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
            last.spec.isSameSpec(as: service.userSpec)
        else { return nil }
        last.spec = service.userSpec
        return Self(releases: releases.dropLast() + [last], now: now).creation(
            for: service,
            generation: 1
        )
    }

    /// The commands that leave only the current release in a service's history.
    ///
    /// Without a record, skep would read the earlier releases from Swarm's task history again.
    package static func trimming(
        _ history: ReleaseHistory,
        of service: Service,
        in store: Store,
        now: Moment
    ) -> [ClusterCommand] {
        let old = configs(of: service.id, in: store)
        var current = history.current
        current.restores = nil
        var record = Self(releases: [current], now: now)
        record.serviceCreatedAt = service.meta.createdAt
        return [record.creation(for: service, generation: (old.last.map(generation) ?? 0) + 1)]
            + old.map { .removeConfig($0.id) }
    }

    /// The command that records that a service has converged on the release that skep sent last.
    ///
    /// Once Swarm has forgotten that release, nothing else shows that it was applied and worked.
    package static func confirming(_ id: ServiceID, in store: Store) -> ClusterCommand? {
        guard let service = store.service(id), !service.spec.hasUnpromotedRelease,
            let config = configs(of: id, in: store).last, config.spec.labels[convergedLabel] == nil,
            let next = Self(of: id, in: store)?.next, next.restores == nil,
            next.spec.isSameRelease(as: service.userSpec), !store.hasOutdatedTasks(service)
        else { return nil }
        var labels = config.spec.labels
        labels[convergedLabel] = "true"
        return .updateConfig(config.id, version: config.meta.version, labels: labels)
    }

    /// A record up to a service's current release, or `nil` if the stored one has that release.
    init?(catchingUpWith service: Service, in store: Store, now: Moment) {
        self.init(
            of: service,
            before: service.spec,
            isRollback: false,
            by: nil,
            in: store,
            now: now
        )
        let last = releases.count - 1
        let stored = Self(of: service.id, in: store).flatMap { $0.next ?? $0.releases.last }
        if (stored?.number ?? 0) >= releases[last].number { return nil }
        // The outcome stays open, because the release can still begin to crash.
        if releases[last].outcome == .succeeded { releases[last].outcome = .unknown }
    }

    /// The number to record for a restored release that has left the history.
    ///
    /// It is the newest missing number, so that all later releases count as rolled back.
    private func forgottenNumber(of spec: ServiceSpec) -> Int? {
        guard !releases.contains(where: { $0.spec.isSameRelease(as: spec) }) else { return nil }
        let known = releases.map(\.number)
        return known.map { $0 - 1 }.last { $0 > 0 && !known.contains($0) }
    }

    private init(releases: [Release], now: Moment) {
        self.releases = releases
        writtenAt = now
    }

    func creation(for service: Service, generation: Int, replacing old: Config? = nil)
        -> ClusterCommand
    {
        var labels = [Self.label: service.id.description]
        labels[CanaryCondition.label] = old?.spec.labels[CanaryCondition.label]
        labels[StackLabel.namespace] = service.stack
        return .createConfig(
            ConfigSpec(
                name: "\(Self.series(of: service.id)).\(generation)",
                labels: labels,
                data: data
            )
        )
    }

    var data: [UInt8] { Array(((try? OrderedJSON.compact(self)) ?? "").utf8) }

    /// Returns the configs that hold a service's release history, oldest first.
    ///
    /// There is more than one only if skep was interrupted.
    static func configs(of service: ServiceID, in store: Store) -> [Config] {
        let id = service.description
        return store.configs(inSeries: series(of: service)).filter { $0.spec.labels[label] == id }
            .sorted { (generation(of: $0), $0.name) < (generation(of: $1), $1.name) }
    }

    private static func series(of service: ServiceID) -> String { "skep-releases.\(service)" }

    static func isFromNewerSkep(_ config: Config) -> Bool {
        ((try? JSONValue(bytes: config.spec.data))?["version"]?.integer ?? 0)
            > Int64(currentVersion)
    }

    static func generation(of config: Config) -> Int {
        config.name.split(separator: ".").last.flatMap { Int32($0) }.map(Int.init) ?? 0
    }

    package static func isRecord(_ config: Config) -> Bool { config.spec.labels[label] != nil }
}

extension Service {
    /// The user who has just deployed the current release with skep, without reading any task.
    package func latestAuthor(in store: Store) -> String? {
        guard let next = ReleaseRecord(of: id, in: store)?.next else { return nil }
        return next.spec.isSameRelease(as: userSpec) ? next.author : nil
    }
}

extension Release {
    /// A stop removes the tasks and the update status, which show that the release is unfinished.
    fileprivate mutating func noteReplicas(_ replicas: UInt64?, isOpen: Bool) {
        if replicas == 0, isOpen {
            isInterrupted = true
            if outcome != .failed { outcome = .incomplete }
        } else if replicas != 0, isInterrupted == true {
            isInterrupted = nil
            outcome = .inProgress
        }
    }
}
