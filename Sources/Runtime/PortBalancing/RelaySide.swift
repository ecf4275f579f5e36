import NIOCore

/// One side of a relayed connection.
///
/// Both sides run on the same event loop.
///
/// Bytes are forwarded in the buffers that they arrived in. A side is read only while the other
/// side is writable, so a slow reader slows the writer instead of filling memory. Channels must
/// have auto-read disabled and remote half-closure enabled.
final class RelaySide: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    private var context: ChannelHandlerContext?
    private var other: RelaySide?
    /// The data received before the other side was connected.
    ///
    /// Data arrives this early if the client closes its sending side, because the connection is
    /// then read to the end.
    private var early: [ByteBuffer]? = []
    private var hasFinishedSending = false

    var isOpen: Bool { context != nil }

    /// Starts relaying data between the two sides.
    func join(_ other: RelaySide) {
        self.other = other
        other.other = self
        for bytes in early ?? [] { other.write(bytes) }
        early = nil
        other.context?.flush()
        if hasFinishedSending { other.end(.output) }
        proceed()
        other.proceed()
    }

    /// Closes one or both directions after all pending writes are flushed.
    ///
    /// The channel itself would drop pending writes if its other direction is already closed.
    func end(_ mode: CloseMode) {
        guard let context else { return }
        context.writeAndFlush(wrapOutboundOut(ByteBuffer())).assumeIsolated().whenComplete { _ in
            context.close(mode: mode, promise: nil)
        }
    }

    private func write(_ bytes: ByteBuffer) { context?.write(wrapOutboundOut(bytes), promise: nil) }

    private func proceed() {
        guard !hasFinishedSending, other?.context?.channel.isWritable == true else { return }
        context?.read()
    }

    // MARK: - Events

    func handlerAdded(context: ChannelHandlerContext) { self.context = context }

    /// A channel that is closed while it is still opening never gets `channelInactive`.
    func handlerRemoved(context: ChannelHandlerContext) { leave() }

    /// The backend may be connected before the client's channel is active.
    func channelActive(context: ChannelHandlerContext) { proceed() }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let bytes = unwrapInboundIn(data)
        if let other { other.write(bytes) } else { early?.append(bytes) }
    }

    func channelReadComplete(context: ChannelHandlerContext) {
        other?.context?.flush()
        proceed()
    }

    func channelWritabilityChanged(context: ChannelHandlerContext) {
        if context.channel.isWritable { other?.proceed() }
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        guard case .inputClosed? = event as? ChannelEvent else { return }
        hasFinishedSending = true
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
