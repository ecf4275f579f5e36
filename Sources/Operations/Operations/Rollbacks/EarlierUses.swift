package import Basics
package import SwarmModel
package import SwarmStore
import Synchronization

/// Finds the services whose earlier releases use a secret, a config or a network.
///
/// Swarm protects only the objects of current specs, so it lets a user remove what a rollback needs.
/// This is a class because it remembers what it has read, which a table asks for in every frame.
package final class EarlierUses: Sendable {
    /// An object by its name, because a rollback also accepts one that was created again.
    private enum Object: Hashable {
        case secret(String), config(String), network(String)
    }

    private typealias Use = (object: Object, service: String)

    private struct Cache {
        var revision: UInt64?
        var services: [Object: Set<String>] = [:]
        /// The data of a config never changes.
        var records: [ConfigID: [Use]] = [:]
    }

    private let cache = Mutex(Cache())

    package init() {}

    /// Returns the services' names in order.
    ///
    /// `revision` must change whenever the store does.
    package func services(needing reference: ObjectReference, in store: Store, revision: UInt64)
        -> [String]
    {
        guard let object = Self.object(reference, in: store) else { return [] }
        return cache.withLock { cache in
            if cache.revision != revision { Self.update(&cache, to: store) }
            cache.revision = revision
            return cache.services[object]?.sorted() ?? []
        }
    }

    /// Whether the next rollback of a service returns to a release that uses the object.
    package static func isRollbackTarget(
        of service: Service,
        using reference: ObjectReference,
        in store: Store,
        now: Moment
    ) -> Bool {
        let target = ReleaseHistory(of: service, in: store, now: now).previousGood?.spec
        guard let spec = target ?? service.previousSpec else { return false }
        return uses(in: spec, store).contains { $0.object == object(reference, in: store) }
    }

    private static func update(_ cache: inout Cache, to store: Store) {
        var records: [ConfigID: [Use]] = [:]
        for config in store.configs(where: \.isInternal) {
            records[config.id] = cache.records[config.id] ?? uses(recordedIn: config, store)
        }
        let previous = store.services.compactMap(\.previousSpec).flatMap { uses(in: $0, store) }
        cache.records = records
        cache.services = [:]
        for use in previous + records.values.joined() {
            cache.services[use.object, default: []].insert(use.service)
        }
    }

    private static func uses(recordedIn config: Config, _ store: Store) -> [Use] {
        // A stack's undo also creates the services that a deployment has removed.
        if let entry = StackEntry(config, in: store) {
            return (entry.services + entry.specsBefore.values).flatMap { uses(in: $0, store) }
        }
        guard let id = config.spec.labels[ReleaseRecord.label].flatMap({ ServiceID($0) }),
            store.service(id) != nil, let record = ReleaseRecord(of: id, in: store)
        else { return [] }
        return (record.releases + [record.next].compactMap(\.self)).flatMap {
            uses(in: $0.spec.adapted(to: nil, networks: record.networks ?? [:], in: store), store)
        }
    }

    private static func uses(in spec: ServiceSpec, _ store: Store) -> [Use] {
        var objects = spec.task.container.secrets.map { Object.secret($0.name) }
        objects += spec.task.container.configs.map { .config($0.name) }
        objects += spec.task.networks.compactMap { object(.network($0.target), in: store) }
        return objects.map { ($0, spec.name) }
    }

    private static func object(_ reference: ObjectReference, in store: Store) -> Object? {
        switch reference {
        case .secret(let id): store.secret(id).map { .secret($0.name) }
        case .config(let id): store.config(id).map { .config($0.name) }
        case .network(let id): store.network(id).map { .network($0.name) }
        default: nil
        }
    }
}
