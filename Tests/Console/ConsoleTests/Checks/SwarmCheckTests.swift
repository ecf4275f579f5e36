import Basics
import ClusterSession
import Localization
import SwarmModel
import SwarmStore
import Testing

@testable import Console
@testable import Reports

/// Tests the findings of each check, and that a healthy swarm has none.
struct SwarmCheckTests {
    private static let day = Duration.seconds(86_400)

    /// Returns a swarm of three managers, two workers and one service that passes all checks.
    private func swarm(managers: Int = 3) -> (ClusterBuilder, [NodeID], ServiceID) {
        var builder = ClusterBuilder()
        var nodes = (1...managers).map {
            builder.node("node\($0)", role: .manager, leader: $0 == 1)
        }
        nodes += (managers + 1...managers + 2).map { builder.node("node\($0)") }
        let web = builder.service("web", replicas: 2, image: "shop/web:4")
        for slot in 1...2 { builder.task(web, slot: slot, on: nodes[slot]) }
        return (builder, nodes, web)
    }

    /// Returns one line per object that a check found, such as `web: window 2.0 s, delay 5.0 s`.
    private func found(_ check: SwarmCheck, in builder: ClusterBuilder) -> [String] {
        let context = CheckContext(ClusterState(builder.snapshot, receivedAt: builder.wall))
        return check.look(context).flatMap(\.objects).map {
            $0.detail.isEmpty ? $0.name : "\($0.name): \($0.detail)"
        }
    }

    @Test func `a healthy swarm has no findings`() {
        let (builder, _, _) = swarm()
        let checks = FindingList(builder.snapshot, at: builder.wall, withRisks: true)
        #expect(checks.all == [])
        #expect(checks.response == "No problems found")
    }

    @Test func `flags an even number of managers`() {
        #expect(found(.evenManagers, in: swarm().0) == [])
        #expect(found(.evenManagers, in: swarm(managers: 4).0).count == 4)
    }

    @Test func `flags managers whose labels put them all in one zone`() {
        var (builder, nodes, _) = swarm()
        for (index, node) in nodes.enumerated() {
            builder.change(node) { $0.spec.labels["zone"] = index < 3 ? "a" : "b" }
        }
        #expect(found(.oneZone, in: builder) == ["node1: a", "node2: a", "node3: a"])
        builder.change(nodes[2]) { $0.spec.labels["zone"] = "b" }
        #expect(found(.oneZone, in: builder) == [])
        // The check is skipped if some nodes have no zone label.
        builder.change(nodes[2]) { $0.spec.labels["zone"] = "a" }
        builder.change(nodes[4]) { $0.spec.labels = [:] }
        #expect(found(.oneZone, in: builder) == [])
    }

    @Test func `flags engine versions that are incompatible on encrypted networks`() {
        var (builder, nodes, _) = swarm()
        builder.change(nodes[3]) { $0.description.engineVersion = "29.1.3" }
        #expect(found(.encryptedNetworks, in: builder) == [])
        builder.network("safe") { $0.driver.options["encrypted"] = "" }
        #expect(found(.encryptedNetworks, in: builder) == ["node4: 29.1.3"])
        for version in ["29.2.1", "28.5.2", "20.10.24+dfsg1"] {
            builder.change(nodes[3]) { $0.description.engineVersion = version }
            #expect(found(.encryptedNetworks, in: builder) == [])
        }
        for node in nodes { builder.change(node) { $0.description.engineVersion = "29.0.0" } }
        #expect(found(.encryptedNetworks, in: builder) == [])
    }

    @Test func `parses the numeric prefix of a version`() {
        #expect(EngineRelease("29.1.3") == EngineRelease(29, 1, 3))
        #expect(EngineRelease("28.0.0-rc.1") == EngineRelease(28, 0, 0))
        #expect(EngineRelease("20.10") == EngineRelease(20, 10, 0))
        #expect(EngineRelease("simulated") == nil && EngineRelease("") == nil)
    }

