import Agents
import Basics
import ClusterSession
import Hosting
import SuiteKit
import UncheckedWrites
@testable import NodeAccess
import NodeCalls
import Reports
import SwarmModel
import SwarmStore
import Testing

@Suite(.optIn(.system)) struct UsageSamplerTests {
    @Test(.timeLimit(.minutes(5)))
    func `samples every running task of simulated nodes twice and derives its usage`()
        async throws
    {
        let host = try await ClusterHost.open(.test)
        let session = HostSession(host)
        for number in 1...3 {
            let role: NodeRole = number == 1 ? .manager : .worker
            _ = try await session.perform(.addNode(NewNode(hostname: "node\(number)", role: role)))
        }
        let spec = ServiceSpec(
            name: "web",
            task: TaskSpec(container: ContainerSpec(image: "nginx:1.27")),
            mode: .replicated(replicas: 6)
        )
        _ = try await session.perform(.createService(spec))
        await host.skip(.seconds(30))
        let engines = NodeEngines(session: session, version: "test")
        let store = await session.snapshot().store
        let running = store.allTasks.filter { $0.state == .running }
        #expect(running.count == 6)

        let (replies, sink) = AsyncStream<UsageReply>.makeStream()
        let asking = Task {
            await engines.ask(.usage(UsageCall([], surroundings: .everything))) {
                if case .usage(let reply) = $0 { sink.yield(reply) }
            }
        }
        var history = UsageHistory()
        var now = WallTime(nanoseconds: 0)
        for await reply in replies {
            // On a busy machine, a node may be reported as unresponsive before its samples arrive.
            now = now + .milliseconds(500)
            history.add(reply, in: store, at: now)
            if running.allSatisfy({ history.usage(of: .task($0.id), in: store) != nil }) { break }
        }
        asking.cancel()
        let whole = try #require(history.usage(of: .service(running[0].serviceID), in: store))
        #expect(whole.containers == 6)
        #expect(whole.processors > 0)
        #expect(whole.memory > 6 << 20)
        await engines.close()
        await session.close()
    }
}

extension HostConfiguration {
    fileprivate static var test: HostConfiguration {
        var configuration = HostConfiguration(
            storage: .memory,
            name: "test",
            seed: 7,
            catalog: .standard
        )
        configuration.preloadsImages = true
        return configuration
    }
}
