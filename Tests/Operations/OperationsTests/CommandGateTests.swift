import Basics
import SwarmModel
import SwarmStore
import Testing

@testable import Operations

@Suite struct CommandGateTests {
    @Test func `an error is reported until all commands of a retry succeed`() {
        var gate = CommandGate()
        let commands: [ClusterCommand] = [.createConfig(ConfigSpec(name: "a", data: [1]))]
        _ = gate.send(commands + commands, now: .zero)
        gate.receive(
            .failure(
                EngineError(status: 503, message: "rpc error: code = Unavailable desc = no leader")
            ),
            now: .zero
        )
        gate.receive(.success(CommandOutcome()), now: .zero)
        #expect(gate.lastError == "no leader")
        _ = gate.send(commands, now: .zero)
        #expect(gate.lastError == "no leader")
        gate.receive(.success(CommandOutcome()), now: .zero)
        #expect(gate.lastError == nil)
    }

    @Test func `the wait to see a change begins with its response`() throws {
        let store = try TestCluster().store
        var gate = CommandGate()
        _ = gate.send([.createConfig(ConfigSpec(name: "a", data: [1]))], now: .zero)
        gate.receive(.success(CommandOutcome()), now: .zero + .seconds(8))
        #expect(!gate.isOpen(store, now: .zero + .seconds(9)))
        #expect(gate.isOpen(store, now: .zero + .seconds(13)))
    }

    @Test func `a version conflict is retried without an error`() {
        var gate = CommandGate()
        gate.receive(.failure(.outOfSequence), now: .zero)
        #expect(gate.lastError == nil)
    }
}
