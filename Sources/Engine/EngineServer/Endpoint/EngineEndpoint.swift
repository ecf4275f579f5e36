import ClusterSession
import ContainerShell
import ServerAPI
import Machines
import SwarmModel

/// One machine's engine, which serves the Engine API from a cluster session.
struct EngineEndpoint: Sendable {
    let session: any ClusterSession
    let roster: MachineDirectory
    let feed: EngineEventFeed
    let ledger: ExecRegistry
    let identity: EngineIdentity
    /// The machine's hostname, or `nil` to use any available manager.
    var machine: String?
    var pause = Pause.real

    /// How long a call waits for a leader, or for a joining node to become ready.
    static let timeout = Duration.seconds(20)

    /// Handles one request.
    func response(_ request: APIRequest) async -> APIResponse {
        // Any client of this socket may address any machine. Other skep processes rely on this.
        if let machine = request.machine, machine != self.machine {
            guard await roster.names().contains(machine) else {
                return .reply(.failure(.notFound("node", machine)))
            }
            var other = self
            var request = request
            (other.machine, request.machine) = (machine, nil)
            return await other.response(request)
        }
        guard let route = Route(method: request.method, parts: request.target.parts) else {
            let rejection = Route.rejection(method: request.method, parts: request.target.parts)
            return .reply(.failure(rejection ?? .pageNotFound))
        }
        do throws(EngineError) {
            return try await response(route, request)
        } catch {
            return .reply(.failure(error))
        }
    }

    private func response(
        _ route: Route,
        _ request: APIRequest
    ) async throws(EngineError) -> APIResponse {
        var view = try await roster.view(of: machine)
        view.form = request.target.form
        if route.concernsMachine { await lookAtMachine(&view, route) }
        if view.snapshot.hasRealReplicas,
            let response = try await realResponse(route, request, view)
        {
            return response
        }
        do throws(EngineError) {
            return try await response(route, request, view)
        } catch  where error == .deadlineExceeded && view.readingRejection == error {
            // The engine has no leader, so the call blocks until one is elected.
            view = try await viewWithLeader()
            view.form = request.target.form
            if route.concernsMachine { await lookAtMachine(&view, route) }
            return try await response(route, request, view)
        }
    }

    /// Returns the machine's view once its engine can read the swarm's state, or after the timeout.
    private func viewWithLeader() async throws(EngineError) -> EngineView {
        let found: EngineView? = await withTaskGroup(of: EngineView?.self) { group in
            group.addTask {
                for await _ in await session.snapshots() {
                    guard let view = try? await roster.view(of: machine) else { return nil }
                    if view.readingRejection != .deadlineExceeded { return view }
                }
                return nil
            }
            group.addTask {
                _ = await pause.wait(Self.timeout)
                return nil
            }
            let first = await group.next() ?? nil
            group.cancelAll()
            return first
        }
        if let found { return found }
        return try await roster.view(of: machine)
    }

    private func response(
        _ route: Route,
        _ request: APIRequest,
        _ view: EngineView
    ) async throws(EngineError) -> APIResponse {
        switch route {
        case .reading(let call): .reply(try view.reading(call, request, identity))
        case .change(let call): .reply(try await executed(call, request, view))
        case .swarm(let call): .reply(try await swarmReply(call, request, view))
        case .container(let call): .reply(try await containerReply(call, request, view))
        case .exec(let call): try await execResponse(call, request, view)
        case .image(let call): .reply(try await imageReply(call, request, view))
        case .stream(let call): try await streamResponse(call, request, view)
        }
    }
}
