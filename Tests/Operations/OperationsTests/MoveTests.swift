import Basics
import Operations
import Scheduling
import SwarmModel
import SwarmStore
import Testing

struct MoveTests {
    private static let bind = Mount(kind: .bind, source: "/tmp", target: "/data")
    private var cluster: TestCluster

    init() throws { cluster = try TestCluster() }

    @Test(
        arguments: [
            (bind, nil, UpdateConfig.Order.stopFirst, 1), (bind, nil, .startFirst, 2),
            (bind, "allow", .stopFirst, 2), (nil, "forbid", .startFirst, 1),
            (Mount(source: "data", target: "/data"), nil, .stopFirst, 1),
            (Mount(target: "/anonymous"), nil, .stopFirst, 1),
            (Mount(source: "data", target: "/data", readOnly: true), nil, .stopFirst, 2),
            (Mount(kind: .tmpfs, target: "/tmp"), nil, .stopFirst, 2),
            (Mount(kind: .bind, source: "/var/run/docker.sock", target: "/s"), nil, .stopFirst, 2),
        ] as [(Mount?, String?, UpdateConfig.Order, Int)]
    )
    mutating func `tasks overlap only if they share no data or the service allows it`(
        mount: Mount?,
        label: String?,
        order: UpdateConfig.Order,
        most: Int
    ) throws {
        try cluster.create(replicas: 1) {
            $0.task.container.mounts = mount.map { [$0] } ?? []
            $0.labels[DataUse.overlapLabel] = label
            $0.update = UpdateConfig(order: order)
        }
        let spec = try cluster.service().spec
        #expect(try cluster.drain(try cluster.home(of: "web")).phase == .done)
        #expect(cluster.mostInOneSlot["web"] == most)
        #expect(try cluster.service().spec.pinned(by: nil) == spec && cluster.running().count == 1)
    }

    @Test
    mutating func `an interrupted data move replaces one task, and a new drain finishes it`()
        throws
    {
        try cluster.create(replicas: 12) { $0.task.container.mounts = [Self.bind] }
        var drain = SafeDrain(try cluster.node("node2"), .interactive, in: cluster.store)
        try cluster.follow(&drain) { $0.moves.first?.state == .moving }
        cluster.run(.seconds(120))
        #expect(cluster.running().count { $0.nodeID == drain.node } == 2)
        #expect(try cluster.drain(try cluster.node("node2")).phase == .done)
        #expect(cluster.fewestRunning["web"] == 11 && cluster.mostInOneSlot["web"] == 1)
    }

    @Test mutating func `a stop-first service is not stopped if it fits nowhere else`() throws {
        try cluster.create(replicas: 1) {
            $0.task.container.mounts = [Self.bind]
            $0.task.placement.constraints = ["node.hostname == node2"]
        }
        let drain = try cluster.drain(try cluster.node("node2"))
        #expect(drain.blocked.map(\.obstacle) == [.noRoom(.unmetConstraints)])
        #expect(cluster.fewestRunning["web"] == 1)
    }

    @Test mutating func `a drain keeps the user's constraint and other clients' changes`() throws {
        let node = try cluster.node("node2")
        let constraint = "node.id != \(node.id)"
        try cluster.create("api") { $0.task.placement.constraints = [constraint] }
        try cluster.create()
        var drain = SafeDrain(node, .interactive, in: cluster.store)
        try cluster.follow(&drain) { $0.moves.first?.state == .moving }
        try cluster.docker(
            try cluster.update {
                $0.task.placement.constraints.append(constraint)
                $0.update?.delay = .seconds(2)
            }
        )
        try cluster.follow(&drain)
        for name in ["api", "web"] {
            #expect(try cluster.service(name).spec.task.placement.constraints == [constraint])
        }
        #expect(try cluster.service().spec.update == UpdateConfig(delay: .seconds(2)))
    }

    @Test func `seven services move in less than twice the time of one service`() throws {
        func duration(services: Int) throws -> Duration {
            var cluster = cluster
            for number in 1...services {
                try cluster.create("s\(number)") {
                    $0.task.resources.reservations.memoryBytes = 64 << 20
                }
            }
            let start = cluster.now
            #expect(try cluster.drain(try cluster.node("node2")).moved == services)
            return cluster.now - start
        }
        #expect(try duration(services: 7) < duration(services: 1) * 2)
    }

