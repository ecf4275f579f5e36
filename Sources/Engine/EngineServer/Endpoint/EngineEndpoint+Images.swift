import Basics
import ClusterSession
import ServerAPI
import Machines
import SwarmModel
import SwarmStore

// Image calls. No image is downloaded, but locally created images are stored.
extension EngineEndpoint {
    func imageReply(
        _ call: Route.Image,
        _ request: APIRequest,
        _ view: EngineView
    ) async throws(EngineError) -> APIReply {
        let query = request.target.query
        switch call {
        case .list: return try view.imageList(query, view.listed(await containers(view)))
        case .inspect(let name):
            do throws(EngineError) {
                return try view.imageReply(try view.own.images.find(name))
            } catch  where error.status == 404 {
                throw EngineError(status: 404, message: "no such image: \(name): \(error.message)")
            }
        case .history(let name): return try view.imageHistory(try view.own.images.find(name))
        case .remove(let name): return try await removedImage(name, query, view)
        case .tag(let name):
            guard let tag = FamiliarName.joined(query["repo"] ?? "", query["tag"] ?? "") else {
                throw EngineError(status: 400, message: "invalid reference format")
            }
            try await engine(view).change { engine, now throws(EngineError) in
                try engine.tag(name, as: tag, at: now)
            }
            return .empty(201)
        case .prune: return try await prunedImages(query, view)
        case .usage: return try view.usageReply(view.listed(await containers(view)), query)
        case .save: return try await saved(query.all("names"), view)
        case .saveOne(let name): return try await saved([name], view)
        case .load: return try await loaded(request, view)
        }
    }

    private func removedImage(
        _ name: String,
        _ query: QueryItems,
        _ view: EngineView
    ) async throws(EngineError) -> APIReply {
        let image = try view.own.images.find(name)
        // Task containers block the removal of an image, just like standalone containers.
        let user = await containers(view).first {
            $0.isRunning && ImageID.text(of: $0.task.image) == image.id
        }
        if let user, image.tags.count <= 1 {
            throw EngineError(
                status: 409,
                message: "conflict: unable to remove repository reference \"\(name)\" (cannot be "
                    + "forced) - container \(user.id.short) is using its referenced image "
                    + "\(image.id.dropFirst(7).prefix(12))"
            )
        }
        let removals = try await engine(view).change { engine, now throws(EngineError) in
            try engine.removeImage(
                name,
                isForced: query.flag("force"),
                keepsParents: query.flag("noprune"),
                at: now
            )
        }
        return try .json(removals.map(Self.form))
    }

    private static func form(of removal: MachineEngine.Removal) -> JSONValue {
        switch removal {
        case .untagged(let name): ["Untagged": .string(name)]
        case .deleted(let id): ["Deleted": .string(id)]
        }
    }

    private func prunedImages(
        _ query: QueryItems,
        _ view: EngineView
    ) async throws(EngineError) -> APIReply {
        let filters = try query.filters()
        try filters.check(accepted: ["dangling", "label", "label!", "until"])
        let dangling = !filters["dangling"].contains { ["0", "false"].contains($0) }
        let options = try PruneFilter(filters, at: view.snapshot.wallTime(of: view.snapshot.now))
        let used = Set(await containers(view).map { ImageID.text(of: $0.task.image) })
        let (removals, size) = try await engine(view).change { engine, now throws(EngineError) in
            engine.pruneImages(
                dangling: dangling,
                { !used.contains($0.id) && options.takes($0.labels, from: $0.createdAt) },
                at: now
            )
        }
        return try .json(
            [
                "ImagesDeleted": removals.isEmpty ? .null : .array(removals.map(Self.form)),
                "SpaceReclaimed": JSONValue(size),
            ] as JSONValue
        )
    }

    // MARK: - Image archives

    private func saved(_ names: [String], _ view: EngineView) async throws(EngineError) -> APIReply
    {
        let now = view.snapshot.wallTime(of: view.snapshot.now)
        return APIReply(
            status: 200,
            contentType: "application/x-tar",
            body: try view.own.save(names, at: now)
        )
    }

