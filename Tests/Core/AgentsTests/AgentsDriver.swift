import Agents
import Basics
import SwarmModel
import SwarmStore

/// Runs the agents against a store, with the test standing in for the other controllers.
struct AgentsDriver {
    struct Step: Hashable {
        var moment: Moment
        var task: TaskID
        var status: TaskStatus
    }

    var store = Store(
        cluster: {
            var generator = SeededGenerator(seed: 99)
            return Cluster(id: ClusterID(using: &generator))
        }()
    )
    var agents: Agents
    var now = Moment.zero
    var random = SeededGenerator(seed: 7)
    /// Every task status report written to the store, in order.
    private(set) var steps: [Step] = []
    /// Every node status that was observed.
    private(set) var nodeStates: [(moment: Moment, node: NodeID, status: NodeStatus)] = []

    init(_ catalog: ImageCatalog = .testing, seed: UInt64 = 1, preloadsImages: Bool = true) {
        agents = Agents(catalog: catalog, seed: seed)
        agents.preloadsImages = preloadsImages
    }

    // MARK: Time

    /// Runs the agents until the store stops changing, without advancing time.
    mutating func settle() {
        store.now = now
        repeat {
            for change in store.takeChanges() {
                record(change)
                agents.observe(change, now: now)
            }
            store.beginTransaction()
            agents.run(&store, now: now)
        } while !store.changes.isEmpty
    }

    /// Advances from deadline to deadline until `duration` has passed.
    mutating func advance(_ duration: Duration) {
        settle()
        let end = now + duration
        while let due = agents.nextDeadline, due <= end {
            now = max(now, due)
            agents.timePassed(now: now)
            settle()
        }
        now = end
        settle()
    }

    private mutating func record(_ change: StoreChange) {
        if case .task(let before, let after?) = change, before?.status != after.status {
            steps.append(Step(moment: now, task: after.id, status: after.status))
        }
        if case .node(let before, let after?) = change, before?.status != after.status {
            nodeStates.append((now, after.id, after.status))
        }
    }

    // MARK: Objects

    /// Adds a node, ready by default.
    ///
    /// If `state` is unknown, the node registers itself.
    mutating func addNode(
        _ name: String = "node1",
        role: NodeRole = .worker,
        state: NodeStatus.State = .ready
    ) -> NodeID {
        let id = NodeID(using: &random)
        store.put(
            Node(
                id: id,
                spec: NodeSpec(role: role),
                status: NodeStatus(state: state),
                description: NodeDescription(hostname: name)
            )
        )
        settle()
        return id
    }

    /// Returns a service for the image.
    ///
    /// `change` customizes the container spec.
    mutating func service(
        _ image: String,
        change: (inout ContainerSpec) -> Void = { _ in },
        ports: [PortConfig] = []
    ) -> Service {
        var container = ContainerSpec(image: image)
        change(&container)
        let endpoint = ports.isEmpty ? nil : EndpointSpec(ports: ports)
        return Service(
            id: ServiceID(using: &random),
            spec: ServiceSpec(name: "web", task: TaskSpec(container: container), endpoint: endpoint)
        )
    }

    /// Assigns a task of the service to the node, as a scheduler would.
    mutating func assign(
        _ service: Service,
        to node: NodeID,
        slot: Int = 1,
        desired: TaskState = .running
    ) -> TaskID {
        let id = TaskID(using: &random)
        var task = SwarmTask(id: id, service: service, slot: slot, desiredState: desired, now: now)
        task.nodeID = node
        let status = TaskStatus(
            state: .assigned,
            timestamp: now,
            message: "scheduler assigned task to node"
        )
        _ = task.observe(status)
        store.beginTransaction()
        store.create(task)
        return id
    }

    /// Assigns one task of the image to the node, as a shortcut for starting a container.
    mutating func run(_ image: String, on node: NodeID) -> TaskID {
        let service = service(image)
        return assign(service, to: node)
    }

    mutating func desire(_ state: TaskState, of task: TaskID) {
        store.beginTransaction()
        store.raiseDesired(of: task, to: state)
    }

    // MARK: Results

    func task(_ id: TaskID) -> SwarmTask? { store.task(id) }
    func state(_ id: TaskID) -> TaskState? { store.task(id)?.state }

    /// Returns the states reported for a task in order, including its initial state.
    func states(of id: TaskID) -> [TaskState] {
        var states: [TaskState] = []
        for step in steps where step.task == id && states.last != step.status.state {
            states.append(step.status.state)
        }
        return states
    }

    /// Returns the seconds from `start` to the first report of `state`.
    func seconds(from start: Moment, to state: TaskState, of id: TaskID) -> Double? {
        steps.first { $0.task == id && $0.status.state == state && $0.moment >= start }
            .map { Double(($0.moment - start).nanoseconds) / 1e9 }
    }
}

extension ImageCatalog {
    /// Test images that each have a single behavior.
    static let testing = ImageCatalog(entries: [
        entry("plain") { _ in },
        entry("polite") { $0.stopExitCode = 0 },
        entry("stubborn") { $0.stop = DurationRange(.seconds(60)) },
        entry("checked") {
            $0.healthCheck = ImageHealthCheck(test: ["CMD", "check"])
        },
        entry("breaking") {
            $0.health.failure = .afterRequests(2)
            $0.health.failsUnless = [EnvironmentCondition(name: "Broken", value: "false")]
        },
        entry("sick") { $0.health.isNeverHealthy = true },
        entry("crashing") { $0.exits = [ExitRule(after: DurationRange(.seconds(1)), code: 3)] },
        entry("finishing") { $0.exits = [ExitRule(after: DurationRange(.seconds(2)), code: 0)] },
    ])

    private static func entry(_ name: String, _ change: (inout ImageProfile) -> Void) -> ImageEntry
    {
        var profile = ImageProfile()
        change(&profile)
        return ImageEntry(
            repository: name,
            tags: [TaggedImage(pattern: "latest", profile: profile)]
        )
    }
}
