import Agents
import Basics
import ClusterSession
import Forecasting
import MirrorKit
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

/// A World that a test sets up and then forecasts.
struct Stage {
    private(set) var world: World
    private var requests: RequestID = 0

    init(
        managers: Int = 3,
        workers: Int = 2,
        seed: UInt64 = 11,
        links: LinkDefaults = LinkDefaults()
    ) throws {
        world = World(
            seed: seed,
            catalog: .standard,
            name: "test",
            preloadsImages: true,
            links: links
        )
        for number in 1...(managers + workers) {
            let role: NodeRole = number <= managers ? .manager : .worker
            try perform(.addNode(NewNode(hostname: "node\(number)", role: role)))
        }
        run(.seconds(60))
    }

    var store: Store { world.store }

    mutating func run(_ time: Duration) { _ = world.apply(.timePassed, at: world.now + time) }

    mutating func run(until moment: Moment) { _ = world.apply(.timePassed, at: moment) }

    mutating func perform(_ command: ClusterCommand) throws {
        requests += 1
        var result = Self.response(in: world.apply(.request(requests, command), at: world.now))
        while result == nil, let due = world.nextDeadline {
            result = Self.response(in: world.apply(.timePassed, at: due))
        }
        _ = try #require(result, "the request hangs").get()
    }

    /// Submits commands together without waiting for responses, as a forecast does.
    mutating func give(_ commands: [ClusterCommand]) {
        for command in commands {
            requests += 1
            _ = world.apply(.request(requests, command), at: world.now)
        }
    }

    private static func response(in effects: [Effect]) -> Result<CommandOutcome, EngineError>? {
        for case .response(_, let result) in effects { return result }
        return nil
    }

    @discardableResult
    mutating func create(
        _ name: String,
        replicas: UInt64? = 3,
        image: String = "plain:1.0",
        change: (inout ServiceSpec) -> Void = { _ in }
    ) throws -> ServiceID {
        var spec = ServiceSpec(
            name: name,
            task: TaskSpec(container: ContainerSpec(image: image)),
            mode: replicas.map { .replicated(replicas: $0) } ?? .global
        )
        change(&spec)
        try perform(.createService(spec))
        run(.seconds(30))
        return try service(name).id
    }

    func node(_ name: String) throws -> Node {
        try #require(store.nodes.first { $0.description.hostname == name })
    }

    func service(_ name: String) throws -> Service { try #require(store.service(named: name)) }

    // MARK: Commands

    func drain(_ name: String) throws -> ClusterCommand { try set(.drain, of: name) }

    func set(_ availability: NodeAvailability, of name: String) throws -> ClusterCommand {
        let node = try node(name)
        var spec = node.spec
        spec.availability = availability
        return .updateNode(node.id, version: node.meta.version, spec: spec)
    }

    func update(
        _ name: String,
        _ change: (inout ServiceSpec) -> Void
    ) throws -> ClusterCommand {
        let service = try service(name)
        var spec = service.spec
        change(&spec)
        return .updateService(service.id, version: service.meta.version, spec: spec)
    }

    func forecast(_ commands: ClusterCommand...) -> Forecast {
        Forecaster.forecast(
            ForecastRequest(commands),
            in: world,
            at: world.now,
            basis: .exact
        )
    }

    /// The cluster as the Engine API exposes it.
    var reportedSnapshot: ClusterSnapshot {
        ClusterSnapshot(
            store: store.asReportedByEngine,
            now: world.now,
            epoch: WallTime(nanoseconds: 0),
            source: .live(context: "lab"),
            managers: world.managersSummary
        )
    }

    func estimate(_ commands: ClusterCommand...) -> Forecast {
        MirroredWorld.forecast(ForecastRequest(commands), of: reportedSnapshot) { false }
    }

    /// Returns the actual tasks of the forecast's services, for comparison.
    func tasks(of forecast: Forecast) -> [Forecast.FinalTaskState] {
        forecast.services.flatMap { store.tasks(of: $0.service) }.map {
            Forecast.FinalTaskState($0)
        }
        .sorted { $0.id < $1.id }
    }
}
