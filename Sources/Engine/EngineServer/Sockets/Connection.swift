import ServerAPI
import NIOCore
import NIOHTTP1
import SwarmModel
import Synchronization

/// Prepares an accepted connection for requests.
enum Connection {
    /// Adds HTTP handlers to a connection, or rejects it if there are too many connections.
    ///
    /// - Parameters:
    ///   - channel: the connection.
    ///   - count: the counter of open connections.
    ///   - limits: the limits on its requests.
    ///   - brief: selects the requests to handle on the connection's thread, or `nil` for none.
    ///   - answerer: produces the responses.
    /// - Throws: if the connection is already closed.
    static func equip(
        _ channel: any Channel,
        _ count: ConnectionCount,
        _ limits: ServerLimits,
        brief: InlineResponses? = nil,
        _ answerer: @escaping @Sendable (APIRequest) async -> APIResponse
    ) throws {
        let pipeline = channel.pipeline.syncOperations
        try pipeline.addHandler(HTTPResponseEncoder(), name: HandlerName.encoder)
        guard count.enter() else {
            return try pipeline.addHandler(TooManyConnectionsHandler())
        }
        channel.closeFuture.whenComplete { _ in count.leave() }
        var decoding = NIOHTTPDecoderLimitConfiguration()
        decoding.maxHeaderFieldSize = limits.headerField
        decoding.maxHeaderListSize = limits.headers
        decoding.maxHeaderFieldCount = limits.headerCount
        let decoder = HTTPRequestDecoder(
            leftOverBytesStrategy: .forwardBytes,
            limitConfiguration: decoding
        )
        try pipeline.addHandler(
            // The decoder never needs to buffer more than one request head.
            ByteToMessageHandler(decoder, maximumBufferSize: 4 * limits.headers),
            name: HandlerName.decoder
        )
        try pipeline.addHandler(RequestHandler(limits, brief, answerer), name: HandlerName.requests)
    }
}

/// Decides which requests are handled inline on the event loop.
///
/// Inline handling is used only while it is fast. With a slow disk or a busy CPU, one thread stalls
/// more than several would, so later requests are offloaded. A single slow response is ignored
/// because SQLite occasionally checkpoints its log.
final class InlineResponses: Sendable {
    private static let longest = TimeAmount.milliseconds(2)
    private static let slowInARow = 3
    private static let pause = 250

    let executor: LoopExecutor
    private let isBrief: @Sendable (APIRequest) -> Bool
    /// The number of upcoming requests to handle on other threads after a slow period.
    private let passedOn = Mutex(0)
    private let slowCount = Mutex(0)

    init(executor: LoopExecutor, _ isBrief: @escaping @Sendable (APIRequest) -> Bool) {
        self.executor = executor
        self.isBrief = isBrief
    }

    /// Whether to handle a request inline now.
    func covers(_ request: APIRequest) -> Bool {
        guard isBrief(request) else { return false }
        return passedOn.withLock { count in
            if count > 0 { count -= 1 }
            return count == 0
        }
    }

    /// Records the duration of a request that was handled inline.
    func record(_ time: TimeAmount) {
        let count = slowCount.withLock { count in
            count = time > Self.longest ? count + 1 : 0
            return count
        }
        if count >= Self.slowInARow { passedOn.withLock { $0 = Self.pause } }
    }
}

/// The names of the handlers in a connection's pipeline.
enum HandlerName {
    static let encoder = "encoder"
    static let decoder = "decoder"
    static let requests = "requests"
}

/// Responds to any client with a "too many connections" error.
private final class TooManyConnectionsHandler: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer

    func channelActive(context: ChannelHandlerContext) {
        let writer = OutputWriter(channel: context.channel, isHead: false, staysOpen: false)
        let channel = context.channel
        Task {
            _ = await writer.send(.reply(.failure(.crowded)))
            try? await channel.close()
        }
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {}
}

extension EngineError {
    fileprivate static let crowded = EngineError(
        status: 503,
        message: "too many connections: close some, or try again later"
    )
}
