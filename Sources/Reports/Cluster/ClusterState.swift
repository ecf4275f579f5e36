package import Basics
package import ClusterSession
package import Operations
package import SwarmModel
package import SwarmStore

/// The latest snapshot, with the derived data that the screens need.
///
/// Sort orders and counts are updated incrementally from the differences between snapshots.
package struct ClusterState: Sendable {
    package private(set) var snapshot: ClusterSnapshot
    /// The real time at which the snapshot arrived.
    package private(set) var receivedAt: WallTime
    /// The nodes and services are sorted by name in natural order, so `node2` precedes `node10`.
    package private(set) var nodeOrder: [NodeID] = []
    package private(set) var serviceOrder: [ServiceID] = []
    package private(set) var nodeNames: [NodeID: SafeText] = [:]
    package private(set) var readyNodes = 0
    /// The health of each node in `nodeOrder`, cached for maps of large clusters.
    package private(set) var nodeHealth: [NodeHealth] = []
    private var zones: [NodeID: String] = [:]
    private var nodeIndices: [NodeID: Int] = [:]
    package private(set) var usage = ReferenceIndex()
    let earlierUses = EarlierUses()
    package private(set) var stacks = StackIndex()
    package private(set) var restarts = RestartLoops()
    package var outages = NodeOutages()
    private(set) var clocks = NodeClocks()
    /// Counts changes that leave the store version unchanged, as happens with a live cluster or a
    /// recording.
    private var uncounted: UInt64 = 0
    /// The images and disk usage that each node's engine reported.
    package var held = NodeStorageReports()
    package var disks = NodeDisks()
    /// The volumes and standalone containers of the nodes whose own engines have responded.
    package var inventories: [NodeID: NodeInventory] = [:]
    /// What the log of each failing service has shown, as far as a reader has loaded it.
    package var crashes: [ServiceID: Crash] = [:]
    /// The errors in the logs of recent releases, and their comparison with the releases before.
    package var errorSample = ErrorSample()
    package var releaseErrors: [ServiceID: ReleaseErrors] = [:]
    /// The errors of each proxy, as far as a reader has loaded them.
    package var proxyLogs: [ServiceID: ProxyLog] = [:]
    /// The user of the console, who owns the pauses and canaries that its dialogs start.
    package var author: String?

    package init(_ snapshot: ClusterSnapshot, receivedAt: WallTime) {
        self.snapshot = snapshot
        self.receivedAt = receivedAt
        inventories = snapshot.copiedInventories ?? [:]
        orderNodes()
        orderServices()
        stacks = StackIndex(store: snapshot.store)
        noteZones()
        restarts = RestartLoops(in: snapshot.store)
        for task in snapshot.store.allTasks { clocks.record(task) }
    }

    package var store: Store { snapshot.store }
    package var owner: OperationOwner? {
        author.map { OperationOwner(author: $0, startedAt: receivedAt) }
    }

    /// A cache key that changes whenever any object changes.
    package var revision: UInt64 { store.version &+ uncounted }

    /// Applies the next snapshot and returns the differences.
    package mutating func advance(to next: ClusterSnapshot, receivedAt: WallTime)
        -> StoreDifferences
    {
        let differences = next.store.differences(from: snapshot.store)
        if next.store.version == store.version, !differences.isEmpty { uncounted += 1 }
        let before = snapshot.topology
        snapshot = next
        if differences.volumesDiffer, let copied = next.copiedInventories { inventories = copied }
        if before.zones != next.topology.zones { noteZones() }
        self.receivedAt = receivedAt
        if differences.nodes.contains(where: { $0.changesNames }) {
            orderNodes()
        } else {
            for change in differences.nodes { record(change) }
        }
        if differences.services.contains(where: { $0.changesNames }) { orderServices() }
        if differences.services.contains(where: { $0.changesUsage }) { rebuildUsage() }
        if differences.changesStacks { stacks = StackIndex(store: next.store) }
        restarts.record(differences, in: next.store)
        for change in differences.services where change.after == nil {
            if let id = change.before?.id { (crashes[id], proxyLogs[id]) = (nil, nil) }
        }
        outages.record(differences.nodes, at: next.now)
        for case let task? in differences.tasks.lazy.map(\.after) { clocks.record(task) }
        return differences
    }

    /// Treats a recorded cluster as writable, to preview the dialog that a command opens.
    package mutating func takeAsChangeable() {
        guard snapshot.replay != nil else { return }
        snapshot.readOnlyReason = nil
        snapshot.replay = nil
    }

    /// Returns the same objects at a later time, because a lease expires without a new snapshot.
    package func at(_ now: Moment) -> ClusterState {
        var later = self
        later.snapshot.now = known(upTo: now)
        return later
    }

    /// Converts real time to cluster time.
    ///
    /// The cluster clock may be faster or paused.
    package func now(at wall: WallTime) -> Moment {
        guard !snapshot.clock.isPaused else { return snapshot.now }
        let passed = max(.zero, wall - receivedAt)
        return snapshot.now + passed * snapshot.clock.speed
    }

    /// Whether no machine has joined a swarm yet, so quorum does not apply.
    package var isWithoutSwarm: Bool {
        nodeOrder.isEmpty && snapshot.managers.total == 0 && snapshot.lostContact == nil
    }

    /// The number of running tasks.
    ///
    /// Tasks on down nodes are excluded because their state is unknown.
    package var runningTasks: Int {
        let running = store.taskTally.running
        guard readyNodes < nodeOrder.count else { return running }
        return nodeOrder.reduce(running) { count, id in
            store.node(id)?.status.state == .down ? count - store.tally(on: id).running : count
        }
    }

    package func servingTasks(on node: NodeID) -> Int {
        store.node(node)?.status.state == .down ? 0 : store.tally(on: node).running
    }

    /// The running and the desired tasks, without the extra ones of an update or a scale.
    package var replicaTotals: (running: Int, desired: Int) {
        var running = store.taskTally.running
        var desired = store.taskTally.desired
        for id in serviceOrder {
            let tally = store.tally(of: id)
            let replicas = store.service(id)?.spec.mode.replicas.map { Int(clamping: $0) }
            let own = min(tally.desired, replicas ?? .max)
            running -= max(0, tally.running - own)
            desired -= tally.desired - own
        }
        return (min(runningTasks, running, desired), desired)
    }

    /// Returns a standalone container, or `nil` if it no longer exists.
    package func singleContainer(_ id: ContainerID) -> StandaloneContainerInfo? {
        singleContainers.first { $0.id == id }
    }

    /// The standalone containers of all reachable nodes.
    package var singleContainers: [StandaloneContainerInfo] {
        let listed = Set(snapshot.singleContainers.map(\.node))
        return snapshot.singleContainers + inventories(besides: listed).flatMap(\.containers)
    }

    package func singleContainers(on node: NodeID) -> [StandaloneContainerInfo] {
        let listed = snapshot.singleContainers.filter { $0.node == node }
        return listed.isEmpty ? inventories[node]?.containers ?? [] : listed
    }

    /// The volumes of all reachable nodes.
    package var volumes: [Volume] {
        store.volumes + inventories(besides: Set(store.volumes.map(\.node))).flatMap(\.volumes)
    }

    package func volume(named name: String, on node: NodeID) -> Volume? {
        store.volume(named: name, on: node) ?? inventories[node]?.volumes.first { $0.name == name }
    }

    /// The snapshot is newer for the node whose engine the console is attached to.
    private func inventories(besides listed: Set<NodeID>) -> [NodeInventory] {
        inventories.isEmpty
            ? [] : nodeOrder.filter { !listed.contains($0) }.compactMap { inventories[$0] }
    }

    /// Returns a node's display name, or its short ID if the node no longer exists.
    package func nodeName(_ id: NodeID) -> SafeText { nodeNames[id] ?? id.short.safe }

    /// Returns a node's zone, or an empty string if it is unknown.
    package func zone(of id: NodeID) -> String { zones[id] ?? "" }

    private mutating func noteZones() {
        zones = [:]
        for zone in snapshot.topology.zones {
            for node in zone.nodes { zones[node] = zone.name }
        }
    }

    private mutating func record(_ change: Difference<Node>) {
        readyNodes += change.readyDelta
        guard let node = change.after, let index = nodeIndices[node.id] else { return }
        nodeHealth[index] = NodeHealth(node)
    }

    private mutating func orderNodes() {
        let nodes = snapshot.store.nodes
            .sorted { NaturalOrder.isLess($0.displayName, $1.displayName) }
        nodeOrder = nodes.map(\.id)
        nodeHealth = nodes.map { NodeHealth($0) }
        nodeIndices = Dictionary(uniqueKeysWithValues: zip(nodeOrder, 0...))
        nodeNames = [:]
        for node in nodes { nodeNames[node.id] = node.displayName.safe }
        readyNodes = nodes.count { $0.status.state == .ready }
    }

    private mutating func orderServices() {
        serviceOrder =
            snapshot.store.services.sorted { NaturalOrder.isLess($0.name, $1.name) }.map(\.id)
        rebuildUsage()
    }

    private mutating func rebuildUsage() {
        usage = ReferenceIndex(
            services: serviceOrder.compactMap { snapshot.store.service($0) },
            ingress: snapshot.store.ingressNetwork?.id
        )
    }
}

