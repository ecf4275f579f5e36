import Agents
import Basics
import ClusterSession
import Hosting
import UncheckedWrites
@testable import NodeAccess
import SwarmModel
import SwarmStore
import Testing

/// A small simulated cluster with services and its nodes' engines.
struct TestCluster {
    /// Runs the body with three nodes and their engines, and closes both afterward.
    func run(_ body: (HostSession, NodeEngines) async throws -> Void) async throws {
        var configuration = HostConfiguration(
            storage: .memory,
            name: "test",
            seed: 7,
            catalog: .standard
        )
        configuration.preloadsImages = true
        let host = try await ClusterHost.open(configuration)
        let session = HostSession(host)
        for number in 1...3 {
            let role: NodeRole = number == 1 ? .manager : .worker
            _ = try await session.perform(.addNode(NewNode(hostname: "node\(number)", role: role)))
        }
        await host.skip(.seconds(5))
        let engines = NodeEngines(session: session, version: "test")
        try await body(session, engines)
        await engines.close()
        await session.close()
    }

    /// Creates a service and waits until all its tasks run.
    func start(
        _ name: String,
        image: String,
        replicas: UInt64,
        in session: HostSession
    ) async throws -> [SwarmTask] {
        let spec = ServiceSpec(
            name: name,
            task: TaskSpec(container: ContainerSpec(image: image)),
            mode: .replicated(replicas: replicas)
        )
        _ = try await session.perform(.createService(spec))
        await session.host.skip(.seconds(30))
        let store = await session.snapshot().store
        let service = try #require(store.service(named: name))
        let tasks = store.tasks(of: service.id).filter { $0.state == .running }
        #expect(tasks.count == Int(replicas))
        return tasks
    }

    /// Creates a service whose command fails, and returns the first failed task.
    func fail(
        _ name: String,
        with script: String,
        in session: HostSession
    ) async throws -> SwarmTask {
        var container = ContainerSpec(image: "alpine")
        container.args = ["sh", "-c", script]
        // Disable restarts, so that the task stays in the history however late it is queried.
        var task = TaskSpec(container: container)
        task.restart = RestartPolicy(condition: .none)
        let spec = ServiceSpec(
            name: name,
            task: task,
            mode: .replicated(replicas: 1)
        )
        _ = try await session.perform(.createService(spec))
        await session.host.skip(.seconds(12))
        let store = await session.snapshot().store
        let service = try #require(store.service(named: name))
        return try #require(store.tasks(of: service.id).first { $0.state == .failed })
    }
}
