import Basics
import ClusterSession
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

@testable import Operations
@testable import Reports

/// A way to produce one kind of finding in a simulated cluster.
struct FindingCase: CustomTestStringConvertible, Sendable {
    typealias Change = @Sendable (inout LiveCluster) throws -> Void

    let kind: String
    var variant = ""
    var managers = 1
    let cause: Change
    /// What the user does if the console cannot carry out the fix in a dialog.
    var repair: Change?
    /// The result of asking the nodes about their networks, which no simulated fix changes.
    var network: (@Sendable (LiveCluster) throws -> NetworkReport)?

    var testDescription: String { variant.isEmpty ? kind : "\(kind), \(variant)" }

    static let all = swarm + nodes + everyday + services + operations + networks + reach + risks

    func cluster() throws -> LiveCluster {
        var live = try LiveCluster(managers: managers, workers: 3)
        try cause(&live)
        live.run(.seconds(45))
        return live
    }

    func networkFindings(in live: LiveCluster) throws -> [Finding] {
        try network.map { NetworkText(try $0(live), store: live.store).findings } ?? []
    }

    private static let swarm = [
        Self(kind: "contact") { live in
            live.distortion = {
                $0.lostContact = LostContact(since: ClusterBuilder.epoch, reason: "refused")
            }
        } repair: {
            $0.distortion = nil
        },
        Self(kind: "quorum", managers: 2) {
            try $0.lose("node2")
        } repair: {
            try $0.restore("node2")
        },
        Self(kind: "managers", managers: 2) { _ in },
        Self(kind: "managers", variant: "one is down", managers: 3) { try $0.lose("node3") },
        Self(kind: "caution") { live in
            live.distortion = { $0.storageFailure = "the disk is full" }
        } repair: {
            $0.distortion = nil
        },
    ]

    private static let nodes = [
        Self(kind: "node") { try $0.lose("node2") },
        Self(kind: "node", variant: "rejoined") { live in
            try live.label("node2", "db", "true")
            try live.perform(.leaveSwarm(try live.node("node2").id, force: true))
            live.run(.seconds(5))
            try live.perform(.addNode(NewNode(hostname: "node2", role: .worker)))
        },
        Self(kind: "heartbeat") { live in
            for _ in 1...3 {
                try live.lose("node2")
                try live.restore("node2")
            }
        } repair: {
            $0.skip(.seconds(1_800))
        },
        Self(kind: "clock") { live in
            try live.skew("node2", by: .seconds(330))
            try live.create("agent", replicas: nil)
        } repair: { live in
            try live.skew("node2", by: .zero)
            try live.create("other", replicas: nil)
        },
        Self(kind: "availability") {
            try $0.set(.drain, of: "node2")
        } repair: {
            try $0.set(.active, of: "node2")
        },
        Self(kind: "encrypted-networks") { live in
            var network = NetworkSpec(name: "safe")
            network.driver.name = "overlay"
            network.driver.options["encrypted"] = ""
            try live.perform(.createNetwork(network))
            live.distortion = { snapshot in
                var nodes = snapshot.store.nodes
                for index in nodes.indices {
                    let isOdd = nodes[index].displayName == "node2"
                    nodes[index].description.engineVersion = isOdd ? "29.1.3" : "28.5.2"
                }
                snapshot.store.mirror(nodes: nodes)
            }
        } repair: {
            $0.distortion = nil
        },
    ]

