import Basics
import NIOCore
import NIOPosix
import Synchronization

/// A proxy between a session and an engine that injects network and engine faults.
final class FaultProxy: Sendable {
    /// The fault applied to one request and its response.
    enum Fault: Hashable, CaseIterable {
        case none
        /// The request is delayed.
        case late
        /// The engine returns a server error.
        case rejection
        /// The response is valid HTTP with truncated JSON.
        case halfJSON
        /// The response is cut off before or within a chunk.
        case cut
        /// No response arrives, and the connection stays open.
        case silence
    }

    /// The current network conditions.
    ///
    /// By default, all traffic passes through.
    struct Weather: Sendable {
        var errors: [Fault] = []
        /// The percentage of requests that get a fault.
        var odds = 0
        /// Whether open event streams stop delivering data.
        var deafens = false
        /// The paths that get the error page of docker-socket-proxy.
        var denied: [String] = []

        static let calm = Weather()
        static let dead = Weather(errors: [.silence], odds: 100, deafens: true)
    }

    private let weather = Mutex(Weather.calm)
    private let random: Mutex<SeededGenerator>
    private let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
    private let upstream: String
    private let listener = Mutex<(any Channel)?>(nil)

    init(to upstream: String, seed: UInt64) {
        self.upstream = upstream
        random = Mutex(SeededGenerator(seed: seed))
    }

    func listen(at path: String) async throws {
        let channel = try await ServerBootstrap(group: group)
            .childChannelInitializer { [self] channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandler(ClientSide(proxy: self))
                }
            }
            .bind(unixDomainSocketPath: path).get()
        listener.withLock { $0 = channel }
    }

    func stop() async {
        let channel = listener.withLock { $0 }
        try? await channel?.close()
        try? await group.shutdownGracefully()
    }

    func set(_ new: Weather) { weather.withLock { $0 = new } }

    var deafens: Bool { weather.withLock { $0.deafens } }

    fileprivate func denies(_ request: String) -> Bool {
        let line = request.prefix { !$0.isNewline }
        return weather.withLock { $0.denied.contains { line.contains($0) } }
    }

    /// Returns the fault for the next request, chosen by the seeded generator.
    fileprivate func nextFault() -> Fault {
        let now = weather.withLock { $0 }
        guard now.odds > 0, !now.errors.isEmpty else { return .none }
        return random.withLock { random in
            guard Int.random(in: 0..<100, using: &random) < now.odds else { return .none }
            return now.errors.randomElement(using: &random) ?? .none
        }
    }

    /// Returns the number of response bytes to forward before cutting the connection.
    fileprivate func cutLength() -> Int {
        random.withLock { Int.random(in: 0..<2_000, using: &$0) }
    }

    fileprivate func connect(
        for client: any Channel
    ) -> EventLoopFuture<any Channel> {
        ClientBootstrap(group: client.eventLoop)
            .channelInitializer { [self] channel in
                channel.eventLoop.makeCompletedFuture {
                    let side = EngineSide(proxy: self, client: client)
                    try channel.pipeline.syncOperations.addHandler(side, name: "engine")
                }
            }
            .connect(unixDomainSocketPath: upstream)
    }
}

/// The side that faces the session.
///
/// Each read is one request, because the session does not pipeline requests.
private final class ClientSide: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    private let proxy: FaultProxy
    private var engine: (any Channel)?
    private var waiting: [ByteBuffer] = []

    init(proxy: FaultProxy) { self.proxy = proxy }

    func channelActive(context: ChannelHandlerContext) {
        let channel = context.channel
        let own = NIOLoopBound(self, eventLoop: context.eventLoop)
        proxy.connect(for: channel).whenComplete { result in
            guard case .success(let engine) = result else { return channel.close(promise: nil) }
            own.value.engine = engine
            for buffer in own.value.waiting { engine.writeAndFlush(buffer, promise: nil) }
            own.value.waiting = []
        }
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let buffer = unwrapInboundIn(data)
        let isEvents = String(buffer: buffer).contains("/events")
        if proxy.denies(String(buffer: buffer)) {
            return respond(
                "403 Forbidden",
                "<html><body><h1>403 Forbidden</h1></body></html>",
                context
            )
        }
        let error = proxy.nextFault()
        switch error {
        case .none: forward(buffer)
        case .late:
            let own = NIOLoopBound(self, eventLoop: context.eventLoop)
            context.eventLoop.scheduleTask(in: .milliseconds(80)) { own.value.forward(buffer) }
        case .rejection:
            respond(
                "500 Internal Server Error",
                #"{"message":"rpc error: code = Unknown desc = in trouble"}"#,
                context
            )
        case .halfJSON:
            respond("200 OK", #"[{"ID":"pz12cv589znvtmstl8yfmcqhe","Version":{"#, context)
        case .cut, .silence:
            let length = error == .silence ? 0 : proxy.cutLength()
            engine?.eventLoop.assertInEventLoop()
            let ends = error == .cut
            let side = try? engine?.pipeline.syncOperations.handler(type: EngineSide.self)
            side?.limit(to: length, ends: ends)
            forward(buffer)
        }
        if isEvents {
            let side = try? engine?.pipeline.syncOperations.handler(type: EngineSide.self)
            side?.isEvents = true
        }
    }

    private func forward(_ buffer: ByteBuffer) {
        if let engine { engine.writeAndFlush(buffer, promise: nil) } else { waiting.append(buffer) }
    }

    private func respond(_ status: String, _ body: String, _ context: ChannelHandlerContext) {
        let text =
            "HTTP/1.1 \(status)\r\nContent-Type: application/json\r\n"
            + "Content-Length: \(body.utf8.count)\r\n\r\n\(body)"
        context.writeAndFlush(wrapOutboundOut(ByteBuffer(string: text)), promise: nil)
    }

    func channelInactive(context: ChannelHandlerContext) { engine?.close(promise: nil) }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        context.close(promise: nil)
    }
}

/// The side that faces the engine.
private final class EngineSide: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer

    private let proxy: FaultProxy
    private let client: any Channel
    private var left: Int?
    private var ends = false
    var isEvents = false

    init(proxy: FaultProxy, client: any Channel) {
        self.proxy = proxy
        self.client = client
    }

    /// Forwards only `length` more bytes, then closes the connection or stalls.
    func limit(to length: Int, ends: Bool) {
        left = length
        self.ends = ends
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        var buffer = unwrapInboundIn(data)
        if isEvents, proxy.deafens { return }
        guard let left else { return client.writeAndFlush(buffer, promise: nil) }
        let piece = buffer.readSlice(length: min(left, buffer.readableBytes)) ?? ByteBuffer()
        self.left = left - piece.readableBytes
        guard self.left == 0 else { return client.writeAndFlush(piece, promise: nil) }
        let client = client
        let ends = ends
        client.writeAndFlush(piece).whenComplete { _ in if ends { client.close(promise: nil) } }
    }

    func channelInactive(context: ChannelHandlerContext) { client.close(promise: nil) }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        context.close(promise: nil)
    }
}
