import Basics
import ClusterSession
import Localization
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

@testable import Operations

struct DataLocationTests {
    private var cluster: TestCluster
    private let home: Node

    /// Creates a service on a node that the scheduler would no longer choose.
    init() throws {
        cluster = try TestCluster()
        try cluster.create(replicas: 1) {
            $0.task.container.mounts = [Mount(source: "data", target: "/data")]
        }
        let home = try cluster.home(of: "web")
        try cluster.create("load") { $0.task.placement.constraints = ["node.id == \(home.id)"] }
        self.home = home
    }

    private var left: LeftData? {
        get throws {
            try DataLocation(of: cluster.service(), in: cluster.store, now: cluster.now).left
        }
    }

    private func copy(on node: Node) -> DataLocation.Copy? {
        DataLocation.copy(of: "data", on: node.id, in: cluster.store, now: cluster.now)
    }

    private func deployment(replicas: UInt64) throws -> ChangePlan {
        let update = try cluster.update { $0.mode = .replicated(replicas: replicas) }
        return ChangePlan(
            [update],
            by: Requester(.deployment),
            in: cluster.snapshot
        )
    }

    private mutating func deploy(replicas: UInt64) throws {
        try cluster.skep(deployment(replicas: replicas).admitted()[0])
        try cluster.supervise()
    }

    private mutating func docker(_ change: (inout ServiceSpec) -> Void) throws {
        try cluster.docker(cluster.update("web", change))
        cluster.run(.seconds(90))
    }

    @Test(arguments: [1, 2] as [UInt64])
    mutating func `a plain deployment starts a stopped service on its data`(replicas: UInt64) throws
    {
        for count in [0, replicas] { try deploy(replicas: count) }
        #expect(cluster.running().count { $0.nodeID == home.id } == 1)
        #expect(try cluster.service().spec.marker == nil && left == nil)
    }

    @Test mutating func `a stopped service returns to its bind mount`() throws {
        try docker { [home] in
            $0.task.container.mounts = [
                Mount(kind: .bind, source: "/tmp", target: "/var/lib/mysql")
            ]
            $0.task.placement.constraints = ["node.id == \(home.id)"]
        }
        try docker { $0.task.placement.constraints = [] }
        for count in [0, 1] as [UInt64] { try deploy(replicas: count) }
        #expect(try cluster.home(of: "web").id == home.id)
    }

    @Test mutating func `a start needs consent while the node with the data is drained`() throws {
        try deploy(replicas: 0)
        try cluster.set(.drain, of: home.displayName)
        #expect(try deployment(replicas: 1).refusal?.override.description == "data:web")
    }

    @Test mutating func `the record shows the left data until the service returns to it`() throws {
        try deploy(replicas: 0)
        try docker {
            $0 = $0.withoutMarker
            $0.mode = .replicated(replicas: 1)
        }
        let empty = try cluster.home(of: "web")
        #expect(try left?.homes.map(\.id) == [home.id])
        for count in [0, 1] as [UInt64] {
            try deploy(replicas: count)
            #expect(copy(on: home) == .leftBehind)
            #expect(
                DataLocation.nodes(of: "data", inventories: [:], in: cluster.store).map(\.id) == [
                    empty.id, home.id,
                ]
            )
        }
        try docker { [home] in $0.task.placement.constraints = ["node.id == \(home.id)"] }
        #expect(try left == nil && copy(on: empty) == .unknown)
        try docker { $0.task.placement.constraints = [] }
        #expect(try left?.hasReturned == true)
    }

    @Test mutating func `without evidence, no copy is outdated until the user chooses one`() throws
    {
        for count in [0, 1] as [UInt64] { try docker { $0.mode = .replicated(replicas: count) } }
        #expect(copy(on: home) == .unknown)
        let chosen = try cluster.home(of: "web").displayName
        try docker { $0.labels[DataMount.label] = chosen }
        #expect(copy(on: home) == .outdated)
    }

    @Test
    mutating func `an older task does not outweigh another copy after docker has scaled to 0`()
        throws
    {
        let other = try #require(cluster.store.nodes.last { $0.id != home.id })
        try docker { $0.task.placement.constraints = ["node.id == \(other.id)"] }
        try docker {
            $0.task.placement.constraints = []
            $0.mode = .replicated(replicas: 0)
        }
        let volumes = Dictionary(grouping: cluster.world.store.volumes, by: \.node)
        let inventories = volumes.mapValues { NodeInventory(volumes: $0, containers: []) }
        let location = try DataLocation(
            of: cluster.service(),
            inventories: inventories,
            in: cluster.store,
            now: cluster.now
        )
        #expect(location.needsVolumeLists && location.nodes == nil)
    }

    @Test mutating func `a disposable volume causes no refusal, pin or warning`() throws {
        try docker { $0.labels[DataMount.label] = "any" }
        try cluster.set(.pause, of: home.displayName)
        let service = try cluster.service()
        for kind in [ServiceRequest.Kind.restart, .scale(9)] {
            let plan = ServiceRequest(kind, of: service.id).plan(in: cluster.snapshot)
            #expect(plan.refusals.isEmpty && plan.pins.isEmpty && plan.warnings.isEmpty)
        }
        #expect(
            DataLocation(of: service, in: cluster.store, now: cluster.store.now).localData == []
        )
    }

    @Test func `each change that stops a task needs consent for the volume of a database's image`()
        throws
    {
        let id = try cluster.service().id
        var inventory = NodeInventory(volumes: [], containers: [])
        inventory.anonymousMounts[id] = ["/var/lib/mysql"]
        let refused = [ServiceRequest.Kind.restart, .image("plain:2.0"), .scale(0), .scale(2)].map {
            kind in
            ServiceRequest(kind, of: id).plan(
                in: cluster.snapshot,
                inventories: [home.id: inventory]
            )
            .refusals.contains { $0.message.contains("loses its data in /var/lib/mysql") }
        }
        #expect(refused == [true, true, true, false])
    }

    @Test(arguments: [
        ("data", "data", true), ("data", "data-1", false), ("data-{{.Task.Slot}}", "data-12", true),
        ("data-{{ .Task.Slot }}", "data-old", false),
        ("{{.Service.Name}}-{{.Task.Slot}}", "web-1", true),
        ("{{.Service.Name}}-{{.Task.Slot}}", "db-1", false),
        ("{{.Node.Hostname}}-logs", "a-b-logs", true),
    ])
    func `a volume's users include the services whose template matches`(
        source: String,
        volume: String,
        isUser: Bool
    ) throws {
        var service = try cluster.service()
        service.spec.task.container.mounts[0].source = source
        #expect([service].users(ofVolume: volume).isEmpty != isUser)
    }
}
