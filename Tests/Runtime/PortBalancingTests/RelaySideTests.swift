import NIOCore
import NIOEmbedded
import Testing

@testable import PortBalancing

/// Tests flow control between two joined channels, without sockets.
@Suite struct RelaySideTests {
    private final class ReadCounter: ChannelOutboundHandler {
        typealias OutboundIn = ByteBuffer
        private(set) var count = 0

        func read(context: ChannelHandlerContext) { count += 1 }
    }

    private func channel() throws -> (EmbeddedChannel, RelaySide, ReadCounter) {
        let reads = ReadCounter()
        let side = RelaySide()
        let channel = EmbeddedChannel(handlers: [reads, side])
        try channel.connect(to: SocketAddress(ipAddress: "127.0.0.1", port: 1), promise: nil)
        return (channel, side, reads)
    }

    @Test func `stops reading while the other side is not writable`() throws {
        let (client, clientSide, clientReads) = try channel()
        let (backend, backendSide, _) = try channel()
        clientSide.join(backendSide)
        let before = clientReads.count
        backend.isWritable = false
        try client.writeInbound(ByteBuffer(string: "1"))
        #expect(try backend.readOutbound(as: ByteBuffer.self) == ByteBuffer(string: "1"))
        #expect(clientReads.count == before)
        backend.isWritable = true
        backend.pipeline.fireChannelWritabilityChanged()
        #expect(clientReads.count == before + 1)
    }

    @Test func `buffers data that arrives before the backend connects`() throws {
        let (client, clientSide, _) = try channel()
        try client.writeInbound(ByteBuffer(string: "early"))
        let (backend, backendSide, _) = try channel()
        clientSide.join(backendSide)
        #expect(try backend.readOutbound(as: ByteBuffer.self) == ByteBuffer(string: "early"))
    }
}
