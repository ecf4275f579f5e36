import Basics
import ClusterSession
import ContainerShell
import ServerAPI
import Machines
import SwarmModel
import SwarmStore

// Standalone containers.
extension EngineEndpoint {
    /// Handles a call for a standalone container.
    ///
    /// Returns `nil` for any other container.
    func singleReply(
        _ call: Route.Container,
        _ request: APIRequest,
        _ view: EngineView
    ) async throws(EngineError) -> APIReply? {
        let query = request.target.query
        switch call {
        case .inspect(let name):
            guard let container = try view.own.find(name) else { return nil }
            return try .json(
                StandaloneContainerView(container, view).inspection(withSize: query.flag("size"))
            )
        case .top(let name):
            guard let container = try view.own.find(name) else { return nil }
            return try .json(try StandaloneContainerView(container, view).processes())
        case .changes(let name):
            guard let container = try view.own.find(name) else { return nil }
            return try .json(StandaloneContainerView(container, view).changes)
        case .export(let name):
            guard let container = try view.own.find(name) else { return nil }
            return APIReply(
                status: 200,
                contentType: "application/octet-stream",
                body: container.imageFiles.archive(of: "/")
            )
        case .files(let name), .fileStatus(let name):
            guard let container = try view.own.find(name) else { return nil }
            return try await sentFiles(container, query["path"] ?? "", name, view)
        case .putFiles(let name):
            guard let container = try view.own.find(name) else { return nil }
            return try await tookFiles(container, request, name, view)
        case .remove(let name):
            guard !query.flag("link") else {
                try await engine(view).change { engine, _ throws(EngineError) in
                    try engine.removeLink(name)
                }
                return .empty(204)
            }
            guard let container = try view.own.find(name) else { return nil }
            try await engine(view).remove(
                container.id,
                isForced: query.flag("force"),
                withVolumes: query.flag("v")
            )
            try await forgetRemovedVolumes(of: container, view)
            return .empty(204)
        case .act(let act, let name):
            guard let container = try view.own.find(name) else { return nil }
            return try await acted(act, container, request, view)
        case .resize(let name): return try view.own.find(name).map { _ in .empty() }
        case .connect(let network), .disconnect(let network):
            let body = try request.json()
            guard let container = try view.own.find(body["Container"]?.text ?? "") else {
                return nil
            }
            let engine = try await engine(view)
            if case .connect = call {
                try await engine.connect(container.id, to: network, body["EndpointConfig"])
            } else {
                try await engine.disconnect(container.id, from: network)
            }
            return .empty()
        case .list, .create, .commit, .prune: return nil
        }
    }

    /// `POST /containers/create`.
    func created(_ request: APIRequest, _ view: EngineView) async throws(EngineError) -> APIReply {
        let body = try request.json()
        let name = request.target.query["name"] ?? ""
        let engine = try await engine(view)
        let made = try await engine.change { engine, now throws(EngineError) in
            try engine.create(name, body, at: now)
        }
        // Also record a node's volumes in the swarm's store, where users look for them.
        if view.node != nil {
            let state = await engine.reading()
            let mounts = state.containers[made.id]?.mounts ?? []
            let known = Set(view.store.volumes.filter { $0.node == view.node?.id }.map(\.name))
            for mount in mounts where mount.kind == .volume && !known.contains(mount.name) {
                try? await keep(mount.name, labels: state.volumes[mount.name]?.labels ?? [:], view)
            }
        }
        return try .json(
            [
                "Id": .string(made.id.description), "Warnings": JSONValue(made.warnings),
            ] as JSONValue,
            status: 201
        )
    }

    /// `POST /commit`.
    func committed(_ request: APIRequest, _ view: EngineView) async throws(EngineError) -> APIReply
    {
        let query = request.target.query
        let reference = query["container"] ?? ""
        guard let container = try view.own.find(reference) else {
            if (try? await self.container(reference, view)) != nil {
                throw .cannot(
                    "commit a task's container. Commit a container created with docker run instead"
                )
            }
            throw .noContainer(reference)
        }
        var options = MachineEngine.Commit()
        options.name = FamiliarName.joined(query["repo"] ?? "", query["tag"] ?? "")
        options.comment = query["comment"] ?? ""
        options.author = query["author"] ?? ""
        options.config = try request.jsonIfAny()
        options.changes = query.all("changes")
        options.createdBy = container.command.joined(separator: " ")
        let order = options
        let id = try await engine(view).change { engine, now throws(EngineError) in
            try engine.commit(container.id, order, at: now)
        }
        return try .json(["Id": .string(id)] as JSONValue, status: 201)
    }

