import Basics
import Operations
import SwarmModel
import SwarmStore
import Testing

struct VolumeMoveTests {
    private var cluster: TestCluster
    private let source: Node
    private let target: Node

    init() throws {
        cluster = try TestCluster()
        try cluster.create("db", replicas: 1) {
            $0.task.container.mounts = [Mount(source: "data", target: "/data")]
        }
        let home = try cluster.home(of: "db")
        (source, target) = (home, try #require(cluster.store.nodes.first { $0.id != home.id }))
    }

    private func newMove(owner: String = "a") throws -> VolumeMove {
        VolumeMove(try VolumeMovePlan(volume: "data", to: target, in: cluster.store), owner: owner)
    }

    private mutating func stopped() throws -> VolumeMove {
        var move = try newMove()
        try cluster.follow(&move) { $0.phase == .copying }
        #expect(cluster.running("db").isEmpty)
        return move
    }

    @Test mutating func `only the placement changes, and a Docker rollback stays on the target`()
        throws
    {
        var expected = try cluster.service("db").spec
        expected.task.placement.constraints = ["node.hostname == \(target.displayName)"]
        var move = try stopped()
        move.finishCopy()
        try cluster.follow(&move)
        let service = try cluster.service("db")
        #expect(move.failure == nil && move.home == target.id)
        #expect(service.spec.task.placement == expected.task.placement)
        #expect(service.spec.mode == expected.mode && service.spec.labels == expected.labels)
        try cluster.docker(.rollbackService(service.id, version: service.meta.version))
        cluster.run(.seconds(30))
        #expect(try cluster.home(of: "db").id == target.id)
    }

    @Test mutating func `an abort after a crash restores the spec on the source`() throws {
        let spec = try cluster.service("db").spec
        _ = try stopped()
        #expect(MarkerCleanup(cluster.store).isEmpty)
        var abort = VolumeMove(aborting: try cluster.service("db"), owner: "b")
        try cluster.follow(&abort)
        #expect(try cluster.service("db").spec == spec)
        #expect(try cluster.home(of: "db").id == source.id)
    }

    @Test mutating func `a service that ran during the copy is not switched to it`() throws {
        var move = try stopped()
        for replicas: UInt64 in [1, 0] {
            try cluster.docker(
                try cluster.update("db") { $0.mode = .replicated(replicas: replicas) }
            )
            cluster.run(.seconds(20))
        }
        move.finishCopy()
        try cluster.follow(&move)
        #expect(move.failure == "another client changed the service" && !move.mayUseCopy)
        #expect(try cluster.home(of: "db").id == source.id)
    }

    @Test mutating func `a move that was taken over changes nothing more`() throws {
        var first = try stopped()
        var second = try newMove(owner: "b")
        try cluster.follow(&second) { $0.phase == .copying }
        first.finishCopy()
        try cluster.follow(&first)
        #expect(first.home == nil && cluster.running("db").isEmpty)
        second.finishCopy()
        try cluster.follow(&second)
        #expect(try cluster.home(of: "db").id == target.id)
    }

    @Test mutating func `a volume that two services mount is rejected`() throws {
        try cluster.create("dump", replicas: 1) {
            $0.task.container.mounts = [Mount(source: "data", target: "/data")]
        }
        let store = cluster.store
        let error = #expect(throws: VolumeMovePlan.Rejection.self) {
            try VolumeMovePlan.service(of: "data", in: store)
        }
        #expect(error?.description.contains("db, dump") == true)
    }
}
