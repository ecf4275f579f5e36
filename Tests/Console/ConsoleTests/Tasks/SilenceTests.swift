import Localization
import Operations
import SwarmModel
import SwarmStore
import Testing

@testable import Console
@testable import Reports

/// Tests that skep explains waits for which Swarm gives no reason.
struct SilenceTests {
    var builder = ClusterBuilder()

    private static func publish(_ spec: inout ServiceSpec) {
        spec.endpoint = EndpointSpec(ports: [PortConfig(targetPort: 80, publishedPort: 8_080)])
    }

    @Test
    mutating func
        `UPD-61 explains a task whose service rolled back to a port that another service uses`()
        throws
    {
        let web = builder.service("web") { Self.publish(&$0) }
        let other = builder.service("other") { Self.publish(&$0) }
        builder.change(other) {
            let spec = $0.spec.endpoint ?? EndpointSpec()
            $0.endpoint = Endpoint(spec: spec, ports: spec.ports)
        }
        let id = builder.task(web, slot: 1, on: nil, .new)
        let task = try #require(builder.store.task(id))
        #expect(WaitReason.reason(task, in: builder.store) == "port 8080/tcp is in use by other")
        builder.remove(other)
        #expect(WaitReason.reason(task, in: builder.store) == nil)
    }

    @Test
    mutating func `NSN-3 warns that the scheduler may skip a pending task with an older spec`()
        throws
    {
        let web = builder.service("web", replicas: 2)
        let id = builder.task(web, slot: 1, on: nil, .pending)
        let task = try #require(builder.store.task(id))
        #expect(WaitReason.reason(task, in: builder.store) == nil)
        builder.update(web) { $0.mode = .replicated(replicas: 3) }
        #expect(
            WaitReason.reason(task, in: builder.store)
                == WaitReason.passedOverText.english
        )
    }

    @Test func `explains that a task is waiting for an address on a full network`() throws {
        var live = try LiveCluster()
        try live.perform(
            .createNetwork(NetworkSpec(name: "tiny", subnets: [Subnet(subnet: "10.77.0.0/29")]))
        )
        let tiny = try #require(live.store.network(named: "tiny"))
        try live.create("web", replicas: 8) { $0.task.networks = [.init(target: tiny.id)] }
        live.run(.seconds(10))
        live.command("tasks web")
        #expect(live.text.contains("waiting for an IP address on tiny"))
        let reason = "waiting for an IP address on tiny; network tiny has no free addresses"
        #expect(live.findings.contains { $0.reason == reason })
        live.command("why web")
        #expect(live.text.contains("Network tiny has no free addresses"))
        live.command("whatif scale web 9")
        #expect(live.text.contains("✗ pending: no address or port is available"))
    }

    @Test
    mutating func `GLB-3 explains why the rollback of a global service without tasks is stalled`()
        throws
    {
        let agent = builder.service("agent", replicas: nil)
        let node = builder.node("node1")
        builder.setStatus(
            agent,
            UpdateStatus(state: .rollbackStarted, startedAt: builder.now, message: "")
        )
        let service = try #require(builder.store.service(agent))
        #expect(
            ServiceDiagnosis(of: service, in: builder.snapshot).stallText
                == "no tasks left to update, but Swarm keeps this status until the next update"
        )
        builder.task(agent, slot: 0, on: node)
        #expect(ServiceDiagnosis(of: service, in: builder.snapshot).stallText == nil)
    }
}