    @Test func `flags certificates that expire while a node is down`() {
        var (builder, nodes, _) = swarm()
        builder.change(nodes[4]) { $0.status.state = .down }
        builder.pass(Self.day * 10)
        #expect(found(.certificates, in: builder) == [])
        builder.pass(Self.day * 10)
        #expect(
            found(.certificates, in: builder) == ["node5: down for 20d, certificate lifetime 90d"]
        )
        builder.pass(Self.day * 80)
        #expect(found(.certificates, in: builder) == ["node5: down for 100d, certificate expired"])
    }

    @Test func `flags nodes that have been drained for days`() {
        var (builder, nodes, _) = swarm()
        builder.change(nodes[4]) { $0.spec.availability = .drain }
        #expect(found(.forgottenNodes, in: builder) == [])
        builder.pass(Self.day * 3)
        #expect(found(.forgottenNodes, in: builder) == ["node5: availability drain for 3d"])
        // A more specific finding suppresses the general finding for the same node.
        let checks = FindingList(builder.snapshot, at: builder.wall, withRisks: true)
        #expect(checks.all.map(\.checkName) == ["forgotten-nodes"])
    }

    @Test func `flags services without a memory limit on a node with fully reserved memory`() {
        var (builder, nodes, _) = swarm()
        let db = builder.service("db") { $0.task.resources.reservations.memoryBytes = 7 << 30 }
        builder.task(db, slot: 1, on: nodes[1])
        #expect(found(.unlimitedMemory, in: builder) == [])
        builder.task(db, slot: 2, on: nodes[1])
        #expect(found(.unlimitedMemory, in: builder) == ["db: on node2", "web: on node2"])
    }

    @Test func `flags networks that are out of addresses or nearly so`() {
        var (builder, nodes, _) = swarm()
        let network = builder.network("small")
        var net = builder.store.network(network)
        net?.subnets = [Subnet(subnet: "10.9.0.0/28", gateway: "10.9.0.1")]
        if let net { builder.put(net) }
        let api = builder.service("api", replicas: 11) {
            $0.task.networks = [NetworkAttachmentSpec(target: network)]
        }
        // The node takes the twelfth address.
        for slot in 1...11 {
            let id = builder.task(api, slot: slot, on: nodes[0])
            builder.change(id) {
                $0.networks = [
                    NetworkAttachment(network: network, addresses: ["10.9.0.\(slot + 1)/28"])
                ]
            }
        }
        #expect(found(.crowdedNetworks, in: builder) == ["small: 12 of 13 addresses are in use"])
        #expect(found(.fullNetworks, in: builder) == [])
        builder.change(api) {
            $0.endpoint = Endpoint(
                virtualIPs: [.init(network: network, address: "10.9.0.14/28")]
            )
        }
        #expect(found(.crowdedNetworks, in: builder) == [])
        #expect(found(.fullNetworks, in: builder) == ["small: 13 of 13 addresses are in use"])
    }

    @Test func `flags a restart window that is no longer than the delay`() {
        var (builder, _, web) = swarm()
        func set(_ window: Duration?, attempts: UInt64 = 3) {
            builder.change(web) {
                $0.spec.task.restart = RestartPolicy(
                    delay: .seconds(5),
                    maxAttempts: attempts,
                    window: window
                )
            }
        }
        set(.seconds(5))
        #expect(found(.restartWindow, in: builder) == ["web: window 5.0s, delay 5.0s"])
        set(.seconds(120))
        #expect(found(.restartWindow, in: builder) == [])
        set(nil)
        #expect(found(.restartWindow, in: builder) == [])
        set(.seconds(5), attempts: 0)
        #expect(found(.restartWindow, in: builder) == [])
    }

    @Test func `flags start-first updates with no capacity for an extra task`() {
        var (builder, nodes, web) = swarm()
        for (slot, node) in [(3, 0), (4, 3), (5, 4)] {
            builder.task(web, slot: slot, on: nodes[node])
        }
        builder.change(web) {
            $0.spec.update = UpdateConfig(order: .startFirst)
            $0.spec.task.placement.maxReplicas = 1
            $0.spec.mode = .replicated(replicas: 5)
        }
        #expect(found(.startFirst, in: builder) == ["web: max 1 per node"])
        builder.node("node6")
        #expect(found(.startFirst, in: builder) == [])
        builder.change(web) {
            $0.spec.mode = .global
            let port = PortConfig(targetPort: 80, publishedPort: 80, publishMode: .host)
            $0.spec.endpoint = EndpointSpec(ports: [port])
        }
        let spec = builder.store.service(web)?.spec.endpoint
        for task in builder.store.tasks(of: web) {
            builder.change(task.id) { $0.endpoint = Endpoint(spec: spec, ports: spec?.ports ?? []) }
        }
        #expect(found(.startFirst, in: builder) == ["web: host port 80 on every node"])
        builder.change(web) { $0.spec.update?.order = .stopFirst }
        #expect(found(.startFirst, in: builder) == [])
    }

    @Test func `flags a named local volume until the service cannot leave its nodes`() {
        var (builder, nodes, _) = swarm()
        let db = builder.service("db") {
            $0.task.container.mounts = [Mount(kind: .volume, source: "pg", target: "/data")]
        }
        builder.task(db, slot: 1, on: nodes[3])
        func mount(_ mount: Mount) -> [String] {
            builder.change(db) { $0.spec.task.container.mounts = [mount] }
            return found(.unpinnedVolume, in: builder)
        }
        #expect(mount(Mount(kind: .volume, source: "", target: "/data")) == [])
        #expect(mount(Mount(kind: .bind, source: "/srv", target: "/data")) == [])
        #expect(mount(Mount(kind: .volume, source: "pg", target: "/data")) == ["db: pg on node4"])
        builder.change(db) { $0.spec.task.placement.constraints = ["node.role == worker"] }
        #expect(
            found(.unpinnedVolume, in: builder) == [
                "db: pg on node4"
            ]
        )
        builder.change(db) { $0.spec.task.placement.constraints = ["node.hostname == node4"] }
        #expect(found(.unpinnedVolume, in: builder) == [])
    }

    @Test func `warns about a completed task that a health check may have stopped`() {
        var (builder, nodes, _) = swarm()
        for name in ["api", "migrate"] {
            let service = builder.service(name, replicas: 1) {
                $0.task.restart = RestartPolicy(condition: .onFailure)
                if name == "api" {
                    $0.task.container.healthCheck = HealthConfig(test: ["CMD", "ok"])
                }
            }
            builder.task(service, slot: 1, on: nodes[0], .complete, desired: .shutdown)
        }
        let findings = FindingList(builder.snapshot, at: builder.wall, withRisks: true).all
            .filter { $0.checkName == "replicas" }
        #expect(findings.map(\.severity) == [.warning])
        #expect(findings.first?.reason.contains("health check") == true)
    }

    @Test func `flags images that use the latest tag without a digest`() {
        var (builder, _, web) = swarm()
        let digest = "@sha256:" + String(repeating: "a", count: 64)
        for (image, isFound) in [
            ("nginx", true), ("nginx:latest", true), ("nginx:1.27", false),
            ("nginx:latest" + digest, false), ("registry:5000/web", true),
        ] {
            builder.change(web) { $0.spec.task.container.image = image }
            #expect(found(.movingTag, in: builder).isEmpty != isFound, "\(image)")
        }
    }

    @Test func `flags tasks on removed nodes`() {
        var (builder, nodes, _) = swarm()
        #expect(found(.ghostTasks, in: builder) == [])
        builder.removeNode(nodes[1])
        #expect(found(.ghostTasks, in: builder) == ["web: 1 task"])
    }

    @Test func `flags pending tasks that only a forced update reschedules`() {
        var (builder, _, web) = swarm()
        builder.task(web, slot: 3, on: nil, .pending, error: "no suitable node")
        #expect(found(.passedOver, in: builder) == [])
        builder.update(web) { $0.mode = .replicated(replicas: 3) }
        #expect(found(.passedOver, in: builder) == ["web: 1 task"])
    }

    @Test func `sorts the most severe finding first and names it in the summary`() {
        var (builder, nodes, web) = swarm(managers: 4)
        builder.change(web) { $0.spec.task.container.image = "nginx" }
        builder.change(nodes[5]) { $0.status.state = .down }
        let checks = FindingList(builder.snapshot, at: builder.wall, withRisks: true)
        #expect(checks.all.map(\.checkName) == ["node", "even-managers", "moving-tag"])
        #expect(checks.response.english == "1 error, 1 warning; most severe: node6: down")
        #expect(checks.all.allSatisfy { !$0.message.isEmpty })
    }
}
