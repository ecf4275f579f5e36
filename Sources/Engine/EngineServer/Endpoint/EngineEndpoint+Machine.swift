import UncheckedWrites
import Basics
import ClusterSession
import ServerAPI
import Machines
import SwarmModel
import SwarmStore

// A machine's local objects, whether or not it is in a swarm: its engine, networks, volumes and
// plugins.
extension EngineEndpoint {
    /// Returns the machine's running engine.
    ///
    /// - Throws: 501 if the session does not simulate machines.
    func engine(_ view: EngineView) async throws(EngineError) -> any RunningEngine {
        guard let source = session as? any EngineSource else {
            throw .cannot(
                "run containers here because only the machines of a simulated cluster support them"
            )
        }
        return await source.engine(of: view.machine)
    }

    /// Loads the machine's local objects into the view, adding its preinstalled images and the
    /// images of its tasks.
    func lookAtMachine(_ view: inout EngineView, _ route: Route) async {
        guard let engine = try? await engine(view) else { return }
        view.engine = await engine.reading()
        switch route {
        case .image, .container, .swarm(.info), .stream(.build), .stream(.pull): break
        default: return
        }
        guard let own = view.engine else { return }
        var names = Set(await machineReading(view).images.map { FamiliarName.tagged($0.reference) })
        // A running container's image is present even if a user removed it earlier.
        var needed: Set<String> = []
        for task in view.node.map({ view.store.tasks(on: $0.id) }) ?? [] where !task.isServiceless {
            let name = FamiliarName.tagged(task.image)
            names.insert(name)
            if task.state == .running { needed.insert(name) }
        }
        var missing: [ImageInfo] = []
        for name in names.sorted()
        where own.images.lookUp(name) == nil
            && (needed.contains(name) || !own.images.hidden.contains(name))
        {
            if let image = await image(name) { missing.append(image) }
        }
        guard !missing.isEmpty else { return }
        let epoch = view.epoch
        let found = missing
        try? await engine.change { engine, _ throws(EngineError) in
            for image in found { engine.adopt(image, at: epoch) }
        }
        view.engine = await engine.reading()
    }

    // MARK: - Networks

    /// Creates a local network.
    ///
    /// Returns `nil` if the request is for a swarm network.
    func createdNetwork(
        _ request: APIRequest,
        _ view: EngineView
    ) async throws(EngineError) -> APIReply? {
        let body = try request.json()
        guard !EngineView.isSwarms(body) else { return nil }
        if (body["Name"]?.text ?? "").isEmpty {
            throw EngineError(status: 500, message: "invalid name: ")
        }
        let network = try await engine(view).change { engine, now throws(EngineError) in
            try engine.createNetwork(body, at: now)
        }
        return try .json(["Id": .string(network.id), "Warning": ""] as JSONValue, status: 201)
    }

    func prunedNetworks(
        _ query: QueryItems,
        _ view: EngineView
    ) async throws(EngineError) -> APIReply {
        var names: [String] = []
        // List the swarm networks first, because that call rejects unknown filters.
        let unused = try view.unusedNetworks(query)
        let now = view.snapshot.wallTime(of: view.snapshot.now)
        let options = try PruneFilter(try query.filters(), at: now)
        for network in view.own.networks where !network.isPredefined {
            guard options.takes(network.labels, from: network.createdAt) else { continue }
            do throws(EngineError) {
                try await engine(view).change { engine, now throws(EngineError) in
                    try engine.removeNetwork(network.id, at: now)
                }
                names.append(network.name)
            } catch {
                // Skip a network that is in use.
            }
        }
        for network in unused
        where (try? await perform(.removeNetwork(network.id), view)) != nil {
            names.append(network.name)
        }
        return try .json(
            ["NetworksDeleted": names.isEmpty ? .null : JSONValue(names)] as JSONValue
        )
    }

    // MARK: - Volumes

