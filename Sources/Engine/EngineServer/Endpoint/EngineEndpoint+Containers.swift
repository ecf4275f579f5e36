import Basics
import ClusterSession
import ServerAPI
import SwarmModel
import SwarmStore

// Listing and inspection of this machine's containers.
extension EngineEndpoint {
    /// Returns the state of this machine's engine, which is empty if the machine is not in a swarm.
    func machineReading(_ view: EngineView) async -> MachineInfo {
        guard let node = view.node, let machines = session as? any MachineSession else {
            return MachineInfo(isPoweredOn: true)
        }
        return await machines.machine(of: node.id) ?? MachineInfo(isPoweredOn: false)
    }

    func containers(_ view: EngineView) async -> [ContainerView] {
        view.containers(await machineReading(view), removed: await ledger.removed)
    }

    func container(_ name: String, _ view: EngineView) async throws(EngineError) -> ContainerView {
        try EngineView.find(name, among: await containers(view))
    }

    func image(_ reference: String) async -> ImageInfo? {
        guard let machines = session as? any MachineSession else { return nil }
        return await machines.image(named: reference)
    }

    func containerReply(
        _ call: Route.Container,
        _ request: APIRequest,
        _ view: EngineView
    ) async throws(EngineError) -> APIReply {
        if let reply = try await singleReply(call, request, view) { return reply }
        let query = request.target.query
        switch call {
        case .list:
            let filter = try ContainerFilter(query)
            var list: [JSONValue] = []
            for container in try filter.kept(of: view.listed(await containers(view))) {
                switch container {
                case .task(let task): list.append(task.summary(image: await image(task.task.image)))
                case .single(let single): list.append(single.summary(withSize: query.flag("size")))
                }
            }
            return try .json(list)
        case .inspect(let name):
            let container = try await container(name, view)
            return try .json(container.inspection(image: await image(container.task.image)))
        case .top(let name):
            return try .json(try await container(name, view).processes())
        case .remove(let name): return try await removed(name, query, view)
        case .act(let act, let name): return try await acted(act, name, query, view)
        case .create: return try await created(request, view)
        case .commit: return try await committed(request, view)
        case .prune: return try await prunedContainers(query, view)
        case .resize(let name):
            _ = try await container(name, view)
            return .empty()
        case .connect, .disconnect:
            let body = try request.json()
            _ = try await container(body["Container"]?.text ?? "", view)
            throw .cannot(
                """
                change the networks of a task's container. Use docker service update \
                --network-add
                """
            )
        case .changes(let name), .export(let name), .files(let name), .fileStatus(let name),
            .putFiles(let name):
            _ = try await container(name, view)
            throw .cannot(
                """
                copy files to or from a task's container. Use docker exec CONTAINER cat FILE to \
                print a file
                """
            )
        }
    }
}
