import NIOCore
import NIOHTTP1
import NIOPosix
import Synchronization

/// An HTTP/1.1 connection pool for one server.
///
/// Each request has its own connection, because some responses stream for hours. A connection is
/// reused once its response has ended.
final class HTTPConnections: Sendable {
    typealias Connect =
        @Sendable (_ prepare: @escaping @Sendable (any Channel) throws -> Void) async throws ->
        any Channel

    private struct State {
        var open: [ObjectIdentifier: any Channel] = [:]
        var idle: [any Channel] = []
        var isClosed = false
    }

    private let retries: Bool
    private let connect: Connect
    private let state = Mutex(State())

    /// - Parameters:
    ///   - retries: whether a GET that fails on a reused connection is sent again.
    ///   - connect: opens a connection and calls `prepare` to set up its HTTP pipeline.
    init(retries: Bool = true, _ connect: @escaping Connect) {
        self.retries = retries
        self.connect = connect
    }

    /// Sends a request.
    ///
    /// - Parameters:
    ///   - head: the request line and headers.
    ///   - body: the request body, or `nil`.
    ///   - timeout: the read timeout, or `nil` for no timeout.
    ///   - reuses: whether the request may take an idle connection.
    /// - Returns: the response, as soon as its head arrives.
    /// - Throws: the connection's error, or ``HTTPError``.
    func send(
        _ head: HTTPRequestHead,
        body: [UInt8]?,
        timeout: TimeAmount?,
        reuses: Bool = true
    ) async throws -> HTTPReply {
        func call(on loop: any EventLoop) -> HTTPCall {
            let response = loop.makePromise(of: HTTPReply.self)
            return HTTPCall(head: head, body: body, timeout: timeout, response: response)
        }
        if reuses, let channel = idleConnection() {
            let call = call(on: channel.eventLoop)
            channel.writeAndFlush(call).whenFailure { call.response.fail($0) }
            do {
                return try await Self.response(to: call, on: channel)
            } catch
                where retries && head.method == .GET && !Task.isCancelled && !Self.isSilence(error)
            {
                // The server may have just closed the idle connection, so retry on a new one.
            }
        }
        let call = call(on: MultiThreadedEventLoopGroup.singleton.any())
        do {
            return try await Self.response(to: call, on: try await newConnection(for: call))
        } catch {
            call.response.fail(error)
            throw error
        }
    }

    /// Pipelines requests on an idle connection, and returns `nil` unless each gets the status 200.
    func bodies(of heads: [HTTPRequestHead], timeout: TimeAmount, atMost limit: Int) async
        -> [[UInt8]]?
    {
        guard let channel = idleConnection() else { return nil }
        let calls = heads.map {
            HTTPCall(
                head: $0,
                body: nil,
                timeout: timeout,
                response: channel.eventLoop.makePromise()
            )
        }
        // One turn of the loop queues them all, so that no response frees the connection in between.
        channel.eventLoop.execute {
            for call in calls { channel.write(call).whenFailure { call.response.fail($0) } }
            channel.flush()
        }
        var bodies: [[UInt8]] = []
        for call in calls {
            guard let reply = try? await Self.response(to: call, on: channel), reply.status == 200,
                let body = try? await reply.bytes(atMost: limit)
            else {
                _ = letGo(channel)
                channel.close(promise: nil)
                return nil
            }
            bodies.append(body)
        }
        return bodies
    }

    private static func isSilence(_ error: any Error) -> Bool {
        if case HTTPError.silent = error { true } else { false }
    }

    private static func response(
        to call: HTTPCall,
        on channel: any Channel
    ) async throws -> HTTPReply {
        do {
            return try await withTaskCancellationHandler {
                try await call.response.futureResult.get()
            } onCancel: {
                channel.close(promise: nil)
            }
        } catch {
            try Task.checkCancellation()
            throw error
        }
    }

    /// Whether a response is in progress.
    var isBusy: Bool {
        state.withLock { state in
            let idle = Set(state.idle.map { ObjectIdentifier($0) })
            return state.open.contains { !idle.contains($0.key) && $0.value.isActive }
        }
    }

    var isConnected: Bool { state.withLock { $0.open.values.contains { $0.isActive } } }

    /// Aborts all requests and rejects new ones.
    func close() async {
        let channels = state.withLock { state in
            state.isClosed = true
            state.idle = []
            return Array(state.open.values)
        }
        for channel in channels { try? await channel.close() }
    }

    private func idleConnection() -> (any Channel)? {
        state.withLock { state in
            while let channel = state.idle.popLast() {
                if channel.isActive { return channel }
            }
            return nil
        }
    }

