import Basics
package import ClusterSession
import NIOCore
import NIOPosix
package import SwarmModel
import SwarmStore

/// A command to run in a container, with its `docker exec` options.
package struct ExecOptions: Hashable, Sendable {
    package var command: [String]
    /// `NAME=VALUE`.
    package var environment: [String] = []
    /// The user to run as, or empty for the container's default.
    package var user = ""
    package var directory = ""
    package var isPrivileged = false
    package var hasTerminal = false
    package var takesInput = false
    /// Whether the command runs in the background without its output being read.
    package var isDetached = false

    package init(_ command: [String]) { self.command = command }

    /// - Source: API-9.
    fileprivate var json: JSONValue {
        [
            "AttachStdin": .bool(takesInput && !isDetached), "AttachStdout": .bool(!isDetached),
            "AttachStderr": .bool(!isDetached), "Tty": .bool(hasTerminal),
            "Cmd": JSONValue(command), "Env": JSONValue(environment), "User": .string(user),
            "WorkingDir": .string(directory), "Privileged": .bool(isPrivileged),
        ]
    }
}

extension EngineRequest {
    /// Starts an exec instance that the engine has created.
    static func start(
        _ exec: String,
        isDetached: Bool = false,
        hasTerminal: Bool = false
    ) -> EngineRequest {
        EngineRequest(
            .post,
            "/exec/\(exec)/start",
            body: ["Detach": .bool(isDetached), "Tty": .bool(hasTerminal)]
        )
    }
}

/// A command in a container, attached through a hijacked HTTP connection.
///
/// - Source: API-9.
package final class EngineTerminal: Sendable {
    typealias Pieces = NIOAsyncSequenceProducer<
        [UInt8], NIOAsyncSequenceProducerBackPressureStrategies.HighLowWatermark, TerminalReader
    >

    private let pieces: Pieces
    private let channel: any Channel
    private let connection: EngineConnection
    private let exec: String

    fileprivate init(
        _ pieces: Pieces,
        _ channel: any Channel,
        _ connection: EngineConnection,
        _ exec: String
    ) {
        self.pieces = pieces
        self.channel = channel
        self.connection = connection
        self.exec = exec
    }

    /// Passes the output to `take` with backpressure.
    ///
    /// Without a terminal, the output is in ``LogFrames`` format.
    ///
    /// - Parameter take: returns whether to keep reading.
    package func read(_ take: @Sendable ([UInt8]) async -> Bool) async {
        for await piece in pieces { guard await take(piece) else { return } }
    }

    /// The output as a stream with an unbounded buffer.
    ///
    /// Use it only once, and only for short output.
    package var output: AsyncStream<[UInt8]> {
        let (stream, feed) = AsyncStream.makeStream(of: [UInt8].self)
        Task { [pieces] in
            for await piece in pieces { feed.yield(piece) }
            feed.finish()
        }
        return stream
    }

    /// Writes bytes to the command's stdin.
    package func type(_ bytes: [UInt8]) async {
        try? await channel.writeAndFlush(ByteBuffer(bytes: bytes))
    }

    /// Closes the command's stdin.
    ///
    /// Its output can still be read.
    package func endInput() async { try? await channel.close(mode: .output) }

    package func resize(to size: TerminalExtent) async {
        let query = [(name: "h", value: "\(size.rows)"), (name: "w", value: "\(size.columns)")]
        _ = try? await connection.send(EngineRequest(.post, "/exec/\(exec)/resize", query: query))
    }

    package func close() async { try? await channel.close() }

    /// Returns the command's exit code.
    ///
    /// Call it after the output has ended.
    ///
    /// - Throws: ``EngineError`` if the engine does not respond or the command is still running.
    package func exitCode() async throws(EngineError) -> Int32 {
        // The output may end shortly before the command exits.
        for _ in 0..<20 {
            let response = try await connection.send(EngineRequest(.get, "/exec/\(exec)/json"))
            let state = try? JSONValue(bytes: response)
            if state?["Running"]?.flag != true, let code = state?["ExitCode"]?.integer {
                return Int32(truncatingIfNeeded: code)
            }
            do { try await Task.sleep(for: .milliseconds(50)) } catch { break }
        }
        throw EngineError(status: 0, message: "the connection closed before the command exited")
    }
}

