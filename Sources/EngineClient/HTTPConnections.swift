import NIOCore
import NIOHTTP1
import NIOPosix
import Synchronization

/// Calls over HTTP/1.1 to one place.
///
/// Each call has a connection to itself, since some answers go on for hours. One whose answer has ended
/// serves the next call.
final class HTTPConnections: Sendable {
    typealias Connect =
        @Sendable (_ prepare: @escaping @Sendable (any Channel) throws -> Void) async throws ->
        any Channel

    private struct State {
        var open: [ObjectIdentifier: any Channel] = [:]
        var idle: [any Channel] = []
        var isClosed = false
    }

    private let connect: Connect
    private let state = Mutex(State())

    /// - Parameter connect: makes a connection, and lets its pipeline be prepared for HTTP.
    init(_ connect: @escaping Connect) { self.connect = connect }

    /// Sends a request.
    ///
    /// - Parameters:
    ///   - head: the request but its body.
    ///   - body: `nil` for none.
    ///   - patience: for how long the other side may be silent; `nil` = for ever.
    /// - Returns: the answer as soon as it begins.
    /// - Throws: what the connection threw, or ``HTTPFailure``.
    func send(
        _ head: HTTPRequestHead,
        body: [UInt8]?,
        patience: TimeAmount?
    ) async throws -> HTTPReply {
        func call() -> HTTPCall {
            let loop = MultiThreadedEventLoopGroup.singleton.any()
            let answer = loop.makePromise(of: HTTPReply.self)
            return HTTPCall(head: head, body: body, patience: patience, answer: answer)
        }
        if let channel = idleConnection() {
            let call = call()
            channel.writeAndFlush(call).whenFailure { call.answer.fail($0) }
            do {
                return try await Self.answer(to: call, on: channel)
            } catch  where head.method == .GET && !Task.isCancelled && !Self.isSilence(error) {
                // The other side may have given up the connection just then, which is no answer.
            }
        }
        let call = call()
        do {
            return try await Self.answer(to: call, on: try await newConnection(for: call))
        } catch {
            call.answer.fail(error)
            throw error
        }
    }

    private static func isSilence(_ error: any Error) -> Bool {
        if case HTTPFailure.silent = error { true } else { false }
    }

    private static func answer(
        to call: HTTPCall,
        on channel: any Channel
    ) async throws -> HTTPReply {
        do {
            return try await withTaskCancellationHandler {
                try await call.answer.futureResult.get()
            } onCancel: {
                channel.close(promise: nil)
            }
        } catch {
            try Task.checkCancellation()
            throw error
        }
    }

    /// Whether an answer is still under way.
    var isBusy: Bool {
        state.withLock { state in
            let idle = Set(state.idle.map { ObjectIdentifier($0) })
            return state.open.contains { !idle.contains($0.key) && $0.value.isActive }
        }
    }

    var isConnected: Bool { state.withLock { $0.open.values.contains { $0.isActive } } }

    /// Ends all calls, and refuses others.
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

    /// Makes a connection that begins with a call, so that no busy program lets the other side wait for it.
    private func newConnection(for call: HTTPCall) async throws -> any Channel {
        let channel = try await connect { channel in
            let pipeline = channel.pipeline.syncOperations
            try pipeline.addHTTPClientHandlers()
            try pipeline.addHandler(HTTPCallHandler(of: self, first: call))
        }
        let isWanted = state.withLock { state in
            if !state.isClosed { state.open[ObjectIdentifier(channel)] = channel }
            return !state.isClosed
        }
        guard isWanted else {
            channel.close(promise: nil)
            throw HTTPFailure.closed
        }
        channel.closeFuture.whenComplete { _ in
            _ = self.state.withLock { $0.open.removeValue(forKey: ObjectIdentifier(channel)) }
        }
        return channel
    }

    /// Keeps a connection for the next call.
    fileprivate func keep(_ channel: any Channel) {
        state.withLock { state in
            state.idle.removeAll { !$0.isActive }
            state.idle.append(channel)
        }
    }

    /// Whether a connection was idle, and is nobody's now.
    fileprivate func letGo(_ channel: any Channel) -> Bool {
        state.withLock { state in
            let count = state.idle.count
            state.idle.removeAll { $0 === channel }
            return state.idle.count < count
        }
    }
}

/// Why a call came to nothing, where it was nobody's error.
enum HTTPFailure: Error {
    /// The other side was silent for too long.
    case silent
    /// The connection ended before the answer did.
    case closed
    case tooLong
}

/// The beginning of an answer, and the way to the rest of it.
struct HTTPReply: Sendable {
    typealias Body = NIOThrowingAsyncSequenceProducer<
        ByteBuffer, any Error, NIOAsyncSequenceProducerBackPressureStrategies.HighLowWatermark,
        HTTPReplyReader
    >

