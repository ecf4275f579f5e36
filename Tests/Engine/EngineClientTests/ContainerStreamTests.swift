import NIOCore
import NIOPosix
import SuiteKit
import SwarmModel
import Testing

@testable import EngineClient

/// Tests connections that are relayed into a container.
@Suite(.optIn(.system)) struct ContainerStreamTests {
    @Test(.timeLimit(.minutes(5)))
    func `times out if the engine never starts the command`() async throws {
        let engine = try await FakeEngine.start { call in
            switch call.location {
            case "/containers/c/exec": .json(#"{"Id":"e"}"#)
            case "/exec/e/start": .silence
            default: nil
            }
        }
        var connection = try await EngineConnection.open(engine.target)
        connection.setTimeout(.milliseconds(300))
        let transport = connection
        // A placeholder client that sends no data. The engine's side must start before it is used.
        let client = try await ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .connect(unixDomainSocketPath: engine.socket) { channel in
                channel.eventLoop.makeCompletedFuture {
                    try ByteChannel(wrappingChannelSynchronously: channel)
                }
            }
        let error = await #expect(throws: EngineError.self) {
            try await client.executeThenClose { input, _ in
                _ = try await transport.carry(client, input, to: .command(["nc"], container: "c")) {
                    Issue.record("it has begun")
                }
            }
        }
        #expect(error?.message == "engine connection failed: no answer in time")
        await connection.close()
        await engine.stop()
    }
}
