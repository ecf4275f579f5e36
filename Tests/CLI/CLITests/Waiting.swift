import Agents
import Basics
import ClusterSession
import Hosting
import Operations
import Reports
import SwarmModel
import SwarmStore
import Testing
import UncheckedWrites

/// A three-node cluster whose clock advances only while the test waits.
struct Waiting {
    let session: HostSession

    /// A timeout that is long enough for every rollout in these tests that finishes.
    private static let timeout = Duration.seconds(600)

    init() async throws {
        let host = try await ClusterHost.open(
            HostConfiguration(storage: .memory, name: "test", seed: 3, catalog: .standard)
        )
        session = HostSession(host)
        try await session.setClock(ClockState(isPaused: true))
        for number in 1...3 {
            let role: NodeRole = number == 1 ? .manager : .worker
            _ = try await session.perform(.addNode(NewNode(hostname: "node\(number)", role: role)))
        }
        await host.skip(.seconds(30))
    }

    func pass(_ time: Duration) async { await session.host.skip(time) }

    func service(_ name: String = "web") async throws -> Service {
        try #require(await session.snapshot().store.service(named: name))
    }

    /// Creates a service without waiting for it to converge.
    func create(
        _ image: String,
        replicas: UInt64 = 3,
        name: String = "web",
        change: (inout ServiceSpec) -> Void = { _ in }
    ) async throws {
        var spec = ServiceSpec(
            name: name,
            task: TaskSpec(container: ContainerSpec(image: image)),
            mode: .replicated(replicas: replicas)
        )
        change(&spec)
        _ = try await session.perform(.createService(spec))
    }

    func update(
        _ name: String = "web",
        change: (inout ServiceSpec) -> Void
    ) async throws {
        let service = try await service(name)
        var spec = service.spec
        change(&spec)
        _ = try await session.perform(
            .updateService(service.id, version: service.meta.version, spec: spec)
        )
    }

    /// Starts watching services from their current state.
    func watch(
        _ names: String...,
        after occasion: ServiceWatch.WaitPurpose = .change,
        replicas: UInt64? = nil
    ) async throws -> RolloutWatch {
        let snapshot = await session.snapshot()
        return RolloutWatch(
            try names.map { name in
                ServiceWatch(
                    try #require(snapshot.store.service(named: name)),
                    after: occasion,
                    replicas: replicas,
                    now: snapshot.now
                )
            }
        )
    }

    /// Advances time until the watch has an outcome or `limit` has passed.
    ///
    /// - Returns: the progress lines.
    func follow(
        _ watch: inout RolloutWatch,
        for limit: Duration = timeout
    ) async -> [String] {
        var lines: [String] = []
        var spent = Duration.zero
        while spent <= limit {
            lines += watch.look(at: await session.snapshot()).map(\.line)
            if watch.outcome != nil { break }
            await pass(.milliseconds(250))
            spent += .milliseconds(250)
        }
        return lines
    }
}
