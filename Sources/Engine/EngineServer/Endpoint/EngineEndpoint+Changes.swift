import SwarmStore
import UncheckedWrites
import Basics
import ClusterSession
import ServerAPI
import Machines
import SwarmModel

extension EngineEndpoint {
    /// Returns a secret's plaintext, for comparison with the data that a client sends.
    private func data(of secret: String, _ view: EngineView) async -> [UInt8]? {
        guard let id = try? view.secret(secret).id else { return nil }
        return await (session as? any MachineSession)?.plainData(of: id)
    }

    /// Handles a call that changes a swarm object.
    func executed(
        _ call: Route.Change,
        _ request: APIRequest,
        _ view: EngineView
    ) async throws(EngineError) -> APIReply {
        let query = request.target.query
        switch call {
        case .createService:
            let outcome = try await perform(try view.createService(request), view)
            await recordRegistryAuth(of: request, outcome.createdID.flatMap { ServiceID($0) }, view)
            return try Self.created(outcome)
        case .updateService(let name):
            let command = try view.updateService(name, request)
            let outcome = try await perform(command, view)
            if case .updateService(let id, _, _) = command {
                await recordRegistryAuth(of: request, id, view)
            }
            let warnings: JSONValue = outcome.warnings.isEmpty ? .null : JSONValue(outcome.warnings)
            return try .json(["Warnings": warnings] as JSONValue)
        case .removeService(let name):
            return try await done(try view.removeService(name), 200, view)
        case .updateNode(let name):
            return try await done(try view.updateNode(name, request), 200, view)
        case .removeNode(let name):
            return try await done(try view.removeNode(name, query), 200, view)
        case .createSecret: return try await created(try view.createSecret(request), view)
        case .updateSecret(let name):
            return try await done(
                try view.updateSecret(name, request, held: await data(of: name, view)),
                200,
                view
            )
        case .removeSecret(let name): return try await done(try view.removeSecret(name), 204, view)
        case .createConfig: return try await created(try view.createConfig(request), view)
        case .updateConfig(let name):
            return try await done(try view.updateConfig(name, request), 200, view)
        case .removeConfig(let name): return try await done(try view.removeConfig(name), 204, view)
        case .createNetwork:
            if let reply = try await createdNetwork(request, view) { return reply }
            let outcome = try await perform(try view.createNetwork(request), view)
            return try .json(
                ["Id": .string(outcome.createdID ?? ""), "Warning": ""] as JSONValue,
                status: 201
            )
        case .removeNetwork(let name):
            if let network = view.own.network(name) {
                try await engine(view).change { engine, now throws(EngineError) in
                    try engine.removeNetwork(network.id, at: now)
                }
                return .empty(204)
            }
            return try await done(try view.removeNetwork(name), 204, view)
        case .pruneNetworks: return try await prunedNetworks(query, view)
        case .removeVolume(let name): return try await removedVolume(name, query, view)
        case .createVolume: return try await createdVolume(request, view)
        case .pruneVolumes: return try await prunedVolumes(request, view)
        case .createPlugin, .enablePlugin, .disablePlugin, .setPlugin, .removePlugin:
            return try await changedPlugin(call, request, view)
        }
    }

    /// Performs a command through this machine's engine.
    func perform(
        _ command: ClusterCommand,
        _ view: EngineView
    ) async throws(EngineError) -> CommandOutcome {
        try await session.perform(command, via: machine == nil ? nil : view.node?.id)
    }

    private func done(
        _ command: ClusterCommand,
        _ status: Int,
        _ view: EngineView
    ) async throws(EngineError) -> APIReply {
        _ = try await perform(command, view)
        return .empty(status)
    }

    /// Stores the checksum of the client's registry credentials.
    ///
    /// Errors are ignored, because the service change has already succeeded.
    private func recordRegistryAuth(
        of request: APIRequest,
        _ service: ServiceID?,
        _ view: EngineView
    ) async {
        guard let service, let checksum = request.registryAuthChecksum else { return }
        _ = try? await perform(.setRegistryAuth(service, checksum: checksum), view)
    }

    private func created(
        _ command: ClusterCommand,
        _ view: EngineView
    ) async throws(EngineError) -> APIReply {
        try Self.created(try await perform(command, view))
    }

    private static func created(_ outcome: CommandOutcome) throws(EngineError) -> APIReply {
        if outcome.warnings.isEmpty { return .created(outcome.createdID ?? "") }
        var body: JSONValue = ["ID": .string(outcome.createdID ?? "")]
        body = body.adding("Warnings", JSONValue(outcome.warnings))
        return try .json(body, status: 201)
    }
}
