import Basics
import SwarmModel

/// The Engine API calls for a command: the object to read first, and the request to send.
///
/// skep never sends its own model of a spec. It applies the command's changes to the engine's JSON,
/// so that fields that skep does not model are preserved.
enum EngineCommand: Sendable {
    /// A request that can be sent as is.
    case request(EngineRequest)
    /// Reads the object's JSON, checks its version and changes its spec with `edit`.
    ///
    /// If `version` is `nil`, any version is accepted.
    case edit(
        object: String,
        version: UInt64?,
        query: [String: String],
        edit: @Sendable (JSONValue) throws -> JSONValue
    )
    /// Rolls the service back to its previous spec if it still has this version.
    case rollback(ServiceID, version: UInt64)
    /// The command requires a simulated cluster or another engine.
    ///
    /// Carries the error message.
    case impossible(String)

    init(_ command: ClusterCommand) throws {
        switch command {
        case .createService(let spec): self = try Self.creation(of: spec)
        case .updateService(let id, let version, let spec):
            self = Self.update(of: id, version: version, spec)
        case .rollbackService(let id, let version): self = .rollback(id, version: version)
        case .removeService(let id): self = .request(EngineRequest(.delete, "/services/\(id)"))
        case .updateNode(let id, let version, let spec):
            self = .edit(object: "/nodes/\(id)", version: version, query: [:]) { old in
                try old.changed(as: NodeSpec.self) { $0 = spec }
            }
        case .removeNode(let id, let force):
            let query = force ? [(name: "force", value: "1")] : []
            self = .request(EngineRequest(.delete, "/nodes/\(id)", query: query))
        case .updateCluster(let version, let spec):
            self = .edit(object: "/swarm", version: version, query: [:]) { old in
                let before = EngineClusterSpec(
                    try old.decoded(EngineClusterSpec.self).merged(into: spec)
                )
                let after = EngineClusterSpec(spec)
                return old.applying(
                    changeFrom: try JSONValue(encoding: before),
                    to: try JSONValue(encoding: after)
                )
            }
        case .rotateJoinToken(let role):
            self = Self.rotation(
                role == .manager ? "rotateManagerToken" : "rotateWorkerToken"
            )
        case .rotateUnlockKey: self = Self.rotation("rotateManagerUnlockKey")
        case .createNetwork(let spec):
            var body = try JSONValue(encoding: spec)
            body["CheckDuplicate"] = .bool(true)
            // Drivers such as macvlan default to a network that exists only on this manager.
            if spec.driverName != "overlay" { body["Scope"] = "swarm" }
            self = .request(EngineRequest(.post, "/networks/create", body: body))
        case .removeNetwork(let id): self = .request(EngineRequest(.delete, "/networks/\(id)"))
        case .createSecret(let spec):
            guard case .plain(let data) = spec.data else {
                self = .impossible("the secret's data is not available")
                return
            }
            self = try Self.creation(of: "secrets", EngineSecretRequest(spec, data: data))
        case .updateSecret(let id, let version, let labels):
            self = Self.labeling("/secrets/\(id)", version, labels)
        case .removeSecret(let id): self = .request(EngineRequest(.delete, "/secrets/\(id)"))
        case .createConfig(let spec): self = try Self.creation(of: "configs", spec)
        case .updateConfig(let id, let version, let labels):
            self = Self.labeling("/configs/\(id)", version, labels)
        case .removeConfig(let id): self = .request(EngineRequest(.delete, "/configs/\(id)"))
        case .attachNetwork, .detachNetwork, .removeTask, .removeVolume, .removeContainer,
            .stopContainer, .signalContainer, .changeFiles, .createVolume, .addNode, .joinSwarm,
            .leaveSwarm, .unlockSwarm, .forceNewCluster, .fault, .sendRequests, .request,
            .reportReplica, .reportRuntime, .setRegistryAuth:
            self = .impossible(Self.simulationOnly)
        }
    }

    /// Resends the swarm's spec unchanged, with a query parameter that requests a rotation.
    private static func rotation(_ requested: String) -> EngineCommand {
        .edit(object: "/swarm", version: nil, query: [requested: "true"]) { $0 }
    }

    private static func creation(of spec: ServiceSpec) throws -> EngineCommand {
        var spec = spec
        spec.task.container.image = ImageReference.tagged(spec.task.container.image)
        return try creation(of: "services", spec)
    }

    private static func update(
        of id: ServiceID,
        version: UInt64,
        _ spec: ServiceSpec
    ) -> EngineCommand {
        let query = ["registryAuthFrom": "spec"]
        return .edit(object: "/services/\(id)", version: version, query: query) { old in
            try old.changed(as: ServiceSpec.self) { known in
                var spec = spec
                // Add the default tag only to a changed image. Tagging an unchanged image would
                // replace the service's tasks.
                if spec.task.container.image != known.task.container.image {
                    spec.task.container.image = ImageReference.tagged(spec.task.container.image)
                }
                known = spec
            }
        }
    }

    private static func creation(of kind: String, _ spec: some Encodable) throws -> EngineCommand {
        .request(EngineRequest(.post, "/\(kind)/create", body: try JSONValue(encoding: spec)))
    }

    private static func labeling(
        _ object: String,
        _ version: UInt64,
        _ labels: [String: String]
    ) -> EngineCommand {
        .edit(object: object, version: version, query: [:]) { $0.labeled(labels) }
    }

    static let simulationOnly =
        "this operation requires a simulated cluster, and this cluster is live"
}

extension JSONValue {
    fileprivate func labeled(_ labels: [String: String]) -> JSONValue {
        var spec = self
        spec["Labels"] = JSONValue(labels)
        return spec
    }
}
