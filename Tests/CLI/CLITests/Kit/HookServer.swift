import NIOCore
import NIOHTTP1
import NIOPosix
import Synchronization

/// A loopback HTTP server that records the requests it receives.
struct HookServer: Sendable {
    struct Call: Equatable {
        let uri: String
        let type: String
        let body: String
        var authorization: String?
    }

    fileprivate final class Log: Sendable {
        let calls = Mutex<[Call]>([])
    }

    private let log = Log()
    private let channel: any Channel

    /// - Parameter responses: The response status for each request. The last status repeats.
    /// - Throws: An error if no port is available.
    init(responses: [HTTPResponseStatus]) async throws {
        let log = log
        channel = try await ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .childChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.configureHTTPServerPipeline()
                    try channel.pipeline.syncOperations.addHandler(HookHandler(log, responses))
                }
            }
            .bind(host: "127.0.0.1", port: 0).get()
    }

    var port: Int { channel.localAddress?.port ?? 0 }
    var calls: [Call] { log.calls.withLock { $0 } }

    func close() async throws { try await channel.close() }
}

private final class HookHandler: ChannelInboundHandler {
    typealias InboundIn = HTTPServerRequestPart
    typealias OutboundOut = HTTPServerResponsePart

    private let log: HookServer.Log
    private let responses: [HTTPResponseStatus]
    private var head: HTTPRequestHead?
    private var body = ""

    init(_ log: HookServer.Log, _ responses: [HTTPResponseStatus]) {
        self.log = log
        self.responses = responses
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        switch unwrapInboundIn(data) {
        case .head(let head): self.head = head
        case .body(let piece): body += String(buffer: piece)
        case .end:
            let call = HookServer.Call(
                uri: head?.uri ?? "",
                type: head?.headers.first(name: "Content-Type") ?? "",
                body: body,
                authorization: head?.headers.first(name: "Authorization")
            )
            let number = log.calls.withLock { calls in
                calls.append(call)
                return calls.count
            }
            let status = responses[min(number, responses.count) - 1]
            let response = HTTPResponseHead(
                version: .http1_1,
                status: status,
                headers: ["Content-Length": "0", "Connection": "close"]
            )
            context.write(wrapOutboundOut(.head(response)), promise: nil)
            context.writeAndFlush(wrapOutboundOut(.end(nil)), promise: nil)
        }
    }
}
