import Operations
import Basics
import ClusterSession
import EngineClient
import Hosting
import SuiteKit
import UncheckedWrites
@testable import NodeAccess
import NodeCalls
import SwarmModel
import SwarmStore
import Testing

/// Forwards ports of simulated containers to the local loopback interface and requests pages.
@Suite(.optIn(.system)) struct PortForwarderTests {
    private let cluster = TestCluster()

    /// Forwards a port while the body runs.
    private func withPort(
        _ port: Int,
        of task: TaskID,
        _ engines: NodeEngines,
        _ body: (Int) async throws -> Void
    ) async throws {
        let (states, events) = AsyncStream<Result<ForwardedPort, EngineError>>.makeStream()
        let work = Task {
            await engines.ask(.forward(PortForward(task: task, port: port))) { reply in
                if case .forward(let state) = reply { events.yield(state) }
            }
            events.finish()
        }
        defer { work.cancel() }
        var iterator = states.makeAsyncIterator()
        let first = try await #require(iterator.next())
        try await body(try first.get().localPort)
    }

    private func page(_ port: Int) async -> String {
        await TestClient.exchange("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n", with: port)
    }

    @Test func `forwards concurrent requests to the chosen replica`() async throws {
        try await cluster.run { session, engines in
            let tasks = try await cluster.start("web", image: "nginx", replicas: 2, in: session)
            try await withPort(80, of: tasks[1].id, engines) { port in
                let pages = await withTaskGroup(of: String.self) { group in
                    for _ in 0..<20 { group.addTask { await page(port) } }
                    return await group.reduce(into: []) { $0.append($1) }
                }
                #expect(pages.count == 20)
                for text in pages {
                    #expect(text.hasPrefix("HTTP/1.1 200 "))
                    #expect(text.contains("Welcome to nginx!"))
                    #expect(text.contains("simulated: answered by web.2"))
                }
            }
        }
    }

    @Test func `forwards the container port of a service that also publishes it`() async throws {
        try await cluster.run { session, engines in
            var spec = ServiceSpec(
                name: "open",
                task: TaskSpec(container: ContainerSpec(image: "nginx")),
                mode: .replicated(replicas: 1)
            )
            spec.endpoint = EndpointSpec(ports: [PortConfig(targetPort: 80, publishedPort: 8_080)])
            _ = try await session.perform(.createService(spec))
            await session.host.skip(.seconds(30))
            let store = await session.snapshot().store
            let service = try #require(store.service(named: "open"))
            let task = try #require(store.tasks(of: service.id).first { $0.state == .running })
            try await withPort(80, of: task.id, engines) { port in
                #expect(await page(port).contains("Welcome to nginx!"))
            }
        }
    }

    @Test func `responds with 502 if no process listens on the port`() async throws {
        try await cluster.run { session, engines in
            let tasks = try await cluster.start("web", image: "nginx", replicas: 1, in: session)
            try await withPort(81, of: tasks[0].id, engines) { port in
                #expect(await page(port).hasPrefix("HTTP/1.1 502 "))
            }
        }
    }

    @Test func `a forwarded port still works after an idle period`() async throws {
        try await cluster.run { session, _ in
            let tasks = try await cluster.start("web", image: "nginx", replicas: 1, in: session)
            var limits = NodeEngines.Limits()
            limits.idle = .milliseconds(500)
            let engines = NodeEngines(session: session, version: "test", limits: limits)
            try await withPort(80, of: tasks[0].id, engines) { port in
                #expect(await page(port).contains("by web.1"))
                try await Task.sleep(for: .milliseconds(1_500))
                #expect(await page(port).contains("by web.1"))
            }
            await engines.close()
        }
    }

    @Test func `two forwards of the same port get different local ports`() async throws {
        try await cluster.run { session, engines in
            let tasks = try await cluster.start("web", image: "nginx", replicas: 2, in: session)
            try await withPort(80, of: tasks[0].id, engines) { first in
                try await withPort(80, of: tasks[1].id, engines) { second in
                    #expect(first != second)
                    #expect(await page(first).contains("by web.1"))
                    #expect(await page(second).contains("by web.2"))
                }
            }
        }
    }

    @Test func `reads the container state and log of a failed task from its node`() async throws {
        try await cluster.run { session, engines in
            let task = try await cluster.fail("crash", with: "echo last words; exit 3", in: session)
            let postMortem = await engines.postMortem(of: task.id)
            let remains = try postMortem.container.get()
            #expect(remains.exitCode == 3)
            #expect(remains.status == "exited")
            #expect(remains.lifetime != nil)
            #expect(try postMortem.log.get() == ["last words"])
        }
    }
}
