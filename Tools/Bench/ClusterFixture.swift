import Agents
import Basics
import SwarmModel
import SwarmStore
import SwarmWorld

/// A simulated cluster for benchmarks, whose clock jumps from one timer to the next.
struct ClusterFixture {
    private(set) var world: World
    private var requests: RequestID = 0

    /// Creates a cluster of ready nodes (fewer with `--quick`).
    ///
    /// The first node is the only manager.
    init(nodes: Int) throws {
        world = World(
            seed: 1,
            catalog: ImageCatalog(),
            name: "bench",
            preloadsImages: true
        )
        for number in 1...Extent.nodes(nodes) {
            let node = NewNode(
                hostname: "node\(number)",
                role: number == 1 ? .manager : .worker,
                nanoCPUs: 64_000_000_000,
                memoryBytes: 256 << 30
            )
            try perform(.addNode(node))
        }
        try run("all nodes ready") { store in
            store.nodes.allSatisfy { $0.status.state == .ready }
        }
    }

    var store: Store { world.store }

    /// Sends a request and throws if it fails.
    mutating func perform(_ command: ClusterCommand) throws {
        requests += 1
        for case .response(_, let result) in world.apply(.request(requests, command), at: world.now)
        {
            _ = try result.get()
        }
    }

    /// Advances simulated time until the condition is true, and throws if `limit` passes first.
    mutating func run(
        _ what: String,
        within limit: Duration = .seconds(600),
        until isTrue: (Store) -> Bool
    ) throws {
        let end = world.now + limit
        while !isTrue(world.store) {
            guard let next = world.nextDeadline, next < end else {
                throw Unmeasurable(
                    """
                    timed out after \(limit) of cluster time waiting for: \(what); \
                    \(world.store.taskTally)
                    """
                )
            }
            _ = world.apply(.timePassed, at: next)
        }
    }

    /// Advances simulated time by the given duration, firing every timer that is due.
    mutating func pass(_ duration: Duration) {
        let end = world.now + duration
        while let next = world.nextDeadline, next <= end {
            _ = world.apply(.timePassed, at: next)
        }
        _ = world.apply(.timePassed, at: end)
    }

    /// Returns the benchmark service, which has an image and no placement or resource requirements.
    static func service(replicas: Int, update: UpdateConfig? = nil) -> ServiceSpec {
        ServiceSpec(
            name: "web",
            task: TaskSpec(
                container: ContainerSpec(image: "web:1"),
                restart: RestartPolicy(condition: .any, delay: .zero)
            ),
            mode: .replicated(replicas: UInt64(replicas)),
            update: update
        )
    }

    /// Creates the service and advances until all its replicas are running.
    mutating func createService(replicas: Int, update: UpdateConfig? = nil) throws {
        try perform(.createService(Self.service(replicas: replicas, update: update)))
        try run("\(replicas) replicas running") { $0.taskTally.running == replicas }
    }

    /// Updates the service with a modified spec.
    mutating func updateService(_ change: (inout ServiceSpec) -> Void) throws {
        guard let service = store.service(named: "web") else {
            throw Unmeasurable("service not found")
        }
        var spec = service.spec
        change(&spec)
        try perform(.updateService(service.id, version: service.meta.version, spec: spec))
    }
}
