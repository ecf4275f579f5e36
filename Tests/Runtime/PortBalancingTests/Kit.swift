import NIOCore
import NIOPosix
import PortBalancing
import Synchronization
import Testing

typealias Bytes = NIOAsyncChannel<ByteBuffer, ByteBuffer>

/// A TCP client for tests.
enum TestClient {
    static func connect(to port: UInt32) async throws -> Bytes {
        try await ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .channelOption(.allowRemoteHalfClosure, value: true)
            .connect(host: "127.0.0.1", port: Int(port)) { channel in
                channel.eventLoop.makeCompletedFuture {
                    try Bytes(
                        wrappingChannelSynchronously: channel,
                        configuration: .init(isOutboundHalfClosureEnabled: true)
                    )
                }
            }
    }

    /// Sends a word, half-closes the connection, and returns the response up to the end of the
    /// stream.
    static func ask(_ port: UInt32, _ word: String = "?") async throws -> String {
        try await connect(to: port).executeThenClose { input, output in
            try await output.write(ByteBuffer(string: word))
            output.finish()
            var response = ByteBuffer()
            for try await piece in input { response.writeImmutableBuffer(piece) }
            return String(buffer: response)
        }
    }
}

/// Clients that send requests continuously.
final class TestCrowd: Sendable {
    private let isOver = Mutex(false)
    private let port: UInt32
    private let work = Mutex<[Task<[String], any Error>]>([])

    init(_ count: Int, at port: UInt32) {
        self.port = port
        work.withLock { $0 = (0..<count).map { _ in Task { try await self.ask() } } }
    }

    private func ask() async throws -> [String] {
        var responses: [String] = []
        while !isOver.withLock({ $0 }) { responses.append(try await TestClient.ask(port, "")) }
        return responses
    }

    /// Stops the clients after their current request and returns all responses.
    func end() async throws -> [String] {
        isOver.withLock { $0 = true }
        var responses: [String] = []
        for work in work.withLock({ $0 }) { responses += try await work.value }
        return responses
    }
}

/// A replica that waits for the client to finish sending, then responds with its name and the
/// client's input.
final class TestReplica: Sendable {
    let port: UInt32
    private let listener: any Channel

    var backend: PortTable.Backend { .init(address: "127.0.0.1", port: port) }

    init(_ name: String, port: UInt32 = 0) async throws {
        listener = try await ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .serverChannelOption(.backlog, value: 1_024)
            .childChannelOption(.allowRemoteHalfClosure, value: true)
            .childChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandler(NamingHandler(name))
                }
            }
            .bind(host: "127.0.0.1", port: Int(port)).get()
        self.port = UInt32(listener.localAddress?.port ?? 0)
    }

    /// Stops accepting connections.
    ///
    /// Existing connections stay open.
    func leave() async throws { try await listener.close() }
}

private final class NamingHandler: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    private let name: String
    private var heard = ByteBuffer()

    init(_ name: String) { self.name = name }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        heard.writeImmutableBuffer(unwrapInboundIn(data))
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        guard case .inputClosed? = event as? ChannelEvent else { return }
        context.write(wrapOutboundOut(ByteBuffer(string: name)), promise: nil)
        context.writeAndFlush(wrapOutboundOut(heard)).assumeIsolated().whenComplete { _ in
            context.close(promise: nil)
        }
    }
}

/// A balancer on a free port, with the stream of that port's states.
struct TestBalancer {
    let port: ListeningPort
    let balancer: PortBalancer
    let states: AsyncStream<OpenPorts.State>

    init(port: UInt32? = nil, timeout: TimeAmount = .seconds(30)) async throws {
        let free: UInt32
        if let port { free = port } else { free = try await Self.freePort() }
        self.port = ListeningPort(free)
        let (states, events) = AsyncStream<OpenPorts.State>.makeStream()
        self.states = states
        balancer = PortBalancer(timeout: timeout) { events.yield($1) }
    }

    func follow(_ backends: [PortTable.Backend]) {
        balancer.follow(PortTable([port: backends]))
    }

    /// Opens the port and waits until it is open.
    func open(_ backends: [PortTable.Backend]) async {
        follow(backends)
        for await state in states where state == .open { return }
    }

    /// Returns a free port below the ephemeral range (above 32767), so that no outgoing connection
    /// can take it.
    static func freePort() async throws -> UInt32 {
        for _ in 0..<100 {
            let port = UInt32.random(in: 20_000..<30_000)
            if let replica = try? await TestReplica("", port: port) {
                try await replica.leave()
                return port
            }
        }
        throw ChannelError.ioOnClosedChannel
    }
}

/// Echoes every datagram.
final class EchoHandler: ChannelInboundHandler {
    typealias InboundIn = AddressedEnvelope<ByteBuffer>
    typealias OutboundOut = AddressedEnvelope<ByteBuffer>

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        context.writeAndFlush(data, promise: nil)
    }
}
