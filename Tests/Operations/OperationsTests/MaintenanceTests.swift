import Localization
import Basics
import ClusterSession
import Operations
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

struct MaintenanceTests {
    private var cluster: TestCluster

    init() throws { cluster = try TestCluster(managers: 3, workers: 1) }

    private func maintenance(of node: Node, stopping: [String] = []) -> Maintenance {
        var plan = MaintenancePlan(
            nodes: [node],
            command: ["ssh", "{}", "secret-token"],
            drainOptions: .init(parallelism: 1, accepted: [], stoppedInPlace: stopping),
            alreadyDegraded: [],
            cluster: "c",
            at: WallTime(nanoseconds: 0)
        )
        plan.drainOptions.steadiness = .seconds(5)
        return Maintenance(plan, owner: .named("first"))
    }

    /// Approves all risks and runs until the maintenance ends or requests that its command be run.
    private mutating func follow(
        _ maintenance: inout Maintenance,
        until isReached: (Maintenance) -> Bool = { _ in false }
    ) throws {
        var runner = OperationRunner(maintenance)
        defer { maintenance = runner.operation }
        for _ in 0..<400 where !runner.isOver && !isReached(runner.operation) {
            cluster.step(&runner)
            for effect in runner.effects {
                if case .runCommand = effect { return }
                runner.operation.finish(effect, .succeeded, now: cluster.now)
            }
            cluster.run(.milliseconds(500))
        }
    }

    @Test(arguments: [1, 3] as [UInt64])
    mutating func `a service that stops in place starts on the same node again`(replicas: UInt64)
        throws
    {
        try cluster.create(replicas: replicas) {
            $0.task.container.mounts = [Mount(source: "data", target: "/data")]
        }
        let (spec, home) = (try cluster.service().spec, try cluster.home(of: "web"))
        let before = Dictionary(grouping: cluster.running(), by: \.slot).mapValues {
            $0.map(\.nodeID)
        }
        var maintenance = maintenance(of: home, stopping: ["web"])
        try follow(&maintenance)
        cluster.run(.seconds(30))
        #expect(cluster.running().count == replicas - 1)
        maintenance.finish(.runCommand(home.id), .exited(0), now: cluster.now)
        try follow(&maintenance)
        #expect(maintenance.isOver && maintenance.failure == nil)
        #expect(
            Dictionary(grouping: cluster.running(), by: \.slot).mapValues { $0.map(\.nodeID) }
                == before
        )
        #expect(try cluster.service().userSpec == spec && cluster.service().spec.marker == nil)
        #expect(cluster.store.configs == [])
    }

    @Test mutating func `the command does not run if a manager failed during the drain`() throws {
        try cluster.create { $0.update = UpdateConfig(monitor: .seconds(60)) }
        let leader = cluster.world.managers.leader
        let followers = cluster.store.nodes.filter { $0.role == .manager && $0.id != leader }
        var maintenance = maintenance(of: followers[0])
        try follow(&maintenance) { $0.drain?.moved == 1 }
        try cluster.docker(.fault(.powerOff(followers[1].id)))
        try follow(&maintenance)
        #expect(maintenance.failure == .quorum && maintenance.effects == [])
    }

    @Test mutating func `another skep resumes from the record, which has no command`() throws {
        try cluster.create()
        var first = maintenance(of: try cluster.node("node4"))
        try follow(&first)
        let record = try #require(MaintenanceRecord(in: cluster.store))
        #expect(
            record.isActive(at: cluster.now) && !record.isActive(at: cluster.now + .seconds(61))
        )
        #expect(!"\(cluster.store.configs)".contains("secret-token"))

        var plan = try #require(MaintenancePlan.interrupted(recorded: record.plan, local: nil))
        plan.resume(isCommandDone: true)
        var second = Maintenance(plan, owner: .named("second"))
        try follow(&second)
        #expect(second.isOver && second.failure == nil)
        #expect(try cluster.node("node4").spec.availability == .active)
        try follow(&first)
        #expect(first.failure == .takenOver)
        #expect(MaintenancePlan.interrupted(recorded: nil, local: first.plan) == nil)
    }

    @Test(arguments: [
        ("node1", NodeCommandLine.Rejection.duplicateName), ("NODE1", .duplicateName),
        ("localhost", .localName), ("localhost.localdomain", .localName), ("127.0.0.1", .localName),
        ("-oProxyCommand=x", .unsafeName), ("a;reboot", .unsafeName), ("$(id)", .unsafeName),
        ("a b", .unsafeName), ("root@db", .unsafeName), ("a\n", .unsafeName),
    ])
    func `a hostname that could mislead the command is rejected`(
        name: String,
        rejection: NodeCommandLine.Rejection
    ) throws {
        var node = try cluster.node("node4")
        node.description.hostname = name
        for command in [["ssh", "{}"], ["./uses-the-environment.sh"]] {
            #expect(throws: rejection) {
                try NodeCommandLine(command, for: node, in: cluster.store)
            }
        }
        let line = try NodeCommandLine(
            ["ssh", "{addr}", "{id} ${id}"],
            for: node,
            in: cluster.store
        )
        #expect(line.arguments == ["ssh", node.status.address, "\(node.id) ${id}"])
        #expect(line.environment["SKEP_NODE"] == "")
    }

    @Test func `an acceptance with a name covers only that service or node`() throws {
        let accepted = try ["data:cache", "capacity:node2"].map { try #require(RiskAcceptance($0)) }
        #expect(accepted.accepts(.data, service: "cache", node: "node1"))
        #expect(!accepted.accepts(.data, service: "db", node: "node1"))
        #expect(accepted.accepts(.capacity, service: "db", node: "node2"))
        #expect(!accepted.accepts(.capacity, service: "db", node: "node1"))
        #expect(["", "data:", "db"].compactMap { RiskAcceptance($0) } == [])
    }

    @Test
    mutating func `a maintenance fails if docker starts a stopped service away from its data`()
        throws
    {
        try cluster.create(replicas: 1) {
            $0.task.container.mounts = [Mount(source: "data", target: "/data")]
        }
        let (spec, home) = (try cluster.service().spec, try cluster.home(of: "web"))
        var maintenance = maintenance(of: home, stopping: ["web"])
        try follow(&maintenance)
        try cluster.docker(cluster.service().updating(to: spec))
        cluster.run(.seconds(30))
        let record = try #require(MaintenanceRecord(in: cluster.store))
        let displaced = try #require(
            DataLocation.left(during: record.plan, in: cluster.store).first
        )
        #expect(displaced.message.english.hasSuffix("which is on \(home.displayName)"))
        maintenance.finish(.runCommand(home.id), .exited(0), now: cluster.now)
        try follow(&maintenance)
        #expect(
            maintenance.failure
                == DataLocation.left(during: record.plan, in: cluster.store).first.map {
                    .displaced($0)
                }
        )
        #expect(maintenance.failure != nil)

        try cluster.docker(
            cluster.update { $0.task.placement.constraints = ["node.id==\(home.id)"] }
        )
        cluster.run(.seconds(30))
        var resumed = Maintenance(maintenance.plan, owner: .named("second"))
        try follow(&resumed)
        #expect(
            try resumed.isOver && resumed.failure == nil && cluster.home(of: "web").id == home.id
        )
    }
}