    private static let services = [
        Self(kind: "replicas", variant: "its node is drained") { live in
            try live.createPair { $0.task.placement.constraints = ["node.hostname==node2"] }
            try live.set(.drain, of: "node2")
        },
        Self(kind: "replicas", variant: "misspelled constraint") { live in
            try live.createPair { $0.task.placement.constraints = ["node.role==master"] }
        },
        Self(kind: "replicas", variant: "a database's node is down") { live in
            try live.label("node2", "db", "true")
            try live.createDatabase { $0.task.placement.constraints = ["node.labels.db==true"] }
            try live.lose("node2")
        } repair: {
            try $0.restore("node2")
        },
        Self(kind: "rollout") { live in
            try live.createPair()
            try live.update("web") { $0.task.container.image = "plain:crash" }
        },
        Self(kind: "port") { try $0.createPair { $0.publish(7_946) } },
        Self(kind: "socket", managers: 1) { live in
            try live.createPair { spec in
                spec.task.container.environment = ["TRAEFIK_PROVIDERS_SWARM=true"]
                spec.task.container.mounts = [
                    Mount(kind: .bind, source: "/var/run/docker.sock", target: "/s")
                ]
            }
        },
        Self(kind: "volume") { live in
            try live.createDatabase { $0.task.placement.constraints = ["node.role==worker"] }
            let task = try #require(live.store.allTasks.first)
            let home = try #require(task.nodeID.flatMap { live.store.node($0) }).displayName
            try live.lose(home)
            try live.restore(home)
        },
        Self(kind: "ghost-tasks") { live in
            try live.createPair { $0.task.placement.constraints = ["node.hostname==node2"] }
            live.distortion = { snapshot in
                snapshot.store.mirror(nodes: snapshot.store.nodes { $0.displayName != "node2" })
            }
        } repair: {
            $0.distortion = nil
        },
        Self(kind: "tasks-passed-over") { live in
            try live.createPair { $0.task.placement.constraints = ["node.labels.a==1"] }
            try live.update("web") { $0.mode = .replicated(replicas: 3) }
            live.run(.seconds(5))
            try live.label("node2", "a", "1")
        },
    ]

