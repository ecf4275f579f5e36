import Basics
import ConsoleLoop
package import EngineServer
import NIOCore
import NIOPosix
import TLS

/// Lets learners of other machines into a class: they appear in its folder as those of this machine do, each with
/// a line about progress and sockets at which the lessons' clusters answer.
///
/// All connections come from the learners. One is for lines; for each connection that somebody makes to such a
/// socket, the learner is asked for one more.
package actor ClassGate {
    /// One learner.
    private struct Member {
        let id: Int
        /// Chosen by the learner's program: who comes back is told from somebody else of the same name.
        let seat: String
        let wire: Wire
        /// What the folder says.
        var shown: [String] = []
        var doors: [Door] = []
        var visitors: [ObjectIdentifier: Wire] = [:]
    }

    /// A socket in the folder that stands for one of a learner's.
    private struct Door {
        let target: String
        let name: String
        let file: SocketFile
        let channel: any Channel
    }

    /// Whether a socket is one of the gate's: `mina.3.sock`, where a learner of this machine has no dot in front.
    private static func isDoor(_ socket: String) -> Bool { socket.split(separator: ".").count == 3 }
    private static let doorMaximum = 8
    private static let nameMaximum = 1_000
    private static let visitorMaximum = 64
    private static let connectionMaximum = 512
    private static let greetingTime = TimeAmount.seconds(5)
    /// A learner tells something every second; who is silent for so long is gone.
    static let silence = TimeAmount.seconds(8)

    private let folder: ClassFolder
    private let silence: TimeAmount
    private let count = ConnectionCount(maximum: connectionMaximum)
    private var code: ClassCode?
    private var listener: (any Channel)?
    private var members: [String: Member] = [:]
    private var expected: [String: AsyncStream<Wire>.Continuation] = [:]
    private var lastID = 0
    /// Names of sockets in the folder, by whose and which socket they stand for.
    ///
    /// None is somebody else's later: consoles that are open on it connect again by themselves.
    private var doorNames: [String: String] = [:]
    private var lastDoor = 0

    package init(folder: ClassFolder) { self.init(folder: folder, silence: Self.silence) }

    init(folder: ClassFolder, silence: TimeAmount) {
        self.folder = folder
        self.silence = silence
    }

    /// Begins to listen.
    ///
    /// - Returns: the line that learners type.
    /// - Throws: why nobody can come, in words for the trainer.
    package func start(at address: ListenAddress) async throws(ClassFailure) -> ClassInvitation {
        guard case .tcp(let host, let port) = address else {
            throw .notNetwork(address.description)
        }
        let key = try ClassKey(in: folder)
        code = key.code
        removeRemains()
        do {
            let context = try TLSContext(
                .openServer,
                authority: nil,
                certificate: key.path,
                key: key.path
            )
            let bootstrap = ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
                .serverChannelOption(ChannelOptions.socketOption(.so_reuseaddr), value: 1)
                .childChannelOption(ChannelOptions.autoRead, value: false)
                .childChannelInitializer { [count] channel in
                    channel.eventLoop.makeCompletedFuture {
                        guard count.enter() else { throw ChannelError.ioOnClosedChannel }
                        channel.closeFuture.whenComplete { _ in count.leave() }
                        try channel.pipeline.syncOperations.addHandler(TLSHandler(context))
                        let wire = try Wire(on: channel)
                        Task { await self.greet(wire) }
                    }
                }
            let listener = try await bootstrap.bind(host: host, port: port).get()
            self.listener = listener
            return ClassInvitation(
                host: ClassInvitation.reachableHost(host),
                port: listener.localAddress?.port ?? port,
                code: key.code
            )
        } catch {
            throw .refused("learners cannot come in at \(address): \(error)")
        }
    }

    /// Lets nobody in any more, and takes everybody's files away.
    package func stop() {
        listener?.close(promise: nil)
        listener = nil
        for (name, member) in members { end(member, name) }
        members = [:]
    }

    /// What a trainer's program left behind that was killed.
    private func removeRemains() {
        for learner in folder.learners() where Self.isDoor(learner.socket) {
            let path = folder.socket(of: learner)
            guard !SocketFile.isInUse(path) else { continue }
            folder.leave(learner.name)
            (try? SocketFile(path))?.remove()
        }
    }

    // MARK: - Who comes

    private func greet(_ wire: Wire) async {
        guard let words = await wire.words(within: Self.greetingTime), words.count >= 4,
            let code, listener != nil
        else { return wire.close() }
        // Said before all else, or learners with another version would believe that nobody answers.
        guard words[0] == ClassLine.greeting else { return refuse(wire, .otherVersion) }
        guard code.invites(words[1]) else { return refuse(wire, .uninvited) }
        switch (words[2], words.count) {
        case (ClassLine.join, 5): await attend(wire, name: words[3], seat: words[4])
        case (ClassLine.show, 4):
            guard let visit = expected.removeValue(forKey: words[3]) else { return wire.close() }
            wire.say([ClassLine.welcome])
            // It may come too late.
            if case .terminated = visit.yield(wire) { wire.close() }
            visit.finish()
        default: refuse(wire, .otherVersion)
        }
    }

    private func refuse(_ wire: Wire, _ refusal: ClassRefusal) {
        wire.say([ClassLine.no, refusal.rawValue])
        // Its last word is on the way when the connection ends.
        wire.channel.eventLoop.scheduleTask(in: .seconds(1)) { wire.close() }
    }

    /// Listens to a learner until one of the two is gone.
    private func attend(_ wire: Wire, name: String, seat: String) async {
        guard ClassFolder.isName(name), name.utf8.count <= 100 else {
            return refuse(wire, .nameTaken)
        }
        if let earlier = members[name] {
            guard earlier.seat == seat else { return refuse(wire, .nameTaken) }
            end(earlier, name)
        } else if folder.isTaken(name) {
            return refuse(wire, .nameTaken)
        }
        lastID += 1
        let id = lastID
        members[name] = Member(id: id, seat: seat, wire: wire)
        wire.say([ClassLine.welcome])
        while let words = await wire.words(within: silence), members[name]?.id == id {
            await note(words, of: name, id)
            let answer = [ClassLine.here] + (folder.summons()?.words ?? [])
            guard await wire.say(answer, within: silence) else { break }
        }
        if let member = members[name], member.id == id {
            members[name] = nil
            end(member, name)
        }
        wire.close()
    }

    private func end(_ member: Member, _ name: String) {
        member.wire.close()
        for visitor in member.visitors.values { visitor.close() }
        for door in member.doors { close(door) }
        if !member.shown.isEmpty { folder.leave(name) }
    }

    private func close(_ door: Door) {
        door.channel.close(promise: nil)
        door.file.remove()
    }

    // MARK: - What they tell

    private func note(_ words: [String], of name: String, _ id: Int) async {
        guard let place = ClassLine.Place(words) else {
            if words == [ClassLine.away], members[name]?.shown.isEmpty == false {
                members[name]?.shown = []
                folder.leave(name)
            }
            return
        }
        let shown = [place.lesson, "\(place.step)", "\(place.steps)", place.socket]
        guard members[name]?.shown != shown else { return }
        let door = await door(to: place.socket, of: name, id)
        guard members[name]?.id == id, let door else { return }
        members[name]?.shown = shown
        let learner = ClassBoard.Learner(
            name: name,
            lesson: place.lesson,
            step: place.step,
            steps: place.steps,
            since: .current + (.zero - place.age),
            socket: door
        )
        // Who cannot be shown learns all the same.
        try? folder.tell(learner)
    }

    /// The socket in the folder that stands for a learner's; `nil` if there cannot be one.
    private func door(to target: String, of name: String, _ id: Int) async -> String? {
        if let door = members[name]?.doors.first(where: { $0.target == target }) {
            return door.name
        }
        guard let seat = members[name]?.seat else { return nil }
        let owner = "\(seat) \(target)"
        // Consoles show it as the cluster's name; a socket's path must be short.
        let title = folder.path.utf8.count + name.utf8.count < 90 ? name : "learner"
        var socket = doorNames[owner] ?? ""
        var file = socket.isEmpty ? nil : try? SocketFile("\(folder.path)/\(socket)")
        // Another trainer may have taken some of the names.
        for _ in 0..<Self.connectionMaximum where file == nil {
            lastDoor += 1
            socket = "\(title).\(lastDoor).sock"
            file = try? SocketFile("\(folder.path)/\(socket)")
        }
        let bootstrap = ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .childChannelOption(ChannelOptions.autoRead, value: false)
            .childChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    let wire = try Wire(on: channel)
                    Task { await self.carry(wire, to: target, of: name, id) }
                }
            }
        guard let file else { return nil }
        guard let channel = try? await file.bind(bootstrap) else {
            file.remove()
            return nil
        }
        let door = Door(target: target, name: socket, file: file, channel: channel)
        guard members[name]?.id == id else {
            close(door)
            return nil
        }
        if doorNames.count == Self.nameMaximum { doorNames = [:] }
        doorNames[owner] = socket
        members[name]?.doors.append(door)
        if let count = members[name]?.doors.count, count > Self.doorMaximum,
            let oldest = members[name]?.doors.removeFirst()
        {
            close(oldest)
        }
        return socket
    }

    // MARK: - Their clusters

    /// Joins a connection to a socket in the folder with one that the learner makes for it.
    private func carry(_ visitor: Wire, to target: String, of name: String, _ id: Int) async {
        defer { visitor.close() }
        guard let member = members[name], member.id == id,
            member.visitors.count < Self.visitorMaximum
        else { return }
        members[name]?.visitors[ObjectIdentifier(visitor)] = visitor
        let token = ClassLine.token()
        let (visits, sink) = AsyncStream<Wire>.makeStream()
        expected[token] = sink
        member.wire.say([ClassLine.open, token, target])
        let alarm = visitor.channel.eventLoop.scheduleTask(in: Self.silence) { sink.finish() }
        for await wire in visits {
            alarm.cancel()
            await Wire.join(visitor, wire)
        }
        alarm.cancel()
        expected[token] = nil
        if members[name]?.id == id { members[name]?.visitors[ObjectIdentifier(visitor)] = nil }
    }
}
