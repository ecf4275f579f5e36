import ServerAPI
import NIOCore
import NIOHTTP1
import SwarmModel

/// Reads complete requests from one connection and handles them in order.
///
/// Work is canceled when the client disconnects.
final class RequestHandler: ChannelInboundHandler, RemovableChannelHandler {
    typealias InboundIn = HTTPServerRequestPart
    typealias OutboundOut = HTTPServerResponsePart

    /// The maximum body size.
    ///
    /// A config or secret is at most one megabyte.
    static let bodyMaximum = 8 * 1_048_576
    /// The maximum body size for images and container files.
    static let filesMaximum = 128 * 1_048_576
    /// The number of pipelined request parts to buffer during a response before reading pauses.
    private static let waitingMaximum = 64
    /// The number of response bytes that are copied for one client at a time.
    static let pieceLength = 65_536

    private enum State {
        case idle
        case reading(HTTPRequestHead)
        case responding(Task<Void, Never>, isStream: Bool)
        /// The request was rejected, and further input is discarded.
        case closing
        /// The connection has been hijacked.
        case handedOver
    }

    /// The deadline for the client to send its next headers or its body, and the action to take
    /// when the deadline passes.
    private struct Timeout {
        let end: NIODeadline
        let action: (RequestHandler, ChannelHandlerContext) -> Void
    }

    private struct Alarm {
        let time: NIODeadline
        let scheduled: Scheduled<Void>
    }

    private let responder: @Sendable (APIRequest) async -> APIResponse
    private let limits: ServerLimits
    private let brief: InlineResponses?
    private var timeout: Timeout?
    private var alarm: Alarm?
    private var state = State.idle
    private var body: [UInt8] = []
    private var waiting: [HTTPServerRequestPart] = []
    private var isInputClosed = false
    /// The error to send if the input after the current request is unreadable.
    private var problem: EngineError?

    init(
        _ limits: ServerLimits,
        _ brief: InlineResponses?,
        _ responder: @escaping @Sendable (APIRequest) async -> APIResponse
    ) {
        self.limits = limits
        self.brief = brief
        self.responder = responder
    }

    // MARK: - Timeouts

    func handlerAdded(context: ChannelHandlerContext) {
        limit(limits.firstHead, context) { _, context in context.close(promise: nil) }
    }

    func handlerRemoved(context: ChannelHandlerContext) { endTime() }

    /// Sets the timeout for the client to send its next headers or its body.
    ///
    /// An earlier timer is kept and reschedules itself, which avoids creating a timer per request.
    private func limit(
        _ time: TimeAmount,
        _ context: ChannelHandlerContext,
        _ action: @escaping (RequestHandler, ChannelHandlerContext) -> Void
    ) {
        let end = context.eventLoop.now + time
        timeout = Timeout(end: end, action: action)
        if let alarm, alarm.time <= end { return }
        setAlarm(end, context)
    }

    private func setAlarm(_ time: NIODeadline, _ context: ChannelHandlerContext) {
        alarm?.scheduled.cancel()
        let scheduled = context.eventLoop.assumeIsolated().scheduleTask(deadline: time) {
            self.alarm = nil
            guard let timeout = self.timeout else { return }
            if context.eventLoop.now < timeout.end { return self.setAlarm(timeout.end, context) }
            self.timeout = nil
            timeout.action(self, context)
        }
        alarm = Alarm(time: time, scheduled: scheduled)
    }

    private func endTime() {
        timeout = nil
        alarm?.scheduled.cancel()
        alarm = nil
    }

