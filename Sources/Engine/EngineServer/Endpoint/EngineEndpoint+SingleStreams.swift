import Basics
import ClusterSession
import ContainerShell
import ServerAPI
import Machines
import SwarmModel
import SwarmStore

// Output streams and exec for standalone containers.
extension EngineEndpoint {
    /// Handles a streaming call for a standalone container.
    ///
    /// Returns `nil` for any other container.
    func singleStream(
        _ call: Route.Stream,
        _ request: APIRequest,
        _ view: EngineView
    ) async throws(EngineError) -> APIResponse? {
        switch call {
        case .containerLogs(let name):
            guard let container = try view.own.find(name) else { return nil }
            return .stream(try await logs(of: container, request, view))
        case .attach(let name):
            guard let container = try view.own.find(name) else { return nil }
            return try await attached(container, request, view)
        case .statistics(let name):
            guard let container = try view.own.find(name) else { return nil }
            return try await statistics(of: container, request.target.query, view)
        case .wait(let name):
            guard let container = try view.own.find(name) else { return nil }
            return try await waited(for: container, request.target.query, view)
        default: return nil
        }
    }

    private func logs(
        of container: StandaloneContainer,
        _ request: APIRequest,
        _ view: EngineView
    ) async throws(EngineError) -> APIStream {
        let query = try LogQuery(request.target.query, epoch: view.epoch)
        guard container.keepsLogs else {
            throw EngineError(
                status: 501,
                message: "configured logging driver does not support reading"
            )
        }
        let framing = StandaloneLogFraming(query, of: container, epoch: view.epoch)
        let engine = try await engine(view)
        let id = container.id
        let type =
            request.target.version >= APIVersion(1, 42)
            ? Self.rawType(isTerminal: container.isTerminal) : nil
        return APIStream(
            contentType: type,
            pieces: AsyncStream { continuation in
                let reporting = Task {
                    let old = await engine.reading().containers[id]?.output ?? container.output
                    let lines = await engine.output(
                        of: id,
                        showsOld: true,
                        follows: query.follows,
                        awaitsStart: false
                    )
                    for line in framing.old(old.lines) {
                        continuation.yield(framing.bytes(of: line))
                    }
                    // The stream starts with the same lines, so skip them to avoid duplicates.
                    var known = old.lines.count
                    for await line in lines {
                        if known > 0 {
                            known -= 1
                        } else if framing.wants(line) {
                            continuation.yield(framing.bytes(of: line))
                        }
                    }
                    continuation.finish()
                }
                continuation.onTermination = { _ in reporting.cancel() }
            }
        )
    }

    /// The delay between the response headers and the first output of an attach or exec.
    ///
    /// Clients lose data that arrives together with the response headers.
    private static let settling = Duration.milliseconds(30)

    private func attached(
        _ container: StandaloneContainer,
        _ request: APIRequest,
        _ view: EngineView
    ) async throws(EngineError) -> APIResponse {
        let query = request.target.query
        let keys = try DetachKeys(query["detachKeys"] ?? "")
        let engine = try await engine(view)
        let (id, isTerminal) = (container.id, container.isTerminal)
        let closes = container.config.flag("StdinOnce")
        let wantsInput = query.flag("stdin") && container.takesInput
        let (out, error) = (query.flag("stdout"), query.flag("stderr"))
        let lines = await engine.output(
            of: id,
            showsOld: query.flag("logs"),
            follows: query.flag("stream"),
            // `docker start --attach` attaches before it starts the container.
            awaitsStart: true
        )
        await engine.note("attach", of: id, [:])
        return relay(isTerminal: isTerminal) { write in
            for await line in lines where isTerminal || (line.isError ? error : out) {
                guard await write(line.bytes, line.isError) else { return }
            }
        } input: {
            let process = wantsInput ? id.description : nil
            return await Self.type($0, isTerminal ? keys : nil, to: process, engine, closes: closes)
        }
    }

    /// Connects a client to a process, until the output ends or `input` reports the detach keys.
    private func relay(
        isTerminal: Bool,
        output: @escaping @Sendable (([UInt8], _ isError: Bool) async -> Bool) async -> Void,
        input: @escaping @Sendable (RawConnection) async -> Bool,
        end: @escaping @Sendable () async -> Void = {}
    ) -> APIResponse {
        let hijack = APIHijack(contentType: Self.rawType(isTerminal: isTerminal)) { connection in
            _ = await pause.wait(Self.settling)
            await withTaskGroup(of: Void.self) { group in
                group.addTask {
                    await output {
                        let frame = StandaloneLogFraming.framed(
                            $0,
                            isError: $1,
                            isTerminal: isTerminal
                        )
                        return await connection.write(frame)
                    }
                }
                group.addTask {
                    if await input(connection) { return }
                    // A client that closed its input may still be reading.
                    try? await Task.sleep(for: .seconds(1_000_000_000))
                }
                await group.next()
                group.cancelAll()
            }
            await end()
        }
        return .hijack(hijack)
    }