/// Notifies the connection when the output's consumer is ready for more data or has stopped
/// reading.
struct TerminalReader: NIOAsyncSequenceProducerDelegate {
    fileprivate enum Signal: Sendable { case wantsMore }

    fileprivate let channel: any Channel

    func produceMore() {
        channel.triggerUserOutboundEvent(Signal.wantsMore, promise: nil)
    }

    func didTerminate() { channel.close(promise: nil) }
}

extension EngineConnection {
    /// Starts a command in a container, with a terminal.
    package func openTerminal(
        in container: String,
        command: [String],
        size: TerminalExtent
    ) async throws(EngineError) -> EngineTerminal {
        var options = ExecOptions(command)
        options.environment = ["TERM=xterm-256color"]
        (options.hasTerminal, options.takesInput) = (true, true)
        let terminal = try await start(options, in: container)
        await terminal.resize(to: size)
        return terminal
    }

    /// Starts a command in a container.
    ///
    /// - Throws: ``EngineError`` if the command was not started. A missing executable exits with
    ///   127 instead.
    package func start(
        _ options: ExecOptions,
        in container: String
    ) async throws(EngineError) -> EngineTerminal {
        let exec = try await prepare(options, in: container)
        let (pieces, channel) = try await hijack(.start(exec, hasTerminal: options.hasTerminal))
        return EngineTerminal(pieces, channel, self, exec)
    }

    /// Starts a command in the background.
    package func startDetached(
        _ options: ExecOptions,
        in container: String
    ) async throws(EngineError) {
        let exec = try await prepare(options, in: container)
        _ = try await send(.start(exec, isDetached: true, hasTerminal: options.hasTerminal))
    }

    /// Creates an exec instance and returns its ID.
    func prepare(
        _ options: ExecOptions,
        in container: String
    ) async throws(EngineError) -> String {
        let path = "/containers/\(container)/exec"
        let response = try await send(EngineRequest(.post, path, body: options.json))
        let command = options.json["Cmd"]?.elements.compactMap(\.text) ?? []
        ActivityLog.note(.command(command, container: container), at: "\(target.address)")
        guard let exec = (try? JSONValue(bytes: response))?["Id"]?.text else {
            throw EngineError(status: 0, message: "the engine did not return an exec ID")
        }
        return exec
    }

    /// Sends a client's own exec or attach request and returns the bidirectional stream.
    ///
    /// The client is responsible for resizing and for reading the exit code.
    package func upgrade(_ request: EngineRequest) async throws(EngineError) -> EngineTerminal {
        try await admit(request)
        let (pieces, channel) = try await hijack(request)
        return EngineTerminal(pieces, channel, self, "")
    }

    /// Sends a request and hijacks the connection as a raw byte stream.
    private func hijack(
        _ request: EngineRequest
    ) async throws(EngineError) -> (EngineTerminal.Pieces, any Channel) {
        let loop = MultiThreadedEventLoopGroup.singleton.any()
        let begun = loop.makePromise(of: EngineTerminal.Pieces.self)
        do {
            let (head, timeout) = (try upgradeHead(request), limit)
            let channel = try await transport.connect { channel in
                try channel.pipeline.syncOperations.addHandler(
                    HijackHandler(head: head, timeout: timeout, begun: begun)
                )
            }
            let pieces = try await begun.futureResult.get()
            use.openTerminal()
            channel.closeFuture.whenComplete { [use] _ in use.closeTerminal() }
            return (pieces, channel)
        } catch let rejection as EngineError {
            throw rejection
        } catch {
            begun.fail(error)
            use.note(hasFailed: true)
            throw EngineError(status: 0, message: text(for: error))
        }
    }
}

