import NIOCore
import NIOPosix

/// Forwards a Unix socket, and delays everything that the client sends.
struct SlowLink {
    private let listener: any Channel

    init(at path: String, to upstream: String, latency: TimeAmount) throws {
        listener = try ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .childChannelInitializer { client in
                ClientBootstrap(group: client.eventLoop)
                    .channelInitializer {
                        $0.pipeline.addHandler(Forwarder(peer: client, delay: .zero))
                    }
                    .connect(unixDomainSocketPath: upstream)
                    .flatMap { client.pipeline.addHandler(Forwarder(peer: $0, delay: latency)) }
            }
            .bind(unixDomainSocketPath: path).wait()
    }

    func close() { try? listener.close().wait() }
}

private final class Forwarder: ChannelInboundHandler, Sendable {
    typealias InboundIn = ByteBuffer

    private let peer: any Channel
    private let delay: TimeAmount

    init(peer: any Channel, delay: TimeAmount) { (self.peer, self.delay) = (peer, delay) }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let bytes = unwrapInboundIn(data)
        context.eventLoop.scheduleTask(in: delay) { [peer] in
            peer.writeAndFlush(bytes, promise: nil)
        }
    }

    func channelInactive(context: ChannelHandlerContext) {
        context.eventLoop.scheduleTask(in: delay) { [peer] in peer.close(promise: nil) }
    }
}
