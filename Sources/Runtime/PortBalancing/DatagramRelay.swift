import NIOCore
import NIOPosix

/// Relays datagrams between a published port and its backends.
///
/// A client keeps its backend until the flow has been idle for a while, as in the kernel's load
/// balancer. Datagrams that no backend accepts are dropped.
final class DatagramRelay: ChannelInboundHandler {
    typealias InboundIn = AddressedEnvelope<ByteBuffer>

    /// The state of the flow between one client and its backend.
    private enum Flow {
        case connecting([ByteBuffer])
        case open(any Channel)
    }

    /// The idle timeout of a flow, which matches the kernel's.
    ///
    /// - Source: Linux, Documentation/networking/nf_conntrack-sysctl.rst:
    ///   `nf_conntrack_udp_timeout_stream`.
    private static let memory = TimeAmount.seconds(120)
    private static let early = 16

    private let round: BackendSelector
    private var flows: [SocketAddress: Flow] = [:]

    init(_ round: BackendSelector) { self.round = round }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let datagram = unwrapInboundIn(data)
        let client = datagram.remoteAddress
        switch flows[client] {
        case .open(let backend): backend.writeAndFlush(datagram.data, promise: nil)
        case .connecting(let waiting):
            guard waiting.count < Self.early else { return }
            flows[client] = .connecting(waiting + [datagram.data])
        case nil:
            flows[client] = .connecting([datagram.data])
            connect(client, context)
        }
    }

    private func connect(_ client: SocketAddress, _ context: ChannelHandlerContext) {
        guard let entry = round.next(besides: []) else { return flows[client] = nil }
        let listener = context.channel
        DatagramBootstrap(group: context.eventLoop)
            .channelOption(.recvAllocator, value: Self.wholeDatagrams)
            .channelInitializer { [round] channel in
                channel.eventLoop.makeCompletedFuture {
                    let responses = ResponseHandler(to: client, over: listener) {
                        round.refused(entry)
                    }
                    let idle = IdleStateHandler(allTimeout: Self.memory)
                    try channel.pipeline.syncOperations.addHandlers(idle, responses)
                }
            }
            .connect(to: entry.address)
            .assumeIsolated()
            .whenComplete { result in
                guard case .success(let backend) = result,
                    case .connecting(let waiting)? = self.flows[client]
                else { return self.flows[client] = nil }
                self.flows[client] = .open(backend)
                for bytes in waiting { backend.writeAndFlush(bytes, promise: nil) }
                backend.closeFuture.assumeIsolated().whenComplete { _ in self.flows[client] = nil }
            }
    }

    func channelInactive(context: ChannelHandlerContext) {
        for case .open(let backend) in flows.values { backend.close(promise: nil) }
    }

    static let wholeDatagrams = FixedSizeRecvByteBufferAllocator(capacity: 65_535)
}

/// Sends a backend's responses to the client from the port that the client contacted.
private final class ResponseHandler: ChannelInboundHandler {
    typealias InboundIn = AddressedEnvelope<ByteBuffer>

    private let client: SocketAddress
    private let listener: any Channel
    private let refuse: () -> Void

    init(to client: SocketAddress, over listener: any Channel, refuse: @escaping () -> Void) {
        self.client = client
        self.listener = listener
        self.refuse = refuse
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let response = AddressedEnvelope(remoteAddress: client, data: unwrapInboundIn(data).data)
        listener.writeAndFlush(response, promise: nil)
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if event is IdleStateHandler.IdleStateEvent { context.close(promise: nil) }
    }

    /// The backend's host reported that the port is closed.
    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        refuse()
        context.close(promise: nil)
    }
}
