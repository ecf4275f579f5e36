import Agents
import Basics
import ClusterSession
import MirrorKit
import Operations
import Stacks
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

/// A simulated cluster that runs operations as a front end does, and records every instant.
struct TestCluster {
    private(set) var world: World
    /// The most tasks that ran in one slot of each service at the same time.
    private(set) var mostInOneSlot: [String: Int] = [:]
    /// The fewest running tasks of each service since the last operation began.
    private(set) var fewestRunning: [String: Int] = [:]
    private var requests: RequestID = 0

    init(managers: Int = 1, workers: Int = 3, seed: UInt64 = 5) throws {
        world = World(seed: seed, catalog: .standard, name: "test", preloadsImages: true)
        for number in 1...(managers + workers) {
            try docker(
                .addNode(
                    NewNode(
                        hostname: "node\(number)",
                        role: number <= managers ? .manager : .worker
                    )
                )
            )
        }
        run(.seconds(30))
    }

    /// Only what the Engine API returns, so that no test depends on more.
    var store: Store { world.store.asReportedByEngine }
    var now: Moment { world.now }

    var snapshot: ClusterSnapshot {
        ClusterSnapshot(
            store: store,
            now: now,
            epoch: WallTime(nanoseconds: 0),
            source: .simulated(name: "test"),
            managers: world.managersSummary
        )
    }

    func service(_ name: String = "web") throws -> Service {
        try #require(store.service(named: name))
    }

    func node(_ name: String) throws -> Node {
        try #require(store.nodes.first { $0.displayName == name })
    }

    func running(_ name: String = "web") -> [SwarmTask] {
        world.store.allTasks.filter {
            $0.serviceName == name && $0.state == .running && $0.isDesired
        }
    }

    func images(_ name: String = "web") -> [String] { running(name).map(\.image).sorted() }

    /// The node of a service's first running task.
    func home(of name: String) throws -> Node {
        try #require(running(name).first?.nodeID.flatMap { store.node($0) })
    }

    /// What node access would show if these machines had joined another swarm with their volumes.
    func inventories(rejoining other: TestCluster) throws -> NodeInventories {
        try store.nodes.reduce(into: [:]) { lists, node in
            let volumes = world.store.volumes.filter { $0.node == node.id }
            let id = try other.node(node.displayName).id
            lists[id] = NodeInventory(volumes: volumes, containers: [])
        }
    }

    mutating func run(_ time: Duration) {
        let end = now + time
        while let due = world.nextDeadline, due <= end {
            _ = world.apply(.timePassed, at: due)
            observe()
        }
        _ = world.apply(.timePassed, at: end)
    }

    private mutating func observe() {
        for service in world.store.services {
            let tasks = world.store.tasks(of: service.id).filter { $0.state == .running }
            let most = Dictionary(grouping: tasks, by: \.slotKey).values.map(\.count).max() ?? 0
            mostInOneSlot[service.name] = max(mostInOneSlot[service.name] ?? 0, most)
            fewestRunning[service.name] = min(
                fewestRunning[service.name] ?? .max,
                tasks.count(where: \.isDesired)
            )
        }
    }

    mutating func send(_ command: ClusterCommand) -> Result<CommandOutcome, EngineError> {
        requests += 1
        var effects = world.apply(.request(requests, command), at: now)
        while true {
            for case .response(requests, let result) in effects { return result }
            guard let due = world.nextDeadline else { return .failure(.deadlineExceeded) }
            effects = world.apply(.timePassed, at: due)
        }
    }

    /// Sends a command as another client, which keeps no release history.
    mutating func docker(_ command: ClusterCommand) throws { _ = try send(command).get() }

    mutating func skep(_ command: ClusterCommand) throws { _ = try recorded(command).get() }

    /// Sends a command after its preparations, as a session does.
    mutating func skep(_ admitted: AdmittedCommand) throws { _ = try prepared(admitted).get() }

