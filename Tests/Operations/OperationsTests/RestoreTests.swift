import Basics
import Operations
import SwarmModel
import SwarmStore
import Testing

struct RestoreTests {
    private let backup: SwarmBackup
    private var target: TestCluster

    /// Backs up a swarm whose `web` has two releases and refers to a network, a secret, a config
    /// and a node by ID.
    init() throws {
        var source = try TestCluster()
        try source.docker(.createNetwork(NetworkSpec(name: "net")))
        try source.docker(.createSecret(SecretSpec(name: "key", data: .sealed([1], size: 1))))
        try source.docker(.createConfig(ConfigSpec(name: "settings", data: [2])))
        var (node, cluster) = (try source.node("node3"), source.store.cluster)
        (node.spec.labels, cluster.spec.taskHistoryRetentionLimit) = (["disk": "ssd"], 9)
        try source.docker(.updateNode(node.id, version: node.meta.version, spec: node.spec))
        try source.docker(.updateCluster(version: cluster.meta.version, spec: cluster.spec))
        let store = source.store
        let references: JSONValue = [
            "Networks": [["Target": .string("\(try #require(store.network(named: "net")).id)")]],
            "Placement": [
                "Constraints": [.string("node.id == \(node.id)"), "node.labels.disk == ssd"]
            ],
            "ContainerSpec": [
                "Image": "plain:1.0",
                "Secrets": [
                    [
                        "SecretID": .string("\(store.secrets[0].id)"), "SecretName": "key",
                        "File": ["Name": "key", "UID": "0", "GID": "0", "Mode": 292],
                    ]
                ],
                "Configs": [
                    [
                        "ConfigID": .string("\(store.configs[0].id)"), "ConfigName": "settings",
                        "File": ["Name": "/s", "UID": "0", "GID": "0", "Mode": 292],
                    ]
                ],
            ],
        ]
        let task = try references.decoded(TaskSpec.self)
        try source.create(replicas: 2) { $0.task = task }
        try source.create("job") { $0.mode = .replicatedJob(maxConcurrent: 1, totalCompletions: 1) }
        try source.skep(try source.update { $0.task.container.image = "plain:2.0" })
        source.run(.seconds(60))
        let saved = try SwarmBackup(source.store, now: source.now, time: WallTime(nanoseconds: 0))
        backup = try SwarmBackup(json: Array(try OrderedJSON.compact(saved).utf8))
        target = try TestCluster(seed: 6)
    }

    private var plan: RestorePlan {
        get throws { try RestorePlan(backup, .init(), in: target.store, now: target.now) }
    }

    @discardableResult
    private mutating func restore() throws -> SwarmRestore {
        var restore = SwarmRestore(backup, .init())
        try target.follow(&restore)
        target.run(.seconds(30))
        return restore
    }

    @Test func `a restore asks only for the volumes that no existing service uses`() throws {
        var cluster = try TestCluster()
        for (name, volume) in [("lost", "a"), ("live", "b"), ("reader", "b")] {
            try cluster.create(name, replicas: 1) {
                $0.task.container.mounts = [Mount(source: volume, target: "/data")]
            }
        }
        let saved = try SwarmBackup(cluster.store, now: cluster.now, time: WallTime(nanoseconds: 0))
        for name in ["lost", "reader"] {
            try cluster.docker(.removeService(cluster.service(name).id))
        }
        let plan = try RestorePlan(saved, .init(), in: cluster.store, now: cluster.now)
        #expect(plan.neededVolumes == ["a"])
    }

    @Test
    mutating func `a service whose volume was being restored stays stopped, and the others start`()
        throws
    {
        var source = try TestCluster()
        try source.create(replicas: 2)
        try source.create("db", replicas: 1) {
            $0.task.container.mounts = [Mount(source: "data", target: "/data")]
        }
        let record = VolumeRecord.restoring(
            "data",
            on: try source.node("node1"),
            isComplete: false,
            isOnlyCopy: true,
            in: source.store
        )
        try source.docker(try #require(record))
        let saved = try SwarmBackup(source.store, now: source.now, time: WallTime(nanoseconds: 0))
        let plan = try RestorePlan(saved, .init(), in: target.store, now: target.now)
        #expect(plan.items.contains { $0.name == "db" && $0.note.contains("volume restore data") })

        var restore = SwarmRestore(saved, .init())
        try target.follow(&restore)

        #expect(restore.failure == nil)
        #expect(try target.service("web").spec.mode.replicas == 2)
        #expect(try target.service("db").spec.mode.replicas == 0)
        #expect(try target.service("db").stoppedCount == 1)
    }

    @Test(arguments: [(false, false, 1), (true, false, 0), (true, true, 1)])
    func `a service with data starts on a new node only if skep has seen its volume there`(
        isNewSwarm: Bool,
        hasAccess: Bool,
        replicas: UInt64
    ) throws {
        var source = try TestCluster()
        try source.create("db", replicas: 1) {
            $0.task.container.mounts = [Mount(source: "data", target: "/data")]
        }
        let saved = try SwarmBackup(source.store, now: source.now, time: WallTime(nanoseconds: 0))
        try source.docker(.removeService(source.service("db").id))
        var cluster = isNewSwarm ? target : source
        var options = RestorePlan.Options()
        if hasAccess { options.inventories = try source.inventories(rejoining: cluster) }
        var restore = SwarmRestore(saved, options)
        try cluster.follow(&restore)
        #expect(try cluster.service("db").spec.mode.replicas == replicas)
    }

    @Test mutating func `a missing secret is named before anything changes`() throws {
        let before = target.store.cluster.meta.version
        #expect(try restore().failure == "these do not exist: secret key")
        #expect(target.store.configs.isEmpty && target.store.cluster.meta.version == before)
    }

    @Test(arguments: 0...6)
    mutating func `a restore that crashed after any command completes when it is repeated`(
        commands: Int
    ) throws {
        try target.docker(.createSecret(SecretSpec(name: "key", data: .sealed([1], size: 1))))
        var (first, sent) = (OperationRunner(SwarmRestore(backup, .init())), 0)
        while sent < commands {
            for command in first.step(target.snapshot).map(\.command).prefix(commands - sent) {
                first.receive(target.recorded(command), now: target.now)
                sent += 1
            }
            try #require(!first.isOver)
            target.run(.seconds(1))
        }
        #expect(try restore().failure == nil)
        #expect(
            try target.images() == ["plain:2.0", "plain:2.0"]
                && target.home(of: "web").displayName == "node3"
        )
        #expect(
            target.store.cluster.spec.taskHistoryRetentionLimit == 9
                && target.store.service(named: "job") == nil
        )
        #expect(try plan.items.map(\.name) == ["job"] && !plan.hasChanges)
        try target.rollBack()
        #expect(target.images() == ["plain:1.0", "plain:1.0"])
    }

    @Test mutating func `a service that exists with another spec is kept`() throws {
        try target.create(replicas: 1)
        let spec = try target.service().spec
        #expect(try restore().failure == nil && target.service().spec == spec)
        #expect(
            try plan.items.contains {
                $0.name == "web" && $0.action == .keep && $0.note.contains("image")
            }
        )
    }

    @Test(arguments: [
        ("{\"version\": 2}", "a newer skep"), ("{\"version\": 1}", "damaged"), ("tar", "damaged"),
    ])
    func `rejects a file that it cannot read`(text: String, message: String) {
        let error = #expect(throws: SwarmBackup.Invalid.self) {
            try SwarmBackup(json: Array(text.utf8))
        }
        #expect(error?.description.contains(message) == true)
    }
}
