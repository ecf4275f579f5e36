import SwarmWorld
import Basics
import ClusterSession
import Localization
import SwarmModel
import SwarmStore
import Testing
@testable import Operations

struct VolumePinTests {
    private var cluster: TestCluster
    private var homes: [NodeID] = []

    init() throws { cluster = try TestCluster() }

    private var nodes: [NodeID] {
        cluster.running().sorted { $0.slot < $1.slot }.compactMap(\.nodeID)
    }

    /// Creates a service on nodes that the scheduler would no longer choose.
    private mutating func create(
        replicas: UInt64 = 1,
        _ change: (inout ServiceSpec) -> Void = { _ in }
    ) throws {
        try cluster.create(replicas: replicas) {
            $0.task.container.mounts = [Mount(source: "data", target: "/data")]
            change(&$0)
        }
        homes = nodes
        for (index, home) in homes.enumerated() {
            try cluster.create("load\(index)") {
                $0.task.placement.constraints = ["node.id == \(home)"]
            }
        }
    }

    private func plan(_ kind: ServiceRequest.Kind) throws -> ChangePlan {
        ServiceRequest(kind, of: try cluster.service().id).plan(in: cluster.snapshot)
    }

    private mutating func run(_ kind: ServiceRequest.Kind) throws {
        try cluster.skep(#require(plan(kind).admitted().first).command)
        try cluster.supervise()
    }

    @Test(arguments: [1, 2] as [UInt64])
    mutating func `updates and rollbacks keep each slot on its node, and leave no pin`(
        replicas: UInt64
    ) throws {
        try create(replicas: replicas)
        let original = try cluster.service().spec
        for kind in [ServiceRequest.Kind.image("plain:2.0"), .restart, .rollback(to: nil)] {
            try run(kind)
            #expect(nodes == homes)
        }
        #expect(try cluster.service().spec == original && cluster.mostInOneSlot["web"] == 1)
    }

    @Test(arguments: [1, 2] as [UInt64], ["plain:2.0", "plain:nope"])
    mutating func `a start-first service keeps all its replicas, on the nodes with its data`(
        replicas: UInt64,
        image: String
    ) throws {
        try create(replicas: replicas) { $0.update = UpdateConfig(order: .startFirst) }
        #expect(try plan(.image(image)).warnings.contains { $0.message.contains("both write") })
        for kind in [ServiceRequest.Kind.image(image), .rollback(to: nil)] {
            try run(kind)
            #expect(cluster.fewestRunning["web"] == Int(replicas))
            #expect(Set(nodes).isSubset(of: homes))
        }
    }

    @Test mutating func `a restart keeps a database next to its bind mount`() throws {
        try create {
            $0.task.container.mounts = [
                Mount(kind: .bind, source: "/srv/pg", target: "/var/lib/postgresql/data")
            ]
        }
        try run(.restart)
        #expect(nodes == homes)
    }

    @Test mutating func `start-first is refused if the node with the data has no room`() throws {
        try create { $0.task.placement.maxReplicas = 1 }
        try run(.image("plain:2.0"))
        try cluster.docker(cluster.update { $0.update = UpdateConfig(order: .startFirst) })
        #expect(try plan(.restart).refusal?.reason.english.contains("start-first") == true)
        #expect(try plan(.rollback(to: nil)).pins.first?.english.contains("stop-first") == true)
        try run(.rollback(to: nil))
        #expect(nodes == homes && cluster.images() == ["plain:1.0"])
    }

    @Test(arguments: [false, true])
    mutating func `an automatic rollback stays with the data`(isCanary: Bool) throws {
        try create {
            $0.update = .standard
            $0.update?.failureAction = .rollback
        }
        var options = RolloutOptions()
        options.steps = isCanary ? "1" : nil
        try run(.image("plain:crash", options.canaryPlan(labels: [:]), with: ["web"]))
        let service = try cluster.service()
        #expect(Set(cluster.store.tasks(of: service.id).compactMap(\.nodeID)) == Set(homes))
        #expect(cluster.images() == ["plain:1.0"] && service.spec.marker == nil)
    }

    @Test mutating func `a rollback returns to the data that a failing release has left`() throws {
        try create()
        try cluster.docker(cluster.update { $0.task.container.image = "plain:crash" })
        cluster.run(.seconds(12))
        try run(.rollback(to: nil))
        #expect(nodes == homes && cluster.images() == ["plain:1.0"])
    }

    @Test mutating func `a rollback is refused if the node with the data is no longer known`()
        throws
    {
        try create()
        try cluster.docker(cluster.update { $0.task.container.image = "plain:crash" })
        cluster.run(.seconds(300))
        #expect(try plan(.rollback(to: nil)).refusal?.override.description == "data:web")
    }

    @Test mutating func `an update is refused if the node with the data takes no task`() throws {
        try create()
        try cluster.set(.pause, of: cluster.home(of: "web").displayName)
        #expect(try plan(.restart).refusal?.override.description == "data:web")
        #expect(try plan(.scale(2)).refusal == nil)
    }

    @Test(arguments: [1, 2] as [UInt64])
    mutating func `a service that skep scaled to 0 starts on its data again`(replicas: UInt64)
        throws
    {
        try create(replicas: replicas)
        for count in [0, replicas] { try run(.scale(count)) }
        #expect(Set(nodes) == Set(homes))
        #expect(try cluster.service().spec.marker == nil)
    }

    @Test mutating func `after docker's scale to 0, only the lists of all nodes show the data`()
        throws
    {
        try create()
        try cluster.docker(cluster.update { $0.mode = .replicated(replicas: 0) })
        cluster.run(.seconds(60))
        #expect(try plan(.scale(1)).warnings.contains { $0.message.contains("no longer lists") })
        var lists = [homes[0]: NodeInventory(volumes: cluster.world.store.volumes, containers: [])]
        func located() throws -> [NodeID]? {
            try DataLocation(
                of: cluster.service(),
                inventories: lists,
                in: cluster.store,
                now: cluster.now
            ).nodes
        }
        #expect(try located() == nil)
        for node in cluster.store.nodes where node.id != homes[0] {
            lists[node.id] = NodeInventory(volumes: [], containers: [])
        }
        #expect(try located() == homes)
    }

    @Test mutating func `the pin of an update that has ended is listed, and blocks nothing`() throws
    {
        try create()
        try cluster.skep(#require(plan(.image("plain:2.0")).admitted().first).command)
        cluster.run(.seconds(60))
        #expect(Claim.all(in: cluster.store, now: cluster.now).map(\.name) == ["pin/web"])
        let other = try #require(cluster.store.nodes.first { $0.id != homes[0] })
        _ = try VolumeMovePlan(volume: "data", to: other, in: cluster.store)
        _ = try StopInPlace.mark(cluster.service(), on: homes[0], in: cluster.store)
        let scale = try #require(plan(.scale(2)).admitted().first?.command.spec)
        #expect(scale.task.placement.constraints == [])
    }

    @Test mutating func `an atomic deployment adds readers of a volume`() throws {
        try create { $0.task.container.mounts[0].readOnly = true }
        let update = try cluster.update { spec in
            spec.task.container.image = "plain:2.0"
            spec.mode = .replicated(replicas: 3)
        }
        try cluster.skep(
            ChangePlan([update], by: Requester(.deployment), in: cluster.snapshot).admitted()[0]
                .command
        )
        try cluster.supervise()
        #expect(nodes == homes + homes + homes)
    }

    @Test mutating func `a scale cannot add a writer to a pinned volume`() throws {
        try create()
        try run(.image("plain:crash"))
        #expect(try plan(.scale(2)).refusal?.override.description == "data:web")
    }
}
