import NIOCore
import Synchronization

/// A class connection, which carries protocol lines, optionally followed by proxied bytes.
///
/// It reads only one chunk ahead, so that a peer cannot exhaust this process's memory.
final class Wire: Sendable {
    /// The maximum line length, which exceeds any valid protocol line.
    static let lineLimit = 1_000

    let channel: any Channel
    private let pieces: AsyncThrowingStream<ByteBuffer, any Error>
    private let problem = Mutex<(any Error)?>(nil)
    /// The bytes received after the last line.
    private let rest = Mutex(ByteBuffer())

    /// Takes over a channel that has auto-read disabled.
    ///
    /// Call this in the channel initializer, after adding TLS.
    init(on channel: any Channel) throws {
        let handler = WireHandler()
        self.channel = channel
        pieces = handler.pieces
        try channel.pipeline.syncOperations.addHandler(handler)
    }

    /// The error that ended the connection, or `nil` if there was none.
    var failure: (any Error)? { problem.withLock { $0 } }

    func close() { channel.close(promise: nil) }

    // MARK: - Lines

    /// Returns the fields of the next line, or `nil` if the connection has ended.
    ///
    /// A timeout or an overlong line closes the connection.
    func fields(within time: TimeAmount) async -> [String]? {
        let alarm = channel.eventLoop.scheduleTask(in: time) { [channel] in
            channel.close(promise: nil)
        }
        defer { alarm.cancel() }
        while true {
            if let line = takeLine() { return line }
            guard rest.withLock({ $0.readableBytes }) <= Self.lineLimit, var piece = await piece()
            else {
                close()
                return nil
            }
            rest.withLock { rest in
                // Otherwise, the buffer retains the space of all bytes already read.
                rest.discardReadBytes()
                _ = rest.writeBuffer(&piece)
            }
        }
    }

    private func takeLine() -> [String]? {
        rest.withLock { rest in
            let bytes = rest.readableBytesView
            guard let end = bytes.prefix(Self.lineLimit).firstIndex(of: UInt8(ascii: "\n")),
                let line = rest.readString(length: end - bytes.startIndex)
            else { return nil }
            rest.moveReaderIndex(forwardBy: 1)
            return line.split(separator: " ").map(String.init)
        }
    }

    /// Sends a line without waiting for the write to complete.
    func send(_ fields: [String]) {
        channel.writeAndFlush(Self.line(fields), promise: nil)
    }

    /// Sends a line and waits until it is written.
    ///
    /// Returns `false` on failure or timeout.
    func send(_ fields: [String], within time: TimeAmount) async -> Bool {
        let alarm = channel.eventLoop.scheduleTask(in: time) { [channel] in
            channel.close(promise: nil)
        }
        defer { alarm.cancel() }
        return (try? await channel.writeAndFlush(Self.line(fields)).get()) != nil
    }

    private static func line(_ fields: [String]) -> ByteBuffer {
        ByteBuffer(string: fields.joined(separator: " ") + "\n")
    }

    // MARK: - Bytes

    private func piece() async -> ByteBuffer? {
        var iterator = pieces.makeAsyncIterator()
        do {
            guard let piece = try await iterator.next() else { return nil }
            channel.read()
            return piece
        } catch {
            problem.withLock { $0 = error }
            return nil
        }
    }

    private func copy(to other: Wire) async {
        var next: ByteBuffer? = rest.withLock { rest in
            defer { rest = ByteBuffer() }
            return rest
        }
        while let piece = next {
            guard (try? await other.channel.writeAndFlush(piece).get()) != nil else { return }
            next = await self.piece()
        }
    }

    /// Copies bytes between two connections until one closes, then closes the other.
    static func join(_ one: Wire, _ other: Wire) async {
        await withTaskCancellationHandler {
            await withDiscardingTaskGroup { group in
                for (from, to) in [(one, other), (other, one)] {
                    group.addTask {
                        await from.copy(to: to)
                        one.close()
                        other.close()
                    }
                }
            }
        } onCancel: {
            one.close()
            other.close()
        }
    }
}

private final class WireHandler: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer

    let pieces: AsyncThrowingStream<ByteBuffer, any Error>
    private let sink: AsyncThrowingStream<ByteBuffer, any Error>.Continuation

    init() { (pieces, sink) = AsyncThrowingStream.makeStream() }

    func handlerAdded(context: ChannelHandlerContext) {
        if context.channel.isActive { context.read() }
    }

    func channelActive(context: ChannelHandlerContext) { context.read() }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        sink.yield(unwrapInboundIn(data))
    }

    func channelInactive(context: ChannelHandlerContext) { sink.finish() }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        sink.finish(throwing: error)
        context.close(promise: nil)
    }
}