    private mutating func prepared(_ admitted: AdmittedCommand) -> Result<
        CommandOutcome, EngineError
    > {
        var written: [ServiceID] = []
        func rebased(_ command: ClusterCommand) -> ClusterCommand {
            guard let id = command.service, written.contains(id), let spec = command.spec else {
                return command
            }
            return store.service(id)?.updating(to: spec) ?? command
        }
        for write in admitted.preparations {
            if case .failure(let error) = recorded(rebased(write)) { return .failure(error) }
            written += [write.service].compactMap(\.self)
        }
        while store.exitingWriter(before: admitted.command, now: now) != nil {
            run(.milliseconds(500))
        }
        return recorded(rebased(admitted.command), isAutomatic: admitted.isAutomatic)
    }

    mutating func recorded(
        _ command: ClusterCommand,
        isRollback: Bool = false,
        isAutomatic: Bool = false
    ) -> Result<
        CommandOutcome, EngineError
    > {
        let bookkeeping = ReleaseBookkeeping(
            around: command,
            isRollback: isRollback || command.startsRollback,
            isAutomatic: isAutomatic,
            by: "test",
            in: store,
            now: now
        )
        let record = DataRecord.write(before: command, in: store, now: now)
        for case let write? in [bookkeeping.write, record] { _ = send(write) }
        defer { for removal in bookkeeping.removals { _ = send(removal) } }
        return send(command)
    }

    mutating func create(
        _ name: String = "web",
        replicas: UInt64 = 4,
        _ change: (inout ServiceSpec) -> Void = { _ in }
    ) throws {
        var spec = ServiceSpec(
            name: name,
            task: TaskSpec(container: ContainerSpec(image: "plain:1.0")),
            mode: .replicated(replicas: replicas)
        )
        change(&spec)
        try docker(.createService(spec))
        run(.seconds(20))
    }

    func update(_ name: String = "web", _ change: (inout ServiceSpec) -> Void) throws
        -> ClusterCommand
    {
        var spec = try service(name).spec
        change(&spec)
        return try service(name).updating(to: spec)
    }

    mutating func set(_ availability: NodeAvailability, of name: String) throws {
        let node = try node(name)
        var spec = node.spec
        spec.availability = availability
        try docker(.updateNode(node.id, version: node.meta.version, spec: spec))
    }

    /// Steps an operation until it is over, or until the condition holds.
    mutating func follow<Work: ClusterOperation>(
        _ operation: inout Work,
        until isReached: (Work) -> Bool = { $0.isOver }
    ) throws {
        var runner = OperationRunner(operation)
        defer { operation = runner.operation }
        fewestRunning = [:]
        for _ in 0..<600 {
            step(&runner)
            if isReached(runner.operation) { return }
            run(.milliseconds(500))
        }
        Issue.record("the operation did not end")
    }

    mutating func step<Work>(_ runner: inout OperationRunner<Work>) {
        for admitted in runner.step(snapshot) {
            runner.receive(prepared(admitted), now: now)
        }
    }

    /// Does what a console does for the rollout of `web`.
    mutating func supervise() throws {
        var supervisor = RolloutSupervisor()
        supervisor.add(try service())
        try follow(&supervisor)
        run(.seconds(60))
    }

    mutating func rollBack(to release: Int? = nil) throws {
        try skep(try Rollback(of: try service(), to: release, in: store, now: now).command)
        try supervise()
    }

    @discardableResult
    mutating func drain(_ node: Node) throws -> SafeDrain {
        var drain = SafeDrain(node, .interactive, in: store)
        try follow(&drain) { $0.isOver || $0.phase == .held }
        return drain
    }
}

extension SafeDrain.Options {
    /// The options of a console whose user has accepted that volumes stay behind.
    static var interactive: Self {
        var options = Self()
        options.accepted = [RiskAcceptance(.data)]
        options.asksUser = true
        return options
    }
}

extension OperationOwner {
    static func named(_ author: String) -> OperationOwner {
        OperationOwner(author: author, startedAt: WallTime(nanoseconds: 0))
    }
}

extension ChangePlan {
    var refusal: Refusal? { refusals.first }
}
