import EngineAPI
import Replicas
import SwarmModel

// A cluster whose replicas run for real: nothing made up may stand beside them.
extension EngineEndpoint {
    private static let fileStatusHeader = "X-Docker-Container-Path-Stat"

    /// What the replicas' engine answers; `nil` for what the cluster knows itself.
    ///
    /// - Throws: a refusal of what only simulated containers would answer.
    func realAnswer(
        _ route: Route,
        _ request: APIRequest,
        _ view: EngineView
    ) async throws(EngineError) -> APIAnswer? {
        switch route {
        case .container(.create), .container(.commit):
            throw .cannot("simulate containers beside replicas that run for real: create a service")
        case .stream(.build):
            throw .cannot("build images for replicas that run for real: their own engine does it")
        case .swarm(.info):
            // Without the size of a disk that there is not.
            guard let info = try? JSONValue(bytes: view.infoReply(identity).body) else {
                return nil
            }
            return .reply(
                try .json(info.changing("DriverStatus") { _ in [["Replicas", "run for real"]] })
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
            throw .cannot("run commands in replicas that are processes: any shell is beside them")
        case .stream(.attach):
            throw .cannot("attach to replicas that are processes: see their logs")
        case .stream(.statistics), .container(.top):
            throw .cannot("measure replicas that are processes: ps and top show them")
        case .stream(.pull):
            throw .cannot("pull for replicas that are processes: they have no image")
        default: return
        }
    }

    /// The call for the engine, which is asked about no containers but this node's.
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
            throw .cannot("remove images of an engine that it shares with others: ask that engine")
        case .exec, .image: break
        default: return nil
        }
        return call
    }
}
