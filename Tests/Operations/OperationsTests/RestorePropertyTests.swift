import Basics
import ClusterSession
import Operations
import SwarmModel
import SwarmStore
import Testing

/// Backs up generated swarms, and restores them onto swarms that already have other objects.
struct RestorePropertyTests {
    @Test(arguments: 1...12 as ClosedRange<UInt64>)
    func `a restore preserves every field and reference, or reports the object`(seed: UInt64) throws
    {
        var generator = SwarmGenerator(seed: seed)
        let source = try generator.source()
        var target = try generator.target()
        let saved = try SwarmBackup(source.store, now: source.now, time: WallTime(nanoseconds: 0))
        let backup = try SwarmBackup(json: Array(try OrderedJSON.compact(saved).utf8))
        var options = RestorePlan.Options()
        options.inventories = try source.inventories(rejoining: target)
        let plan = try RestorePlan(backup, options, in: target.store, now: target.now)
        var restore = SwarmRestore(backup, options)
        try target.follow(&restore)
        target.run(.seconds(30))
        #expect(restore.failure == nil)

        let expected = try Self.objects(of: source)
        let actual = try Self.objects(of: target)
        for (name, text) in expected where actual[name] != text {
            // The note about where a service starts does not excuse a difference.
            let isReported = plan.items.contains {
                "\($0.kind) \($0.name)" == name && !$0.note.isEmpty
                    && !$0.note.hasPrefix("starts on")
            }
            #expect(isReported, "\(name) was \(text), and is now \(actual[name] ?? "missing")")
        }
        let subnets = target.store.networks.flatMap(\.subnets).map(\.subnet)
        #expect(subnets == subnets.uniqued())
        for service in source.store.services {
            func nodes(in cluster: TestCluster) -> [String] {
                cluster.running(service.name).compactMap {
                    $0.nodeID.flatMap(cluster.store.node)?.displayName
                }.sorted()
            }
            #expect(nodes(in: target).count == nodes(in: source).count, "\(service.name)")
            if service.spec.task.container.mounts.contains(where: {
                $0.isNamedVolume && !$0.readOnly
            }) {
                #expect(nodes(in: target) == nodes(in: source))
            }
        }
    }

    /// Returns each object as JSON, with names in place of all IDs.
    private static func objects(of cluster: TestCluster) throws -> [String: String] {
        let store = cluster.store
        var names =
            store.networks.map { ("\($0.id)", $0.name) }
            + store.nodes.map { ("\($0.id)", $0.displayName) }
        names +=
            store.secrets.map { ("\($0.id)", $0.name) }
            + store.configs.map { ("\($0.id)", $0.name) }
        var objects: [String: String] = [:]
        func add(_ name: String, _ spec: some Encodable) throws {
            objects[name] = names.reduce(try OrderedJSON.compact(spec)) {
                $0.replacing($1.0, with: $1.1)
            }
        }
        for service in store.services { try add("service \(service.name)", service.userSpec) }
        for config in store.configs { try add("config \(config.name)", config.spec) }
        for node in store.nodes {
            var spec = node.spec
            spec.labels = spec.labels.withoutInternalLabels
            try add("node \(node.displayName)", spec)
        }
        for network in store.networks {
            var spec = network.spec
            spec.driver.options = spec.driver.options.filter { !$0.key.contains("vxlanid") }
            try add("network \(network.name)", spec)
        }
        return objects
    }

    @Test func `a service whose node is gone is restored only if the data risk is accepted`() throws
    {
        var source = try TestCluster(workers: 4)
        for name in ["node1", "node2", "node3", "node4"] { try source.set(.pause, of: name) }
        try source.create("db", replicas: 1) {
            $0.task.container.mounts = [Mount(source: "data", target: "/d")]
        }
        let backup = try SwarmBackup(source.store, now: source.now, time: WallTime(nanoseconds: 0))
        var target = try TestCluster(workers: 2)
        var refused = SwarmRestore(backup, .init())
        try target.follow(&refused)
        #expect(
            refused.failure?.contains("--accept data:db") == true && target.store.services.isEmpty
        )
        var options = RestorePlan.Options()
        options.accepted = [RiskAcceptance(.data, name: "db")]
        var accepted = SwarmRestore(backup, options)
        try target.follow(&accepted)
        #expect(accepted.failure == nil && target.store.services.count == 1)
    }

    @Test func `a backup during a canary restores the last approved release`() throws {
        var source = try TestCluster()
        try source.create()
        let service = try source.service()
        var spec = service.spec
        spec.task.container.image = "plain:2.0"
        let canary = spec.startingCanary(
            try CanaryPlan(steps: "1"),
            with: ["web"],
            replacing: service,
            in: source.store
        )
        try source.skep(service.updating(to: canary))
        source.run(.seconds(30))
        var restore = SwarmRestore(
            try SwarmBackup(source.store, now: source.now, time: WallTime(nanoseconds: 0)),
            .init()
        )
        var target = try TestCluster(seed: 6)
        try target.follow(&restore)
        #expect(try target.service().spec == service.spec)
    }
}

