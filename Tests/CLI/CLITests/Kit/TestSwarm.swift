import Agents
import Basics
import ClusterSession
import Forecasting
import Operations
import Reports
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

/// A simulated swarm whose time advances only under the test's control.
struct TestSwarm {
    private(set) var world: World
    private var requests: RequestID = 0

    /// The real time at which the cluster starts.
    static let epoch = WallTime(nanoseconds: 1_750_000_000_000_000_000)

    /// Creates nodes named node1, node2 and so on, and lets them settle for a minute.
    init(managers: Int = 1, workers: Int = 3) throws {
        world = World(seed: 5, catalog: .standard, name: "test", preloadsImages: true)
        for number in 1...(managers + workers) {
            let role: NodeRole = number <= managers ? .manager : .worker
            try perform(.addNode(NewNode(hostname: "node\(number)", role: role)))
        }
        run(.seconds(60))
    }

    var now: WallTime { Self.epoch + (world.now - .zero) }

    var snapshot: ClusterSnapshot {
        var snapshot = ClusterSnapshot(
            store: world.store,
            now: world.now,
            epoch: Self.epoch,
            source: .simulated(name: "test"),
            managers: world.managersSummary
        )
        snapshot.forecasts = .exact
        return snapshot
    }

    var findings: FindingList { FindingList(snapshot, at: now) }

    mutating func run(_ time: Duration) { _ = world.apply(.timePassed, at: world.now + time) }

    mutating func perform(_ command: ClusterCommand) throws {
        requests += 1
        var result = response(in: world.apply(.request(requests, command), at: world.now))
        while result == nil, let due = world.nextDeadline {
            result = self.response(in: world.apply(.timePassed, at: due))
        }
        _ = try #require(result, "the request hangs").get()
    }

    private func response(in effects: [Effect]) -> Result<CommandOutcome, EngineError>? {
        for case .response(requests, let result) in effects { return result }
        return nil
    }

    mutating func create(
        _ name: String,
        replicas: UInt64? = 1,
        image: String = "plain:1.0",
        _ change: (inout ServiceSpec) -> Void = { _ in }
    ) throws {
        var spec = ServiceSpec(
            name: name,
            task: TaskSpec(container: ContainerSpec(image: image)),
            mode: replicas.map { .replicated(replicas: $0) } ?? .global
        )
        change(&spec)
        try perform(.createService(spec))
        run(.seconds(30))
    }

    mutating func update(_ name: String, _ change: (inout ServiceSpec) -> Void) throws {
        let service = try #require(world.store.service(named: name))
        var spec = service.spec
        change(&spec)
        try perform(.updateService(service.id, version: service.meta.version, spec: spec))
    }

    mutating func set(_ availability: NodeAvailability, of name: String) throws {
        let node = try node(name)
        var spec = node.spec
        spec.availability = availability
        try perform(.updateNode(node.id, version: node.meta.version, spec: spec))
    }

    /// Powers a node on or off.
    mutating func power(_ isOn: Bool, _ name: String) throws {
        let id = try node(name).id
        try perform(.fault(isOn ? .powerOn(id) : .powerOff(id)))
    }

    func node(_ name: String) throws -> Node {
        try #require(world.store.nodes.first { $0.description.hostname == name })
    }

    func risks(of name: String) throws -> [Risk] {
        let script = Risk.dryRun(draining: try node(name), SafeDrain.Options())
        let forecast = Forecaster.play(script, in: world, at: world.now, basis: .rehearsal)
        return Risk.all(draining: try node(name), in: snapshot, forecast: forecast)
    }
}
