import Basics
package import NIOCore
import NIOPosix
package import SwarmModel
import Synchronization

/// A connection that reads bytes only on demand.
package typealias ByteChannel = NIOAsyncChannel<ByteBuffer, ByteBuffer>
package typealias ByteStream = NIOAsyncChannelInboundStream<ByteBuffer>

/// The destination of traffic for a container's port.
package enum PortDestination: Hashable, Sendable {
    /// The stdin and stdout of a command that is started in a container.
    case command([String], container: String)
    /// A port that this machine can reach directly.
    case address(String, port: Int)
    /// A Unix socket, such as the socket of an ``SSHPortForward``.
    case socket(path: String)
}

extension EngineConnection {
    /// Forwards a connection to a container until both sides have finished sending.
    ///
    /// A client that has closed its sending side still receives the response.
    ///
    /// - Parameters:
    ///   - client: the client's connection, which the caller must close.
    ///   - input: the bytes from the client.
    ///   - end: the destination.
    ///   - begun: called once the destination is connected.
    /// - Returns: the command's error message, or an empty string.
    /// - Throws: an error if the connection cannot be established or is interrupted.
    package func carry(
        _ client: ByteChannel,
        _ input: ByteStream,
        to end: PortDestination,
        begun: () -> Void
    ) async throws -> String {
        switch end {
        case .command(let arguments, let container):
            return try await carry(client, input, to: arguments, in: container, begun)
        case .address(let host, let port):
            return try await carry(client, input, over: .host(host, port: port), begun)
        case .socket(let path):
            return try await carry(client, input, over: .socket(path: path), begun)
        }
    }

    private func carry(
        _ client: ByteChannel,
        _ input: ByteStream,
        to arguments: [String],
        in container: String,
        _ begun: () -> Void
    ) async throws -> String {
        use.openTerminal()
        defer { use.closeTerminal() }
        var options = ExecOptions(arguments)
        options.takesInput = true
        let exec = try await prepare(options, in: container)
        let head = try upgradeHead(.start(exec))
        let engine = try await transport.openBytes()
        use.openTerminal()
        defer { use.closeTerminal() }
        let deadline = NIODeadline.now() + limit
        let alarm = engine.channel.eventLoop.scheduleTask(deadline: deadline) {
            engine.channel.close(promise: nil)
        }
        defer { alarm.cancel() }
        return try await engine.executeThenClose { responses, _ in
            try await engine.send(ByteBuffer(bytes: head))
            var frames = ExecFrames()
            var pieces = responses.makeAsyncIterator()
            // Bytes sent before the engine responds are lost (moby: httputils.HijackConnection).
            while !frames.response.hasBegun {
                guard let piece = try await pieces.next() else {
                    let failure = NIODeadline.now() < deadline ? HTTPError.closed : .silent
                    throw frames.response.rejection
                        ?? EngineError(
                            status: 0,
                            message: "engine connection failed: \(self.text(for: failure))"
                        )
                }
                try frames.take(piece)
            }
            // From here on, the connection may be idle for hours.
            alarm.cancel()
            begun()
            let sender = Self.send(input, to: engine)
            defer { sender.cancel() }
            while true {
                for bytes in frames.output() { try await client.send(bytes) }
                guard let piece = try await pieces.next() else { break }
                try frames.take(piece)
            }
            await client.endSending()
            return frames.complaint
        }
    }

    private func carry(
        _ client: ByteChannel,
        _ input: ByteStream,
        over location: EngineTransport.Location,
        _ begun: () -> Void
    ) async throws -> String {
        let other = try await EngineTransport(location: location, security: nil).openBytes()
        begun()
        return try await other.executeThenClose { responses, _ in
            let sender = Self.send(input, to: other)
            defer { sender.cancel() }
            for try await piece in responses { try await client.send(piece) }
            await client.endSending()
            // One side may finish sending long before the other.
            await withTaskCancellationHandler {
                await sender.value
            } onCancel: {
                sender.cancel()
            }
            return ""
        }
    }

    /// Forwards the client's bytes and its end of stream.
    private static func send(_ input: ByteStream, to other: ByteChannel) -> Task<Void, Never> {
        Task {
            do {
                for try await piece in input { try await other.send(piece) }
                await other.endSending()
            } catch {
                other.channel.close(promise: nil)
            }
        }
    }

    // MARK: - Commands without a terminal

