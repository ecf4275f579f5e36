import Agents
import Basics
import ClusterSession
import ServerAPI
import Hosting
import SuiteKit
import SwarmModel
import Synchronization
import Testing

/// Tests events on a machine that is too busy to poll often.
@Suite(.optIn(.system)) struct EventTimeTests {
    /// A clock that jumps two seconds right after real time is first read.
    private final class BusyClock: HostClock {
        private let passed = Mutex(Duration.zero)

        var now: Duration { passed.withLock { $0 } }
        var wallTime: WallTime {
            defer { passed.withLock { $0 = .seconds(2) } }
            return WallTime(nanoseconds: 1_795_407_000_000_000_000) + now
        }

        func sleep(until time: Duration) async {
            let never = AsyncStream.makeStream(of: Never.self)
            for await _ in never.stream {}
            never.continuation.finish()
        }
    }

    private let clock = BusyClock()

    private func open() async throws -> ClusterHost {
        let configuration = HostConfiguration(
            storage: .memory,
            name: "busy",
            seed: 1,
            catalog: .standard
        )
        return try await ClusterHost.open(configuration, clock: clock)
    }

    @Test func `a cluster that opens slowly still matches real time`() async throws {
        let host = try await open()
        let snapshot = await host.snapshot()
        #expect(snapshot.wallTime(of: snapshot.now) == clock.wallTime)
        await host.close()
    }

    @Test func `emits die for a container whose task was reaped between two polls`() async throws {
        let host = try await open()
        _ = try await host.perform(.addNode(NewNode(hostname: "node1", role: .manager)))
        let task = TaskSpec(container: ContainerSpec(image: "nginx"))
        let made = try await host.perform(
            .createService(ServiceSpec(name: "web", task: task, mode: .replicated(replicas: 1)))
        )
        await host.skip(.seconds(60))
        let before = await host.snapshot()
        _ = try await host.perform(
            .removeService(try #require(made.createdID.flatMap { ServiceID($0) }))
        )
        await host.skip(.seconds(60))
        let events = EngineEventBuilder.events(from: before, to: await host.snapshot())
        #expect(events.filter { $0.type == "container" }.map(\.action) == ["kill", "die"])
        await host.close()
    }
}