    /// Opens a connection that sends its request at once, so the server does not wait while this
    /// process is busy.
    private func newConnection(for call: HTTPCall) async throws -> any Channel {
        let channel = try await connect { channel in
            let pipeline = channel.pipeline.syncOperations
            try pipeline.addHTTPClientHandlers()
            try pipeline.addHandler(HTTPCallHandler(of: self, first: call))
        }
        let isDesired = state.withLock { state in
            if !state.isClosed { state.open[ObjectIdentifier(channel)] = channel }
            return !state.isClosed
        }
        guard isDesired else {
            channel.close(promise: nil)
            throw HTTPError.closed
        }
        channel.closeFuture.whenComplete { _ in
            _ = self.state.withLock { $0.open.removeValue(forKey: ObjectIdentifier(channel)) }
        }
        return channel
    }

    /// Returns a connection to the pool.
    fileprivate func keep(_ channel: any Channel) {
        state.withLock { state in
            state.idle.removeAll { !$0.isActive }
            state.idle.append(channel)
        }
    }

    /// Removes a connection from the pool and returns whether it was idle.
    fileprivate func letGo(_ channel: any Channel) -> Bool {
        state.withLock { state in
            let count = state.idle.count
            state.idle.removeAll { $0 === channel }
            return state.idle.count < count
        }
    }
}

/// A request failure that has no underlying error.
enum HTTPError: Error {
    /// The read timed out.
    case silent
    /// The connection closed before the response was complete.
    case closed
    case tooLong
}

/// A response head and its streaming body.
struct HTTPReply: Sendable {
    typealias Body = NIOThrowingAsyncSequenceProducer<
        ByteBuffer, any Error, NIOAsyncSequenceProducerBackPressureStrategies.HighLowWatermark,
        HTTPReplyReader
    >

    let status: Int
    let headers: HTTPHeaders
    /// The body, with backpressure.
    ///
    /// The request is aborted if the consumer stops reading.
    let body: Body

    /// Reads the whole body.
    func bytes(atMost limit: Int) async throws -> [UInt8] {
        var bytes: [UInt8] = []
        let length = headers.first(name: "Content-Length").flatMap { Int($0) } ?? 0
        bytes.reserveCapacity(max(0, min(length, limit)))
        for try await piece in body {
            guard bytes.count + piece.readableBytes <= limit else { throw HTTPError.tooLong }
            bytes += piece.readableBytesView
        }
        // A canceled read looks like the end of the body.
        try Task.checkCancellation()
        return bytes
    }
}

/// Notifies the connection when the body's consumer is ready for more data or has stopped reading.
struct HTTPReplyReader: NIOAsyncSequenceProducerDelegate {
    fileprivate enum Signal: Sendable {
        case wantsMore(call: Int)
        case hasLeft(call: Int)
    }

    fileprivate let channel: any Channel
    fileprivate let call: Int

    func produceMore() {
        channel.triggerUserOutboundEvent(Signal.wantsMore(call: call), promise: nil)
    }

    func didTerminate() {
        channel.triggerUserOutboundEvent(Signal.hasLeft(call: call), promise: nil)
    }
}

private struct HTTPCall: Sendable {
    let head: HTTPRequestHead
    let body: [UInt8]?
    let timeout: TimeAmount?
    let response: EventLoopPromise<HTTPReply>
}

/// Performs requests on one connection, whose responses arrive in the same order.
private final class HTTPCallHandler: ChannelDuplexHandler {
    typealias InboundIn = HTTPClientResponsePart
    typealias InboundOut = Never
    typealias OutboundIn = HTTPCall
    typealias OutboundOut = HTTPClientRequestPart

    /// How long an idle connection stays open.
    ///
    /// Servers also close idle connections.
    private static let idleTime = TimeAmount.seconds(60)
    /// The low and high watermarks, in body chunks, for backpressure.
    private static let waitingPieces = 2...16

    private let owner: HTTPConnections
    private var first: HTTPCall?
    private var number = 0
    /// The current request, until its response starts.
    private var call: HTTPCall?
    /// The pipelined requests after the current one.
    private var queued: [HTTPCall] = []
    /// The current response body, until it ends.
    private var body: HTTPReply.Body.Source?
    /// The read timeout or the idle timeout.
    ///
    /// An outdated timer is canceled, because waking a thread costs as much as a poll.
    private var timer: Scheduled<Void>? { didSet { oldValue?.cancel() } }
    private var staysOpen = false
    private var lastHeard = NIODeadline.now()
    private var isReaderBusy = false
    private var isReadWaiting = false

