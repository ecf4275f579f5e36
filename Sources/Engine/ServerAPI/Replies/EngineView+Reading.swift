import Machines
package import SwarmModel

extension EngineView {
    /// Handles a call that only reads the cluster's state.
    package func reading(
        _ call: Route.Reading,
        _ request: APIRequest,
        _ identity: EngineIdentity
    ) throws(EngineError) -> APIReply {
        let query = request.target.query
        switch call {
        case .ping: return ping
        case .version: return try versionReply(identity)
        case .swarm: return try swarmReply()
        case .unlockKey: return try unlockKeyReply()
        case .nodes: return try nodeList(query)
        case .node(let name): return try nodeReply(name)
        case .services: return try serviceList(query)
        case .service(let name): return try serviceReply(name, query)
        case .tasks: return try taskList(query)
        case .task(let name): return try taskReply(name)
        case .secrets: return try secretList(query)
        case .secret(let name): return try secretReply(name)
        case .configs: return try configList(query)
        case .config(let name): return try configReply(name)
        case .networks: return try networkList(query)
        case .network(let name): return try networkReply(name, query)
        case .volumes: return try volumeList(query)
        case .volume(let name): return try volumeReply(name)
        case .plugins:
            return try .json(own.plugins.values.sorted { $0.name < $1.name }.map(\.wireForm))
        case .plugin(let name): return try .json(try own.plugin(name).wireForm)
        case .distribution:
            // Fail immediately so that the client does not wait for a registry (API-10).
            throw EngineError(
                status: 403,
                message: "skep does not contact registries because its images are simulated"
            )
        case .authenticate:
            throw EngineError(
                status: 401,
                message: "login is not supported because a simulated cluster has no registry"
            )
        }
    }

    private var ping: APIReply {
        var reply = APIReply.text("OK")
        reply.headers = [
            .init("Builder-Version", "1"),
            .init("Swarm", swarmStateWord),
            .init("Cache-Control", "no-cache, no-store, must-revalidate"),
            .init("Pragma", "no-cache"),
        ]
        return reply
    }
}