    let status: Int
    let headers: HTTPHeaders
    /// Comes as fast as it is read; who stops reading ends the call.
    let body: Body

    /// All of the body.
    func bytes(atMost limit: Int) async throws -> [UInt8] {
        var bytes: [UInt8] = []
        for try await piece in body {
            guard bytes.count + piece.readableBytes <= limit else { throw HTTPFailure.tooLong }
            bytes += piece.readableBytesView
        }
        // A reader who is called off is told of an end.
        try Task.checkCancellation()
        return bytes
    }
}

/// What the reader of a body tells the connection that it comes from.
struct HTTPReplyReader: NIOAsyncSequenceProducerDelegate {
    fileprivate enum Sign: Sendable {
        case wantsMore(call: Int)
        case hasLeft(call: Int)
    }

    fileprivate let channel: any Channel
    fileprivate let call: Int

    func produceMore() {
        channel.triggerUserOutboundEvent(Sign.wantsMore(call: call), promise: nil)
    }

    func didTerminate() {
        channel.triggerUserOutboundEvent(Sign.hasLeft(call: call), promise: nil)
    }
}

private struct HTTPCall: Sendable {
    let head: HTTPRequestHead
    let body: [UInt8]?
    let patience: TimeAmount?
    let answer: EventLoopPromise<HTTPReply>
}

/// Carries out one call after the other on a connection.
private final class HTTPCallHandler: ChannelDuplexHandler {
    typealias InboundIn = HTTPClientResponsePart
    typealias InboundOut = Never
    typealias OutboundIn = HTTPCall
    typealias OutboundOut = HTTPClientRequestPart

    /// Connections that nobody needs are given back; other sides do so as well.
    private static let idleTime = TimeAmount.seconds(60)
    /// Pieces of a body that wait for their reader, before the other side has to wait.
    private static let waitingPieces = 2...16

    private let owner: HTTPConnections
    private var first: HTTPCall?
    private var number = 0
    /// Until its answer begins.
    private var call: HTTPCall?
    /// Until it ends.
    private var body: HTTPReply.Body.Source?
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
        number += 1
        self.call = call
        lastHeard = .now()
        if let patience = call.patience { watch(context, patience) }
        context.write(wrapOutboundOut(.head(call.head)), promise: nil)
        if let body = call.body {
            context.write(
                wrapOutboundOut(.body(.byteBuffer(ByteBuffer(bytes: body)))),
                promise: nil
            )
        }
        context.write(wrapOutboundOut(.end(nil)), promise: promise)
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
        let answer = HTTPReply(
            status: Int(head.status.code),
            headers: head.headers,
            body: made.sequence
        )
        let call = call
        self.call = nil
        call?.answer.succeed(answer)
    }

    private func end(_ context: ChannelHandlerContext) {
        let body = body
        self.body = nil
        isReaderBusy = false
        if staysOpen {
            owner.keep(context.channel)
            let number = number
            context.eventLoop.assumeIsolated().scheduleTask(in: Self.idleTime) {
                guard self.number == number, self.owner.letGo(context.channel) else { return }
                context.close(promise: nil)
            }
        } else {
            context.close(promise: nil)
        }
        body?.finish()
    }

    /// Gives the call up once nothing was heard for too long.
    private func watch(_ context: ChannelHandlerContext, _ patience: TimeAmount) {
        let number = number
        context.eventLoop.assumeIsolated().scheduleTask(deadline: lastHeard + patience) {
            guard self.number == number, self.call != nil || self.body != nil else { return }
            // A reader who takes its time is not the other side's silence.
            if self.isReaderBusy { self.lastHeard = .now() }
            guard NIODeadline.now() >= self.lastHeard + patience else {
                return self.watch(context, patience)
            }
            self.fail(HTTPFailure.silent, context)
        }
    }

    private func fail(_ error: any Error, _ context: ChannelHandlerContext) {
        let (call, body) = (call, body)
        (self.call, self.body) = (nil, nil)
        call?.answer.fail(error)
        body?.finish(error)
        context.close(promise: nil)
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) { fail(error, context) }

    func channelInactive(context: ChannelHandlerContext) {
        fail(HTTPFailure.closed, context)
        context.fireChannelInactive()
    }

    // MARK: - The reader's pace

    func read(context: ChannelHandlerContext) {
        if isReaderBusy { isReadWaiting = true } else { context.read() }
    }

    func triggerUserOutboundEvent(
        context: ChannelHandlerContext,
        event: Any,
        promise: EventLoopPromise<Void>?
    ) {
        switch event as? HTTPReplyReader.Sign {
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
