import NIOCore

/// One side of a connection that is carried on to another; both live on one event loop.
///
/// Bytes go on in the buffers that they came in. A side is read only while the other one takes
/// more, so that a slow reader slows the writer down and fills nobody's memory. Channels must not
/// read by themselves, and must allow their other end to say all before we have.
final class RelaySide: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    private var context: ChannelHandlerContext?
    private var other: RelaySide?
    /// What came before there was another side: a client that has said all is read to its end.
    private var early: [ByteBuffer]? = []
    private var hasSaidAll = false

    var isOpen: Bool { context != nil }

    /// Carries everything from one to the other from now on.
    func join(_ other: RelaySide) {
        self.other = other
        other.other = self
        for bytes in early ?? [] { other.write(bytes) }
        early = nil
        other.context?.flush()
        if hasSaidAll { other.end(.output) }
        goOn()
        other.goOn()
    }

    /// Ends one direction or both, once all that was written has gone out.
    ///
    /// The channel itself would drop that if its other direction is over.
    func end(_ mode: CloseMode) {
        guard let context else { return }
        context.writeAndFlush(wrapOutboundOut(ByteBuffer())).assumeIsolated().whenComplete { _ in
            context.close(mode: mode, promise: nil)
        }
    }

    private func write(_ bytes: ByteBuffer) { context?.write(wrapOutboundOut(bytes), promise: nil) }

    private func goOn() {
        guard !hasSaidAll, other?.context?.channel.isWritable == true else { return }
        context?.read()
    }

    // MARK: - Events

    func handlerAdded(context: ChannelHandlerContext) { self.context = context }

    /// Who is closed while it is still being opened is never called inactive.
    func handlerRemoved(context: ChannelHandlerContext) { leave() }

    /// A backend may be there before the client's channel has been taken up.
    func channelActive(context: ChannelHandlerContext) { goOn() }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let bytes = unwrapInboundIn(data)
        if let other { other.write(bytes) } else { early?.append(bytes) }
    }

    func channelReadComplete(context: ChannelHandlerContext) {
        other?.context?.flush()
        goOn()
    }

    func channelWritabilityChanged(context: ChannelHandlerContext) {
        if context.channel.isWritable { other?.goOn() }
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        guard case .inputClosed? = event as? ChannelEvent else { return }
        hasSaidAll = true
        other?.end(.output)
    }

    func channelInactive(context: ChannelHandlerContext) { leave() }

    private func leave() {
        context = nil
        let last = other
        other = nil
        last?.other = nil
        last?.end(.all)
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        context.close(promise: nil)
    }
}