    /// Runs a short command in a container and returns its output.
    package func output(
        of command: [String],
        in container: String
    ) async throws(EngineError) -> String {
        let exec = try await prepare(ExecOptions(command), in: container)
        do {
            let head = try upgradeHead(.start(exec))
            let engine = try await transport.openBytes()
            let alarm = engine.channel.eventLoop.scheduleTask(in: limit) {
                engine.channel.close(promise: nil)
            }
            defer { alarm.cancel() }
            return try await engine.executeThenClose { responses, _ in
                try await engine.send(ByteBuffer(bytes: head))
                var frames = ExecFrames()
                var output: [UInt8] = []
                for try await piece in responses {
                    try frames.take(piece)
                    for bytes in frames.output() { output += bytes.readableBytesView }
                    if output.count > Self.longestOutput { break }
                }
                guard frames.response.hasBegun else {
                    throw frames.response.rejection ?? HTTPError.silent
                }
                return String(decoding: output, as: UTF8.self)
            }
        } catch let error as EngineError {
            throw error
        } catch {
            throw EngineError(status: 0, message: text(for: error))
        }
    }

    private static let longestOutput = 16 << 20

    /// Returns a container's last log lines, without timestamps.
    package func lastLines(
        _ count: Int,
        of container: String
    ) async throws(EngineError) -> [String] {
        let query = [
            (name: "stdout", value: "1"), (name: "stderr", value: "1"),
            // The timestamps distinguish raw terminal output from multiplexed output.
            (name: "timestamps", value: "1"), (name: "tail", value: "\(count)"),
        ]
        let path = "/containers/\(container)/logs"
        let response = try await send(EngineRequest(.get, path, query: query))
        var bytes = LogBytes()
        let written = (bytes.feed(response) + bytes.finish()).flatMap { $0.payload }
        // Split on bytes, because progress bars write carriage returns.
        return written.split(separator: UInt8(ascii: "\n")).suffix(count).map { line in
            var text: ArraySlice<UInt8> = line.drop { $0 != UInt8(ascii: " ") }.dropFirst()
            if text.last == UInt8(ascii: "\r") { text.removeLast() }
            return String(decoding: text, as: UTF8.self)
        }
    }
}

extension EngineTransport {
    /// Connects and returns the raw byte channel.
    func openBytes() async throws -> ByteChannel { try await open { _ in } }

    /// Connects, and lets `prepare` add the handlers that convert bytes to messages.
    func open<Inbound, Outbound>(
        _ prepare: @escaping @Sendable (any Channel) throws -> Void
    ) async throws -> NIOAsyncChannel<Inbound, Outbound> {
        let taken = Mutex<NIOAsyncChannel<Inbound, Outbound>?>(nil)
        _ = try await connect { channel in
            try channel.syncOptions?.setOption(ChannelOptions.allowRemoteHalfClosure, value: true)
            try prepare(channel)
            let own = try NIOAsyncChannel<Inbound, Outbound>(
                wrappingChannelSynchronously: channel,
                configuration: .init(isOutboundHalfClosureEnabled: true)
            )
            taken.withLock { $0 = own }
        }
        guard let own = taken.withLock({ $0 }) else { throw ChannelError.ioOnClosedChannel }
        return own
    }
}

extension NIOAsyncChannel {
    /// Sends bytes and returns when the OS has accepted them, so a slow reader applies
    /// backpressure.
    ///
    /// Cancellation closes the connection, because the peer may never resume reading.
    package func send(_ bytes: Outbound) async throws {
        try await withTaskCancellationHandler {
            try await channel.writeAndFlush(bytes).get()
        } onCancel: { [channel] in
            channel.close(promise: nil)
        }
    }

    /// Closes the sending side and keeps receiving.
    package func endSending() async { try? await channel.close(mode: .output).get() }
}

/// Parses the output of a command without a terminal: an HTTP response head, then frames.
private struct ExecFrames {
    private static let longestComplaint = 500

    private(set) var response = HijackResponse()
    private var frames = LogFrames()
    private var ready: [ByteBuffer] = []
    private var errors: [UInt8] = []

    /// - Throws: the engine's error.
    mutating func take(_ piece: ByteBuffer) throws {
        guard let bytes = try response.take(piece) else { return }
        for frame in frames.feed(bytes) {
            if frame.stream == 1 {
                ready.append(ByteBuffer(bytes: frame.payload))
            } else {
                errors = (errors + frame.payload).suffix(Self.longestComplaint)
            }
        }
    }

    /// Returns the stdout received since the last call.
    mutating func output() -> [ByteBuffer] {
        defer { ready = [] }
        return ready
    }

    /// The last line of stderr.
    var complaint: String {
        String(decoding: errors, as: UTF8.self).split(whereSeparator: \.isNewline).last
            .map(String.init) ?? ""
    }
}
