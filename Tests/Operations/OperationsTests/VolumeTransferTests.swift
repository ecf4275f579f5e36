import Basics
import ClusterSession
import SwarmModel
import SwarmStore
import Testing

@testable import Operations

/// Tests the phases of a volume's backup and restore.
struct VolumeTransferTests {
    private var cluster: TestCluster
    private let home: Node
    private let original: ServiceSpec

    init() throws {
        cluster = try TestCluster()
        try cluster.create(replicas: 1) {
            $0.task.container.mounts = [Mount(source: "data", target: "/data")]
        }
        let home = try cluster.home(of: "web")
        try cluster.create("load") { $0.task.placement.constraints = ["node.id == \(home.id)"] }
        self.home = home
        original = try cluster.service().spec
    }

    private mutating func start(
        _ stage: VolumeTransfer.Stage,
        on node: Node? = nil,
        by name: String = "a"
    ) throws -> VolumeMove {
        let plan = try VolumeMovePlan.all(
            for: VolumeTransfer(of: "data", stage),
            on: node ?? home,
            in: cluster.store
        )
        var move = VolumeMove(try #require(plan.first), owner: .named(name))
        try cluster.follow(&move) { $0.phase == .copying }
        return move
    }

    private mutating func finish(_ move: VolumeMove, _ result: OperationEffect.Result) throws {
        var move = move
        move.finish(.copyVolumes, result, now: cluster.now)
        try cluster.follow(&move)
    }

    private func expectOriginalState() throws {
        #expect(try cluster.home(of: "web").id == home.id)
        #expect(try cluster.service().spec.pinned(by: nil) == original)
        #expect(VolumeRecord.all(in: cluster.store).isEmpty)
    }

    @Test(
        arguments: [VolumeTransfer.Stage.backup, .restore],
        [OperationEffect.Result.succeeded, .declined("no")]
    )
    mutating func `the service stops for the copy, and starts on its node`(
        stage: VolumeTransfer.Stage,
        result: OperationEffect.Result
    ) throws {
        let move = try start(stage)
        #expect(cluster.running().isEmpty)
        try finish(move, result)
        try expectOriginalState()
    }

    @Test mutating func `no client starts the service on a partial restore`() throws {
        try finish(start(.restore), .failed("disk full"))
        var abort = try VolumeMove(aborting: cluster.service(), owner: .named("b"))
        try cluster.follow(&abort)
        try finish(start(.restore, by: "c"), .declined("in use"))
        try cluster.docker(cluster.update { $0.mode = .replicated(replicas: 1) })
        cluster.run(.seconds(60))
        #expect(cluster.running().isEmpty)

        try finish(start(.restore, by: "d"), .succeeded)
        try expectOriginalState()
    }

    @Test mutating func `a backup ends if the service keeps crashing, and leaves it with its data`()
        throws
    {
        try cluster.create("db", replicas: 1) {
            $0.task.container.image = "plain:crash"
            $0.task.container.mounts = [Mount(source: "rows", target: "/data")]
        }
        let tasks = try cluster.store.tasks(of: cluster.service("db").id)
        let node = try #require(
            tasks.first(where: \.isLive)?.nodeID.flatMap { cluster.store.node($0) }
        )
        let plans = try VolumeMovePlan.all(
            for: VolumeTransfer(of: "rows", .backup),
            on: node,
            in: cluster.store
        )
        var move = VolumeMove(try #require(plans.first), owner: .named("a"))
        try cluster.follow(&move) { $0.phase == .copying }
        let start = cluster.now
        try finish(move, .succeeded)
        #expect(cluster.now - start < .seconds(30))
        let service = try cluster.service("db")
        #expect(cluster.store.nodes.filter(service.spec.allows).map(\.id) == [node.id])
        #expect(
            ServiceRequest(.image("plain:2.0"), of: service.id).plan(in: cluster.snapshot).refusal
                == nil
        )
    }

