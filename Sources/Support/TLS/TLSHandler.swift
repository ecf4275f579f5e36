import COpenSSL
import Ciphers
package import NIOCore

/// Implements TLS on a connection, with plaintext on the application side and ciphertext on the
/// network side.
///
/// OpenSSL has no socket of its own. The handler feeds it the received bytes and collects the bytes
/// to send.
package final class TLSHandler: ChannelDuplexHandler {
    package typealias InboundIn = ByteBuffer
    package typealias InboundOut = ByteBuffer
    package typealias OutboundIn = ByteBuffer
    package typealias OutboundOut = ByteBuffer

    private enum Phase {
        case greeting
        case open
        case ended
    }

    /// The maximum plaintext length of a TLS record.
    private static let recordLength = 16_384

    private let context: TLSContext
    private let isKnown: (@Sendable (_ digest: [UInt8]) -> Bool)?
    private let connection: OpaquePointer
    private let received: OpaquePointer
    private let sealed: OpaquePointer
    private var phase = Phase.greeting
    private var written: [(text: ByteBuffer, promise: EventLoopPromise<Void>?)] = []
    /// The number of pending writes that were flushed and must be sent as soon as possible.
    private var flushed = 0
    /// A request to close the output that was made before the handshake finished.
    private var closesOutput: (((any Error)?) -> Void)?
    private var hasHeardEnd = false
    private var hasDelivered = false

    /// - Parameters:
    ///   - context: the shared TLS settings.
    ///   - host: the hostname or address that the peer's certificate must match, or `nil` for any.
    ///   - isKnown: checks the SHA-256 digest of a peer certificate that no authority has signed.
    ///     `nil` accepts any certificate.
    /// - Throws: ``TLSError``.
    package init(
        _ context: TLSContext,
        host: String? = nil,
        isKnown: (@Sendable (_ digest: [UInt8]) -> Bool)? = nil
    ) throws(TLSError) {
        guard let connection = SSL_new(context.pointer), let received = BIO_new(BIO_s_mem()),
            let sealed = BIO_new(BIO_s_mem())
        else { throw .latest() }
        self.context = context
        self.isKnown = isKnown
        self.connection = connection
        self.received = received
        self.sealed = sealed
        SSL_set_bio(connection, received, sealed)
        switch context.side {
        case .client: SSL_set_connect_state(connection)
        case .server, .openServer: SSL_set_accept_state(connection)
        }
        // An IP address must not be sent as a server name (RFC 6066, 3).
        if let host, X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(connection), host) != 1 {
            SSL_set1_host(connection, host)
            _ = SSL_send_server_name(connection, host)
        }
    }

    deinit { SSL_free(connection) }

    package func handlerAdded(context: ChannelHandlerContext) {
        if context.channel.isActive { greet(context) }
    }

    package func channelActive(context: ChannelHandlerContext) {
        context.fireChannelActive()
        greet(context)
    }

    private func greet(_ context: ChannelHandlerContext) {
        guard phase == .greeting else { return }
        ERR_clear_error()
        let result = SSL_do_handshake(connection)
        let failure = failure(of: result)
        send(context)
        if let failure { return fail(failure, context) }
        guard result == 1 else { return }
        guard isRightCertificate else {
            return fail(.distrusted("unexpected certificate"), context)
        }
        phase = .open
        sendWritten(context)
        closesOutput?(nil)
        closesOutput = nil
    }

    private var isRightCertificate: Bool {
        guard let isKnown else { return true }
        guard let certificate = SSL_take_peer_certificate(connection) else { return false }
        defer { X509_free(certificate) }
        return isKnown(OwnCertificate.digest(of: certificate))
    }

    /// Returns the failure for a result, or `nil` if OpenSSL only needs more data.
    private func failure(of result: Int32) -> TLSError? {
        guard result <= 0 else { return nil }
        switch SSL_get_error(connection, result) {
        case SSL_ERROR_WANT_READ, SSL_ERROR_ZERO_RETURN: return nil
        default: return .latest(connection)
        }
    }

    private func fail(_ error: TLSError, _ context: ChannelHandlerContext) {
        end(because: error)
        context.fireErrorCaught(error)
        context.close(promise: nil)
    }

    private func end(because error: any Error) {
        phase = .ended
        let promises = written.map(\.promise)
        let closesOutput = closesOutput
        self.closesOutput = nil
        written = []
        flushed = 0
        for promise in promises { promise?.fail(error) }
        closesOutput?(error)
    }
}

// MARK: - Inbound

