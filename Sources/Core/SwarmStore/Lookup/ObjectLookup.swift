import Basics
package import SwarmModel

/// Looks up objects by ID, name or ID prefix, as an engine does.
///
/// - Source: moby: `daemon/cluster/helpers.go`.
package protocol ObjectLookup {
    var store: Store { get }
}

extension ObjectLookup {
    package func service(_ reference: String) throws(EngineError) -> Service {
        if let id = ServiceID(reference), let service = store.service(id) { return service }
        if let service = store.service(named: reference), service.name == reference {
            return service
        }
        return try only("service", reference, in: store.services, \.name, \.id.description)
    }

    /// A node is found by its hostname, and not by the name in its spec.
    package func node(_ reference: String) throws(EngineError) -> Node {
        if let id = NodeID(reference), let node = store.node(id) { return node }
        return try only(
            "node",
            reference,
            in: store.nodes,
            \.description.hostname,
            \.id.description
        )
    }

    package func task(_ reference: String) throws(EngineError) -> SwarmTask {
        if let id = TaskID(reference), let task = store.task(id) { return task }
        return try only("task", reference, in: store.allTasks, \.name, \.id.description)
    }

    package func network(_ reference: String) throws(EngineError) -> Network {
        if let id = NetworkID(reference), let network = store.network(id) { return network }
        if let network = store.network(named: reference), network.name == reference {
            return network
        }
        return try only("network", reference, in: store.networks, \.name, \.id.description)
    }

    package func secret(_ reference: String) throws(EngineError) -> Secret {
        if let id = SecretID(reference), let secret = store.secret(id) { return secret }
        if let secret = store.secret(named: reference), secret.name == reference { return secret }
        return try only("secret", reference, in: store.secrets, \.name, \.id.description)
    }

    package func config(_ reference: String) throws(EngineError) -> Config {
        if let id = ConfigID(reference), let config = store.config(id) { return config }
        if let config = store.config(named: reference), config.name == reference { return config }
        return try only("config", reference, in: store.configs, \.name, \.id.description)
    }

    /// Returns the only object with this name, or else the only object with this ID prefix.
    private func only<Object>(
        _ kind: String,
        _ reference: String,
        in objects: [Object],
        _ name: (Object) -> String,
        _ id: (Object) -> String
    ) throws(EngineError) -> Object {
        guard !reference.isEmpty else { throw .notFound(kind, reference) }
        var found = objects.filter { name($0) == reference }
        if found.isEmpty { found = objects.filter { id($0).hasPrefix(reference) } }
        guard found.count <= 1 else {
            let message = "\(kind) \(reference) is ambiguous (\(found.count) matches found)"
            throw EngineError(status: 400, message: message)
        }
        guard let object = found.first else { throw .notFound(kind, reference) }
        return object
    }
}
