import Basics
import NIOCore
import NIOPosix
import ProgramKit
import SuiteKit
import TLS
import Testing

/// Tests both ends of a TLS connection over loopback sockets.
@Suite(
    .optIn(.system),
    .serialized,
    .enabled(if: Installed.path(of: "openssl") != nil, "SKIPPED: openssl is not installed")
)
struct TLSHandlerTests {
    private let authority: CertificateAuthority

    init() async throws { authority = try await CertificateAuthority() }

    private func context(_ side: TLSContext.Side, _ name: String?, trusting ca: String) throws
        -> TLSContext
    {
        try TLSContext(
            side,
            authority: authority.file(ca),
            certificate: name.map(authority.file),
            key: name.map { authority.file($0 + "-key") }
        )
    }

    /// Sends data to an echo server and returns the response.
    private func echo(
        _ texts: [[UInt8]],
        server: String? = "server",
        client: String? = "client",
        host: String? = "localhost",
        verifies: Bool = true,
        trusting ca: String = "ca",
        closesFirst: Bool = false
    ) async throws -> [UInt8] {
        let secured = try server.map { try context(.server, $0, trusting: ca) }
        let listener = try await ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .childChannelOption(ChannelOptions.allowRemoteHalfClosure, value: true)
            .childChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    let pipeline = channel.pipeline.syncOperations
                    if let secured { try pipeline.addHandler(TLSHandler(secured)) }
                    try pipeline.addHandler(EchoHandler(isPlain: secured == nil))
                }
            }
            .bind(host: "127.0.0.1", port: 0).get()
        let own = try context(.client(verifies: verifies), client, trusting: ca)
        let count = closesFirst ? Int.max : texts.joined().count
        let end = listener.eventLoop.makePromise(of: [UInt8].self)
        let channel = try await ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .channelOption(ChannelOptions.allowRemoteHalfClosure, value: true)
            .channelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    let pipeline = channel.pipeline.syncOperations
                    try pipeline.addHandler(TLSHandler(own, host: host))
                    try pipeline.addHandler(CollectingHandler(count, end))
                }
            }
            .connect(to: try #require(listener.localAddress)).get()
        for text in texts { channel.writeAndFlush(ByteBuffer(bytes: text), promise: nil) }
        // Do not await the close, because the handshake may never complete.
        if closesFirst { _ = channel.close(mode: .output) as EventLoopFuture<Void> }
        defer {
            channel.close(promise: nil)
            listener.close(promise: nil)
        }
        return try await end.futureResult.get()
    }

    @Test func `transfers data of any length`() async throws {
        var random = SeededGenerator(seed: 7)
        for lengths in [[1], [16_384, 16_385], [0, 3, 0], [700_000, 5, 90_000]] {
            let texts = lengths.map { count in
                (0..<count).map { _ in UInt8.random(in: 0...255, using: &random) }
            }
            #expect(try await echo(texts) == Array(texts.joined()))
        }
    }

    @Test func `a client still receives the response after closing its write side`() async throws {
        let text = [UInt8](repeating: 7, count: 300_000)
        #expect(try await echo([text], closesFirst: true) == text)
    }

    @Test(arguments: ["localhost", "127.0.0.1"]) func `verifies hostnames and IP addresses`(
        host: String
    ) async throws {
        #expect(try await echo([[1]], host: host) == [1])
        await #expect(throws: TLSError.anotherHost) {
            try await echo([[1]], server: "elsewhere", host: host)
        }
        #expect(try await echo([[1]], server: "elsewhere", host: host, verifies: false) == [1])
    }

    @Test func `trusts an intermediate certificate without its root, as docker does`() async throws
    {
        #expect(
            try await echo([[1]], server: "branch", client: "branch", trusting: "intermediate") == [
                1
            ]
        )
        await #expect(throws: TLSError.self) {
            try await echo([[1]], server: "server", client: "branch", trusting: "intermediate")
        }
    }

    @Test func `reports a specific reason for each handshake failure`() async throws {
        await #expect {
            try await echo([[1]], server: "stranger")
        } throws: { error in
            if case .distrusted = error as? TLSError { true } else { false }
        }
        await #expect(throws: TLSError.outOfDate) { try await echo([[1]], server: "late") }
        await #expect(throws: TLSError.refused) { try await echo([[1]], client: nil) }
        await #expect(throws: TLSError.refused) { try await echo([[1]], client: "stranger") }
        await #expect(throws: TLSError.noTLS) { try await echo([[1]], server: nil) }
        await #expect(throws: TLSError.noTLS) {
            try await echo([[1]], server: nil, closesFirst: true)
        }
    }

    @Test(arguments: ["nothing", "locked-key", "ca"])
    func `the error for an unusable key names its file`(
        name: String
    ) throws {
        let path = authority.file(name)
        #expect {
            _ = try TLSContext(
                .client(verifies: true),
                authority: nil,
                certificate: authority.file("client"),
                key: path
            )
        } throws: { error in
            if case .badFile(path, _) = error as? TLSError { true } else { false }
        }
    }
}

/// Echoes all input and closes when the peer stops writing.
///
/// In plain mode, it responds like an HTTP server that received a bad request.
private final class EchoHandler: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    private let isPlain: Bool
    private var last: EventLoopFuture<Void>?

    init(isPlain: Bool) { self.isPlain = isPlain }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let data =
            isPlain
            ? wrapOutboundOut(ByteBuffer(string: "HTTP/1.1 400 Bad Request\r\n\r\n")) : data
        let promise = context.eventLoop.makePromise(of: Void.self)
        last = promise.futureResult
        context.writeAndFlush(data, promise: promise)
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        guard case ChannelEvent.inputClosed = event else { return }
        let channel = context.channel
        guard let last else { return channel.close(promise: nil) }
        last.whenComplete { _ in channel.close(promise: nil) }
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        context.close(promise: nil)
    }
}

/// Collects the given number of bytes, or all bytes received when the peer stops writing.
private final class CollectingHandler: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer

    private var bytes: [UInt8] = []
    private let count: Int
    private let end: EventLoopPromise<[UInt8]>

    init(_ count: Int, _ end: EventLoopPromise<[UInt8]>) {
        self.count = count
        self.end = end
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        bytes += unwrapInboundIn(data).readableBytesView
        if bytes.count >= count { end.succeed(bytes) }
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if case ChannelEvent.inputClosed = event { end.succeed(bytes) }
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        end.fail(error)
        context.close(promise: nil)
    }

    func channelInactive(context: ChannelHandlerContext) { end.fail(ChannelError.eof) }
}
