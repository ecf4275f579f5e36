import Basics
import ClusterSession
import Localization
import Operations
import SwarmModel
import SwarmStore
import Testing

struct AdmissionTests {
    private var cluster: TestCluster
    private let home: Node
    private let other: Node

    init() throws {
        cluster = try TestCluster(managers: 3, workers: 2)
        try cluster.create("db", replicas: 1) {
            $0.labels[StackLabel.namespace] = "s"
            $0.task.container.mounts = [Mount(source: "data", target: "/data")]
            $0.task.placement.constraints = ["node.role == worker"]
        }
        let home = try cluster.home(of: "db")
        self.home = home
        other = try #require(cluster.store.nodes.first { $0.role == .worker && $0.id != home.id })
    }

    private var claims: [String] {
        Claim.all(in: cluster.store, now: cluster.now).map { "\($0.name) \($0.state)" }
    }

    /// Decides on a spec without markers, as a stack file has it.
    private func decide(accepting risk: RiskKind? = nil, _ change: (inout ServiceSpec) -> Void)
        throws
        -> ChangePlan
    {
        let service = try cluster.service("db")
        var spec = service.userSpec
        change(&spec)
        let accepted = risk.map { [RiskAcceptance($0)] } ?? []
        return ChangePlan(
            [service.updating(to: spec)],
            by: Requester(accepting: accepted),
            in: cluster.snapshot
        )
    }

    private func refusal(ofChanging node: Node, _ change: (inout NodeSpec) -> Void) throws
        -> Refusal?
    {
        ChangePlan([try cluster.node(node.displayName).updating(change)], in: cluster.snapshot)
            .refusal
    }

    private mutating func startMove() throws -> VolumeMove {
        let plan = try VolumeMovePlan(volume: "data", to: other, in: cluster.store)
        var move = VolumeMove(plan, owner: .named("ana@laptop"))
        try cluster.follow(&move) { $0.phase == .copying }
        return move
    }

    private func maintenance(of node: Node) -> Maintenance {
        let drainOptions = MaintenancePlan.DrainSettings(
            parallelism: 1,
            accepted: [],
            stoppedInPlace: ["db"]
        )
        let plan = MaintenancePlan(
            nodes: [node],
            command: [],
            drainOptions: drainOptions,
            alreadyDegraded: [],
            cluster: "",
            at: WallTime(nanoseconds: 0)
        )
        return Maintenance(plan, owner: .named("ana@laptop"))
    }

    /// Runs a maintenance until its command is due.
    private mutating func startMaintenance(of node: Node) throws {
        var maintenance = maintenance(of: node)
        try cluster.follow(&maintenance) { !$0.effects.isEmpty }
        maintenance.finish(.checkRisks(node.id), .succeeded, now: cluster.now)
        try cluster.follow(&maintenance) { $0.effects == [.runCommand(node.id)] }
    }

