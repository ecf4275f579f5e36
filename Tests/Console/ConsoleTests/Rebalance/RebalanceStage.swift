import Agents
import Basics
import ClusterSession
import Operations
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

@testable import Console
@testable import Reports

/// Runs a rebalance on a World and observes every instant of it.
struct RebalanceStage {
    private(set) var world: World
    private(set) var rebalance: OperationRunner<Rebalance>?
    /// Services that were observed with fewer running replicas than desired.
    private(set) var short: Set<String> = []
    private var replicas: [ServiceID: Int] = [:]
    private var requests: RequestID = 0
    private var waiting: Set<RequestID> = []

    init(seed: UInt64 = 5, nodes: Int) throws {
        world = World(seed: seed, catalog: .standard, name: "test", preloadsImages: true)
        for number in 1...nodes {
            let role: NodeRole = number == 1 ? .manager : .worker
            try perform(.addNode(NewNode(hostname: "node\(number)", role: role)))
        }
        run(.seconds(30))
    }

    var store: Store { world.store }

    mutating func run(_ time: Duration) {
        let end = world.now + time
        while let due = world.nextDeadline, due <= end {
            take(world.apply(.timePassed, at: due))
            watch()
        }
        take(world.apply(.timePassed, at: end))
    }

    private mutating func take(_ effects: [Effect]) {
        for case .response(let id, let result) in effects where waiting.remove(id) != nil {
            rebalance?.receive(result, now: world.now)
        }
    }

    private mutating func watch() {
        guard rebalance?.phase.isOver == false else { return }
        for (id, desired) in replicas {
            let running = store.tasks(of: id).count {
                $0.state == .running && $0.desiredState == .running
            }
            if running < desired { short.insert(store.service(id)?.name ?? "") }
        }
    }

    mutating func perform(_ command: ClusterCommand) throws {
        requests += 1
        let effects = world.apply(.request(requests, command), at: world.now)
        for case .response(_, let result) in effects { _ = try result.get() }
    }

    mutating func create(
        _ name: String,
        replicas: UInt64? = 3,
        change: (inout ServiceSpec) -> Void = { _ in }
    ) throws {
        var spec = ServiceSpec(
            name: name,
            task: TaskSpec(container: ContainerSpec(image: "plain:1.0")),
            mode: replicas.map { .replicated(replicas: $0) } ?? .global
        )
        change(&spec)
        try perform(.createService(spec))
    }

    func node(_ name: String) throws -> Node {
        try #require(store.nodes.first { $0.description.hostname == name })
    }

    func service(_ name: String) throws -> Service {
        try #require(store.service(named: name))
    }

    mutating func set(_ availability: NodeAvailability, of name: String) throws {
        let node = try node(name)
        var spec = node.spec
        spec.availability = availability
        try perform(.updateNode(node.id, version: node.meta.version, spec: spec))
    }

    /// Drains a node and reactivates it, as a reboot would.
    mutating func emptyAndReturn(_ name: String) throws {
        try set(.drain, of: name)
        run(.seconds(60))
        try set(.active, of: name)
        run(.seconds(5))
    }

    /// Plans and starts a rebalance.
    @discardableResult
    mutating func begin(only name: String? = nil) throws -> RebalancePlan {
        let plan = RebalancePlan(store, only: try name.map { try service($0).id })
        rebalance = OperationRunner(Rebalance(plan))
        replicas = [:]
        for service in store.services where service.spec.mode.replicas != nil {
            replicas[service.id] = store.tasks(of: service.id).count {
                $0.state == .running && $0.desiredState == .running
            }
        }
        return plan
    }

    mutating func cancel() { rebalance?.stop(.canceled) }

    /// Steps the rebalance every second until `isReached` returns true or the time runs out.
    @discardableResult
    mutating func follow(
        atMost seconds: Int,
        until isReached: (Rebalance) -> Bool = { $0.phase.isOver }
    ) throws -> Bool {
        for _ in 0..<seconds {
            for command in rebalance?.step(ClusterSnapshot(of: world.store, now: world.now)).map(
                \.command
            ) ?? [] {
                requests += 1
                waiting.insert(requests)
                take(world.apply(.request(requests, command), at: world.now))
                watch()
            }
            if isReached(try #require(rebalance).operation) { return true }
            run(.seconds(1))
        }
        return false
    }

    /// The number of desired tasks on each node, keyed by node name.
    var loads: [String: Int] {
        var loads: [String: Int] = [:]
        for node in store.nodes {
            loads[node.displayName] = store.tasks(on: node.id).count { $0.desiredState <= .running }
        }
        return loads
    }

    func count(of name: String, on node: String) throws -> Int {
        let id = try self.node(node).id
        return store.tasks(of: try service(name).id).count {
            $0.nodeID == id && $0.desiredState <= .running
        }
    }
}
