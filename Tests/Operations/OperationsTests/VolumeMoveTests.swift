import Basics
import Localization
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
        VolumeMove(
            try VolumeMovePlan(volume: "data", to: target, in: cluster.store),
            owner: .named(owner)
        )
    }

    private mutating func stopped() throws -> VolumeMove {
        var move = try newMove()
        try cluster.follow(&move) { $0.phase == .copying }
        #expect(cluster.running("db").isEmpty)
        return move
    }

    /// Runs a move to its end, and lets each effect succeed.
    private mutating func complete(_ move: inout VolumeMove) throws {
        while !move.isOver {
            for effect in move.effects { move.finish(effect, .succeeded, now: cluster.now) }
            try cluster.follow(&move) { $0.isOver || !$0.effects.isEmpty }
        }
    }

    /// Runs a move until it has started the service, and then lets its lease expire.
    private mutating func killAtStart(_ move: inout VolumeMove) throws {
        var runner = OperationRunner(move)
        for _ in 1...10 where try cluster.service("db").spec.mode.replicas == 0 {
            cluster.step(&runner)
        }
        move = runner.operation
        cluster.run(.seconds(90))
        try #require(try cluster.home(of: "db").id == target.id)
    }

    private var record: VolumeRecord? { VolumeRecord(of: "data", in: cluster.store) }

    @Test mutating func `only the placement changes, and a Docker rollback stays on the target`()
        throws
    {
        var expected = try cluster.service("db").spec
        expected.task.placement.constraints = ["node.hostname == \(target.displayName)"]
        var move = try stopped()
        try complete(&move)
        let service = try cluster.service("db")
        #expect(move.failure == nil && move.home == target.id)
        #expect(service.spec.task.placement == expected.task.placement)
        #expect(service.spec.mode == expected.mode && service.userSpec.labels == expected.labels)
        try cluster.docker(.rollbackService(service.id, version: service.meta.version))
        cluster.run(.seconds(30))
        #expect(try cluster.home(of: "db").id == target.id)
    }

    @Test(arguments: [false, true])
    mutating func `a backup during a move is restored on the node with the complete data`(
        isCopied: Bool
    ) throws {
        var move = try stopped()
        if isCopied {
            move.finish(.copyVolumes, .succeeded, now: cluster.now)
            // skep is killed before it has recorded the switch.
            for command in move.step(cluster.snapshot) { try cluster.skep(command) }
            try #require(try cluster.service("db").spec.marker?.node == target.id)
        }
        let backup = try SwarmBackup(
            cluster.store,
            now: cluster.now,
            time: WallTime(nanoseconds: 0)
        )
        var (other, restore) = (try TestCluster(), SwarmRestore(backup, .init()))
        try other.follow(&restore)
        other.run(.seconds(30))
        #expect(restore.failure == nil)
        #expect(try other.home(of: "db").displayName == (isCopied ? target : source).displayName)
    }

    @Test(arguments: [false, true])
    mutating func `a Docker rollback does not take a started service back to the source`(
        isAborted: Bool
    ) throws {
        var move = try stopped()
        move.finish(.copyVolumes, .succeeded, now: cluster.now)
        try killAtStart(&move)
        let service = try cluster.service("db")
        try cluster.docker(.rollbackService(service.id, version: service.meta.version))
        cluster.run(.seconds(30))
        let abort = VolumeMove(aborting: try cluster.service("db"), owner: .named("b"))
        var next = isAborted ? abort : try newMove(owner: "b")
        try cluster.follow(&next) { $0.isOver || !$0.effects.isEmpty }
        #expect(next.effects == [] && next.home == target.id && record?.home?.id == target.id)
    }

    @Test mutating func `a service stays on the target even if skep is killed at its start`() throws
    {
        var move = try stopped()
        move.finish(.copyVolumes, .succeeded, now: cluster.now)
        try killAtStart(&move)
        let onSource = "node.id == \(source.id)"
        let update = try cluster.update("db") { $0.task.placement.constraints = [onSource] }
        let refusal = ChangePlan([update], by: Requester(.deployment), in: cluster.snapshot).refusal
        #expect(refusal?.override.description == "data:db")
    }

    @Test mutating func `an abort after a crash restores the spec on the source`() throws {
        let spec = try cluster.service("db").spec
        _ = try stopped()
        #expect(MarkerCleanup(cluster.store).isEmpty)
        var abort = VolumeMove(aborting: try cluster.service("db"), owner: .named("b"))
        try complete(&abort)
        #expect(try cluster.service("db").spec.pinned(by: nil) == spec && record == nil)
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
        try complete(&move)
        #expect(
            move.failure == "another client changed the service" && move.partialCopy == .removed
        )
        #expect(try cluster.home(of: "db").id == source.id)
    }

    @Test mutating func `a move that was taken over changes nothing more`() throws {
        var first = try stopped()
        var second = try newMove(owner: "b")
        try cluster.follow(&second) { $0.phase == .copying }
        try complete(&first)
        #expect(first.home == nil && cluster.running("db").isEmpty)
        try complete(&second)
        #expect(try cluster.home(of: "db").id == target.id)
    }

    @Test
    mutating func `a target that is lost during the copy restarts the service within a minute`()
        throws
    {
        var move = try stopped()
        let start = cluster.now
        try cluster.docker(.fault(.powerOff(target.id)))
        try cluster.follow(&move) { $0.effects == [.removePartialCopy] }
        move.finish(.removePartialCopy, .failed("the node is down"), now: cluster.now)
        try cluster.follow(&move)
        #expect(move.home == source.id && cluster.now - start < .seconds(60))
        #expect(record?.partial.map(\.id) == [target.id])
    }

    @Test mutating func `a copy that stalls is aborted, but one that advances is not`() throws {
        var runner = OperationRunner(try stopped())
        for second in 1...100 {
            runner.operation.transferredBytes = Int64(min(second, 60))
            cluster.step(&runner)
            #expect((runner.failure == nil) == (second <= 90), "after \(second) s")
            cluster.run(.seconds(1))
        }
        #expect(runner.failure == "no progress for 30s")
        #expect(try cluster.home(of: "db").id == source.id)
    }

    @Test(arguments: [false, true])
    mutating func `a service that cannot be scheduled on the target returns to the source`(
        isKilled: Bool
    )
        throws
    {
        try cluster.docker(
            try cluster.update("db") { $0.task.resources.reservations.memoryBytes = 5 << 30 }
        )
        cluster.run(.seconds(30))
        let (spec, home) = (try cluster.service("db").spec, try cluster.home(of: "db"))
        let other = try #require(cluster.store.nodes.first { $0.id != home.id })
        var move = VolumeMove(
            try VolumeMovePlan(volume: "data", to: other, in: cluster.store),
            owner: .named("a")
        )
        try cluster.follow(&move) { $0.phase == .copying }
        try cluster.create("hog", replicas: 1) {
            $0.task.resources.reservations.memoryBytes = 5 << 30
            $0.task.placement.constraints = ["node.id == \(other.id)"]
        }
        if isKilled {
            move.finish(.copyVolumes, .succeeded, now: cluster.now)
            try cluster.follow(&move) { $0.phase == .starting }
            move = VolumeMove(aborting: try cluster.service("db"), owner: .named("b"))
        }
        try complete(&move)
        #expect(move.failure?.contains("insufficient resources") == true)
        #expect(
            try cluster.service("db").spec.pinned(by: nil) == spec
                && cluster.home(of: "db").id == home.id
        )
        #expect(record?.home?.id == home.id && record?.stale.map(\.id) == [other.id])
    }

    @Test mutating func `an abort does not return a service that has run on the target`() throws {
        var move = try stopped()
        move.finish(.copyVolumes, .succeeded, now: cluster.now)
        try killAtStart(&move)
        try cluster.docker(.fault(.powerOff(target.id)))
        cluster.run(.seconds(60))
        var abort = VolumeMove(aborting: try cluster.service("db"), owner: .named("b"))
        try complete(&abort)
        #expect(abort.failure?.contains("--accept data") == true && cluster.running("db").isEmpty)
        var forced = VolumeMove(
            aborting: try cluster.service("db"),
            acceptsDataLoss: true,
            owner: .named("c")
        )
        try complete(&forced)
        #expect(try cluster.home(of: "db").id == source.id)
    }

    @Test mutating func `a pin does not hide a port conflict on the target`() throws {
        let port = PortConfig(targetPort: 5432, publishedPort: 5432, publishMode: .host)
        let onTarget = "node.id == \(target.id)"
        try cluster.create("other", replicas: 1) {
            $0.endpoint = EndpointSpec(ports: [port])
            $0.task.placement.constraints = [onTarget]
        }
        try cluster.docker(
            try cluster.update("db") {
                $0.endpoint = EndpointSpec(ports: [port])
                $0.task.placement.constraints = ["node.id == \(source.id)"]
            }
        )
        cluster.run(.seconds(30))
        let (store, target) = (cluster.store, target)
        let error = #expect(throws: VolumeMovePlan.Rejection.self) {
            try VolumeMovePlan(volume: "data", to: target, in: store)
        }
        #expect(error?.description.contains("port 5432") == true)
    }

    @Test mutating func `an undo after a move restores the earlier image on the new node`() throws {
        try cluster.skep(
            try cluster.update("db") { $0.task.placement.constraints = ["node.id == \(source.id)"] }
        )
        cluster.run(.seconds(30))
        try cluster.skep(try cluster.update("db") { $0.task.container.image = "plain:2.0" })
        cluster.run(.seconds(30))
        var move = try stopped()
        try complete(&move)
        try cluster.skep(
            try Rollback(of: try cluster.service("db"), in: cluster.store, now: cluster.now).command
        )
        cluster.run(.seconds(30))
        #expect(try cluster.images("db") == ["plain:1.0"] && cluster.home(of: "db").id == target.id)
    }

    @Test mutating func `moving back replaces only the copy that the first move left`() throws {
        var move = try stopped()
        #expect(move.plan?.replaced == [])
        try complete(&move)
        let back = try VolumeMovePlan(volume: "data", to: source, in: cluster.store)
        #expect(back.replaced == ["data"] && back.otherCopiesWarning == nil)
    }

    @Test mutating func `a move changes nothing if the task has left the source since the plan`()
        throws
    {
        var move = try newMove()
        try cluster.docker(
            try cluster.node(source.displayName).updating { $0.availability = .drain }
        )
        cluster.run(.seconds(30))
        let (spec, host) = (try cluster.service("db").spec, try cluster.home(of: "db"))
        try complete(&move)
        #expect(move.failure == "db has left \(source.displayName) for \(host.displayName)")
        #expect(try cluster.service("db").spec.pinned(by: nil) == spec && record == nil)
    }

    @Test mutating func `a move names the node on which an update has left the data`() throws {
        let target = target
        #expect(try newMove().plan?.otherCopiesWarning == nil)
        try cluster.docker(
            try cluster.update("db") { $0.task.placement.constraints = ["node.id == \(target.id)"] }
        )
        cluster.run(.seconds(30))
        let store = cluster.store
        let warning =
            "Earlier tasks of db used volume data on \(source.displayName). "
            + "The copy on \(target.displayName) does not have their data."
        let third = try #require(store.nodes.first { ![source.id, target.id].contains($0.id) })
        let plan = try VolumeMovePlan(volume: "data", to: third, in: store)
        #expect(plan.otherCopiesWarning == warning)
        let error = #expect(throws: VolumeMovePlan.Rejection.self) {
            try VolumeMovePlan(volume: "data", to: target, in: store)
        }
        #expect(error?.description == "db already runs on \(target.displayName). \(warning)")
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
