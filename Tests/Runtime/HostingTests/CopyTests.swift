import Agents
import Basics
import ClusterSession
import Hosting
import SuiteKit
import SwarmModel
import SwarmStore
import Testing

/// Tests the simulated copy of another cluster.
@Suite(.optIn(.system)) struct CopyTests {
    private static func original() async throws -> ClusterSnapshot {
        let host = try await ClusterHost.open(
            HostConfiguration(storage: .memory, name: "prod", seed: 3, catalog: .standard)
        )
        for number in 1...5 {
            _ = try await host.perform(
                .addNode(NewNode(hostname: "n\(number)", role: number <= 3 ? .manager : .worker))
            )
        }
        await host.skip(.seconds(30))
        _ = try await host.perform(
            .createSecret(SecretSpec(name: "password", data: .plain([1, 2])))
        )
        var spec = ServiceSpec(name: "web", mode: .replicated(replicas: 5))
        spec.task.container.image = "plain:1"
        _ = try await host.perform(.createService(spec))
        await host.skip(.seconds(30))
        let snapshot = await host.snapshot()
        await host.close()
        return snapshot
    }

    @Test func `has the tasks and volumes, but not the identity or secrets`() async throws {
        let original = try await Self.original()
        let node = original.store.nodes[4].id
        var inventory = NodeInventory(
            volumes: [Volume(name: "data", node: node, createdAt: .zero)],
            containers: []
        )
        inventory.anonymousMounts[original.store.services[0].id] = ["/data"]
        let host = try await ClusterHost.open(
            copying: original,
            named: "prod",
            inventories: [node: inventory],
            zones: [node: "b"]
        )
        let copy = await host.snapshot()
        #expect(Set(copy.store.allTasks.map(\.id)) == Set(original.store.allTasks.map(\.id)))
        #expect(copy.copiedInventories == [node: inventory])
        #expect(copy.topology.zones.first { $0.name == "b" }?.nodes == [node])
        #expect(copy.store.secrets.map(\.spec.data) == [.withheld])
        #expect(copy.store.cluster.id != original.store.cluster.id)
        #expect(copy.store.cluster.joinTokens != original.store.cluster.joinTokens)
        #expect(copy.describesRealData && copy.origin?.takenAt == original.now)
        await host.close()
    }

    @Test func `finishes an update whose new task waits for a host port`() async throws {
        let host = try await ClusterHost.open(
            HostConfiguration(storage: .memory, name: "prod", seed: 3, catalog: .standard)
        )
        _ = try await host.perform(.addNode(NewNode(hostname: "n1", role: .manager)))
        _ = try await host.perform(.addNode(NewNode(hostname: "n2", role: .worker)))
        var spec = ServiceSpec(name: "edge", mode: .global)
        spec.task.container.image = "plain:1"
        var port = PortConfig(targetPort: 80, publishedPort: 80)
        port.publishMode = .host
        spec.endpoint = EndpointSpec(ports: [port])
        _ = try await host.perform(.createService(spec))
        await host.skip(.seconds(30))
        try await host.setClock(ClockState(isPaused: true))
        let service = await host.snapshot().store.services[0]
        spec.task.container.image = "plain:2"
        _ = try await host.perform(
            .updateService(service.id, version: service.meta.version, spec: spec)
        )
        await host.skip(.milliseconds(500))
        let updating = await host.snapshot()
        #expect(updating.store.allTasks.contains { $0.isRefused })
        let copy = try await ClusterHost.open(copying: updating, named: "prod")
        await copy.skip(.seconds(60))
        #expect(await copy.snapshot().store.services[0].updateStatus?.state == .completed)
        await copy.close()
        await host.close()
    }

    @Test func `loses its quorum, and rewinds to its start`() async throws {
        let original = try await Self.original()
        let host = try await ClusterHost.open(copying: original, named: "prod")
        let start = await host.earliestMoment
        await host.skip(.seconds(1))
        for node in original.store.nodes.filter({ $0.manager != nil }).prefix(2) {
            _ = try await host.perform(.fault(.powerOff(node.id)))
        }
        await host.skip(.seconds(60))
        let broken = await host.snapshot()
        #expect(!broken.managers.hasQuorum)
        await #expect(throws: EngineError.self) {
            try await ClusterHost.open(copying: broken, named: "x")
        }
        #expect(try await host.branch(at: start) == nil)
        await host.skip(.seconds(60))
        let rewound = await host.snapshot()
        #expect(rewound.managers.reachable == 3 && rewound.store.taskTally.running == 5)
        await host.close()
    }
}