    /// Creates a volume in the cluster state if the machine is a swarm node, or otherwise only in
    /// the machine's engine.
    func createdVolume(
        _ request: APIRequest,
        _ view: EngineView
    ) async throws(EngineError) -> APIReply {
        let name = (0..<64).map { _ in String(UInt8.random(in: 0..<16), radix: 16) }.joined()
        let options = try view.newVolume(request, name: name)
        if view.node != nil {
            try await keep(options.name, labels: options.labels, options: options.options, view)
        } else {
            _ = try await engine(view).change { engine, now throws(EngineError) in
                engine.createVolume(
                    options.name,
                    labels: options.labels,
                    options: options.options,
                    at: now
                )
            }
        }
        var event = try await roster.view(of: machine)
        event.form = view.form
        event.engine = await (try? engine(view))?.reading()
        var reply = try event.volumeReply(options.name)
        reply.status = 201
        return reply
    }

    /// Records a volume of this node in the swarm's store.
    func keep(
        _ name: String,
        labels: [String: String] = [:],
        options: [String: String] = [:],
        _ view: EngineView
    ) async throws(EngineError) {
        guard let node = view.node else { return }
        _ = try await session.perform(
            .createVolume(NewVolume(name: name, node: node.id, labels: labels, options: options))
        )
    }

    /// Deletes the swarm's records of the anonymous volumes that were removed with a container.
    func forgetRemovedVolumes(of container: StandaloneContainer, _ view: EngineView)
        async throws(EngineError)
    {
        guard let node = view.node else { return }
        let remaining = try await engine(view).reading().volumes
        for mount in container.mounts where mount.kind == .volume && remaining[mount.name] == nil {
            _ = try? await session.perform(
                .removeVolume(name: mount.name, node: node.id, force: true)
            )
        }
    }

    func removedVolume(
        _ name: String,
        _ query: QueryItems,
        _ view: EngineView
    ) async throws(EngineError) -> APIReply {
        let isForced = query.flag("force")
        let node: NodeID?
        do throws(EngineError) {
            node = try view.keeper(ofVolume: name)
        } catch {
            if isForced { return .empty(204) }
            throw error
        }
        let engine = try? await engine(view)
        let users = await engine?.reading().users(ofVolume: name) ?? []
        // Remove it from the swarm first, because the files must stay if the swarm rejects the
        // removal.
        if let node, users.isEmpty {
            _ = try await session.perform(.removeVolume(name: name, node: node, force: isForced))
        }
        if let engine {
            try await engine.change { engine, now throws(EngineError) in
                try engine.removeVolume(name, at: now)
            }
        }
        return .empty(204)
    }

    func prunedVolumes(
        _ request: APIRequest,
        _ view: EngineView
    ) async throws(EngineError) -> APIReply {
        var names: [String] = []
        var size = 0
        let target = request.target
        for name in try view.unusedVolumes(target.query, version: target.version)
        where (try? await removedVolume(name, QueryItems(), view)) != nil {
            size += view.own.size(ofVolume: name)
            names.append(name)
        }
        return try .json(
            [
                "VolumesDeleted": names.isEmpty ? .null : JSONValue(names),
                "SpaceReclaimed": JSONValue(size),
            ] as JSONValue
        )
    }

    // MARK: - Plugins

    func changedPlugin(
        _ call: Route.Change,
        _ request: APIRequest,
        _ view: EngineView
    ) async throws(EngineError) -> APIReply {
        let query = request.target.query
        let engine = try await engine(view)
        switch call {
        case .createPlugin:
            let body = request.body
            try await engine.change { engine, now throws(EngineError) in
                try engine.createPlugin(query["name"] ?? "", body, at: now)
            }
            return .empty(204)
        case .enablePlugin(let name), .disablePlugin(let name):
            let isOn = call == .enablePlugin(name)
            try await engine.change { engine, now throws(EngineError) in
                try engine.enablePlugin(name, isOn, at: now)
            }
            return .empty()
        case .setPlugin(let name):
            let lines = try request.json().elements.compactMap(\.text)
            try await engine.change { engine, _ throws(EngineError) in
                try engine.setPlugin(name, lines)
            }
            return .empty(204)
        case .removePlugin(let name):
            _ = try await engine.change { engine, now throws(EngineError) in
                try engine.removePlugin(name, isForced: query.flag("force"), at: now)
            }
            return .empty()
        default: throw .pageNotFound
        }
    }
}
