import ClusterSession
import ContainerShell
import EngineAPI
import Machines
import SwarmModel

/// The engine of one machine: answers the Engine API's requests from a cluster session.
struct EngineEndpoint: Sendable {
    let session: any ClusterSession
    let roster: MachineDirectory
    let feed: EngineEventFeed
    let ledger: ExecRegistry
    let identity: EngineIdentity
    /// The machine's host name; `nil` = a manager's engine that can help.
    var machine: String?
    var pause = Pause.real

    /// How long a call hangs that waits for a leader.
    static let patience = Duration.seconds(20)

    /// Answers one request.
    func answer(_ request: APIRequest) async -> APIAnswer {
        // Whoever has this socket may ask for any of the machines: another skep does.
        if let machine = request.machine, machine != self.machine {
            guard await roster.names().contains(machine) else {
                return .reply(.failure(.notFound("node", machine)))
            }
            var other = self
            var request = request
            (other.machine, request.machine) = (machine, nil)
            return await other.answer(request)
        }
        guard let route = Route(method: request.method, parts: request.target.parts) else {
            let refusal = Route.refusal(method: request.method, parts: request.target.parts)
            return .reply(.failure(refusal ?? .pageNotFound))
        }
        do throws(EngineError) {
            return try await answer(route, request)
        } catch {
            return .reply(.failure(error))
        }
    }

    private func answer(
        _ route: Route,
        _ request: APIRequest
    ) async throws(EngineError) -> APIAnswer {
        var view = try await roster.view(of: machine)
        view.form = request.target.form
        if route.concernsMachine { await lookAtMachine(&view, route) }
        if (session as? any ContainerFiles)?.hasRealReplicas == true,
            let answer = try await realAnswer(route, request, view)
        {
            return answer
        }
        do throws(EngineError) {
            return try await answer(route, request, view)
        } catch  where error == .deadlineExceeded && view.readingRefusal == error {
            // Refused by this engine for want of a leader: the call hangs until there is one.
            view = try await viewWithLeader()
            view.form = request.target.form
            if route.concernsMachine { await lookAtMachine(&view, route) }
            return try await answer(route, request, view)
        }
    }

    /// The machine's view as soon as its engine can read the swarm's state, or when nobody waits
    /// any longer.
    private func viewWithLeader() async throws(EngineError) -> EngineView {
        let found: EngineView? = await withTaskGroup(of: EngineView?.self) { group in
            group.addTask {
                for await _ in await session.snapshots() {
                    guard let view = try? await roster.view(of: machine) else { return nil }
                    if view.readingRefusal != .deadlineExceeded { return view }
                }
                return nil
            }
            group.addTask {
                _ = await pause.wait(Self.patience)
                return nil
            }
            let first = await group.next() ?? nil
            group.cancelAll()
            return first
        }
        if let found { return found }
        return try await roster.view(of: machine)
    }

    private func answer(
        _ route: Route,
        _ request: APIRequest,
        _ view: EngineView
    ) async throws(EngineError) -> APIAnswer {
        switch route {
        case .reading(let call): .reply(try view.reading(call, request, identity))
        case .change(let call): .reply(try await carriedOut(call, request, view))
        case .swarm(let call): .reply(try await swarmReply(call, request, view))
        case .container(let call): .reply(try await containerReply(call, request, view))
        case .exec(let call): try await execAnswer(call, request, view)
        case .image(let call): .reply(try await imageReply(call, request, view))
        case .stream(let call): try await streamAnswer(call, request, view)
        }
    }

    // MARK: - Commands

    /// The plain data of a secret, to be compared with what a client sends.
    private func data(of secret: String, _ view: EngineView) async -> [UInt8]? {
        guard let id = try? view.secret(secret).id else { return nil }
        return await (session as? any MachineSession)?.plainData(of: id)
    }

    /// Carries out what changes an object of the swarm.
    private func carriedOut(
        _ call: Route.Change,
        _ request: APIRequest,
        _ view: EngineView
    ) async throws(EngineError) -> APIReply {
        let query = request.target.query
        switch call {
        case .createService:
            return try await created(try view.createService(request), view)
        case .updateService(let name):
            let outcome = try await perform(try view.updateService(name, request), view)
            let warnings: JSONValue = outcome.warnings.isEmpty ? nil : JSONValue(outcome.warnings)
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

    /// Carries a command out as this machine's engine takes it in.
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

    private func created(
        _ command: ClusterCommand,
        _ view: EngineView
    ) async throws(EngineError) -> APIReply {
        let outcome = try await perform(command, view)
        if outcome.warnings.isEmpty { return .created(outcome.createdID ?? "") }
        var body: JSONValue = ["ID": .string(outcome.createdID ?? "")]
        body = body.adding("Warnings", JSONValue(outcome.warnings))
        return try .json(body, status: 201)
    }
}
