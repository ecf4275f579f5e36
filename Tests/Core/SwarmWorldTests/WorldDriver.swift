import Agents
import Basics
import ClusterSession
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

/// Drives a World through a scenario: sends requests, advances virtual time and waits for
/// conditions.
struct WorldDriver {
    private(set) var world: World
    private var requests: RequestID = 0
    private var responses: [RequestID: Result<CommandOutcome, EngineError>] = [:]

    /// Creates a swarm with nodes named node1, node2 and so on, and lets it settle for a minute.
    ///
    /// - Parameters:
    ///   - managers: The number of managers.
    ///   - workers: The number of workers.
    ///   - seed: The random seed.
    ///   - links: The quality of healthy links.
    ///   - zones: The zones, which are assigned round-robin. If empty, all nodes share one zone.
    /// - Throws: An error if a node cannot be added.
    init(
        managers: Int = 3,
        workers: Int = 2,
        seed: UInt64 = 1,
        links: LinkDefaults = LinkDefaults(),
        zones: [String] = []
    ) throws {
        world = World(
            seed: seed,
            catalog: .standard,
            name: "test",
            preloadsImages: true,
            links: links
        )
        for number in 0..<(managers + workers) {
            try perform(
                .addNode(
                    NewNode(
                        hostname: "node\(number + 1)",
                        role: number < managers ? .manager : .worker,
                        zone: zones.isEmpty ? NewNode.standardZone : zones[number % zones.count]
                    )
                )
            )
        }
        run(.seconds(60))
    }

    var store: Store { world.store }
    var now: Moment { world.now }

    /// Sends a request without waiting for the response.
    mutating func send(_ command: ClusterCommand, via node: NodeID? = nil) -> RequestID {
        requests += 1
        take(world.apply(.request(requests, command, via: node), at: world.now))
        return requests
    }

    func response(to request: RequestID) -> Result<CommandOutcome, EngineError>? {
        responses[request]
    }

    /// Sends a request and waits until it completes, which may require a Raft commit.
    @discardableResult
    mutating func perform(_ command: ClusterCommand) throws -> CommandOutcome {
        try #require(soonResponse(to: command), "the request hangs").get()
    }

    /// Sends a request and returns its error message, or `nil` if it was accepted.
    mutating func rejection(of command: ClusterCommand) -> String? {
        guard case .failure(let error)? = soonResponse(to: command) else { return nil }
        return error.message
    }

    private mutating func soonResponse(
        to command: ClusterCommand
    ) -> Result<CommandOutcome, EngineError>? {
        let request = send(command)
        run(atMost: .seconds(5)) { $0.responses[request] != nil }
        return responses[request]
    }

    /// Replaces the World with a saved and restored copy.
    mutating func restart() throws {
        world = try BinaryCoder.decode(World.self, from: BinaryCoder.encode(world))
    }

    /// Switches the cluster to another rule set.
    mutating func live(by rules: RuleVersion) { world.rules = rules }

    mutating func run(_ duration: Duration) {
        take(world.apply(.timePassed, at: world.now + duration))
    }

    /// Runs from deadline to deadline until a condition holds.
    ///
    /// - Returns: The elapsed time, or `nil` if the condition did not hold within `limit`.
    @discardableResult
    mutating func run(
        atMost limit: Duration,
        until condition: (WorldDriver) -> Bool
    ) -> Duration? {
        let start = world.now
        while !condition(self) {
            guard let next = world.nextDeadline, next - start <= limit else { return nil }
            take(world.apply(.timePassed, at: next))
        }
        return world.now - start
    }

    private mutating func take(_ effects: [Effect]) {
        for case .response(let id, let result) in effects { responses[id] = result }
    }

    // MARK: - Queries

    func service(_ name: String) throws -> Service { try #require(store.service(named: name)) }

    func node(_ name: String) throws -> Node {
        try #require(store.nodes.first { $0.description.hostname == name })
    }

    func leader() throws -> NodeID { try #require(world.managers.leader) }

    /// The voters other than the leader, in join order.
    var followers: [NodeID] { world.managers.voters.filter { $0 != world.managers.leader } }

    func member(_ node: NodeID) -> RaftMember? {
        world.managersSummary.members.first { $0.node == node }
    }

    /// Returns whether a task's container is running, regardless of the state that the managers
    /// have.
    func isContainerRunning(of task: TaskID) -> Bool {
        world.agents.container(of: task, now: now)?.startedAt != nil
    }

    func tasks(_ name: String) -> [SwarmTask] {
        store.service(named: name).map { store.tasks(of: $0.id) } ?? []
    }

    func running(_ name: String) -> [SwarmTask] {
        tasks(name).filter { $0.state == .running && $0.desiredState == .running }
    }

    func updateState(_ name: String) -> UpdateStatus.State? {
        store.service(named: name)?.updateStatus?.state
    }

    func hostname(of task: SwarmTask) -> String {
        task.nodeID.flatMap { store.node($0)?.description.hostname } ?? "-"
    }

    // MARK: - Actions

    /// Creates a service and waits until all its replicas run.
    mutating func create(_ spec: ServiceSpec) throws {
        try perform(.createService(spec))
        let desired = Int(spec.mode.replicas ?? UInt64(store.nodeCount))
        #expect(run(atMost: .seconds(60)) { $0.running(spec.name).count == desired } != nil)
    }

    mutating func update(_ name: String, _ change: (inout ServiceSpec) -> Void) throws {
        let service = try service(name)
        var spec = service.spec
        change(&spec)
        try perform(.updateService(service.id, version: service.meta.version, spec: spec))
    }

    mutating func lockManagers(_ isLocked: Bool) throws {
        var spec = store.cluster.spec
        spec.locksManagers = isLocked
        try perform(.updateCluster(version: store.cluster.meta.version, spec: spec))
    }

    mutating func update(node name: String, _ change: (inout NodeSpec) -> Void) throws {
        let node = try node(name)
        var spec = node.spec
        change(&spec)
        try perform(.updateNode(node.id, version: node.meta.version, spec: spec))
    }
}

/// Returns a replicated service with a plain image that is not in the catalog.
func plain(
    _ name: String,
    replicas: UInt64 = 1,
    image: String = "plain:1.0",
    change: (inout ServiceSpec) -> Void = { _ in }
) -> ServiceSpec {
    var spec = ServiceSpec(
        name: name,
        task: TaskSpec(container: ContainerSpec(image: image)),
        mode: .replicated(replicas: replicas)
    )
    change(&spec)
    return spec
}
