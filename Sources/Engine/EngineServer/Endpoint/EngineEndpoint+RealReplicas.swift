import ServerAPI
import Replicas
import SwarmModel

// Handling for clusters whose tasks run as real processes or containers, where responses must not
// include simulated data.
extension EngineEndpoint {
    private static let fileStatusHeader = "X-Docker-Container-Path-Stat"

    /// Returns the response from the real engine that runs the tasks, or `nil` if skep handles the
    /// call itself.
    ///
    /// - Throws: an error for calls that only simulated containers support.
    func realResponse(
        _ route: Route,
        _ request: APIRequest,
        _ view: EngineView
    ) async throws(EngineError) -> APIResponse? {
        switch route {
        case .container(.create), .container(.commit):
            throw .cannot(
                "simulate containers in a cluster with real replicas. Create a service instead"
            )
        case .stream(.build):
            throw .cannot(
                "build images for real replicas. Build the image on the engine that runs them"
            )
        default: break
        }
        guard let engine = await (session as? any ReplicaEngineOwner)?.replicaEngine() else {
            try refuseForProcesses(route)
            return nil
        }
        if route == .image(.usage) {
            return .reply(try .json(try await engine.diskUsage(of: view.machine)))
        }
        guard let call = try await passed(route, request, view) else { return nil }
        switch try await engine.pass(call) {
        case .upgrade(let carry):
            let type = "application/vnd.docker.raw-stream"
            return .hijack(APIHijack(contentType: type) { await carry($0.input, $0.write) })
        case .reply(let status, let headers, let body):
            if status == 200, case .container(.inspect(let name)) = route {
                var bytes: [UInt8] = []
                for await piece in body { bytes += piece }
                guard let inspection = try? JSONValue(bytes: bytes) else {
                    throw EngineError(status: 502, message: "the engine's response is not JSON")
                }
                return .reply(
                    try .json(try await container(name, view).addingHealth(to: inspection))
                )
            }
            let type = headers["content-type"]
            let file = headers[Self.fileStatusHeader.lowercased()]
            let others = file.map { [APIReply.Header(Self.fileStatusHeader, $0)] } ?? []
            if status == 200, request.method != "HEAD" {
                return .stream(APIStream(contentType: type, pieces: body, headers: others))
            }
            var reply = APIReply(status: status, contentType: type)
            for await piece in body { reply.body += piece }
            reply.headers = others
            return .reply(reply)
        }
    }

    private func refuseForProcesses(_ route: Route) throws(EngineError) {
        switch route {
        case .exec(.create):
            throw .cannot(
                """
                run commands in replicas that are local processes. Use a shell on the host \
                instead
                """
            )
        case .stream(.attach):
            throw .cannot("attach to replicas that are local processes. Read their logs instead")
        case .stream(.statistics), .container(.top):
            throw .cannot("report on replicas that are local processes. Use ps or top instead")
        case .stream(.pull):
            throw .cannot(
                "pull images for replicas that are local processes because they use no image"
            )
        default: return
        }
    }

    /// Returns the call to forward to the engine, restricted to this node's containers.
    private func passed(
        _ route: Route,
        _ request: APIRequest,
        _ view: EngineView
    ) async throws(EngineError) -> PassedCall? {
        var call = PassedCall(method: request.method, parts: request.target.parts)
        (call.query, call.body) = (request.target.query.pairs, request.body)
        switch route {
        case .exec(.create(let name)), .stream(.statistics(let name)), .stream(.attach(let name)),
            .container(.inspect(let name)), .container(.top(let name)),
            .container(.resize(let name)),
            .container(.changes(let name)), .container(.export(let name)),
            .container(.files(let name)), .container(.fileStatus(let name)),
            .container(.putFiles(let name)):
            call.parts[1] = try await container(name, view).id.description
            call.isUpgrade = route == .stream(.attach(name))
        case .exec(.start): call.isUpgrade = try request.jsonIfAny()["Detach"]?.flag != true
        case .stream(.pull):
            call.image = request.target.query["fromImage"].flatMap { ImageReference($0) }
        case .image(.remove), .image(.prune):
            throw .cannot("remove images from a shared engine. Remove them on that engine directly")
        case .exec, .image: break
        default: return nil
        }
        return call
    }
}