    @Test(arguments: [false, true])
    mutating func `UPD-3 a drain notices when new credentials make Swarm replace every task`(
        hasData: Bool
    ) throws {
        try cluster.create(replicas: 8) { $0.task.container.mounts = hasData ? [Self.bind] : [] }
        let before = Set(cluster.running().map(\.id))
        try cluster.docker(try cluster.update { _ in })
        try cluster.docker(.setRegistryAuth(try cluster.service().id, checksum: 1))
        cluster.run(.seconds(20))
        #expect(Set(cluster.running().map(\.id)) == before)

        let drain = try cluster.drain(try cluster.node("node2"))
        cluster.run(.seconds(60))
        let kept = cluster.running().count { before.contains($0.id) }
        #expect(drain.moves.map(\.replacedOtherTasks) == [true])
        #expect(drain.blocked.map(\.obstacle) == (hasData ? [.replacesAllTasks] : []))
        #expect(hasData ? kept >= 5 : kept == 0)
    }

    @Test mutating func `a marker that docker's rollback restored is cleaned up`() throws {
        try cluster.create()
        let spec = try cluster.service().spec
        try cluster.drain(try cluster.node("node2"))
        #expect(MarkerCleanup(cluster.store).isEmpty)
        let service = try cluster.service()
        try cluster.docker(.rollbackService(service.id, version: service.meta.version))
        var cleanup = MarkerCleanup(cluster.store)
        #expect(cleanup.services.map(\.name) == ["web"])
        try cluster.follow(&cleanup)
        #expect(try cluster.service().spec == spec)
        #expect(try cluster.node("node2").spec.availability == .drain)
    }

    @Test(arguments: ["drain", "departure", "exchange"])
    mutating func `markers of the first release are removed`(kind: String) throws {
        let config = UpdateConfig(parallelism: 2, delay: .seconds(3), failureAction: .rollback)
        try cluster.create { $0.update = config }
        let (spec, node) = (try cluster.service().spec, try cluster.node("node2").id)
        try cluster.docker(
            try cluster.update {
                guard kind != "exchange" else {
                    $0.labels["skep.rebalance"] = "replicas=4"
                    return $0.mode = .replicated(replicas: 5)
                }
                $0.labels["skep.safe-drain"] = "2,3000000000,rollback,none,0.0,stop-first"
                if kind == "departure" { $0.labels["skep.rebalance"] = "node=\(node)" }
                $0.task.placement.constraints = ["node.id != \(node)"]
                $0.update = UpdateConfig(delay: .seconds(3), order: .startFirst)
            }
        )
        var cleanup = MarkerCleanup(cluster.store)
        try cluster.follow(&cleanup)
        #expect(try cluster.service().spec == spec)
    }

    @Test mutating func `another skep can cancel a drain that is still running`() throws {
        try cluster.create(replicas: 8)
        let (spec, node) = (try cluster.service().spec, try cluster.node("node2"))
        var drain = SafeDrain(node, .interactive, in: cluster.store)
        try cluster.follow(&drain) { $0.moves.first?.state == .moving }
        var cleanup = MarkerCleanup(of: try cluster.node("node2"), in: cluster.store)
        try cluster.follow(&cleanup)
        try cluster.follow(&drain)
        #expect(drain.phase == .canceled)
        #expect(try cluster.service().spec == spec && cluster.node("node2").spec == node.spec)
    }

    @Test mutating func `a rebalance keeps slot numbers and pauses the source node`() throws {
        for name in ["node3", "node4"] { try cluster.set(.pause, of: name) }
        try cluster.create(replicas: 5)
        for name in ["node3", "node4"] { try cluster.set(.active, of: name) }
        var rebalance = Rebalance(RebalancePlan(cluster.store))
        try cluster.follow(&rebalance) { $0.current?.state == .moving }
        let source = try #require(rebalance.current?.move.from)
        #expect(cluster.store.node(source)?.spec.availability == .pause)
        try cluster.follow(&rebalance)
        #expect(rebalance.moved == 2 && cluster.fewestRunning["web"] == 5)
        #expect(cluster.running().map(\.slot).sorted() == [1, 2, 3, 4, 5])
        #expect(Set(cluster.running().map(\.nodeID)).count == 4)
        #expect(
            cluster.store.nodes.allSatisfy { $0.spec.availability == .active && $0.marker == nil }
        )
    }

    @Test mutating func `a rebalance moves a service with shared data only by name`() throws {
        for name in ["node2", "node3", "node4"] { try cluster.set(.pause, of: name) }
        try cluster.create(replicas: 2) { $0.task.container.mounts = [Self.bind] }
        try cluster.set(.active, of: "node2")
        #expect(RebalancePlan(cluster.store).rejections.map(\.obstacle) == [.needsDowntime])
        var rebalance = Rebalance(RebalancePlan(cluster.store, only: try cluster.service().id))
        try cluster.follow(&rebalance)
        #expect(rebalance.moved == 1 && cluster.mostInOneSlot["web"] == 1)
    }
}