extension TLSHandler {
    package func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        guard phase != .ended else { return }
        unwrapInboundIn(data).withUnsafeReadableBytes { bytes in
            _ = BIO_write(received, bytes.baseAddress, Int32(bytes.count))
        }
        greet(context)
        if phase == .open { deliver(context) }
    }

    private func deliver(_ context: ChannelHandlerContext) {
        var text = context.channel.allocator.buffer(capacity: Self.recordLength)
        var result: Int32 = 0
        repeat {
            ERR_clear_error()
            text.writeWithUnsafeMutableBytes(minimumWritableBytes: Self.recordLength) { bytes in
                result = SSL_read(connection, bytes.baseAddress, Int32(bytes.count))
                return max(0, Int(result))
            }
        } while result > 0
        let failure = failure(of: result)
        let isEnd = SSL_get_shutdown(connection) & SSL_RECEIVED_SHUTDOWN != 0 && !hasHeardEnd
        if isEnd { hasHeardEnd = true }
        send(context)
        if text.readableBytes > 0 {
            hasDelivered = true
            context.fireChannelRead(wrapInboundOut(text))
        }
        guard phase == .open else { return }
        if let failure { return fail(failure, context) }
        guard isEnd else { return }
        let mayHalfClose = try? context.channel.syncOptions?.getOption(.allowRemoteHalfClosure)
        if mayHalfClose == true {
            context.fireUserInboundEventTriggered(ChannelEvent.inputClosed)
        } else {
            close(context: context, mode: .all, promise: nil)
        }
    }

    package func channelReadComplete(context: ChannelHandlerContext) {
        // If this read contained only TLS protocol data, the caller is still waiting, so read
        // again.
        let readsItself = try? context.channel.syncOptions?.getOption(.autoRead)
        if !hasDelivered, readsItself == false { context.read() }
        hasDelivered = false
        context.fireChannelReadComplete()
    }

    package func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        guard case ChannelEvent.inputClosed = event else {
            return context.fireUserInboundEventTriggered(event)
        }
        if phase == .greeting { return fail(.cutOff, context) }
        if !hasHeardEnd { context.fireUserInboundEventTriggered(event) }
        hasHeardEnd = true
    }

    package func channelInactive(context: ChannelHandlerContext) {
        let isCut = phase == .greeting || phase == .open && !hasHeardEnd
        end(because: ChannelError.ioOnClosedChannel)
        if isCut { context.fireErrorCaught(TLSError.cutOff) }
        context.fireChannelInactive()
    }
}

// MARK: - Outbound

extension TLSHandler {
    package func write(
        context: ChannelHandlerContext,
        data: NIOAny,
        promise: EventLoopPromise<Void>?
    ) {
        guard phase != .ended else { return fail(promise) }
        written.append((unwrapOutboundIn(data), promise))
    }

    private func fail(_ promise: EventLoopPromise<Void>?) {
        promise?.fail(ChannelError.ioOnClosedChannel)
    }

    package func flush(context: ChannelHandlerContext) {
        flushed = written.count
        if phase == .open { sendWritten(context) }
    }

    private func sendWritten(_ context: ChannelHandlerContext) {
        guard flushed > 0 else { return }
        let sent = written.prefix(flushed)
        written.removeFirst(flushed)
        flushed = 0
        let promises = sent.compactMap(\.promise)
        guard sent.allSatisfy({ seal($0.text) }) else {
            ERR_clear_error()
            for promise in promises { promise.fail(ChannelError.outputClosed) }
            return
        }
        guard !promises.isEmpty else { return send(context) }
        let all = context.eventLoop.makePromise(of: Void.self)
        for promise in promises { all.futureResult.cascade(to: promise) }
        send(context, all)
    }

    /// Encrypts a buffer.
    ///
    /// OpenSSL always consumes all of it, because its output buffer is unbounded.
    private func seal(_ text: ByteBuffer) -> Bool {
        text.withUnsafeReadableBytes { bytes in
            bytes.isEmpty || SSL_write(connection, bytes.baseAddress, Int32(bytes.count)) > 0
        }
    }

    /// Sends OpenSSL's pending output to the peer.
    private func send(_ context: ChannelHandlerContext, _ promise: EventLoopPromise<Void>? = nil) {
        let count = BIO_ctrl_pending(sealed)
        guard count > 0 || promise != nil else { return }
        var bytes = context.channel.allocator.buffer(capacity: count)
        bytes.writeWithUnsafeMutableBytes(minimumWritableBytes: count) { bytes in
            max(0, Int(BIO_read(sealed, bytes.baseAddress, Int32(count))))
        }
        context.writeAndFlush(wrapOutboundOut(bytes), promise: promise)
    }

    /// Sends close_notify before closing but does not wait for the reply, as in Go and RFC 8446
    /// (6.1).
    package func close(
        context: ChannelHandlerContext,
        mode: CloseMode,
        promise: EventLoopPromise<Void>?
    ) {
        switch mode {
        case .input: context.close(mode: .input, promise: promise)
        case .output where phase == .greeting:
            closesOutput = { error in
                if let error { return promise?.fail(error) ?? () }
                self.close(context: context, mode: .output, promise: promise)
            }
        case .output:
            let sent = context.eventLoop.makePromise(of: Void.self)
            if phase == .open { SSL_shutdown(connection) }
            send(context, sent)
            sent.futureResult.assumeIsolated().whenComplete { _ in
                context.close(mode: .output, promise: promise)
            }
        case .all:
            if phase == .open {
                SSL_shutdown(connection)
                send(context)
            }
            end(because: ChannelError.ioOnClosedChannel)
            context.close(promise: promise)
        }
    }
}
