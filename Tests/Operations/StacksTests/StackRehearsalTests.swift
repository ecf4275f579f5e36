import Agents
import Basics
import ClusterSession
import Compose
import Hosting
import Stacks
import SwarmModel
import SwarmStore
import Testing
import UncheckedWrites

/// Compares the forecast of a deployment with its actual result.
@Suite struct StackRehearsalTests {
    private func demo(_ text: String = PlainDeploymentTests.demo) throws -> ComposeStack {
        try stack(text, files: PlainDeploymentTests.files)
    }

    /// Returns a cluster of three nodes with a paused clock.
    private func cluster() async throws -> HostSession {
        let host = try await ClusterHost.open(
            HostConfiguration(storage: .memory, name: "test", seed: 3, catalog: .standard)
        )
        let session = HostSession(host)
        try await session.setClock(ClockState(isPaused: true))
        for number in 1...3 {
            let role: NodeRole = number == 1 ? .manager : .worker
            _ = try await session.perform(
                .addNode(NewNode(hostname: "node\(number)", role: role))
            )
        }
        await host.skip(.seconds(30))
        return session
    }

    @Test func `a forecast changes nothing and matches the actual deployment`() async throws {
        let session = try await cluster()
        let forecast = try await session.rehearse(StackRequest(demo(), as: "demo").dryRun)
        #expect(await session.snapshot().store.services == [])
        #expect(await session.snapshot().store.configs == [])
        #expect(forecast.basis == .rehearsal)
        #expect(forecast.rejections == [] && forecast.obstacles == [] && forecast.isSettled)
        #expect(forecast.services.map(\.name) == ["demo_tick", "demo_web"])
        #expect(forecast.services.map(\.before) == [0, 0])
        #expect(forecast.services.map(\.after) == [3, 2])
        _ = try await session.deploy(demo(), as: "demo") { _ in }
        await session.host.skip(.seconds(30))
        let store = await session.snapshot().store
        for replica in forecast.replicas {
            let service = try #require(
                store.service(
                    named: replica.name.hasPrefix("demo_tick")
                        ? "demo_tick" : "demo_web"
                )
            )
            let task = try #require(store.tasks(of: service.id, in: replica.slot).last)
            #expect(task.nodeID == replica.to)
        }
        #expect(forecast.replicas.count == 5)
    }

    @Test func `a second deployment replaces only the tasks of changed services`()
        async throws
    {
        let session = try await cluster()
        _ = try await session.deploy(demo(), as: "demo") { _ in }
        await session.host.skip(.seconds(30))
        let text = PlainDeploymentTests.demo.replacing("web:1.0", with: "web:2.0")
        let forecast = try await session.rehearse(StackRequest(demo(text), as: "demo").dryRun)
        #expect(forecast.services.map(\.name) == ["demo_web"])
        #expect(forecast.services.map(\.update) == [.completed])
        #expect(forecast.replicas.count == 2)
        #expect(forecast.services.map(\.lowest) == [1])
        let same = try await session.rehearse(StackRequest(demo(), as: "demo").dryRun)
        #expect(same.services == [] && same.replicas == [] && same.isSettled)
    }

    @Test func `the forecast stops at a rejected step and reports the reason`() async throws {
        let session = try await cluster()
        _ = try await session.perform(
            .createService(
                ServiceSpec(
                    name: "other",
                    task: TaskSpec(container: ContainerSpec(image: "web:1.0")),
                    endpoint: EndpointSpec(ports: [PortConfig(targetPort: 80, publishedPort: 8_300)]
                    )
                )
            )
        )
        await session.host.skip(.seconds(5))
        let taken = try await session.rehearse(StackRequest(demo(), as: "demo").dryRun)
        #expect(taken.obstacles.count == 1)
        #expect(taken.obstacles[0].message.contains("8300"))
        #expect(taken.services == [])
        let text = PlainDeploymentTests.demo.replacing(
            "networks: {back: , front: }",
            with: "networks: {back: {external: true, name: elsewhere}, front: }"
        )
        let missing = try await session.rehearse(StackRequest(demo(text), as: "demo").dryRun)
        #expect(missing.obstacles.count == 1)
        #expect(missing.obstacles[0].message.contains("elsewhere"))
        #expect(missing.services == [])
    }
}
