import Basics
import Ciphers
import ConsoleLoop
import Foundation
import NIOCore
import POSIX
import ProgramKit
import SuiteKit
import TLS
import Testing

@testable import Classroom

/// Tests a trainer and learners that share only a loopback port.
@Suite(.optIn(.classroom)) struct ClassGateTests {
    @Test func `a remote learner is listed like a local learner until leaving`()
        async throws
    {
        let trainer = try await TestClass()
        let mina = try TestLearner("mina", in: trainer.invitation)
        #expect(await eventually { mina.link.event() == .joined })
        // A learner with no open lesson is not listed.
        #expect(trainer.directory.learners().isEmpty)
        try mina.reach(2)
        #expect(await eventually { trainer.learner("mina")?.step == 2 })
        #expect(trainer.learner("mina")?.lesson == "secrets")
        try mina.reach(3)
        #expect(await eventually { trainer.learner("mina")?.step == 3 })
        mina.leave()
        #expect(await eventually { trainer.learner("mina") == nil })
        await trainer.gate.stop()
    }

    @Test func `the trainer can send all learners to a step, except those who join later`()
        async throws
    {
        let trainer = try await TestClass()
        let mina = try TestLearner("mina", in: trainer.invitation)
        try mina.reach(1)
        #expect(await eventually { trainer.learner("mina") != nil })
        #expect(mina.directory.stepChange() == nil)
        try trainer.directory.send(everybodyTo: try #require(trainer.learner("mina")))
        #expect(await eventually { mina.directory.stepChange()?.step == 1 })
        let joon = try TestLearner("joon", in: trainer.invitation)
        try joon.reach(0)
        #expect(await eventually { trainer.learner("joon") != nil })
        // The second message from the trainer does not move the late learner either.
        try joon.reach(2)
        #expect(await eventually { trainer.learner("joon")?.step == 2 })
        #expect(joon.directory.stepChange() == nil)
        await trainer.gate.stop()
    }

    @Test func `relays each connection to the matching cluster of the learner`()
        async throws
    {
        let trainer = try await TestClass()
        let mina = try TestLearner("mina", in: trainer.invitation)
        let first = try await mina.response(at: "lesson-1.sock", with: "first")
        let second = try await mina.response(at: "lesson-2.sock", with: "second")
        try mina.reach(0, socket: "lesson-1.sock")
        #expect(await eventually { trainer.learner("mina") != nil })
        let one = trainer.directory.socket(of: try #require(trainer.learner("mina")))
        try mina.reach(0, socket: "lesson-2.sock")
        #expect(
            await eventually { trainer.learner("mina").map(trainer.directory.socket(of:)) != one }
        )
        let other = trainer.directory.socket(of: try #require(trainer.learner("mina")))
        let text = String(repeating: "x", count: 900)
        #expect(try await reply(at: one, to: ["hello"]) == ["first", "hello"])
        #expect(try await reply(at: other, to: [text]) == ["second", text])
        let replies = await withTaskGroup(of: [String]?.self) { group in
            for number in 0..<20 {
                group.addTask { try? await reply(at: one, to: ["\(number)"]) }
            }
            var all: Set<String> = []
            for await reply in group { if let word = reply?.last { all.insert(word) } }
            return all
        }
        #expect(replies.count == 20)
        try await first.close()
        try await second.close()
        // If the cluster no longer exists, the connection closes instead of hanging.
        #expect(try await reply(at: one, to: ["hello"]) == nil)
        await trainer.gate.stop()
    }

    @Test func `rejects a learner name that is already in use`() async throws {
        let trainer = try await TestClass()
        let mina = try TestLearner("mina", in: trainer.invitation)
        try mina.reach(1)
        #expect(await eventually { trainer.learner("mina") != nil })
        #expect(trainer.directory.isTaken("mina"))
        let other = try TestLearner("mina", in: trainer.invitation)
        try other.reach(4)
        #expect(await eventually { other.link.event() == .refused(.nameTaken) })
        #expect(trainer.learner("mina")?.step == 1)
        mina.leave()
        #expect(await eventually { trainer.learner("mina")?.step == 4 })
        await trainer.gate.stop()
    }

    @Test func `learners continue without the trainer and reappear when the trainer returns`()
        async throws
    {
        let trainer = try await TestClass()
        let mina = try TestLearner("mina", in: trainer.invitation)
        try mina.reach(1)
        #expect(await eventually { trainer.learner("mina") != nil })
        #expect(await eventually { mina.link.event() == .joined })
        await trainer.gate.stop()
        #expect(trainer.directory.learners().isEmpty)
        #expect(await eventually { mina.link.event() == .unreachable })
        try mina.reach(3)
        // The trainer restarts the class in the same directory.
        let next = try await TestClass(in: trainer.location, port: trainer.invitation.port)
        #expect(next.invitation == trainer.invitation)
        #expect(await eventually { next.learner("mina")?.step == 3 })
        #expect(mina.link.event() == .joined)
        await next.gate.stop()
    }

    @Test func `removes a silent learner after a timeout`() async throws {
        let trainer = try await TestClass(silence: .seconds(5))
        let wire = try await trainer.guest("mina", seat: "a")
        defer { wire.close() }
        let since = try #require(trainer.learner("mina")).since
        #expect(WallTime.now - since > .seconds(59))
        #expect(await eventually { trainer.learner("mina") == nil })
        await trainer.gate.stop()
    }

    @Test func `an open console can reconnect to a returning learner's cluster`() async throws {
        let trainer = try await TestClass()
        func proxy(of name: String, seat: String) async throws -> String {
            let wire = try await trainer.guest(name, seat: seat)
            let learner = try #require(trainer.learner(name))
            wire.close()
            #expect(await eventually { trainer.learner(name) == nil })
            return learner.socket
        }
        let first = try await proxy(of: "mina", seat: "a")
        #expect(try await proxy(of: "joon", seat: "b") != first)
        #expect(try await proxy(of: "mina", seat: "a") == first)
        // A different seat is a different learner, even with the same name.
        #expect(try await proxy(of: "mina", seat: "c") != first)
        await trainer.gate.stop()
    }

    @Test func `a learner distrusts another certificate at the trainer's address`() async throws {
        let trainer = try await TestClass()
        let joon = try TestLearner("joon", in: trainer.invitation)
        #expect(await eventually { joon.link.event() == .joined })
        await trainer.gate.stop()
        let impostor = try await TestClass(port: trainer.invitation.port)
        #expect(await eventually { joon.link.event() == .stranger })
        await impostor.gate.stop()
    }

    @Test func `a short code is of no use with another certificate`() async throws {
        let (trainer, other) = (try await TestClass(), try await TestClass())
        #expect(trainer.invitation.code.description.count == 19)
        let lost = ClassInvitation(
            host: "127.0.0.1",
            port: other.invitation.port,
            code: trainer.invitation.code
        )
        let joon = try TestLearner("joon", in: lost)
        #expect(await eventually { joon.link.event() == .refused(.uninvited) })
        // The proof that the other server received does not open the real class.
        let key = try ClassKey(in: trainer.directory)
        let digest = try #require(
            OwnCertificate.digest(
                ofPEM: Array(
                    try Data(contentsOf: URL(filePath: other.directory.path + "/class.pem"))
                )
            )
        )
        let relay = try await trainer.stranger(
            "skep-class-1",
            key.shortCode.proof(for: digest),
            "exchange",
            "-"
        )
        #expect(await relay.fields(within: .seconds(10)) == ["no", "uninvited"])
        // A learner knows the seed, but it gives another code for another certificate.
        #expect(ShortCode(certificate: digest, seed: key.seed) != key.shortCode)
        await trainer.gate.stop()
        await other.gate.stop()
    }

    @Test func `rejects clients without the class code`() async throws {
        let (trainer, elsewhere) = (try await TestClass(), try await TestClass())
        let secret = elsewhere.fullCode.secret
        let guest = try await trainer.stranger("skep-class-1", secret, "join", "joon", "seat")
        #expect(await guest.fields(within: .seconds(10)) == ["no", "uninvited"])
        let visitor = try await trainer.stranger("skep-class-1", secret, "show", "token")
        #expect(await visitor.fields(within: .seconds(10)) == ["no", "uninvited"])
        let newer = try await trainer.stranger("skep-class-2", secret, "join", "joon", "seat")
        #expect(await newer.fields(within: .seconds(10)) == ["no", "version"])
        #expect(trainer.directory.learners().isEmpty)
        await trainer.gate.stop()
        await elsewhere.gate.stop()
    }

    @Test(arguments: [
        ["GET", "/", "HTTP/1.1\r"], [String(repeating: "x", count: 5_000)],
        ["skep-class-1", "SECRET", "show", "token"],
        ["skep-class-1", "SECRET", "join", "../mina", "seat"],
        ["skep-class-1", "SECRET", "join", "mina"],
    ])
    func `closes the connection on any other message`(fields: [String]) async throws {
        let trainer = try await TestClass()
        let secret = trainer.fullCode.secret
        let wire = try await trainer.stranger()
        wire.send(fields.map { $0 == "SECRET" ? secret : $0 })
        while let response = await wire.fields(within: .seconds(10)) {
            #expect(response.first == "no")
        }
        #expect(
            try FileManager.default.contentsOfDirectory(atPath: trainer.location.path).count == 1
        )
        await trainer.gate.stop()
    }

    @Test func `cleans up the files left by a killed trainer`() async throws {
        let directory = try ScratchDirectory("class")
        let path = ClassDirectory(path: directory.path)
        for (name, socket) in [("mina", "mina.3.sock"), ("joon", "joon-7.sock")] {
            try path.report(
                ClassBoard.Learner(
                    name: name,
                    lesson: "secrets",
                    step: 1,
                    steps: 5,
                    since: .now,
                    socket: socket
                )
            )
        }
        let trainer = try await TestClass(in: directory)
        #expect(path.learners().map(\.name) == ["joon"])
        await trainer.gate.stop()
    }
}
