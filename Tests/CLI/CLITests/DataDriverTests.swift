import Operations
import Basics
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

@testable import Console
@testable import Reports

struct DataDriverTests {
    @Test func `a simulated cluster lacks a secret driver, and a forecast assumes that it exists`()
        throws
    {
        var swarm = try TestSwarm()
        let spec = SecretSpec(
            name: "key",
            data: .sealed([], size: 0),
            driver: DriverSpec(name: "vault")
        )
        let error = #expect(throws: EngineError.self) { try swarm.perform(.createSecret(spec)) }
        #expect(error?.message == "rpc error: code = Unknown desc = plugin \"vault\" not found")
        var forecast = World(mirroring: swarm.world.store, at: swarm.world.now, seed: 1)
        _ = forecast.apply(.request(1, .createSecret(spec)), at: forecast.now)
        #expect(forecast.store.secret(named: "key") != nil)
    }

    @Test func `a rotation keeps the labels and the template driver`() throws {
        var swarm = try TestSwarm()
        var spec = ConfigSpec(
            name: "a",
            labels: ["k": "v"],
            data: [1],
            templating: DriverSpec(name: "golang")
        )
        try swarm.perform(.createConfig(spec))
        let rotation = DataRotation(kind: .config, name: "a", newName: "b", path: "/b")
        (spec.name, spec.data) = ("b", [2])
        #expect(rotation.creation(with: [2], in: swarm.world.store) == .createConfig(spec))
        #expect(
            rotation.dockerCreation(in: swarm.world.store).text.hasSuffix(
                "--template-driver golang b /b"
            )
        )
    }
}