/// Generates a swarm, and a second one with the same hostnames and conflicting objects.
private struct SwarmGenerator {
    private let seed: UInt64
    private var random: SeededGenerator

    init(seed: UInt64) {
        self.seed = seed
        random = SeededGenerator(seed: seed)
    }

    private mutating func flip() -> Bool { Bool.random(using: &random) }

    private mutating func network(_ name: String) -> NetworkSpec {
        var spec = NetworkSpec(name: name, attachable: flip(), isInternal: flip())
        if flip() { spec.labels = ["tier": name] }
        if flip() { spec.driver.options = ["encrypted": ""] }
        return spec
    }

    mutating func source() throws -> TestCluster {
        var cluster = try TestCluster(seed: seed)
        if flip(), let ingress = cluster.store.ingressNetwork {
            try cluster.docker(.removeNetwork(ingress.id))
            var spec = NetworkSpec(
                name: "ingress",
                ingress: true,
                subnets: [Subnet(subnet: "172.30.0.0/16")]
            )
            spec.driver.options = ["com.docker.network.driver.mtu": "1300"]
            try cluster.docker(.createNetwork(spec))
        }
        // The Engine API reports the subnets that Swarm chose as if the user had chosen them.
        let fixed = Int.random(in: 0...4, using: &random)
        for index in 1...4 {
            var spec = network("net\(index)")
            if index <= fixed { spec.subnets = [Subnet(subnet: "10.0.\(index).0/24")] }
            try cluster.docker(.createNetwork(spec))
        }
        try cluster.docker(.createSecret(SecretSpec(name: "key", data: .sealed([1], size: 1))))
        try cluster.docker(
            .createConfig(ConfigSpec(name: "settings", labels: ["a": "b"], data: [2]))
        )
        try cluster.docker(try cluster.node("node3").updating { $0.labels = ["disk": "ssd"] })
        if flip() { try cluster.set(.drain, of: "node1") }
        for index in 1...4 {
            let spec = try service(index, in: cluster)
            try cluster.docker(.createService(spec))
        }
        cluster.run(.seconds(30))
        return cluster
    }

    private mutating func service(_ index: Int, in cluster: TestCluster) throws -> ServiceSpec {
        let store = cluster.store
        let file: JSONValue = ["Name": "key", "UID": "0", "GID": "0", "Mode": 292]
        let secret: JSONValue = [
            "SecretID": .string("\(store.secrets[0].id)"), "SecretName": "key", "File": file,
        ]
        let config: JSONValue = [
            "ConfigID": .string("\(store.configs[0].id)"), "ConfigName": "settings",
            "File": ["Name": "/s", "UID": "0", "GID": "0", "Mode": 292],
        ]
        let networks = store.networks.filter { !$0.spec.ingress && flip() }
        let json: JSONValue = [
            "Networks": .array(
                networks.map { ["Target": .string("\($0.id)"), "Aliases": ["alias"]] }
            ),
            "ContainerSpec": [
                "Image": "plain:1.0", "Env": ["A=1"], "Secrets": flip() ? [secret] : [],
                "Configs": flip() ? [config] : [],
            ],
        ]
        var spec = ServiceSpec(name: "s\(index)", task: try json.decoded(TaskSpec.self))
        spec.mode = .replicated(replicas: flip() ? 1 : 2)
        if flip() {
            spec.task.container.mounts = [
                Mount(source: "v\(index)", target: "/data", readOnly: flip())
            ]
        }
        if flip() {
            spec.update = UpdateConfig(parallelism: 2, failureAction: .rollback, order: .startFirst)
        }
        if flip() {
            spec.endpoint = EndpointSpec(ports: [
                PortConfig(targetPort: 80, publishedPort: UInt32(8_000 + index))
            ])
        }
        let constraints = [
            [], [], ["node.labels.disk == ssd"], ["node.id != \(try cluster.node("node2").id)"],
        ]
        spec.task.placement.constraints = constraints.randomElement(using: &random) ?? []
        return spec
    }

    mutating func target() throws -> TestCluster {
        var cluster = try TestCluster(seed: seed + 100)
        try cluster.docker(.createSecret(SecretSpec(name: "key", data: .sealed([1], size: 1))))
        for name in ["existing", "net3"] where flip() {
            try cluster.docker(.createNetwork(network(name)))
        }
        if flip() { try cluster.docker(.createConfig(ConfigSpec(name: "settings", data: [2]))) }
        cluster.run(.seconds(5))
        return cluster
    }
}
