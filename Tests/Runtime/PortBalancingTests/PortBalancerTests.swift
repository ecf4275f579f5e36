import Foundation
import NIOCore
import NIOPosix
import PortBalancing
import SuiteKit
import SwarmModel
import Testing

/// Tests published ports on the loopback interface while replicas are added and removed.
@Suite(.optIn(.system), .timeLimit(.minutes(5))) struct PortBalancerTests {
    private func replicas(_ names: [String]) async throws -> [TestReplica] {
        var replicas: [TestReplica] = []
        for name in names { replicas.append(try await TestReplica(name)) }
        return replicas
    }

    @Test func `distributes connections round-robin`() async throws {
        let test = try await TestBalancer()
        await test.open(try await replicas(["a", "b", "c"]).map(\.backend))
        var responses = ""
        for _ in 0..<7 { responses += try await TestClient.ask(test.port.number, "") }
        #expect(responses == "abcabca")
        await test.balancer.close()
    }

    @Test func `skips a replica that refuses connections`() async throws {
        let test = try await TestBalancer()
        let three = try await replicas(["a", "b", "c"])
        try await three[1].leave()
        await test.open(three.map(\.backend))
        var responses = ""
        for _ in 0..<4 { responses += try await TestClient.ask(test.port.number, "") }
        #expect(responses == "acac")
        await test.balancer.close()
    }

    @Test func `a client waits for a replica to become available`() async throws {
        let test = try await TestBalancer()
        await test.open([])
        async let response = TestClient.ask(test.port.number, "!")
        let replica = try await TestReplica("late")
        test.follow([replica.backend])
        #expect(try await response == "late!")
        await test.balancer.close()
    }

    @Test func `closes the connection if no replica becomes available in time`() async throws {
        let test = try await TestBalancer(timeout: .milliseconds(100))
        await test.open([])
        #expect(try await TestClient.ask(test.port.number) == "")
        await test.balancer.close()
    }

    @Test func `a connection survives its replica's removal from the table`() async throws {
        let test = try await TestBalancer()
        let two = try await replicas(["old", "new"])
        await test.open([two[0].backend])
        try await TestClient.connect(to: test.port.number).executeThenClose { input, output in
            try await output.write(ByteBuffer(string: "1"))
            // Once a later client has reached the old replica, the first connection must have
            // reached it too.
            #expect(try await TestClient.ask(test.port.number, "") == "old")
            test.follow([two[1].backend])
            #expect(try await TestClient.ask(test.port.number, "") == "new")
            test.balancer.follow(PortTable())
            try await output.write(ByteBuffer(string: "2"))
            output.finish()
            var response = ""
            for try await piece in input { response += String(buffer: piece) }
            #expect(response == "old12")
        }
        await test.balancer.close()
    }

    @Test func `a large transfer arrives intact in both directions`() async throws {
        let test = try await TestBalancer()
        await test.open([try await TestReplica("").backend])
        let word = String(repeating: "0123456789abcdef", count: 2 << 20)
        #expect(try await TestClient.ask(test.port.number, word) == word)
        await test.balancer.close()
    }

    @Test func `reports the holder of a port in use and opens the port once it is free`()
        async throws
    {
        let port = try await TestBalancer.freePort()
        let holder = try await TestReplica("holder", port: port)
        let test = try await TestBalancer(port: port)
        test.follow([try await TestReplica("a").backend])
        var states = test.states.makeAsyncIterator()
        guard case .refused(let message)? = await states.next() else {
            Issue.record("the port was not taken")
            return
        }
        let process = ProcessInfo.processInfo.processIdentifier
        #expect(message.hasPrefix("port \(port) is in use by "))
        #expect(message.hasSuffix("(pid \(process))"))
        try await holder.leave()
        // If the holder leaves during an attempt, the port is refused once more, without a name.
        #expect(await test.states.contains(.open))
        #expect(try await TestClient.ask(port, "") == "a")
        await test.balancer.close()
    }

    @Test func `relays datagrams to a replica and its responses to the client`() async throws {
        let replica = try await DatagramBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .channelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandler(EchoHandler())
                }
            }
            .bind(host: "127.0.0.1", port: 0).get()
        let number = try await TestBalancer.freePort()
        let port = ListeningPort(number, .udp)
        let (states, events) = AsyncStream<OpenPorts.State>.makeStream()
        let balancer = PortBalancer { events.yield($1) }
        let backend = PortTable.Backend(
            address: "127.0.0.1",
            port: UInt32(replica.localAddress?.port ?? 0)
        )
        balancer.follow(PortTable([port: [backend]]))
        #expect(await states.first { _ in true } == .open)
        let client = try await DatagramBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .connect(host: "127.0.0.1", port: Int(number))
            .flatMapThrowing { channel in
                try NIOAsyncChannel<AddressedEnvelope<ByteBuffer>, ByteBuffer>(
                    wrappingChannelSynchronously: channel
                )
            }
            .get()
        try await client.executeThenClose { input, output in
            var responses = input.makeAsyncIterator()
            for word in ["one", "two"] {
                try await output.write(ByteBuffer(string: word))
                #expect(try await responses.next()?.data == ByteBuffer(string: word))
            }
        }
        await balancer.close()
        try await replica.close()
    }

    @Test func `a closed port can be reused immediately`() async throws {
        let test = try await TestBalancer()
        await test.open([try await TestReplica("a").backend])
        await test.balancer.close()
        let next = try await TestReplica("next", port: test.port.number)
        try await next.leave()
    }

    /// Ten replicas are replaced one by one, start-first, while clients send requests continuously.
    @Test func `a rolling update loses no request`() async throws {
        let test = try await TestBalancer()
        var current = try await replicas((1...10).map { "old\($0)" })
        await test.open(current.map(\.backend))
        let port = test.port.number
        let crowd = TestCrowd(8, at: port)
        for index in current.indices {
            let new = try await TestReplica("new\(index)")
            let old = current[index]
            current[index] = new
            test.follow(current.map(\.backend))
            for _ in 0..<50 { _ = try await TestClient.ask(port, "") }
            try await old.leave()
        }
        let responses = try await crowd.end()
        #expect(responses.count > 100)
        #expect(!responses.contains(""))
        #expect(responses.contains { $0.hasPrefix("old") })
        #expect(responses.contains { $0.hasPrefix("new") })
        await test.balancer.close()
    }
}
