import Basics
import ClusterSession
import EngineClient
import NIOCore
import NIOPosix
import NodeCalls
import PortBalancing
import SwarmModel
import SwarmStore
import Synchronization

/// Forwards a local loopback port to a task's container.
struct PortForwarder: Sendable {
    let engines: NodeEngines
    let forward: PortForward
    let report: @Sendable (Result<ForwardedPort, EngineError>) -> Void

    /// The maximum number of concurrent connections to the forwarded port.
    ///
    /// Each connection needs a process on the remote side.
    private static let most = 200

    /// Opens the port and serves it until the calling task is canceled.
    func run() async {
        let route = ForwardRoute(engines: engines, forward: forward)
        do throws(EngineError) {
            let first = try await route.port()
            let server = try await open()
            let local = server.channel.localAddress?.port ?? 0
            let event = ForwardEvent(ForwardedPort(localPort: local, transport: first.name), report)
            if first.isListening == false {
                event.change {
                    $0.problem = "the container is not listening on port \(forward.port) yet"
                }
            } else {
                event.change { _ in }
            }
            try await serve(server, over: route, event)
        } catch {
            report(.failure(error))
        }
        await route.close()
    }

    private func open() async throws(EngineError) -> NIOAsyncChannel<ByteChannel, Never> {
        let bootstrap = ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .serverChannelOption(ChannelOptions.socketOption(.so_reuseaddr), value: 1)
            .childChannelOption(ChannelOptions.allowRemoteHalfClosure, value: true)
        var problem = ""
        for port in forward.localPorts {
            do {
                return try await bootstrap.bind(host: "127.0.0.1", port: port) { channel in
                    channel.eventLoop.makeCompletedFuture {
                        try ByteChannel(
                            wrappingChannelSynchronously: channel,
                            configuration: .init(isOutboundHalfClosureEnabled: true)
                        )
                    }
                }
            } catch {
                let reason = PortProblem(error)
                problem = reason.text(for: ListeningPort(UInt32(port)))
                if reason == .taken { problem += ": choose another port" }
                if reason == .forbidden { problem += ": choose port 1024 or higher" }
            }
        }
        throw EngineError(status: 409, message: problem)
    }

    /// Accepts connections until canceled.
    ///
    /// - Throws: an error if the listener fails.
    private func serve(
        _ server: NIOAsyncChannel<ByteChannel, Never>,
        over route: ForwardRoute,
        _ event: ForwardEvent
    ) async throws(EngineError) {
        do {
            try await server.executeThenClose { clients in
                try await withThrowingDiscardingTaskGroup { group in
                    for try await client in clients {
                        group.addTask { await serve(client, over: route, event) }
                    }
                }
            }
        } catch {
            guard !Task.isCancelled else { return }
            throw EngineError(status: 0, message: "cannot accept connections: \(error)")
        }
    }

    private func serve(_ client: ByteChannel, over route: ForwardRoute, _ event: ForwardEvent) async
    {
        let isWelcome = event.change {
            $0.total += 1
            $0.open += 1
            return $0.open <= Self.most
        }
        var problem = isWelcome ? "" : "more than \(Self.most) concurrent connections"
        try? await client.executeThenClose { input, _ in
            guard isWelcome else { return }
            do {
                let port = try await route.port()
                event.change { $0.transport = port.name }
                problem = try await port.carry(client, input, route.turnstile)
            } catch let error as EngineError {
                problem = error.message
            } catch is CancellationError {
            } catch {
                // A client disconnect is normal and is not reported.
                if !(error is IOError), !(error is ChannelError) { problem = "\(error)" }
            }
        }
        event.change {
            $0.open -= 1
            $0.problem = problem
        }
    }
}

extension ContainerPort {
    /// Forwards a connection and returns an error message, which is empty on success.
    fileprivate func carry(
        _ client: ByteChannel,
        _ input: ByteStream,
        _ turnstile: ExecLimiter
    ) async throws -> String {
        switch route {
        case .end(let end):
            await turnstile.enter()
            let pass = Pass(turnstile)
            defer { pass.giveBack() }
            let complaint = try await engine.carry(client, input, to: end) { pass.giveBack() }
            return complaint.isEmpty ? "" : "port \(port): \(complaint)"
        case .tunnel(let tunnel):
            _ = try await engine.carry(client, input, to: tunnel.end) {}
            return tunnel.complaint ?? ""
        case .simulated(let replica):
            return try await SimulatedPort(
                engine: engine,
                container: container,
                replica: replica,
                port: port
            ).response(client, input)
        }
    }
}

/// Finds the container that a forwarded port leads to, following the task's replacements in the
/// same slot.
private actor ForwardRoute {
    nonisolated let turnstile = ExecLimiter()
    private let engines: NodeEngines
    private let forward: PortForward
    private var slot: (service: ServiceID, slot: TaskSlot)?
    private var known: (task: TaskID, port: ContainerPort)?

    init(engines: NodeEngines, forward: PortForward) {
        self.engines = engines
        self.forward = forward
    }

    func port() async throws(EngineError) -> ContainerPort {
        let snapshot = await engines.session.snapshot()
        guard !snapshot.hasRealReplicas else {
            throw EngineError(
                status: 501,
                message:
                    "a local cluster cannot forward a port. Publish the port, and connect to it directly."
            )
        }
        let store = snapshot.store
        let own = store.task(forward.task)
        if slot == nil, let own { slot = (own.serviceID, store.shownSlot(of: own)) }
        var task = known.flatMap { store.task($0.task) } ?? own
        if task?.isDead != false, let slot {
            task = store.currentTask(of: slot.service, in: slot.slot)
        }
        guard let task else { throw .notFound("task", "\(forward.task)") }
        if let known, known.task == task.id {
            if case .tunnel = known.port.route { return known.port }
            // Refresh the engine connection, which is closed when idle.
            var port = known.port
            port.engine = try await engines.container(of: task.id).engine
            return port
        }
        guard task.isLive else {
            throw EngineError(status: 409, message: "\(task.rowName) is not running")
        }
        let (engine, container) = try await engines.container(of: task.id)
        let port = try await ContainerPort.find(forward.port, of: container, by: engine)
        // A concurrent call may have found the port first and may already be using it.
        if let known, known.task == task.id {
            if case .tunnel(let tunnel) = port.route { tunnel.close() }
            return known.port
        }
        close()
        known = (task.id, port)
        if case .tunnel(let tunnel) = port.route { await engines.keep(tunnel) }
        return port
    }

    func close() {
        if case .tunnel(let tunnel)? = known?.port.route { tunnel.close() }
        known = nil
    }
}

/// Limits concurrent exec starts, because too many at once make all of them time out.
private actor ExecLimiter {
    private var free = 8
    private var waiting: [CheckedContinuation<Void, Never>] = []

    func enter() async {
        if free > 0 { return free -= 1 }
        await withCheckedContinuation { waiting.append($0) }
    }

    func leave() {
        if waiting.isEmpty { free += 1 } else { waiting.removeFirst().resume() }
    }
}

/// One permit from a ``ExecLimiter``, which is released only once however often it is returned.
private final class Pass: Sendable {
    private let turnstile: ExecLimiter
    private let isBack = Mutex(false)

    init(_ turnstile: ExecLimiter) { self.turnstile = turnstile }

    func giveBack() {
        let wasBack = isBack.withLock { isBack in
            defer { isBack = true }
            return isBack
        }
        if !wasBack { Task { [turnstile] in await turnstile.leave() } }
    }
}
