import Basics
package import ClusterSession
package import SwarmModel
import SwarmStore

/// Renders a snapshot's objects as Engine API JSON.
package struct ObjectJSON {
    private let store: Store
    private let epoch: WallTime

    package init(_ snapshot: ClusterSnapshot) {
        store = snapshot.store
        epoch = snapshot.epoch
    }

    /// Returns the object indented as `docker inspect` prints it, or `nil` if it no longer exists.
    package func text(of reference: ObjectReference) -> String? {
        guard let object = object(reference) else { return nil }
        return try? OrderedJSON.indented(object)
    }

    private func object(_ reference: ObjectReference) -> (any Encodable)? {
        switch reference {
        case .node(let id): store.node(id).map { EngineNode($0, epoch: epoch) }
        case .service(let id): store.service(id).map { EngineService($0, epoch: epoch) }
        case .task(let id):
            store.task(id).map { EngineTask($0, epoch: epoch, network: store.network) }
        case .network(let id): store.network(id).map { EngineNetwork($0, epoch: epoch) }
        case .secret(let id): store.secret(id).map { EngineSecret($0, epoch: epoch) }
        case .config(let id): store.config(id).map { EngineConfig($0, epoch: epoch) }
        case .volume(let name, let node):
            store.volume(named: name, on: node).map { EngineVolume($0, epoch: epoch) }
        case .stack(let name): stack(name)
        case .image, .container: nil
        }
    }

    /// A stack is only a label, so this collects the objects that have the label.
    private func stack(_ name: String) -> EngineStack? {
        let stack = EngineStack(
            name: name,
            services: store.services.filter { $0.stack == name }
                .map { EngineService($0, epoch: epoch) },
            networks: store.networks.filter { $0.stack == name }
                .map { EngineNetwork($0, epoch: epoch) },
            secrets: store.secrets.filter { $0.stack == name }
                .map { EngineSecret($0, epoch: epoch) },
            configs: store.configs.filter { $0.stack == name }
                .map { EngineConfig($0, epoch: epoch) }
        )
        return stack.isEmpty ? nil : stack
    }
}

private struct EngineStack: Encodable {
    let name: String
    let services: [EngineService]
    let networks: [EngineNetwork]
    let secrets: [EngineSecret]
    let configs: [EngineConfig]

    var isEmpty: Bool {
        services.isEmpty && networks.isEmpty && secrets.isEmpty && configs.isEmpty
    }

    private enum CodingKeys: String, CodingKey {
        case name = "Name"
        case services = "Services"
        case networks = "Networks"
        case secrets = "Secrets"
        case configs = "Configs"
    }
}
