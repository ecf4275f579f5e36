package import Basics
package import SwarmModel
package import SwarmStore

/// Whether and where a new task of a service fits, according to the scheduler's filters.
///
/// The service does not have to be in the store, so a changed spec can be tested before it is
/// applied. Tasks that are stopping count as gone, because they will release their resources.
///
/// - Source: SCH-30.
package struct TaskFit: Sendable {
    /// How many more tasks fit on some nodes.
    package struct Room: Hashable, Sendable {
        package fileprivate(set) var count = 0
        /// The filter that rejects the next task, or `nil` if all desired tasks fit.
        ///
        /// A full node takes precedence over an ineligible node.
        package fileprivate(set) var limit: FilterRejection?
        /// The published port if the limit is ``Refusal/hostPortInUse``.
        package fileprivate(set) var port: UInt32?
    }

    fileprivate let task: SwarmTask
    private let needs: TaskNeeds
    private let store: Store

    package init(_ service: Service, in store: Store) {
        task = SwarmTask(nextOf: service, in: store)
        needs = TaskNeeds(of: task, in: store)
        self.store = store
    }

    // MARK: Eligibility

    /// Returns the plugin, constraint or platform filter that rejects a node, whatever its
    /// availability and its tasks.
    package func mismatch(with node: Node) -> FilterRejection? { needs.fixed.rejection(by: node) }

    /// Returns the plugins that the service needs and a node lacks.
    package func missingPlugins(on node: Node) -> [EnginePlugin] {
        needs.fixed.missingPlugins(on: node)
    }

    /// Whether a node accepts new tasks and has no mismatch, even if it is full.
    package func isEligible(_ node: Node) -> Bool {
        node.acceptsNewTasks && mismatch(with: node) == nil
    }

    package var eligibleNodes: [Node] { store.nodes.filter(isEligible) }

    // MARK: Capacity

    /// Whether other tasks on a node can leave no room for the task.
    package var isLimitedPerNode: Bool { needs.isLimitedPerNode }

    /// Returns the first filter that rejects a node, or `nil` if one more task fits there.
    ///
    /// O(tasks on the node).
    package func rejection(on node: Node) -> FilterRejection? {
        rejection(on: NodeLoad(node, in: store))
    }

    package func rejection(on load: NodeLoad) -> FilterRejection? {
        load.set.rejection(
            needs,
            by: NodeLoad.position,
            fixed: mismatch(with: load.node),
            replicas: load.set.services[task.serviceID]?[NodeLoad.position] ?? 0
        )
    }

    /// Counts how many more tasks fit, up to `desired`.
    ///
    /// The time is linear in the result and in the number of tasks on the eligible nodes.
    ///
    /// - Parameters:
    ///   - desired: The number of tasks to place.
    ///   - excluded: The nodes that must not get a task.
    /// - Returns: The count and the limiting filter.
    package func room(for desired: Int, excluding excluded: Set<NodeID> = []) -> Room {
        var room = Room()
        var mismatches: Set<FilterRejection> = []
        for node in store.nodes where node.acceptsNewTasks && !excluded.contains(node.id) {
            if let mismatch = mismatch(with: node) {
                mismatches.insert(mismatch)
                continue
            }
            guard needs.isLimitedPerNode else { return Room(count: desired) }
            var load = NodeLoad(node, in: store)
            while room.count < desired, rejection(on: load) == nil {
                load.add(self)
                room.count += 1
            }
            if room.count == desired { return Room(count: desired) }
            guard room.limit == nil else { continue }
            room.limit = rejection(on: load)
            if room.limit == .hostPortInUse { room.port = portInUse(on: load) }
        }
        guard room.count < desired, room.limit == nil else { return room }
        // Constraints are the user's choice, so another mismatch is the more useful reason.
        room.limit =
            [.unsupportedPlatform, .missingPlugin, .unmetConstraints]
            .first(where: mismatches.contains) ?? .notReady
        return room
    }

    private func portInUse(on load: NodeLoad) -> UInt32? {
        task.endpoint?.ports.first { port in
            HostPorts.key(of: port).map { load.set.isInUse($0, on: NodeLoad.position) } == true
        }?.publishedPort
    }
}

/// The resources, ports and replicas in use on one node, for planning several placements.
package struct NodeLoad: Sendable {
    fileprivate static let position: Int32 = 0

    package let node: Node
    fileprivate var set = NodeSet()

    /// O(tasks on the node).
    package init(_ node: Node, in store: Store) {
        self.node = node
        set.put(node)
        for var task in store.tasks(on: node.id) where task.isActiveOnNode {
            // The Engine API does not report a task's ports.
            if task.endpoint == nil {
                task.endpoint = store.service(task.serviceID)?.endpoint(of: task)
            }
            set.follow(nil, task)
        }
    }

    /// Accounts for a new task of a service, and returns it for ``remove(_:)``.
    @discardableResult
    package mutating func add(_ fit: TaskFit) -> SwarmTask {
        var task = fit.task
        task.nodeID = node.id
        task.assignedGenericResources = set.takeGenerics(
            task.spec.value.resources.reservations.generic,
            on: Self.position
        )
        var status = task.status
        status.state = .assigned
        _ = task.observe(status)
        set.follow(nil, task)
        return task
    }

    /// Releases everything that a task on this node holds.
    package mutating func remove(_ task: SwarmTask) { set.follow(task, nil) }
}

extension SwarmTask {
    /// Creates an unscheduled task like the next one that a service would create.
    package init(nextOf service: Service, in store: Store) {
        var random = SeededGenerator(seed: service.meta.version)
        self.init(
            id: TaskID(using: &random),
            service: service,
            slot: 1,
            desiredState: .running,
            now: store.now
        )
        networks = service.spec.task.networks.map {
            NetworkAttachment(network: $0.target, addresses: [])
        }
        endpoint = Endpoint(spec: service.spec.endpoint, ports: service.spec.endpoint?.ports ?? [])
    }
}