/// Sends the request head, reads the response head and forwards the bytes that follow.
private final class HijackHandler: ChannelDuplexHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    /// The low and high watermarks, in chunks, for backpressure.
    private static let waitingPieces = 8...64

    private let head: [UInt8]
    private let timeout: TimeAmount
    private let begun: EventLoopPromise<EngineTerminal.Pieces>
    private var pieces: EngineTerminal.Pieces.Source?
    private var response = HijackResponse()
    private var isReaderBusy = false
    private var isReadWaiting = false

    init(
        head: [UInt8],
        timeout: TimeAmount,
        begun: EventLoopPromise<EngineTerminal.Pieces>
    ) {
        self.head = head
        self.timeout = timeout
        self.begun = begun
    }

    func channelActive(context: ChannelHandlerContext) {
        context.writeAndFlush(wrapOutboundOut(ByteBuffer(bytes: head)), promise: nil)
        context.eventLoop.assumeIsolated().scheduleTask(in: timeout) {
            if self.pieces == nil {
                self.fail(self.response.rejection ?? HTTPError.silent, context)
            }
        }
        context.fireChannelActive()
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        do {
            guard let bytes = try response.take(unwrapInboundIn(data)) else { return }
            if pieces == nil { begin(context) }
            if !bytes.isEmpty { yield(bytes, context) }
        } catch { fail(error, context) }
    }

    private func begin(_ context: ChannelHandlerContext) {
        let made = EngineTerminal.Pieces.makeSequence(
            elementType: [UInt8].self,
            backPressureStrategy: .init(
                lowWatermark: Self.waitingPieces.lowerBound,
                highWatermark: Self.waitingPieces.upperBound
            ),
            finishOnDeinit: true,
            delegate: TerminalReader(channel: context.channel)
        )
        pieces = made.source
        begun.succeed(made.sequence)
    }

    private func yield(_ bytes: [UInt8], _ context: ChannelHandlerContext) {
        switch pieces?.yield(bytes) {
        case .stopProducing: isReaderBusy = true
        case .dropped: context.close(promise: nil)
        case .produceMore, nil: break
        }
    }

    private func fail(_ error: any Error, _ context: ChannelHandlerContext) {
        begun.fail(error)
        context.close(promise: nil)
    }

    func channelInactive(context: ChannelHandlerContext) {
        if pieces == nil { begun.fail(response.rejection ?? HTTPError.closed) }
        pieces?.finish()
        context.fireChannelInactive()
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) { fail(error, context) }

    // MARK: - Backpressure

    func read(context: ChannelHandlerContext) {
        if isReaderBusy { isReadWaiting = true } else { context.read() }
    }

    func triggerUserOutboundEvent(
        context: ChannelHandlerContext,
        event: Any,
        promise: EventLoopPromise<Void>?
    ) {
        if event is TerminalReader.Signal {
            isReaderBusy = false
            if isReadWaiting { context.read() }
            isReadWaiting = false
        }
        promise?.succeed()
    }
}

extension EngineSession {
    package func changeSpec(
        of reference: ObjectReference,
        version: UInt64,
        by edit: SpecEdit
    ) async throws(EngineError) -> CommandOutcome {
        try checkContact()
        guard let path = reference.enginePath else { throw .notFound("object", "") }
        defer {
            schedule.expectChange()
            nudge.yield()
        }
        let (found, old) = try await spec(of: path, version: version)
        let new: JSONValue
        do throws(JSONError) { new = try edit.applied(to: old) } catch {
            throw EngineError(status: 400, message: error.description)
        }
        var query: [String: String] = [:]
        if case .service = reference { query["registryAuthFrom"] = "spec" }
        return try await update(path, version: found, query: query, from: old, to: new)
    }
}