    /// Restores the volume, and returns `false` if skep was killed after `limit` commands.
    private mutating func restore(by name: String, limit: Int, isComplete: inout Bool) throws
        -> Bool
    {
        let plans = try VolumeMovePlan.all(
            for: VolumeTransfer(of: "data", .restore),
            on: home,
            in: cluster.store
        )
        var runner = OperationRunner(
            VolumeMoveGroup(plans.map { VolumeMove($0, owner: .named(name)) })
        )
        var left = limit
        for _ in 0..<300 where !runner.isOver {
            for command in runner.step(cluster.snapshot).map(\.command) {
                if left == 0 { return false }
                left -= 1
                runner.receive(cluster.recorded(command), now: cluster.now)
            }
            if runner.effects == [.copyVolumes] {
                #expect(!cluster.store.allTasks.contains { $0.isLive && $0.serviceName != "load" })
                isComplete = false
                if left == 0 { return false }
                left -= 1
                isComplete = true
                runner.operation.finish(.copyVolumes, .succeeded, now: cluster.now)
            }
            cluster.run(.milliseconds(500))
        }
        return runner.isOver && runner.failure == nil
    }

    @Test(arguments: 0...16)
    mutating func `a restore for two services can be killed after any command`(limit: Int) throws {
        try cluster.create("worker", replicas: 2) { [home] in
            $0.task.container.mounts = [Mount(source: "data", target: "/in", readOnly: true)]
            $0.task.placement.constraints = ["node.id == \(home.id)"]
        }
        var isComplete = true
        if try !restore(by: "a", limit: limit, isComplete: &isComplete) {
            cluster.run(.seconds(90))
            // A resumed restore would overwrite the writes of a service that has started.
            let isUnfinished = cluster.store.services.contains {
                $0.spec.marker?.transfer?.stage == .overwriting
            }
            #expect(isComplete || isUnfinished)
            #expect(!isUnfinished || (cluster.running() + cluster.running("worker")).isEmpty)
            let isRestored = try restore(by: "b", limit: .max, isComplete: &isComplete)
            #expect(isRestored)
        }
        try expectOriginalState()
        #expect(cluster.running("worker").count == 2)
    }

    @Test mutating func `a restore marks no overwrite while one of the services still runs`() throws
    {
        try cluster.create("worker", replicas: 0) {
            $0.task.container.mounts = [Mount(source: "data", target: "/in")]
        }
        let plans = try VolumeMovePlan.all(
            for: VolumeTransfer(of: "data", .restore),
            on: home,
            in: cluster.store
        )
        try #require(plans.count == 2)
        var runner = OperationRunner(
            VolumeMoveGroup(plans.map { VolumeMove($0, owner: .named("a")) })
        )
        for _ in 0..<20 { cluster.step(&runner) }
        try #require(cluster.store.tasks(on: home.id).contains { $0.isLive && !$0.isDesired })
        #expect(
            cluster.store.services.compactMap { $0.spec.marker?.transfer?.stage } == [
                .restore, .restore,
            ]
        )
    }

    @Test mutating func `a restore on another node takes the service there`() throws {
        let other = try #require(cluster.store.nodes.last { $0.id != home.id })
        try finish(start(.restore, on: other), .succeeded)
        #expect(try cluster.home(of: "web").id == other.id)
        let copies = [home, other].map {
            DataLocation.copy(of: "data", on: $0.id, in: cluster.store, now: cluster.now)
        }
        #expect(copies == [.outdated, .inUse])
    }

    @Test(
        arguments: [
            ("postgres:16", "/other", [], "/var/lib/postgresql/data"),
            ("postgres:18", "/other", [], "/var/lib/postgresql"),
            ("bitnami/mysql", "/bitnami/mysql", [], nil),
            ("postgres:16", "/var/lib/postgresql/data", [], nil),
            (
                "own", "/var/lib/postgresql", ["/var/lib/postgresql/data"],
                "/var/lib/postgresql/data"
            ),
            ("redis:7", "/other", ["/data"], nil), ("nginx", "/other", ["/var/cache/nginx"], nil),
        ] as [(String, String, [String], String?)]
    )
    func `only a database's anonymous volume is reported`(
        image: String,
        named: String,
        observed: [String],
        path: String?
    ) {
        var container = ContainerSpec(image: image)
        container.mounts = [Mount(source: "data", target: named)]
        #expect(container.anonymousDatabasePath(observed: observed) == path)
    }
}
