import Agents
import Basics
import ClusterSession
import Compose
import Hosting
import Sending
import Stacks
import SwarmModel
import SwarmStore
import Testing
import UncheckedWrites

/// Tests pulling images before a deployment, and the objects that remain after a stack is removed.
@Suite struct PullAheadTests {
    private func cluster() async throws -> HostSession {
        let host = try await ClusterHost.open(
            HostConfiguration(storage: .memory, name: "test", seed: 3, catalog: .standard)
        )
        let session = HostSession(host)
        try await session.setClock(ClockState(isPaused: true))
        for number in 1...3 {
            let role: NodeRole = number == 1 ? .manager : .worker
            _ = try await session.perform(.addNode(NewNode(hostname: "node\(number)", role: role)))
        }
        await host.skip(.seconds(30))
        return session
    }

    private func request(_ image: String, on nodes: String = "worker") throws -> StackRequest {
        let text = """
            services:
              web: {image: "\(image)", deploy: {placement: {constraints: [node.role == \(nodes)]}}}
              old: {image: "old:1"}
            """
        return try StackRequest(stack(text), as: "s")
    }

    private func pull(_ request: StackRequest, _ session: HostSession) async throws -> PullProgress
    {
        let store = await session.snapshot().store
        let spec = try #require(PullAhead(for: request, in: store).services.last)
        let outcome = try await session.perform(.createService(spec))
        let id = try #require(outcome.createdID.flatMap { ServiceID($0) })
        await session.host.skip(.seconds(60))
        return PullProgress(of: id, in: await session.snapshot().store)
    }

    @Test func `each eligible node pulls the service's image without running it`()
        async throws
    {
        let session = try await cluster()
        let pull = try await pull(request("web:1.0"), session)
        #expect(pull.done == 2 && pull.total == 2 && pull.failures == [])
        #expect(await session.snapshot().store.allTasks.allSatisfy { $0.milestones.running == nil })
    }

    @Test func `detects a missing image before the deployment`() async throws {
        let session = try await cluster()
        let pull = try await pull(request("web:nope"), session)
        #expect(
            pull.failures.sorted()
                == ["node2: No such image: web:nope", "node3: No such image: web:nope"]
        )
    }

    @Test func `only new images are pulled`() async throws {
        let session = try await cluster()
        try await session.deploy(request("web:1.0"))
        let store = await session.snapshot().store
        #expect(PullAhead(for: try request("web:1.0"), in: store).services == [])
        let next = PullAhead(for: try request("web:2.0"), in: store).services
        #expect(next.map(\.task.container.image) == ["web:2.0"])
    }

    @Test func `removing an updated stack also removes its release records`() async throws {
        let session = try await cluster()
        for image in ["web:1.0", "web:2.0"] {
            try await session.deploy(request(image))
            await session.host.skip(.seconds(30))
        }
        let configs = await session.snapshot().store.configs
        #expect(configs.count { $0.name.hasPrefix("skep-releases.") } == 1)
        try await StackRemoval(session: session).remove("s") { _ in }
        #expect(await session.snapshot().store.configs.isEmpty)
    }

    @Test func `a removed stack remains until its tasks have stopped`() async throws {
        let session = try await cluster()
        try await session.deploy(request("web:1.0"))
        await session.host.skip(.seconds(30))
        #expect(StoppingStackTasks(of: "s", in: await session.snapshot().store).tasks.count == 0)
        try await StackRemoval(session: session).remove("s") { _ in }
        #expect(StoppingStackTasks(of: "s", in: await session.snapshot().store).tasks.count == 2)
        #expect(
            StoppingStackTasks(of: "other", in: await session.snapshot().store).tasks.count == 0
        )
        await session.host.skip(.seconds(30))
        #expect(StoppingStackTasks(of: "s", in: await session.snapshot().store).tasks.count == 0)
    }
}
