import Basics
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
}

/// The replacement of a config or secret in every service that uses it.
package struct DataRotation: Hashable, Sendable {
    package var kind: FileObjectKind
    package var name: String
    package var newName: String
    package var path: String
    package var accepted: [RiskAcceptance] = []

    package init(kind: FileObjectKind, name: String, newName: String, path: String) {
        self.kind = kind
        self.name = name
        self.newName = newName
        self.path = path
    }

    /// Returns the services that use the object, sorted by name.
    package func users(in store: Store) -> [Service] {
        store.services.filter { service in
            let container = service.spec.task.container
            return kind == .secret
                ? container.secrets.contains { $0.name == name }
                : container.configs.contains { $0.name == name }
        }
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
            where spec.task.container.secrets[index].name == name {
                spec.task.container.secrets[index].name = newName
                spec.task.container.secrets[index].id = id
            }
        case .config:
            guard let id = ConfigID(id) else { return spec }
            for index in spec.task.container.configs.indices
            where spec.task.container.configs[index].name == name {
                spec.task.container.configs[index].name = newName
                spec.task.container.configs[index].id = id
            }
        }
        return spec
    }
}