    /// Loads an image archive.
    ///
    /// Errors are reported in the body of a 200 response.
    private func loaded(
        _ request: APIRequest,
        _ view: EngineView
    ) async throws(EngineError) -> APIReply {
        let body = request.body
        var lines: [UInt8] = []
        do throws(EngineError) {
            let images = try await engine(view).change { engine, now throws(EngineError) in
                try engine.load(body, at: now)
            }
            for image in images {
                let message = image.isName ? "Loaded image: " : "Loaded image ID: "
                lines += try APIReply.jsonBytes(
                    ["stream": .string(message + image.text + "\n")] as JSONValue
                )
            }
        } catch {
            lines = try APIReply.jsonBytes(BuildEvent.failure(error.message, code: nil).wireForm)
        }
        return APIReply(status: 200, contentType: APIReply.jsonType, body: lines)
    }

    /// `POST /images/create`, which simulates a pull or imports an archive.
    func pulled(_ request: APIRequest, _ view: EngineView) async throws(EngineError) -> APIResponse
    {
        let query = request.target.query
        if query["fromImage"] ?? "" == "", query["fromSrc"] != nil {
            return .reply(try await imported(request, view))
        }
        let pull = try ImagePull(query)
        if let platform = query["platform"], !platform.isEmpty, !platform.hasPrefix("linux") {
            throw EngineError(
                status: 400,
                message:
                    "\"\(platform)\": unknown operating system or architecture: invalid platform"
            )
        }
        guard let image = await image(pull.reference) else {
            throw EngineError(
                status: 404,
                message: "manifest for \(pull.reference) not found: manifest unknown: the image "
                    + "is not in skep's catalog"
            )
        }
        let steps = pull.steps(image, isPresent: view.own.images.lookUp(pull.reference) != nil)
        let engine = try await engine(view)
        let pause = pause
        let walk = Walk(steps)
        return .stream(
            APIStream(
                contentType: APIReply.jsonType,
                pieces: AsyncStream {
                    guard let step = await walk.next() else { return nil }
                    guard await pause.wait(step.after) else { return nil }
                    // Add the image first, because clients look it up as soon as they read the last
                    // line.
                    if await walk.isAtEnd {
                        do throws(EngineError) {
                            try await engine.change { engine, now throws(EngineError) in
                                engine.adopt(image, digest: pull.digest, isPull: true, at: now)
                            }
                        } catch {
                            let failure = BuildEvent.failure(error.message, code: nil)
                            return try? APIReply.jsonBytes(failure.wireForm)
                        }
                    }
                    return try? APIReply.jsonBytes(step.line)
                }
            )
        )
    }

    /// `docker import`, with the archive in the request body.
    private func imported(
        _ request: APIRequest,
        _ view: EngineView
    ) async throws(EngineError) -> APIReply {
        let query = request.target.query
        guard query["fromSrc"] == "-" else {
            throw .cannot("import from a URL. Use docker import FILE")
        }
        var options = MachineEngine.Commit()
        options.changes = query.all("changes")
        options.comment = query["message"] ?? "Imported from -"
        options.name = FamiliarName.joined(query["repo"] ?? "", query["tag"] ?? "")
        let (body, order) = (request.body, options)
        let id = try await engine(view).change { engine, now throws(EngineError) in
            try engine.importImage(body, order, at: now)
        }
        return APIReply(
            status: 200,
            contentType: APIReply.jsonType,
            body: try APIReply.jsonBytes(["status": .string(id)] as JSONValue)
        )
    }

    /// `POST /build`.
    func built(_ request: APIRequest, _ view: EngineView) async throws(EngineError) -> APIResponse {
        let order = try BuildRequest(request, at: view.snapshot.wallTime(of: view.snapshot.now))
        let events = try await engine(view).build(order)
        return .stream(
            APIStream(
                contentType: APIReply.jsonType,
                pieces: AsyncStream { continuation in
                    let reporting = Task {
                        for await line in events {
                            if order.isQuiet, case .text(let text) = line,
                                !text.hasPrefix("Successfully")
                            {
                                continue
                            }
                            if let bytes = try? APIReply.jsonBytes(line.wireForm) {
                                continuation.yield(bytes)
                            }
                        }
                        continuation.finish()
                    }
                    continuation.onTermination = { _ in reporting.cancel() }
                }
            )
        )
    }
}

private actor Walk {
    private var rest: ArraySlice<ImagePull.Step>

    init(_ steps: [ImagePull.Step]) { rest = steps[...] }

    func next() -> ImagePull.Step? { rest.popFirst() }
    var isAtEnd: Bool { rest.isEmpty }
}

extension AsyncStream where Element == [UInt8] {
    /// Creates a stream with a single chunk.
    init(once piece: [UInt8]) {
        self.init { continuation in
            continuation.yield(piece)
            continuation.finish()
        }
    }
}