    // MARK: - Input

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let part = unwrapInboundIn(data)
        guard case .responding = state else { return take(part, context) }
        waiting.append(part)
        // Pause reading so that pipelined requests cannot exhaust memory.
        if waiting.count == Self.waitingMaximum { setReading(false, context) }
    }

    private func setReading(_ isOn: Bool, _ context: ChannelHandlerContext) {
        context.channel.setOption(ChannelOptions.autoRead, value: isOn).whenFailure { _ in }
    }

    private func take(_ part: HTTPServerRequestPart, _ context: ChannelHandlerContext) {
        switch (part, state) {
        case (.head(let head), .idle): begin(head, context)
        case (.body(let buffer), .reading(let head)):
            guard Self.fits(body.count + buffer.readableBytes, head) else {
                return refuse(.tooLarge, context)
            }
            body.append(contentsOf: buffer.readableBytesView)
        case (.end, .reading(let head)):
            let whole = body
            body = []
            respond(head, whole, context)
        default: break
        }
    }

    private func begin(_ head: HTTPRequestHead, _ context: ChannelHandlerContext) {
        let length = head.headers.first(name: "Content-Length").flatMap { Int($0) } ?? 0
        if !Self.fits(length, head) { return refuse(.tooLarge, context) }
        let expected = head.headers.first(name: "Expect")?.lowercased()
        if let expected, expected != "100-continue" { return refuse(.expectsTooMuch, context) }
        state = .reading(head)
        limit(limits.body, context) { $0.refuse(.tooSlow, $1) }
        if expected != nil {
            let go = HTTPResponseHead(version: .http1_1, status: .continue)
            context.writeAndFlush(wrapOutboundOut(.head(go)), promise: nil)
        }
    }

    /// Whether a body of this length is allowed for the request.
    private static func fits(_ length: Int, _ head: HTTPRequestHead) -> Bool {
        if length <= bodyMaximum { return true }
        guard length <= filesMaximum, let target = try? APITarget(head.uri) else { return false }
        return Route(method: head.method.rawValue, parts: target.parts)?.takesFiles == true
    }

    private func respond(
        _ head: HTTPRequestHead,
        _ body: [UInt8],
        _ context: ChannelHandlerContext
    ) {
        timeout = nil
        let request: APIRequest
        do throws(EngineError) {
            request = APIRequest(
                method: head.method.rawValue,
                target: try APITarget(head.uri),
                body: body,
                wantsUpgrade: head.headers.contains(name: "Upgrade"),
                accepted: head.headers["Accept"],
                machine: head.headers.first(name: "Skep-Node"),
                registryAuthChecksum: head.headers.first(name: "X-Registry-Auth")
                    .map(RegistryAuthRevision.checksum)
            )
        } catch {
            return send(.reply(.failure(error)), to: head, wantsUpgrade: false, context)
        }
        let handler = NIOLoopBound(self, eventLoop: context.eventLoop)
        let bound = NIOLoopBound(context, eventLoop: context.eventLoop)
        let loop = context.eventLoop
        let brief = brief.flatMap { $0.covers(request) ? $0 : nil }
        let start = NIODeadline.now()
        // Use a lower priority than the interactive console.
        let task = Task(executorPreference: brief?.executor, priority: .utility) { [responder] in
            let response = await responder(request)
            let send = { @Sendable in
                handler.value.send(
                    response,
                    to: head,
                    wantsUpgrade: request.wantsUpgrade,
                    bound.value
                )
            }
            brief?.record(NIODeadline.now() - start)
            if loop.inEventLoop { send() } else { loop.execute(send) }
        }
        state = .responding(task, isStream: false)
    }

    // MARK: - Output

    private func send(
        _ response: APIResponse,
        to head: HTTPRequestHead,
        wantsUpgrade: Bool,
        _ context: ChannelHandlerContext
    ) {
        guard context.channel.isActive else { return }
        if case .hijack(let hijack) = response, wantsUpgrade { return handOver(hijack, context) }
        // After a rejected upgrade, the decoder reads no further requests.
        let staysOpen = head.isKeepAlive && !wantsUpgrade
        let writer = OutputWriter(
            channel: context.channel,
            isHead: head.method == .HEAD,
            staysOpen: staysOpen && !(isInputClosed && waiting.isEmpty)
        )
        // A complete response needs no task because there is nothing to await.
        if case .reply(let reply) = response {
            context.write(wrapOutboundOut(.head(writer.head(of: reply))), promise: nil)
            let done = context.eventLoop.makePromise(of: Void.self)
            done.futureResult.assumeIsolated().whenComplete { result in
                let isWhole = if case .success = result { true } else { false }
                self.finish(staysOpen: isWhole && staysOpen, context)
            }
            return write(writer.isHead ? [] : reply.body[...], context, done)
        }
        let handler = NIOLoopBound(self, eventLoop: context.eventLoop)
        let bound = NIOLoopBound(context, eventLoop: context.eventLoop)
        let loop = context.eventLoop
        let task = Task(priority: .utility) {
            let isWhole = await writer.send(response)
            loop.execute { handler.value.finish(staysOpen: isWhole && staysOpen, bound.value) }
        }
        state = .responding(task, isStream: true)
        if isInputClosed { task.cancel() }
    }

    /// Writes the rest of a body and ends the response.
    ///
    /// Each chunk is written after the OS accepted the previous one.
    ///
    /// A slow client therefore needs a private copy of only one chunk, while clients can share the
    /// full body.
    private func write(
        _ body: ArraySlice<UInt8>,
        _ context: ChannelHandlerContext,
        _ done: EventLoopPromise<Void>
    ) {
        let (piece, rest) = (body.prefix(Self.pieceLength), body.dropFirst(Self.pieceLength))
        let part = HTTPServerResponsePart.body(.byteBuffer(ByteBuffer(bytes: piece)))
        guard !rest.isEmpty else {
            if !piece.isEmpty { context.write(wrapOutboundOut(part), promise: nil) }
            return context.writeAndFlush(wrapOutboundOut(.end(nil)), promise: done)
        }
        let taken = context.eventLoop.makePromise(of: Void.self)
        taken.futureResult.assumeIsolated().whenComplete { result in
            switch result {
            case .success: self.write(rest, context, done)
            case .failure(let error): done.fail(error)
            }
        }
        context.writeAndFlush(wrapOutboundOut(part), promise: taken)
    }

    private func finish(staysOpen: Bool, _ context: ChannelHandlerContext) {
        guard staysOpen else {
            state = .closing
            return context.close(promise: nil)
        }
        state = .idle
        let parts = waiting
        waiting = []
        for part in parts {
            if case .responding = state { waiting.append(part) } else { take(part, context) }
        }
        if parts.count >= Self.waitingMaximum, waiting.count < Self.waitingMaximum {
            setReading(true, context)
        }
        rest(context)
    }

    /// Waits for the next request, or closes the connection if none can arrive.
    private func rest(_ context: ChannelHandlerContext) {
        switch state {
        case .idle, .reading:
            if let problem { return refuse(problem, context) }
            if isInputClosed {
                state = .closing
                return context.close(promise: nil)
            }
            guard case .idle = state else { return }
            limit(limits.idle, context) { _, context in context.close(promise: nil) }
        case .responding, .closing, .handedOver: return
        }
    }

    private func refuse(_ error: EngineError, _ context: ChannelHandlerContext) {
        state = .closing
        endTime()
        let writer = OutputWriter(channel: context.channel, isHead: false, staysOpen: false)
        let channel = context.channel
        Task {
            _ = await writer.send(.reply(.failure(error)))
            try? await channel.close()
        }
    }

    /// Removes the HTTP handlers and hands the connection over to the response.
    private func handOver(_ hijack: APIHijack, _ context: ChannelHandlerContext) {
        state = .handedOver
        setReading(true, context)
        var head = HTTPResponseHead(version: .http1_1, status: .switchingProtocols)
        head.headers = OutputWriter.commonHeaders
        head.headers.add(name: "Content-Type", value: hijack.contentType)
        head.headers.add(name: "Connection", value: "Upgrade")
        head.headers.add(name: "Upgrade", value: "tcp")
        context.write(wrapOutboundOut(.head(head)), promise: nil)
        context.writeAndFlush(wrapOutboundOut(.end(nil)), promise: nil)
        let raw = RawHandler(hijack, channel: context.channel, isInputClosed: isInputClosed)
        let pipeline = context.pipeline.syncOperations
        do {
            try pipeline.addHandler(raw)
        } catch {
            return context.close(promise: nil)
        }
        let channel = context.channel
        // The order matters, because the decoder's leftover bytes must reach the raw handler. The
        // response starts after all handlers are removed, because the encoder would reject raw
        // bytes.
        pipeline.removeHandler(name: HandlerName.requests)
            .flatMap { channel.pipeline.removeHandler(name: HandlerName.decoder) }
            .flatMap { channel.pipeline.removeHandler(name: HandlerName.encoder) }
            .assumeIsolated()
            .whenComplete { result in
                switch result {
                case .success: raw.start()
                case .failure: channel.close(promise: nil)
                }
            }
    }

    // MARK: - Disconnection

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        guard let event = event as? ChannelEvent, event == .inputClosed else {
            return context.fireUserInboundEventTriggered(event)
        }
        isInputClosed = true
        switch state {
        case .responding(let task, isStream: true): task.cancel()
        case .responding: break
        case .idle, .reading: context.close(promise: nil)
        case .closing: break
        case .handedOver: context.fireUserInboundEventTriggered(event)
        }
    }

    func channelInactive(context: ChannelHandlerContext) {
        endTime()
        if case .responding(let task, _) = state { task.cancel() }
        context.fireChannelInactive()
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        let rejection: EngineError
        switch error {
        case is ByteToMessageDecoderError.PayloadTooLargeError: rejection = .headersTooLarge
        case HTTPParserError.headerOverflow: rejection = .headersTooLarge
        case is HTTPParserError: rejection = .badRequest
        default: return context.close(promise: nil)
        }
        switch state {
        case .idle, .reading: refuse(rejection, context)
        // Finish the response to the previous request first.
        case .responding: problem = rejection
        case .closing, .handedOver: break
        }
    }
}

extension EngineError {
    fileprivate static let headersTooLarge = EngineError(
        status: 431,
        message: "the request's target or headers are too large"
    )
    fileprivate static let tooSlow = EngineError(
        status: 408,
        message: "timed out waiting for the request body"
    )
    fileprivate static let expectsTooMuch = EngineError(
        status: 417,
        message: "unsupported Expect header: only 100-continue is supported"
    )
    fileprivate static let tooLarge = EngineError(
        status: 413,
        message: "the request body is too large: the limit is \(RequestHandler.bodyMaximum) bytes, "
            + "or \(RequestHandler.filesMaximum) bytes for file uploads"
    )
}