    private func acted(
        _ act: Route.ContainerAction,
        _ container: StandaloneContainer,
        _ request: APIRequest,
        _ view: EngineView
    ) async throws(EngineError) -> APIReply {
        let query = request.target.query
        let engine = try await engine(view)
        let id = container.id
        switch act {
        case .start: return .empty(try await engine.start(id) ? 204 : 304)
        case .stop:
            let hasEnded = try await engine.stop(
                id,
                signal: query["signal"],
                seconds: try Self.seconds(query)
            )
            return .empty(hasEnded ? 204 : 304)
        case .restart:
            _ = try await engine.stop(id, signal: query["signal"], seconds: try Self.seconds(query))
            _ = try await engine.start(id)
            await engine.note("restart", of: id, [:])
            return .empty(204)
        case .kill:
            do throws(EngineError) {
                try await engine.signal(
                    id,
                    query["signal"].flatMap { $0.isEmpty ? nil : $0 } ?? "KILL"
                )
            } catch  where error.status == 409 {
                let name = request.target.parts.dropFirst().first ?? ""
                throw EngineError(
                    status: 409,
                    message: "Cannot kill container: \(name): \(error.message)"
                )
            }
            return .empty(204)
        case .pause, .unpause:
            try await engine.pause(id, act == .pause)
            return .empty(204)
        case .rename:
            try await engine.change { engine, now throws(EngineError) in
                try engine.rename(id, to: query["name"] ?? "", at: now)
            }
            return .empty(204)
        case .update:
            let body = try request.json()
            try await engine.change { engine, now throws(EngineError) in
                try engine.update(id, body, at: now)
            }
            return try .json(["Warnings": .null] as JSONValue)
        }
    }

    private static func seconds(_ query: QueryItems) throws(EngineError) -> Int? {
        guard let text = query["t"], !text.isEmpty else { return nil }
        if let seconds = Int(text), seconds < 1_000_000_000 { return seconds }
        throw EngineError(
            status: 400,
            message: "strconv.Atoi: parsing \"\(text)\": invalid syntax"
        )
    }

    // MARK: - Files

    private func sentFiles(
        _ container: StandaloneContainer,
        _ path: String,
        _ name: String,
        _ view: EngineView
    ) async throws(EngineError) -> APIReply {
        guard !path.isEmpty else {
            throw EngineError(status: 400, message: "bad parameter: path cannot be empty")
        }
        let files = FilesOfContainer(view.own, container.id).tree
        let location = path.hasPrefix("/") ? path : "/" + path
        guard let entry = files.entry(at: location, followingLinks: false) else {
            throw EngineError(
                status: 404,
                message: "Could not find the file \(path) in container \(name)"
            )
        }
        var reply = APIReply(
            status: 200,
            contentType: "application/x-tar",
            body: files.archive(of: location)
        )
        reply.headers = [.init(FileStatus.header, FileStatus.text(of: entry, at: location))]
        return reply
    }

    private func tookFiles(
        _ container: StandaloneContainer,
        _ request: APIRequest,
        _ name: String,
        _ view: EngineView
    ) async throws(EngineError) -> APIReply {
        let query = request.target.query
        let path = query["path"] ?? ""
        let location = path.hasPrefix("/") ? path : "/" + path
        let archive = try Gunzip.unpacked(request.body)
        let id = container.id
        try await engine(view).change { engine, _ throws(EngineError) in
            engine.mountIfNew(id)
            do throws(FileError) {
                _ = try engine.withFiles(of: id) { files throws(FileError) in
                    try files.extract(archive, into: location)
                }
            } catch .notFound {
                throw EngineError(
                    status: 404,
                    message: "Could not find the file \(path) in container \(name)"
                )
            } catch .readOnly {
                throw EngineError(status: 403, message: "container rootfs is marked read-only")
            } catch .notDirectory {
                throw EngineError(status: 400, message: "extraction point is not a directory")
            } catch {
                throw EngineError(status: 500, message: error.message)
            }
        }
        return .empty()
    }
}

/// A container's files, including changes that other containers made to its mounts.
private struct FilesOfContainer {
    let tree: FileTree

    init(_ engine: MachineEngine, _ id: ContainerID) {
        var engine = engine
        engine.mountIfNew(id)
        engine.mountIn(id)
        tree = engine.containers[id]?.files ?? .empty
    }
}