    @Test mutating func `a rebalance reports a node that a volume move holds as an obstacle`()
        throws
    {
        try cluster.create("web", replicas: 3) {
            $0.task.placement.constraints = ["node.id == \(home.id)"]
        }
        try cluster.docker(try cluster.update("web") { $0.task.placement.constraints = [] })
        cluster.run(.seconds(30))
        _ = try startMove()
        let web = try cluster.service("web").id
        var rebalance = Rebalance(RebalancePlan(cluster.store, only: web))
        try cluster.follow(&rebalance)
        let obstacle = "web: its node is in use by operation volume-move/db; see skep operations"
        #expect(
            rebalance.obstacles.map(\.message) == [obstacle, obstacle] && rebalance.phase == .done
        )
    }

    @Test mutating func `a refusal names the operation, its owner, the remedies and the override`()
        throws
    {
        _ = try startMove()
        let refusal = try #require(try decide { $0.task.container.image = "plain:2.0" }.refusal)
        #expect(
            refusal.message == """
                db is in use by operation volume-move/db (running, started by ana@laptop at \
                1970-01-01T00:00:00Z). Wait for it with skep operations wait volume-move/db, or \
                cancel it with skep operations cancel volume-move/db. To continue anyway, add --accept data.
                """
        )
        #expect(try decide(accepting: .operation) { _ in }.refusal != nil)
        #expect(try decide(accepting: .data) { _ in }.refusal == nil)
    }

    @Test mutating func `a move holds its service and both nodes even after its lease expires`()
        throws
    {
        var move = OperationRunner(try startMove())
        for _ in 0..<10 {
            cluster.run(.seconds(10))
            cluster.step(&move)
        }
        #expect(claims == ["volume-move/db running"])
        cluster.run(.seconds(61))
        #expect(claims == ["volume-move/db interrupted"])
        #expect(try decide { _ in }.refusal?.message.contains("operations resume") == true)
        #expect(ChangePlan([.removeService(move.service)], in: cluster.snapshot).refusal != nil)
        for node in [home, other] {
            #expect(try refusal(ofChanging: node) { $0.availability = .drain } != nil)
            #expect(try refusal(ofChanging: node) { $0.labels["rack"] = "1" } == nil)
            #expect(ChangePlan(using: [.disk(node.id)], in: cluster.snapshot).refusal != nil)
        }
    }

    @Test mutating func `a drain waits for the move that uses its node`() throws {
        _ = try startMove()
        var drain = OperationRunner(
            SafeDrain(try cluster.node(other.displayName), .init(), in: cluster.store)
        )
        cluster.step(&drain)
        #expect(drain.lastError?.contains("volume-move/db") == true && !drain.isOver)
        #expect(try cluster.node(other.displayName).spec.availability == .active)
    }

    @Test mutating func `a moved service cannot return to the stale copy or get a second writer`()
        throws
    {
        var move = try startMove()
        move.finish(.copyVolumes, .succeeded, now: cluster.now)
        try cluster.follow(&move)
        let old = "node.hostname == \(home.displayName)"
        let stale = try #require(try decide { $0.task.placement.constraints = [old] }.refusal)
        #expect(
            stale.message.contains("db has its data in data on \(other.displayName)")
        )
        #expect(try decide { $0.mode = .replicated(replicas: 2) }.refusal?.override.kind == .data)
        #expect(try decide { $0.task.container.image = "plain:2.0" }.refusal == nil)
        #expect(
            try decide(accepting: .data) { $0.task.placement.constraints = [old] }.refusal == nil
        )
    }

    @Test mutating func `a new release during maintenance keeps the pin`() throws {
        try startMaintenance(of: home)
        try cluster.skep(try decide { $0.task.container.image = "plain:2.0" }.admitted()[0].command)
        cluster.run(.seconds(30))
        #expect(cluster.running("db").isEmpty)
        try cluster.set(.active, of: home.displayName)
        cluster.run(.seconds(30))
        #expect(try cluster.images("db") == ["plain:2.0"] && cluster.home(of: "db").id == home.id)
    }

    @Test mutating func `changes that a pin cannot protect are refused`() throws {
        try startMaintenance(of: home)
        #expect(try decide { $0.mode = .replicated(replicas: 2) }.refusal?.override.kind == .data)
        let elsewhere = ["node.id == \(other.id)"]
        #expect(
            try decide { $0.task.placement.constraints = elsewhere }.refusal?.override.kind == .data
        )
        #expect(try decide { $0.labels["team"] = "a" }.refusal?.override.kind == .operation)
    }

    @Test mutating func `a running maintenance holds its node and the quorum`() throws {
        let managers = cluster.store.nodes.filter { $0.role == .manager }
        try startMaintenance(of: managers[0])
        #expect(try refusal(ofChanging: managers[0]) { $0.availability = .active } != nil)
        #expect(try refusal(ofChanging: managers[1]) { $0.role = .worker } != nil)
        cluster.run(.seconds(61))
        #expect(claims == ["maintenance interrupted"])
        #expect(try refusal(ofChanging: managers[0]) { $0.availability = .active } == nil)
    }

    @Test
    mutating func
        `a drain leaves a volume behind only if that was accepted`() throws
    {
        let node = try cluster.home(of: "db")
        var drain = SafeDrain(node, .init(), in: cluster.store)
        try cluster.follow(&drain)
        #expect(
            drain.phase == .canceled
                && drain.obstacles.map(\.message) == ["db: its volume data would stay behind"]
        )
        #expect(try cluster.home(of: "db").id == node.id)
    }

    @Test
    mutating func `an interrupted drain is listed, and a new drain does not inherit its consent`()
        throws
    {
        var options = SafeDrain.Options(parallelism: 3)
        options.accepted = [RiskAcceptance(.data, name: "db")]
        var drain = SafeDrain(home, options, owner: .named("ana@laptop"), in: cluster.store)
        try cluster.follow(&drain) { $0.phase == .moving }
        #expect(claims == ["drain/\(home.displayName) running"])
        drain.stop(.interrupted)
        try cluster.follow(&drain)
        #expect(claims == ["drain/\(home.displayName) interrupted"])
        #expect(
            SafeDrain.Options(
                for: try cluster.node(home.displayName),
                parallelism: nil,
                isStrict: true
            )
                == SafeDrain.Options(parallelism: 3)
        )
        #expect(try cluster.node(home.displayName).marker?.run?.acceptances == options.accepted)
    }

    private func deployment(image: String) throws -> OperationRunner<StackDeployment> {
        var spec = try cluster.service("db").userSpec
        spec.task.container.image = image
        let plan = DeploymentPlan(waves: [[.init(name: "db", spec: spec)]])
        return OperationRunner(
            StackDeployment(of: "s", plan, owner: .named("ci"), describedBy: nil)
        )
    }

    @Test mutating func `a maintenance waits for a deployment of the stack on its node`() throws {
        var deployment = try deployment(image: "plain:2.0")
        cluster.step(&deployment)
        var maintenance = maintenance(of: home)
        try cluster.follow(&maintenance) { $0.blocker != nil || !$0.effects.isEmpty }
        #expect(maintenance.status == "\(home.displayName): waiting for deployment/s to end")
        try cluster.follow(&deployment.operation)
        try cluster.follow(&maintenance) { !$0.effects.isEmpty }
        #expect(try deployment.outcome == .done && cluster.home(of: "db").id == home.id)
    }

    @Test mutating func `a wave waits while a maintenance has stopped a service of its stack`()
        throws
    {
        try startMaintenance(of: home)
        var deployment = try deployment(image: "plain:2.0")
        for _ in 0..<10 { cluster.step(&deployment) }
        #expect(deployment.status.hasPrefix("waiting for operation maintenance"))
        #expect(try cluster.service("db").spec.task.container.image == "plain:1.0")
    }
}