/// A node's state and availability, combined into one value.
package enum NodeHealth: UInt8, Hashable, Sendable {
    case ready, inactive, down, unknown

    init(_ node: Node) {
        switch node.status.state {
        case .down: self = .down
        case .unknown, .disconnected: self = .unknown
        case .ready: self = node.spec.availability == .active ? .ready : .inactive
        }
    }
}

extension Difference<Node> {
    fileprivate var changesNames: Bool { before?.displayName != after?.displayName }

    fileprivate var readyDelta: Int {
        (after?.status.state == .ready ? 1 : 0) - (before?.status.state == .ready ? 1 : 0)
    }
}

extension Difference<Service> {
    fileprivate var changesNames: Bool { before?.name != after?.name }
    fileprivate var changesUsage: Bool {
        before?.taskSpec != after?.taskSpec || before?.spec.endpoint != after?.spec.endpoint
    }
}

extension StoreDifferences {
    fileprivate var changesStacks: Bool {
        services.contains {
            $0.before?.stack != $0.after?.stack || $0.before?.name != $0.after?.name
        }
            || !networks.isEmpty || !configs.isEmpty || !secrets.isEmpty
    }
}

/// An index of the services that use each network, config, secret, named volume and image.
package struct ReferenceIndex: Sendable {
    private var networks: [NetworkID: [ServiceID]] = [:]
    private var configs: [ConfigID: [ServiceID]] = [:]
    private var secrets: [SecretID: [ServiceID]] = [:]
    private var volumes: [String: [Service]] = [:]
    /// The services that can use a volume without naming it.
    private var templated: [Service] = []
    private var imageUsers: [String: [ServiceID]] = [:]
    /// The images that services use, in natural order.
    package private(set) var images: [String] = []

    init() {}

    /// - Parameters:
    ///   - services: The services, sorted by name.
    ///   - ingress: The routing mesh network. A service uses it by publishing a port.
    init(services: [Service], ingress: NetworkID?) {
        for service in services {
            if let ingress, service.spec.endpoint?.usesIngress == true {
                networks[ingress, default: []].append(service.id)
            }
            let task = service.spec.task
            for network in task.networks {
                networks[network.target, default: []].append(service.id)
            }
            for config in task.container.configs {
                configs[config.id, default: []].append(service.id)
            }
            for secret in task.container.secrets {
                secrets[secret.id, default: []].append(service.id)
            }
            imageUsers[task.container.image, default: []].append(service.id)
            if task.container.mounts.contains(where: \.hasTemplate) {
                templated.append(service)
            } else {
                for name in service.spec.namedVolumes { volumes[name, default: []].append(service) }
            }
        }
        images = imageUsers.keys.sorted { NaturalOrder.isLess($0, $1) }
    }

    /// Returns the services that use an object, sorted by name.
    ///
    /// The result is empty for kinds that services cannot reference.
    package func users(of reference: ObjectReference) -> [ServiceID] {
        switch reference {
        case .network(let id): networks[id] ?? []
        case .config(let id): configs[id] ?? []
        case .secret(let id): secrets[id] ?? []
        case .volume(let name, _):
            (volumes[name, default: []] + templated).users(ofVolume: name).map(\.id)
        case .image(let name): imageUsers[name] ?? []
        case .node, .service, .task, .stack, .container: []
        }
    }
}
