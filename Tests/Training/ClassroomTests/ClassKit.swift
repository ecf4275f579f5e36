import Basics
import ConsoleLoop
import EngineServer
import Foundation
import NIOCore
import NIOPosix
import POSIX
import ProgramKit
import TLS

@testable import Classroom

extension String {
    func write(toFile path: String) throws {
        try write(toFile: path, atomically: true, encoding: .utf8)
    }
}

/// Polls until the condition is true.
///
/// Returns `false` on timeout.
func eventually(_ isSo: () async -> Bool) async -> Bool {
    for _ in 0..<1_000 {
        if await isSo() { return true }
        try? await Task.sleep(for: .milliseconds(20))
    }
    return false
}

/// A trainer's class that listens on a loopback port.
struct TestClass {
    let location: ScratchDirectory
    let directory: ClassDirectory
    let gate: ClassGate
    let invitation: ClassInvitation
    let fullCode: ClassCode

    init(
        in location: ScratchDirectory? = nil,
        port: Int = 0,
        silence: TimeAmount = ClassGate.silence
    ) async throws {
        self.location = try location ?? ScratchDirectory("class")
        directory = ClassDirectory(path: self.location.path)
        gate = ClassGate(directory: directory, silence: silence)
        invitation = try await gate.start(at: .tcp(host: "127.0.0.1", port: port))
        fullCode = try ClassKey(in: directory).code
    }

    func learner(_ name: String) -> ClassBoard.Learner? {
        directory.learners().first { $0.name == name }
    }

    /// Opens a TLS connection to the class and sends the given words.
    func stranger(_ fields: String...) async throws -> Wire {
        let context = try TLSContext(
            .client(verifies: false),
            authority: nil,
            certificate: nil,
            key: nil
        )
        let wire = try await ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .channelOption(ChannelOptions.autoRead, value: false)
            .connect(host: "127.0.0.1", port: invitation.port) { channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandler(TLSHandler(context))
                    return try Wire(on: channel)
                }
            }
        if !fields.isEmpty { wire.send(fields) }
        return wire
    }

    /// Returns a connection that has joined the class and reported its position once.
    ///
    /// Like a real learner, it retries if the handshake times out on a busy machine.
    func guest(_ name: String, seat: String) async throws -> Wire {
        for _ in 0..<20 {
            let secret = fullCode.secret
            let wire = try await stranger("skep-class-1", secret, "join", name, seat)
            wire.send(["at", "secrets", "1", "5", "60", "lesson-1.sock"])
            let responses = [
                await wire.fields(within: .seconds(20)), await wire.fields(within: .seconds(20)),
            ]
            if responses == [["welcome"], ["here"]] { return wire }
            wire.close()
        }
        throw ChannelError.ioOnClosedChannel
    }
}

/// A learner that appears to the class to be on another machine.
final class TestLearner: Sendable {
    let location: ScratchDirectory
    let directory: ClassDirectory
    let name: String
    let link: ClassLink
    private let membership: Task<Void, Never>

    init(_ name: String, in invitation: ClassInvitation) throws {
        location = try ScratchDirectory("learner")
        directory = ClassDirectory(path: location.path)
        self.name = name
        let link = ClassLink(invitation, as: name, directory: directory)
        self.link = link
        membership = Task { await link.run() }
    }

    func reach(_ step: Int, of lesson: String = "secrets", socket: String = "lesson-1.sock") throws
    {
        try directory.report(
            ClassBoard.Learner(
                name: name,
                lesson: lesson,
                step: step,
                steps: 5,
                since: .now,
                socket: socket
            )
        )
    }

    func leave() { membership.cancel() }

    /// Starts an echo server on one of the learner's sockets.
    ///
    /// Its output starts with `word`.
    func response(at socket: String, with word: String) async throws -> any Channel {
        try await ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .childChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandler(Parrot(word))
                }
            }
            .bind(unixDomainSocketPath: "\(directory.path)/\(socket)").get()
    }

    deinit { membership.cancel() }
}

/// Sends a fixed word, then echoes its input.
private final class Parrot: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    private let word: String

    init(_ word: String) { self.word = word }

    func channelActive(context: ChannelHandlerContext) {
        context.writeAndFlush(wrapOutboundOut(ByteBuffer(string: "\(word) ")), promise: nil)
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        context.writeAndFlush(data, promise: nil)
    }
}

/// Sends a line to a Unix socket and returns the response.
func reply(at path: String, to fields: [String]) async throws -> [String]? {
    let wire = try await ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
        .channelOption(ChannelOptions.autoRead, value: false)
        .connect(unixDomainSocketPath: path) { channel in
            channel.eventLoop.makeCompletedFuture { try Wire(on: channel) }
        }
    defer { wire.close() }
    wire.send(fields)
    return await wire.fields(within: .seconds(10))
}
