import Basics
import ClusterSession
import EngineAPI
import Machines
import SwarmModel

extension EngineEndpoint {
    /// What comes of a request to change an object.
    func change(
        _ call: Route.Change,
        _ request: APIRequest,
        _ view: EngineView
    ) async throws(EngineError) -> Response {
        let query = request.target.query
        switch call {
        case .createService: return created(try view.createService(request), view)
        case .updateService(let name): return updated(try view.updateService(name, request), view)
        case .removeService(let name): return done(try view.removeService(name), 200, view)
        case .updateNode(let name): return done(try view.updateNode(name, request), 200, view)
        case .removeNode(let name): return done(try view.removeNode(name, query), 200, view)
        case .createSecret: return created(try view.createSecret(request), view)
        case .updateSecret(let name):
            let held = await data(of: name, view)
            return done(try view.updateSecret(name, request, held: held), 200, view)
        case .removeSecret(let name): return done(try view.removeSecret(name), 204, view)
        case .createConfig: return created(try view.createConfig(request), view)
        case .updateConfig(let name): return done(try view.updateConfig(name, request), 200, view)
        case .removeConfig(let name): return done(try view.removeConfig(name), 204, view)
        case .createNetwork:
            if let reply = try await createdNetwork(request, view) { return .reply(reply) }
            return createdOverlay(try view.createNetwork(request), view)
        case .removeNetwork(let name):
            if let network = view.own.network(name) {
                try await engine(view).change { engine, now throws(EngineError) in
                    try engine.removeNetwork(network.id, at: now)
                }
                return .reply(.empty(204))
            }
            return done(try view.removeNetwork(name), 204, view)
        case .pruneNetworks: return .reply(try await prunedNetworks(query, view))
        case .removeVolume(let name): return .reply(try await removedVolume(name, query, view))
        case .createVolume: return .reply(try await createdVolume(request, view))
        case .pruneVolumes: return .reply(try await prunedVolumes(request, view))
        case .createPlugin, .enablePlugin, .disablePlugin, .setPlugin, .removePlugin:
            return .reply(try await changedPlugin(call, request, view))
        }
    }

    /// Carries a command out as this machine's engine takes it in.
    func perform(
        _ command: ClusterCommand,
        _ view: EngineView
    ) async throws(EngineError) -> CommandOutcome {
        try await session.perform(command, via: askedNode(view))
    }

    private func askedNode(_ view: EngineView) -> NodeID? { machine == nil ? nil : view.node?.id }

    /// The plain data of a secret, to be compared with what a client sends.
    private func data(of secret: String, _ view: EngineView) async -> [UInt8]? {
        guard let id = try? view.secret(secret).id else { return nil }
        return await (session as? any MachineSession)?.plainData(of: id)
    }

    private func done(_ command: ClusterCommand, _ status: Int, _ view: EngineView) -> Response {
        .command(command, via: askedNode(view)) { _ in .empty(status) }
    }

    private func created(_ command: ClusterCommand, _ view: EngineView) -> Response {
        .command(command, via: askedNode(view)) { outcome throws(EngineError) in
            if outcome.warnings.isEmpty { return .created(outcome.createdID ?? "") }
            let body: JSONValue = ["ID": .string(outcome.createdID ?? "")]
            return try .json(body.adding("Warnings", JSONValue(outcome.warnings)), status: 201)
        }
    }

    private func createdOverlay(_ command: ClusterCommand, _ view: EngineView) -> Response {
        .command(command, via: askedNode(view)) { outcome throws(EngineError) in
            let body: JSONValue = ["Id": .string(outcome.createdID ?? ""), "Warning": ""]
            return try .json(body, status: 201)
        }
    }

    private func updated(_ command: ClusterCommand, _ view: EngineView) -> Response {
        .command(command, via: askedNode(view)) { outcome throws(EngineError) in
            let warnings: JSONValue = outcome.warnings.isEmpty ? nil : JSONValue(outcome.warnings)
            return try .json(["Warnings": warnings] as JSONValue)
        }
    }
}
