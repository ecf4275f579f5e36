import Machines
import Basics
import ClusterSession
import ContainerShell
import ServerAPI
import SwarmModel
import SwarmStore

// Streaming calls for containers: logs, statistics, wait and exec.
extension EngineEndpoint {
    func streamResponse(
        _ call: Route.Stream,
        _ request: APIRequest,
        _ view: EngineView
    ) async throws(EngineError) -> APIResponse {
        if let response = try await singleStream(call, request, view) { return response }
        let query = request.target.query
        switch call {
        case .serviceLogs(let name):
            return try managedLogs(request, view) { view throws(EngineError) in
                LogSubject(try view.service(name))
            }
        case .taskLogs(let name):
            return try managedLogs(request, view) { view throws(EngineError) in
                LogSubject(try view.task(name))
            }
        case .containerLogs(let name):
            let subject = LogSubject(try await container(name, view))
            return .stream(logs(try LogQuery(query, epoch: view.epoch), of: subject, request, view))
        case .attach(let name):
            return try attached(try await container(name, view), request, view)
        case .events:
            let accepted = request.accepted
            return .stream(try await feed.stream(query, view, accepted: accepted))
        case .statistics(let name): return try await statistics(of: name, query, view)
        case .wait(let name):
            let task = try await container(name, view).task.id
            return try waitResponse(query) { _ in Int(await Self.exitCode(of: task, session)) }
        case .pull: return try await pulled(request, view)
        case .build: return try await built(request, view)
        }
    }

    /// Streams a container's output.
    ///
    /// The client's input is ignored.
    private func attached(
        _ container: ContainerView,
        _ request: APIRequest,
        _ view: EngineView
    ) throws(EngineError) -> APIResponse {
        var items = ["stdout": "1", "stderr": "1", "follow": "1"]
        items["tail"] = request.target.query.flag("logs") ? "all" : "0"
        let query = try LogQuery(QueryItems(items), epoch: view.epoch)
        let stream = logs(query, of: LogSubject(container), request, view)
        let isTerminal = container.task.spec.value.container.tty
        return .hijack(
            APIHijack(
                contentType: Self.rawType(isTerminal: isTerminal),
                run: { connection in
                    for await piece in stream.pieces {
                        guard await connection.write(piece) else { return }
                    }
                }
            )
        )
    }

    private func statistics(
        of name: String,
        _ query: QueryItems,
        _ view: EngineView
    ) async throws(EngineError) -> APIResponse {
        let container = try await container(name, view)
        let id = container.id.description
        return try statistics(query, of: container) {
            guard let view = try? await roster.view(of: machine) else { return nil }
            return try? await self.container(id, view)
        }
    }

    /// Returns a stream that yields `first`, then one chunk per second until `next` returns `nil`.
    func repeated(
        _ first: [UInt8],
        _ next: @escaping @Sendable () async -> [UInt8]?
    ) -> AsyncStream<[UInt8]> {
        AsyncStream(
            unfolding: Repetition(first) {
                guard await pause.wait(.seconds(1)) else { return nil }
                return await next()
            }.next
        )
    }

    static func rawType(isTerminal: Bool) -> String {
        "application/vnd.docker.\(isTerminal ? "raw" : "multiplexed")-stream"
    }

    /// Responds to a container's `wait` with the code that `exit` returns for the request's condition.
    func waitResponse(_ query: QueryItems, exit: @escaping @Sendable (String) async -> Int)
        throws(EngineError) -> APIResponse
    {
        let condition = query["condition"] ?? ""
        guard ["", "not-running", "next-exit", "removed"].contains(condition) else {
            throw EngineError(status: 400, message: "invalid condition: \"\(condition)\"")
        }
        let pieces = AsyncStream<[UInt8]> { continuation in
            let waiting = Task {
                let form: JSONValue = [
                    "Error": .null, "StatusCode": JSONValue(await exit(condition)),
                ]
                if let bytes = try? APIReply.jsonBytes(form) { continuation.yield(bytes) }
                continuation.finish()
            }
            continuation.onTermination = { _ in waiting.cancel() }
        }
        return .stream(APIStream(contentType: APIReply.jsonType, pieces: pieces))
    }

    private static func exitCode(of id: TaskID, _ session: any ClusterSession) async -> Int32 {
        for await snapshot in await session.snapshots() {
            guard let task = snapshot.store.task(id) else { return 137 }
            if task.isDead { return task.status.container?.exitCode ?? 0 }
        }
        return 137
    }

    // MARK: - Exec

    func execResponse(
        _ call: Route.Exec,
        _ request: APIRequest,
        _ view: EngineView
    ) async throws(EngineError) -> APIResponse {
        if let response = try await singleExec(call, request, view) { return response }
        switch call {
        case .create(let name):
            let container = try await container(name, view)
            guard container.isRunning else {
                throw EngineError(
                    status: 409,
                    message: "Container \(container.id) is not running"
                )
            }
            let exec = try await ledger.add(container, request)
            await publish("exec_create", exec, container)
            return .reply(try .json(["Id": .string(exec.id)] as JSONValue, status: 201))
        case .start(let id): return try await started(id, request, view)
        case .resize(let id):
            _ = try await ledger.exec(id)
            return .reply(.empty())
        case .inspect(let id): return .reply(try .json(try await ledger.exec(id).inspection))
        }
    }

    private func started(
        _ id: String,
        _ request: APIRequest,
        _ view: EngineView
    ) async throws(EngineError) -> APIResponse {
        let body = try request.jsonIfAny()
        let known = try await ledger.exec(id)
        let container = try await container(known.container.description, view)
        guard container.isRunning else {
            throw EngineError(status: 409, message: "Container \(container.id) is not running")
        }
        let exec = try await ledger.start(id)
        let runner = ExecRunner(
            context: ServiceContainerContext(
                session: session,
                ledger: ledger,
                task: container.task.id,
                container: container.id,
                files: container.files
            ),
            ledger: ledger,
            exec: exec,
            setting: container.setting(
                image: await image(container.task.image),
                environment: exec.environment,
                user: exec.user,
                directory: exec.directory,
                isTerminal: exec.isTerminal
            )
        )
        await publish("exec_start", exec, container)
        let run: @Sendable (RawConnection) async -> Void = { connection in
            let code = await runner.run(connection)
            let end = ["execID": exec.id, "exitCode": "\(code)"]
            await feed.publish(container.event("exec_die", end, at: await session.snapshot()))
        }
        if body["Detach"]?.flag ?? false {
            Task { await run(RawConnection(input: AsyncStream { nil }, write: { _ in true })) }
            return .reply(.empty())
        }
        return .hijack(
            APIHijack(contentType: Self.rawType(isTerminal: exec.isTerminal), run: run)
        )
    }

    private func publish(
        _ action: String,
        _ exec: EngineExec,
        _ container: ContainerView
    ) async {
        let message = exec.arguments.joined(separator: " ")
        let snapshot = await session.snapshot()
        await feed.publish(
            container.event("\(action): \(message)", ["execID": exec.id], at: snapshot)
        )
    }
}

/// Yields a first chunk, then produces further chunks on demand.
private actor Repetition {
    private var first: [UInt8]?
    private let make: @Sendable () async -> [UInt8]?

    init(_ first: [UInt8], _ make: @escaping @Sendable () async -> [UInt8]?) {
        self.first = first
        self.make = make
    }

    @Sendable func next() async -> [UInt8]? {
        if let first {
            self.first = nil
            return first
        }
        return await make()
    }
}
