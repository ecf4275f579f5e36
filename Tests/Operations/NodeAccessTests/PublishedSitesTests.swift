import ClusterSession
import Hosting
import SuiteKit
import UncheckedWrites
@testable import NodeAccess
import NodeCalls
import SwarmModel
import SwarmStore
import Testing

/// Opens the published ports of simulated services locally and requests pages.
@Suite(.optIn(.system), .timeLimit(.minutes(5))) struct PublishedSitesTests {
    private let cluster = TestCluster()
    private static let request = "GET / HTTP/1.1\r\nHost: localhost\r\n\r\n"

    /// Creates a service that publishes port 80 and waits until all its tasks run.
    private func publish(
        _ port: UInt32,
        mode: PortConfig.PublishMode = .ingress,
        in session: HostSession
    ) async throws {
        let config = PortConfig(targetPort: 80, publishedPort: port, publishMode: mode)
        let spec = ServiceSpec(
            name: "web",
            task: TaskSpec(container: ContainerSpec(image: "nginx")),
            mode: .replicated(replicas: 3),
            endpoint: EndpointSpec(ports: [config])
        )
        _ = try await session.perform(.createService(spec))
        await session.host.skip(.seconds(30))
    }

    /// Sends `count` requests once the port is open, and returns the replicas that responded.
    private func replicas(
        _ count: Int,
        at port: UInt32,
        of sites: PublishedSites
    ) async throws -> [String] {
        let (open, events) = AsyncStream<PublishedSite>.makeStream()
        let work = Task { await sites.openAll { if case .open = $1 { events.yield($0) } } }
        defer { work.cancel() }
        let site = try #require(await open.first { _ in true })
        #expect(site.published == port)
        var names: [String] = []
        for _ in 0..<count {
            let page = await TestClient.exchange(Self.request, with: Int(site.local))
            #expect(page.hasPrefix("HTTP/1.1 200 "))
            let name = page.firstMatch(of: /X-Replica: (\S+)/)?.1 ?? "nobody"
            names.append(String(name))
        }
        return names
    }

    @Test func `balances counted requests round-robin across replicas like the routing mesh`()
        async throws
    {
        try await cluster.run { session, engines in
            try await publish(23_081, in: session)
            let names = try await replicas(6, at: 23_081, of: engines.sites)
            #expect(names == ["web.1", "web.2", "web.3", "web.1", "web.2", "web.3"])
        }
    }

    @Test func `a host-mode port reaches the tasks of every node`() async throws {
        try await cluster.run { session, engines in
            try await publish(23_082, mode: .host, in: session)
            let names = try await replicas(3, at: 23_082, of: engines.sites)
            #expect(Set(names) == ["web.1", "web.2", "web.3"])
        }
    }

    @Test func `immediately reports a port that is already open, with its connection count`()
        async throws
    {
        try await cluster.run { session, engines in
            try await publish(23_083, in: session)
            _ = try await replicas(1, at: 23_083, of: engines.sites)
            let (states, events) = AsyncStream<Result<ForwardedPort, EngineError>>.makeStream()
            let work = Task {
                await engines.ask(.open(23_083)) { reply in
                    if case .forward(let state) = reply { events.yield(state) }
                }
            }
            defer { work.cancel() }
            var ports = states.makeAsyncIterator()
            #expect(try await ports.next()?.get().localPort == 23_083)
            _ = await TestClient.exchange(Self.request, with: 23_083)
            #expect(try await ports.next()?.get().total == 1)
        }
    }

    @Test func `maps each privileged port to a distinct unprivileged port`() {
        let published: Set<UInt32> = [80, 443, 8_080]
        let sites = published.map { PublishedSite($0, among: published, lowest: 1_024).local }
        #expect(Set(sites) == [18_080, 8_443, 8_080])
        #expect(PublishedSite(80, among: published, lowest: 1).local == 80)
    }
}
