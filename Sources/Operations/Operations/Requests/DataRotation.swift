import Basics
package import ClusterSession
import Localization
package import SwarmModel
package import SwarmStore

/// A kind of object that is created from a file's content.
package enum FileObjectKind: String, Hashable, Sendable {
    case config, secret

    package func creation(
        of name: String,
        data: [UInt8],
        labels: [String: String] = [:],
        templating: DriverSpec? = nil
    ) -> ClusterCommand {
        let secret = SecretSpec(
            name: name,
            labels: labels,
            data: .plain(data),
            templating: templating
        )
        let config = ConfigSpec(name: name, labels: labels, data: data, templating: templating)
        return self == .secret ? .createSecret(secret) : .createConfig(config)
    }

    fileprivate func names(in spec: ServiceSpec) -> [String] {
        let container = spec.task.container
        return self == .secret ? container.secrets.map(\.name) : container.configs.map(\.name)
    }
}

/// The replacement of a config or secret in every service that uses it.
package struct DataRotation: Hashable, Sendable {
    package var kind: FileObjectKind
    package var name: String
    package var newName: String
    package var path: String
    package var accepted: [RiskAcceptance] = []
    /// Whether jobs and migrations get the new object too, which runs them again.
    package var rerunsJobs = false
    /// The objects to which earlier rotations have moved the users of ``name``.
    private var laterNames: [String] = []

    package init(kind: FileObjectKind, name: String, newName: String, path: String) {
        self.kind = kind
        self.name = name
        self.newName = newName
        self.path = path
    }

    /// Picks a free name unless one is given, as `deploy --renew` does.
    package init(
        kind: FileObjectKind,
        name: String,
        newName: String?,
        path: String,
        in store: Store
    ) {
        let all = kind == .secret ? store.secrets.map(\.name) : store.configs.map(\.name)
        let versions = RotatedName.versions(of: name, in: all) { $0 }
        let free = RotatedName.next(after: versions.last ?? name)
        self.init(kind: kind, name: name, newName: newName ?? free, path: path)
        // A name alone proves nothing, because `api-v2` can be the config of another service.
        laterNames = versions.filter { version in
            let users = store.services.filter { kind.names(in: $0.spec).contains(version) }
            return version != name && !users.isEmpty
                && users.allSatisfy { service in
                    ReleaseHistory(of: service, in: store, now: store.now).releases.contains {
                        kind.names(in: $0.spec).contains(name)
                    }
                }
        }
    }

    package func replaces(_ object: String) -> Bool {
        object == name || laterNames.contains(object)
    }

    /// Returns the objects of a spec that the rotation replaces.
    package func oldNames(in spec: ServiceSpec) -> [String] {
        kind.names(in: spec).filter(replaces).uniqued()
    }

    /// Returns the services to update, in order.
    ///
    /// A service that is already failing comes after the others, so that it does not hold them up.
    package func users(in store: Store) -> [Service] {
        let (jobs, servers) = allUsers(in: store)
        let isWorking = { (service: Service) in Readiness(of: service, in: store) >= .running }
        return servers.filter(isWorking) + servers.filter { !isWorking($0) }
            + (rerunsJobs ? jobs : [])
    }

    /// Returns the jobs and migrations that keep the old object.
    package func skippedJobs(in store: Store) -> [Service] {
        rerunsJobs ? [] : allUsers(in: store).jobs
    }

    private func allUsers(in store: Store) -> (jobs: [Service], servers: [Service]) {
        var found: (jobs: [Service], servers: [Service]) = ([], [])
        for service in store.services where !oldNames(in: service.spec).isEmpty {
            let exits = Workload(of: service, in: store, now: store.now).exits
            if exits, service.spec.mode.replicas != 0 {
                found.jobs.append(service)
            } else {
                found.servers.append(service)
            }
        }
        return found
    }

    /// Says which services have the new object.
    package func summary(in store: Store) -> String {
        let moved = store.services.filter { kind.names(in: $0.userSpec).contains(newName) }
        return moved.isEmpty
            ? "No service uses \(newName)."
            : "Now using \(newName): \(Amount.list(moved.map(\.name), limit: 10))."
    }

    /// Returns the ID of the new object, if it exists.
    func newID(in store: Store) -> String? {
        kind == .secret
            ? store.secret(named: newName)?.id.description
            : store.config(named: newName)?.id.description
    }

    /// Returns the old object's labels.
    ///
    /// The new object inherits them so that it belongs to the same stack.
    package func labels(in store: Store) -> [String: String] {
        let labels =
            kind == .secret
            ? store.secret(named: name)?.spec.labels : store.config(named: name)?.spec.labels
        return labels ?? [:]
    }

    package func templating(in store: Store) -> DriverSpec? {
        kind == .secret
            ? store.secret(named: name)?.spec.templating
            : store.config(named: name)?.spec.templating
    }

    /// Returns the command that creates the new object, with the old one's settings.
    package func creation(with data: [UInt8], in store: Store) -> ClusterCommand {
        kind.creation(
            of: newName,
            data: data,
            labels: labels(in: store),
            templating: templating(in: store)
        )
    }

    /// Plans the updates before the new object exists.
    package func plan(updating users: [Service], in snapshot: ClusterSnapshot) -> ChangePlan {
        // Any valid ID shows that the rotation changes the task template.
        let id = String(repeating: "0", count: 25)
        return ChangePlan(users.map { update(of: $0, to: id) }, in: snapshot)
    }

    /// Returns the command that switches a service to the new object.
    package func update(of service: Service, to id: String) -> ClusterCommand {
        service.updating(to: moved(service.spec, to: id))
    }

    private func moved(_ spec: ServiceSpec, to id: String) -> ServiceSpec {
        var spec = spec
        switch kind {
        case .secret:
            guard let id = SecretID(id) else { return spec }
            for index in spec.task.container.secrets.indices
            where replaces(spec.task.container.secrets[index].name) {
                spec.task.container.secrets[index].name = newName
                spec.task.container.secrets[index].id = id
            }
        case .config:
            guard let id = ConfigID(id) else { return spec }
            for index in spec.task.container.configs.indices
            where replaces(spec.task.container.configs[index].name) {
                spec.task.container.configs[index].name = newName
                spec.task.container.configs[index].id = id
            }
        }
        return spec
    }
}