    private static let operations = [
        Self(kind: "drain") { live in
            try live.perform(try live.node("node2").pausing(for: .drain, nil))
        } repair: { live in
            live.command("activate node2")
            live.type("<enter>")
        },
        Self(kind: "rebalance") { live in
            try live.createPair()
            let marker = ServiceMarker(.rebalance, node: try live.node("node2").id)
            try live.perform(try live.node("node2").pausing(for: .rebalance, nil))
            try live.update("web") { $0 = marker.applied(to: $0) { _ in } }
        },
        Self(kind: "marker", variant: "invalid label") { live in
            try live.createPair { $0.labels["skep.canary"] = "edited" }
        },
        Self(kind: "marker", variant: "killed backup") { live in
            try live.createDatabase()
            var marker = ServiceMarker(.volume, node: live.store.allTasks.first?.nodeID)
            marker.stoppedReplicas = 1
            marker.transfer = VolumeTransfer(of: "data", .backup)
            try live.update("db") { spec in
                spec = marker.applied(to: spec) { _ in }
                spec.mode = .replicated(replicas: 0)
            }
            live.run(.seconds(60))
        } repair: { live in
            try live.update("db") { spec in
                spec = spec.withoutMarker
                spec.mode = .replicated(replicas: 1)
            }
        },
        Self(kind: "maintenance") { live in
            var plan = MaintenancePlan(
                nodes: [try live.node("node2")],
                command: [],
                drainOptions: .init(parallelism: 1, accepted: []),
                alreadyDegraded: [],
                cluster: "c",
                at: ClusterBuilder.epoch
            )
            plan.record(.running)
            try live.perform(MaintenanceRecord.write(plan, owner: "", in: live.store))
        } repair: { live in
            let record = try #require(live.store.config(named: MaintenanceRecord.configName))
            try live.perform(.removeConfig(record.id))
        },
        Self(kind: "deployment") { live in
            try live.createPair { $0.labels[StackLabel.namespace] = "shop" }
            var progress = DeploymentRecord.Progress(author: "ops", startedAt: ClusterBuilder.epoch)
            progress.wave = 1
            progress.waves = 2
            try live.perform(
                DeploymentRecord.write(
                    progress.text,
                    plan: nil,
                    owner: "",
                    of: "shop",
                    in: live.store
                )
            )
        } repair: { live in
            try live.perform(try #require(DeploymentRecord(of: "shop", in: live.store)).removal)
        },
    ]

    private static let networks = [
        Self(kind: "full-networks") {
            try $0.fillNetwork(replicas: 11)
        } repair: {
            try $0.update("web") { $0.task.networks = [] }
        },
        Self(kind: "crowded-networks") {
            try $0.fillNetwork(replicas: 10)
        } repair: {
            try $0.update("web") { $0.task.networks = [] }
        },
        asking("network") { report, network, nodes, _ in
            report.add([
                DiscoveryGap(network: network.id, observer: nodes[0], host: nodes[1], kind: .noPeer)
            ])
        },
        asking("subnet") { report, network, nodes, store in
            let subnet = try #require(InternetSubnet("10.9.0.0/16"))
            let local = [(node: nodes[0], name: "lan", subnet: subnet)]
            report.findOverlaps(of: [network], NetworkMembership(store), local: local)
        },
        asking("network-vip") { report, network, nodes, store in
            let targets = store.allTasks.map { BalancerTest.Target(task: $0, address: "10.9.0.2") }
            report.add(
                BalancerTest(network: network, node: nodes[0], targets: targets),
                dead: targets
            )
        },
        asking("network-ingress") { report, _, nodes, store in
            let ingress = try #require(store.ingressNetwork)
            let targets = store.allTasks.map { BalancerTest.Target(task: $0, address: "80") }
            report.add(
                BalancerTest(network: ingress, node: nodes[0], targets: targets),
                dead: targets
            )
        },
        asking("network-port") { report, _, _, store in
            let task = try #require(store.allTasks.first { _ in true })
            report.add(PortTest(task: task, port: 80), closedBy: .onlyLocalhost)
        },
        asking("network-unchecked") { report, _, nodes, _ in report.unchecked[nodes[1]] = "refused"
        },
        asking("network-unprobed") { report, _, nodes, _ in report.unprobed[nodes[1]] = "no image"
        },
    ]

    private static func asking(
        _ kind: String,
        _ fill: @escaping @Sendable (inout NetworkReport, Network, [NodeID], Store) throws -> Void
    ) -> Self {
        var row = Self(kind: kind) {
            try $0.fillNetwork(replicas: 1)
        } repair: { _ in
        }
        row.network = { live in
            let nodes = try ["node1", "node2"].map { try live.node($0).id }
            var report = NetworkReport(nodes: nodes)
            try fill(&report, try #require(live.store.network(named: "small")), nodes, live.store)
            return report
        }
        return row
    }

    private static let reach = [
        Self(kind: "stopped") { live in
            try live.createShop()
            try live.update("db") { $0.mode = .replicated(replicas: 0) }
        },
        Self(kind: "broken-route") { try $0.createRoute(over: ["back"]) },
        Self(kind: "uncertain-route") { try $0.createRoute(over: ["front", "back"]) },
        Self(kind: "no-shared-network") { live in
            try live.createRoute(over: ["front"])
            try live.create("api") { $0.task.container.environment = ["WEB_HOST=web"] }
        },
        Self(kind: "ambiguous-name") {
            try $0.createTwoStacks()
        } repair: { live in
            try live.update("api") { $0.task.container.environment = ["DB_HOST=prod_db"] }
        },
        Self(kind: "shared-name") {
            try $0.createTwoStacks()
        } repair: { live in
            try live.update("test_db") { $0.task.networks = [] }
        },
    ]

    private static let risks = [
        Self(kind: "even-managers", managers: 4) { _ in },
        Self(kind: "managers-in-one-zone", managers: 3) { live in
            for number in 1...6 { try live.label("node\(number)", "zone", "\(number / 5)") }
        },
        Self(kind: "certificates") { live in
            var spec = live.store.cluster.spec
            spec.certificateExpiry = Moment.zero + .seconds(3_600)
            try live.perform(.updateCluster(version: live.store.cluster.meta.version, spec: spec))
            try live.lose("node2")
            live.skip(.seconds(900))
        },
        Self(kind: "forgotten-nodes") { live in
            try live.set(.drain, of: "node2")
            live.skip(.seconds(90_000))
        },
        Self(kind: "unlimited-memory") { live in
            let memory = try live.node("node2").description.resources.memoryBytes
            try live.createPair { $0.task.resources.reservations.memoryBytes = memory }
        } repair: {
            try $0.update("web") { $0.task.resources.limits.memoryBytes = 64 << 30 }
        },
        Self(kind: "restart-window") { live in
            try live.createPair {
                $0.task.restart = RestartPolicy(
                    delay: .seconds(5),
                    maxAttempts: 3,
                    window: .seconds(1)
                )
            }
        },
        Self(kind: "start-first-without-room") { live in
            try live.createPair { spec in
                spec.mode = .replicated(replicas: 4)
                spec.task.placement.maxReplicas = 1
                spec.update = UpdateConfig(order: .startFirst)
            }
        },
        Self(kind: "unpinned-volume") { try $0.createDatabase() },
        Self(kind: "leftover-constraint") { live in
            try live.createDatabase { $0.task.container.mounts[0].source = "data{{.Task.Slot}}" }
            try live.update("db") { $0.task.placement.constraints = ["node.hostname != gone"] }
        },
        Self(kind: "pin-not-in-file") { live in
            try live.createDatabase { $0.labels[StackLabel.namespace] = "shop" }
            try live.pinDatabase()
        },
        Self(kind: "rejoined-home") { live in
            try live.createDatabase { $0.task.placement.constraints = ["node.role == worker"] }
            let home = try live.pinDatabase()
            try live.perform(.leaveSwarm(home.id, force: true))
            live.run(.seconds(30))
            try live.perform(.removeNode(home.id, force: true))
            try live.perform(.addNode(NewNode(hostname: home.displayName, role: .worker)))
        } repair: { live in
            let home = try live.service("db").spec.pin?.nodeNames
            try live.update("db") { $0.labels[DataMount.label] = home }
        },
        Self(kind: "proxy-volume") { live in
            try live.create("proxy", image: "haproxy:3") {
                $0.task.container.mounts = [Mount(source: "keys", target: "/keys")]
            }
        },
        Self(kind: "split-volume") { live in
            for (name, node) in [("app", "node2"), ("web", "node3")] {
                try live.create(name) { spec in
                    spec.task.container.mounts = [Mount(source: "files", target: "/files")]
                    spec.task.placement.constraints = ["node.hostname == \(node)"]
                }
            }
        } repair: {
            try $0.update("web") { $0.task.placement.constraints = ["node.hostname == node2"] }
        },
        Self(kind: "anonymous-volume") { live in
            try live.create("db", image: "postgres:16")
        } repair: { live in
            try live.update("db") {
                $0.task.container.mounts = [
                    Mount(source: "rows", target: "/var/lib/postgresql/data")
                ]
            }
        },
        Self(kind: "start-first-with-volume") { live in
            try live.createDatabase { $0.update = UpdateConfig(order: .startFirst) }
        },
        Self(kind: "moving-tag") {
            try $0.createPair { $0.task.container.image = "plain" }
        } repair: {
            try $0.update("web") { $0.task.container.image = "plain:1.0" }
        },
        Self(kind: "single-replica-stop-first") { try $0.create("web") },
        Self(kind: "port-without-health-check") {
            try $0.createPair { $0.publish(80) }
        } repair: {
            try $0.update("web") {
                $0.task.container.healthCheck = HealthConfig(test: ["CMD", "true"])
            }
        },
        Self(kind: "traefik-bypasses-vip") { live in
            try live.createPair { spec in
                spec.labels["traefik.http.services.web.loadbalancer.server.port"] = "80"
                spec.endpoint = EndpointSpec(mode: .vip)
            }
        } repair: { live in
            try live.update("web") { $0.labels["traefik.swarm.lbswarm"] = "true" }
        },
    ]
}

extension ServiceSpec {
    fileprivate mutating func publish(_ port: UInt32) {
        endpoint = EndpointSpec(ports: [PortConfig(targetPort: 80, publishedPort: port)])
    }
}

extension LiveCluster {
    fileprivate mutating func createPair(_ change: (inout ServiceSpec) -> Void = { _ in }) throws {
        try create("web", replicas: 2, change)
        run(.seconds(70))
    }

    fileprivate mutating func createDatabase(_ change: (inout ServiceSpec) -> Void = { _ in })
        throws
    {
        try create("db") { spec in
            spec.task.container.mounts = [Mount(source: "data", target: "/data")]
            change(&spec)
        }
        run(.seconds(120))
    }

    @discardableResult
    fileprivate mutating func pinDatabase() throws -> Node {
        let pin = try #require(try service("db").missingPin(in: world.store, now: world.now))
        try update("db") { $0 = $0.pinned(by: pin) }
        return try #require(pin.nodes(in: world.store).first)
    }

    /// Uses a network of 13 addresses, of which the node and the virtual IP take two.
    fileprivate mutating func fillNetwork(replicas: UInt64) throws {
        var spec = NetworkSpec(name: "small")
        spec.driver.name = "overlay"
        spec.subnets = [Subnet(subnet: "10.9.0.0/28", gateway: "")]
        try perform(.createNetwork(spec))
        let network = try #require(store.network(named: "small")).id
        try create("web", replicas: replicas) { spec in
            spec.task.networks = [NetworkAttachmentSpec(target: network)]
            spec.task.placement.constraints = ["node.role==manager"]
        }
    }

    private mutating func attachment(to name: String) throws -> NetworkAttachmentSpec {
        if store.network(named: name) == nil {
            var spec = NetworkSpec(name: name)
            spec.driver.name = "overlay"
            try perform(.createNetwork(spec))
        }
        return NetworkAttachmentSpec(target: try #require(store.network(named: name)).id)
    }

    /// Creates a Traefik on the network `front`, and a service with a route.
    fileprivate mutating func createRoute(over networks: [String]) throws {
        let front = try attachment(to: "front")
        let own = try networks.map { try attachment(to: $0) }
        try create("proxy", replicas: 2, image: "traefik:v3.6") { spec in
            spec.task.networks = [front]
            spec.task.container.environment = [
                "TRAEFIK_PROVIDERS_SWARM_ENDPOINT=tcp://10.0.0.9:2375"
            ]
        }
        try createPair { spec in
            spec.task.networks = own
            spec.labels["traefik.http.routers.web.rule"] = "Host(`web`)"
            spec.labels["traefik.http.services.web.loadbalancer.server.port"] = "80"
        }
    }

    fileprivate mutating func createTwoStacks() throws {
        let common = try attachment(to: "common")
        for stack in ["prod", "test"] {
            try create(stack + "_db", replicas: 2) { spec in
                spec.labels[StackLabel.namespace] = stack
                spec.task.networks = [common]
                spec.task.networks[0].aliases = ["db"]
            }
        }
        try create("api", replicas: 2) { spec in
            spec.task.networks = [common]
            spec.task.container.environment = ["DB_HOST=db"]
        }
    }

    fileprivate mutating func label(_ name: String, _ key: String, _ value: String) throws {
        try perform(try node(name).updating { $0.labels[key] = value })
    }

    fileprivate mutating func restore(_ name: String) throws {
        try perform(.fault(.powerOn(try node(name).id)))
        run(.seconds(20))
    }

    fileprivate mutating func skew(_ name: String, by offset: Duration) throws {
        try perform(.fault(.skewClock(try node(name).id, permille: 0, offset: offset)))
    }
}
