import Basics
import ConsoleLoop
import NIOCore
import NIOPosix
import Synchronization
import TLS

/// A learner's way to a class on another machine.
///
/// The learner's program does all as in a class on one machine, in a folder of its own; this carries it over the
/// network, and nobody waits for that.
package final class ClassLink: Sendable {
    package enum State: Hashable, Sendable {
        case joined
        /// Nobody answers, or not for long.
        case unreachable
        /// Whoever answers has another certificate than the code says.
        case stranger
        case refused(ClassRefusal)
    }

    private static let patience = TimeAmount.seconds(5)
    private static let pause = Duration.seconds(2)
    private static let beat = Duration.seconds(1)

    private let invitation: ClassInvitation
    private let name: String
    private let folder: ClassFolder
    /// By which the trainer knows who comes back.
    private let seat = ClassLine.token()
    /// How it is, and whether somebody was told.
    private let state = Mutex<(now: State?, told: State?)>((nil, nil))
    /// The last summons that the trainer's side has named; what was said before one came is for others.
    private let known = Mutex<(isFirst: Bool, call: String?)>((true, nil))

    /// - Parameters:
    ///   - invitation: which class.
    ///   - name: what the learner is called there.
    ///   - folder: where the learner's program tells how far one is, and where its sockets are.
    package init(_ invitation: ClassInvitation, as name: String, folder: ClassFolder) {
        self.invitation = invitation
        self.name = name
        self.folder = folder
    }

    /// How it is by now, once for each change.
    package func news() -> State? {
        state.withLock { state in
            guard state.now != state.told else { return nil }
            state.told = state.now
            return state.now
        }
    }

    private func set(_ now: State) { state.withLock { $0.now = now } }

    /// Keeps the learner in the class until the task is cancelled.
    package func run() async {
        while !Task.isCancelled {
            set(await attend())
            try? await Task.sleep(for: Self.pause)
        }
    }

    /// Connects, and says the first line.
    private func connect(_ context: TLSContext, _ words: [String]) async throws -> Wire {
        let code = invitation.code
        let wire = try await ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .connectTimeout(Self.patience)
            .channelOption(ChannelOptions.autoRead, value: false)
            .connect(host: invitation.host, port: invitation.port) { channel in
                channel.eventLoop.makeCompletedFuture {
                    let handler = try TLSHandler(context) { code.isTrainers($0) }
                    try channel.pipeline.syncOperations.addHandler(handler)
                    return try Wire(on: channel)
                }
            }
        wire.say([ClassLine.greeting, code.secret] + words)
        return wire
    }

    /// Takes part until the connection ends, and says what is the matter then.
    private func attend() async -> State {
        guard
            let context = try? TLSContext(
                .client(verifies: false),
                authority: nil,
                certificate: nil,
                key: nil
            ), let wire = try? await connect(context, [ClassLine.join, name, seat])
        else { return .unreachable }
        defer { wire.close() }
        guard let answer = await wire.words(within: Self.patience) else {
            if case .distrusted? = wire.failure as? TLSFailure { return .stranger }
            return .unreachable
        }
        guard answer == [ClassLine.welcome] else {
            return .refused(answer.last.flatMap { ClassRefusal(rawValue: $0) } ?? .otherVersion)
        }
        set(.joined)
        await withDiscardingTaskGroup { group in
            group.addTask {
                repeat { wire.say(self.place) } while (try? await Task.sleep(for: Self.beat)) != nil
            }
            while let words = await wire.words(within: ClassGate.silence) {
                if words.first == ClassLine.here {
                    follow(ClassFolder.Summons(Array(words.dropFirst())))
                } else if words.count == 3, words[0] == ClassLine.open {
                    group.addTask { await self.show(words[2], to: words[1], context) }
                }
            }
            group.cancelAll()
        }
        return .unreachable
    }

    /// How far the learner is, for the trainer.
    private var place: [String] {
        guard let own = folder.learners().first(where: { $0.name == name }) else {
            return [ClassLine.away]
        }
        return ClassLine.Place(
            lesson: own.lesson,
            step: own.step,
            steps: own.steps,
            age: .current - own.since,
            socket: own.socket
        ).words
    }

    /// Passes a summons on that is news.
    private func follow(_ summons: ClassFolder.Summons?) {
        let isNews = known.withLock { known in
            defer { known = (false, summons?.call) }
            return !known.isFirst && known.call != summons?.call
        }
        if isNews, let summons { try? folder.pass(on: summons) }
    }

    /// Lets the trainer look at one of the learner's clusters.
    private func show(_ socket: String, to visitor: String, _ context: TLSContext) async {
        guard ClassLine.isSocket(socket),
            let wire = try? await connect(context, [ClassLine.show, visitor])
        else { return }
        defer { wire.close() }
        guard await wire.words(within: Self.patience) == [ClassLine.welcome] else { return }
        let own = try? await ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .channelOption(ChannelOptions.autoRead, value: false)
            .connect(unixDomainSocketPath: "\(folder.path)/\(socket)") { channel in
                channel.eventLoop.makeCompletedFuture { try Wire(on: channel) }
            }
        if let own { await Wire.join(wire, own) }
    }
}