    init(of owner: HTTPConnections, first: HTTPCall) {
        self.owner = owner
        self.first = first
    }

    func channelActive(context: ChannelHandlerContext) {
        context.fireChannelActive()
        guard let first else { return }
        self.first = nil
        send(first, context, nil)
        context.flush()
    }

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        send(unwrapOutboundIn(data), context, promise)
    }

    private func send(
        _ call: HTTPCall,
        _ context: ChannelHandlerContext,
        _ promise: EventLoopPromise<Void>?
    ) {
        if self.call == nil, body == nil { expect(call, context) } else { queued.append(call) }
        context.write(wrapOutboundOut(.head(call.head)), promise: nil)
        if let body = call.body {
            context.write(
                wrapOutboundOut(.body(.byteBuffer(ByteBuffer(bytes: body)))),
                promise: nil
            )
        }
        context.write(wrapOutboundOut(.end(nil)), promise: promise)
    }

    private func expect(_ call: HTTPCall, _ context: ChannelHandlerContext) {
        number += 1
        self.call = call
        lastHeard = .now()
        timer = nil
        if let timeout = call.timeout { watch(context, timeout) }
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        lastHeard = .now()
        switch unwrapInboundIn(data) {
        case .head(let head): begin(head, context)
        case .body(let piece):
            switch body?.yield(piece) {
            case .stopProducing: isReaderBusy = true
            case .dropped: context.close(promise: nil)
            case .produceMore, nil: break
            }
        case .end: end(context)
        }
    }

    private func begin(_ head: HTTPResponseHead, _ context: ChannelHandlerContext) {
        let made = HTTPReply.Body.makeSequence(
            backPressureStrategy: .init(
                lowWatermark: Self.waitingPieces.lowerBound,
                highWatermark: Self.waitingPieces.upperBound
            ),
            finishOnDeinit: true,
            delegate: HTTPReplyReader(channel: context.channel, call: number)
        )
        staysOpen = head.isKeepAlive
        body = made.source
        let response = HTTPReply(
            status: Int(head.status.code),
            headers: head.headers,
            body: made.sequence
        )
        let call = call
        self.call = nil
        call?.response.succeed(response)
    }

    private func end(_ context: ChannelHandlerContext) {
        let body = body
        self.body = nil
        isReaderBusy = false
        if staysOpen, !queued.isEmpty {
            expect(queued.removeFirst(), context)
        } else if staysOpen {
            owner.keep(context.channel)
            let number = number
            timer = context.eventLoop.assumeIsolated().scheduleTask(in: Self.idleTime) {
                guard self.number == number, self.owner.letGo(context.channel) else { return }
                context.close(promise: nil)
            }
        } else {
            context.close(promise: nil)
        }
        body?.finish()
    }

    /// Fails the request if no data arrives within the timeout.
    private func watch(_ context: ChannelHandlerContext, _ timeout: TimeAmount) {
        let number = number
        timer = context.eventLoop.assumeIsolated().scheduleTask(deadline: lastHeard + timeout) {
            // A timer that is already due can still run after it was canceled.
            guard self.number == number, self.call != nil || self.body != nil else { return }
            // Time spent waiting for a slow reader does not count toward the timeout.
            if self.isReaderBusy { self.lastHeard = .now() }
            guard NIODeadline.now() >= self.lastHeard + timeout else {
                return self.watch(context, timeout)
            }
            self.fail(HTTPError.silent, context)
        }
    }

    private func fail(_ error: any Error, _ context: ChannelHandlerContext) {
        // A proxy can fail before the first request is sent.
        let (calls, body) = ([call ?? first].compactMap(\.self) + queued, body)
        (call, first, queued, self.body, timer) = (nil, nil, [], nil, nil)
        for call in calls { call.response.fail(error) }
        body?.finish(error)
        context.close(promise: nil)
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) { fail(error, context) }

    func channelInactive(context: ChannelHandlerContext) {
        fail(HTTPError.closed, context)
        context.fireChannelInactive()
    }

    // MARK: - Backpressure

    func read(context: ChannelHandlerContext) {
        if isReaderBusy { isReadWaiting = true } else { context.read() }
    }

    func triggerUserOutboundEvent(
        context: ChannelHandlerContext,
        event: Any,
        promise: EventLoopPromise<Void>?
    ) {
        switch event as? HTTPReplyReader.Signal {
        case .wantsMore(call: number):
            isReaderBusy = false
            if isReadWaiting { context.read() }
            isReadWaiting = false
        case .hasLeft(call: number): if body != nil { context.close(promise: nil) }
        default: break
        }
        promise?.succeed()
    }
}
