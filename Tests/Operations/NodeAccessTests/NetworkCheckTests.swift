import Basics
import ClusterSession
import Hosting
import NodeAccess
import NodeCalls
import Operations
import SuiteKit
import SwarmModel
import SwarmStore
import Testing
import UncheckedWrites

@Suite(.optIn(.system)) struct NetworkCheckTests {
    private let cluster = TestCluster()

    /// Starts two tasks on each node, and returns the nodes.
    private func start(in session: HostSession, subnet: String = "10.9.0.0/24") async throws
        -> [NodeID]
    {
        var network = NetworkSpec(name: "net")
        network.subnets = [Subnet(subnet: subnet)]
        let id = try #require(
            try await session.perform(.createNetwork(network)).createdID.flatMap { NetworkID($0) }
        )
        var task = TaskSpec(container: ContainerSpec(image: "nginx:1.27"))
        task.networks = [NetworkAttachmentSpec(target: id)]
        _ = try await session.perform(
            .createService(ServiceSpec(name: "web", task: task, mode: .replicated(replicas: 6)))
        )
        await session.host.skip(.seconds(30))
        return await session.snapshot().store.nodes.map(\.id)
    }

    @Test(arguments: [
        (OverlayFault.Kind.gossip, NetworkCause.discovery), (.vxlan, .vxlan), (.mtu, .mtu),
        (.offload, .offload),
        (.stale, .staleEntry),
    ])
    func `each fault gets one finding that names its node`(
        kind: OverlayFault.Kind,
        cause: NetworkCause
    ) async throws {
        try await cluster.run { session, engines in
            let node = try await start(in: session)[1]
            let probe = NetworkCall(probeImage: NetworkCall.defaultImage)
            let healthy = try await engines.check(probe)
            #expect(!healthy.hasProblems && healthy.probed.count == 6 && healthy.unchecked.isEmpty)
            let task = await session.snapshot().store.tasks(on: node).map(\.id).max()
            _ = try await session.perform(
                .fault(.overlay(OverlayFault(kind, node: node, task: kind == .stale ? task : nil)))
            )
            let findings = try await engines.check(probe).findings
            #expect(
                findings.map(\.cause) == [cause] && findings.first?.node == node
                    && findings.first?.peers.count == 2
            )
            #expect(try await engines.check(NetworkCall()).hasProblems == (kind == .gossip))
        }
    }

    @Test func `a subnet that contains the nodes' addresses is reported`() async throws {
        try await cluster.run { session, engines in
            let nodes = try await start(in: session, subnet: "192.168.65.0/24")
            let overlaps = try await engines.check(NetworkCall()).overlaps
            #expect(Set(overlaps.map(\.other)) == Set(nodes.map { .nodeAddress($0) }))
        }
    }
}
