import SuiteKit
import SwarmModel
import Testing

@testable import EngineClient

/// Tests the messages for an engine that does not run a manager.
@Suite(.optIn(.system)) struct SwarmStateTests {
    @Test(arguments: [
        (
            "error", "error while loading TLS certificate in a.crt: x509: certificate has expired",
            "x509: certificate has expired. The node's certificate has expired"
        ),
        (
            "error", "can't initialize raft node: irreparable WAL error: crc mismatch",
            "crc mismatch. The manager's Raft log is damaged"
        ),
        ("error", "bind: address in use", "bind: address in use. Read the Docker log"),
        ("pending", "", "is still connecting to its swarm"),
        ("active", "", "is a worker"),
    ])
    func `only an active node without a manager is called a worker`(
        state: String,
        error: String,
        expected: String
    ) async throws {
        let engine = try await FakeEngine.start { call in
            guard call.location == "/info" else { return nil }
            return .json(
                #"{"Swarm":{"LocalNodeState":"\#(state)","ControlAvailable":false,"#
                    + #""Error":"\#(error)"}}"#
            )
        }
        let failure = await #expect(throws: AttachError.self) {
            try await EngineSession.attach(to: engine.target)
        }
        let message = failure?.description ?? ""
        #expect(message.contains(expected))
        #expect(message.contains("worker") == (state == "active"))
        await engine.stop()
    }

    @Test func `only a worker's error is reported as a demotion`() {
        let starting = EngineError(
            status: 503,
            message: "This node is not a swarm manager. Manager is being prepared or has trouble "
                + "connecting to the cluster."
        )
        #expect(EngineSession.text(for: .notAManager) == EngineSession.demotedText)
        #expect(EngineSession.text(for: starting).contains("is starting"))
        #expect(EngineSession.text(for: .notInSwarm).contains("cannot start it"))
    }

    @Test func `a locked engine is not read as an empty swarm`() async throws {
        let engine = try await FakeEngine.start { call in
            call.location == "/info" ? .json(#"{"Swarm":{"LocalNodeState":"locked"}}"#) : nil
        }
        let failure = await #expect(throws: AttachError.self) {
            try await EngineSession.attach(to: engine.target)
        }
        #expect(failure?.description.contains("docker swarm unlock") == true)
        // The console attaches, so that it can send the key.
        try await EngineSession.attach(to: engine.target, needsState: false).close()
        await engine.stop()
    }
}