    /// Forwards a client's input to a process.
    ///
    /// - Returns: `true` if the client pressed the detach keys, or `false` if its input ended.
    private static func type(
        _ connection: RawConnection,
        _ keys: DetachKeys?,
        to process: String?,
        _ engine: any RunningEngine,
        closes: Bool
    ) async -> Bool {
        var keys = keys
        for await piece in connection.input {
            guard let typed = keys?.take(piece) else {
                if let process { await engine.type(piece, to: process) }
                continue
            }
            if let process, !typed.rest.isEmpty { await engine.type(typed.rest, to: process) }
            if typed.hasLeft { return true }
        }
        if closes, let process { await engine.type(nil, to: process) }
        return false
    }

    private func statistics(
        of container: StandaloneContainer,
        _ query: QueryItems,
        _ view: EngineView
    ) async throws(EngineError) -> APIResponse {
        let engine = try await engine(view)
        let id = container.id
        return try statistics(query, of: StandaloneContainerView(container, view)) {
            guard let view = try? await roster.view(of: machine),
                let container = await engine.reading().containers[id]
            else { return nil }
            return StandaloneContainerView(container, view)
        }
    }

    private func waited(
        for container: StandaloneContainer,
        _ query: QueryItems,
        _ view: EngineView
    ) async throws(EngineError) -> APIResponse {
        let engine = try await engine(view)
        let (id, before) = (container.id, container.run.endedAt)
        return try waitResponse(query) { condition in
            for await _ in await engine.events() {
                guard let now = await engine.reading().containers[id] else { break }
                let isOver =
                    switch condition {
                    case "removed": false
                    case "next-exit": now.run.endedAt != before
                    default: !now.isRunning
                    }
                if isOver { break }
            }
            return Int(await engine.lastExitCode(of: id) ?? 0)
        }
    }

    // MARK: - Exec

    /// Handles an exec call for a standalone container.
    ///
    /// Returns `nil` for any other container.
    func singleExec(
        _ call: Route.Exec,
        _ request: APIRequest,
        _ view: EngineView
    ) async throws(EngineError) -> APIResponse? {
        guard let engine = try? await engine(view) else { return nil }
        switch call {
        case .create(let name):
            guard let container = try view.own.find(name) else { return nil }
            guard container.isRunning else {
                throw EngineError(status: 409, message: "Container \(container.id) is not running")
            }
            var exec = try EngineExec(request, in: container.id, number: .random(in: 0 ... .max))
            exec.detachKeys = try request.json()["DetachKeys"]?.text ?? ""
            _ = try DetachKeys(exec.detachKeys)
            await engine.prepare(exec)
            await note("exec_create", exec, engine)
            return .reply(try .json(["Id": .string(exec.id)] as JSONValue, status: 201))
        case .start(let id):
            guard let exec = await engine.exec(id) else { return nil }
            return try await started(exec, request, engine)
        case .resize(let id): return await engine.exec(id).map { _ in .reply(.empty()) }
        case .inspect(let id):
            guard let exec = await engine.exec(id) else { return nil }
            return .reply(try .json(exec.inspection))
        }
    }

    private func note(_ action: String, _ exec: EngineExec, _ engine: any RunningEngine) async {
        let message = exec.arguments.joined(separator: " ")
        await engine.note("\(action): \(message)", of: exec.container, ["execID": exec.id])
    }

    private func started(
        _ exec: EngineExec,
        _ request: APIRequest,
        _ engine: any RunningEngine
    ) async throws(EngineError) -> APIResponse {
        let body = try request.jsonIfAny()
        // The `Tty` value of the start request decides whether stdout and stderr are multiplexed.
        let isRaw = body["Tty"]?.flag ?? exec.isTerminal
        let keys = try DetachKeys(exec.detachKeys)
        let isDetached = body["Detach"]?.flag ?? false
        let output = try await engine.run(exec: exec.id)
        await note("exec_start", exec, engine)
        let reportEnd: @Sendable () async -> Void = {
            // The command keeps running after its client disconnects.
            guard let code = await engine.exec(exec.id)?.exitCode else { return }
            await engine.note(
                "exec_die",
                of: exec.container,
                ["execID": exec.id, "exitCode": "\(code)"]
            )
        }
        if isDetached {
            Task {
                for await _ in output {}
                await reportEnd()
            }
            return .reply(.empty())
        }
        return relay(isTerminal: isRaw) { write in
            for await piece in output {
                if !piece.out.isEmpty, await !write(piece.out, false) { return }
                if !piece.error.isEmpty, await !write(piece.error, true) { return }
            }
        } input: {
            let process = exec.wantsInput ? exec.id : nil
            let keys = exec.isTerminal ? keys : nil
            return await Self.type($0, keys, to: process, engine, closes: true)
        } end: {
            await reportEnd()
        }
    }
}
