import Agents
package import Basics
import Scheduling
import SwarmModel
package import SwarmStore

extension World {
    /// Creates a `World` that simulates another cluster, based on its externally visible state.
    ///
    /// The managers commit immediately. Containers behave as the task history shows for
    /// earlier containers. The returned `World` is a few seconds past `now`, with its
    /// manager membership settled.
    ///
    /// - Parameters:
    ///   - mirror: The cluster's objects.
    ///   - now: The time at which the objects were read.
    ///   - seed: The random seed for the simulation.
    ///   - epoch: The wall-clock time of ``Moment/zero``.
    package init(
        mirroring mirror: Store,
        at now: Moment,
        seed: UInt64,
        epoch: WallTime = WallTime(nanoseconds: 0)
    ) {
        self.init(seed: seed, catalog: ImageCatalog(), name: "", epoch: epoch, preloadsImages: true)
        self.now = now
        store = mirror
        store.now = now
        _ = store.takeChanges()
        store.continueVersions()
        store.inferEndpoints(of: store.services)
        agents.beginForecast(observing: store, now: now)
        takeTasksAsCurrent()
        store.beginTransaction()
        for service in store.services where !isUnallocated(service) {
            addUnlistedNetworks(of: service.spec)
        }
        _ = store.takeChanges()
        let nodes = store.nodes
        for node in nodes {
            let change = StoreChange.node(before: nil, after: node)
            agents.observe(change, now: now)
            observe(change)
        }
        for task in store.allTasks { agents.adopt(task, store, now: now) }
        let managers = nodes.filter { $0.manager != nil && $0.status.state == .ready }
        guard let first = managers.first(where: { $0.manager?.isLeader == true }) ?? managers.first
        else { return }
        self.managers.found(first.id, now: now)
        follow(self.managers.settle(topology, now: now))
        beginLead()
        takeOver(asSubstitute: true)
        if !store.changes.isEmpty { commit(over: nil) }
        settle()
        _ = apply(.timePassed, at: now + Self.settlingTime)
        addAbsentManagers(among: nodes.filter { $0.id != first.id })
    }

    /// Replaces the original's ID, join tokens and unlock key, and moves the machines to their zones.
    ///
    /// skep keeps local files under a cluster's ID, which a copy must not share.
    package mutating func detachFromOriginal(zones: [NodeID: String]) {
        var cluster = Cluster(
            id: ClusterID(using: &random),
            spec: store.cluster.spec,
            joinTokens: credentials.joinTokens()
        )
        cluster.meta = store.cluster.meta
        fitUnlockKey(to: &cluster)
        changeStores { $0.mirror(cluster: cluster) }
        agents.interpretNewTags(in: store)
        for node in zones.keys.sorted() { topology.place(node, in: zones[node] ?? "") }
        topologyEdition += 1
    }

    /// Makes unreachable managers stopped members of the Raft group, because they count toward the
    /// quorum.
    private mutating func addAbsentManagers(among nodes: [Node]) {
        let members = nodes.filter { $0.manager != nil && $0.spec.role == .manager }
        for node in members where !managers.isVoter(node.id) {
            _ = managers.admit(node.id, now: now)
            follow(managers.settle(topology, now: now))
        }
        for node in members where node.manager?.reachability != .reachable {
            managers.stop(node.id, diskKey: nil)
        }
        follow(managers.settle(topology, now: now))
        refreshManagerStatus()
    }

    /// Whether no task of a service got its networks, as happens after a rollback to a spec whose
    /// network was removed.
    private func isUnallocated(_ service: Service) -> Bool {
        guard service.spec.task.networks.contains(where: { store.network($0.target) == nil }) else {
            return false
        }
        let tasks = store.tasks(of: service.id).filter { $0.desiredState <= .running }
        return !tasks.isEmpty && tasks.allSatisfy { $0.state == .new }
    }

    /// Adds a node-local network for each network that a real cluster's spec uses but its engine
    /// does not list.
    ///
    /// The network list omits the swarm's `host` and `bridge` networks (moby:
    /// daemon/cluster/networks.go, `filterPredefinedNetworks`).
    mutating func addUnlistedNetworks(of spec: ServiceSpec) {
        guard agents.replicas == .forecast, store.network(named: "host") == nil else { return }
        // Those networks do not support aliases.
        for network in spec.task.networks
        where network.aliases.isEmpty && store.network(network.target) == nil {
            let spec = NetworkSpec(
                name: network.target.description,
                labels: [predefinedNetworkLabel: "true"],
                driver: DriverSpec(name: "host")
            )
            store.put(Network(id: network.target, spec: spec))
        }
    }

    /// The time that the managers need to join the Raft group.
    private static let settlingTime = Duration.seconds(5)

    /// Assumes that tasks have their service's current spec unless an update is unfinished, because
    /// the Engine API does not report a task's spec version.
    private mutating func takeTasksAsCurrent() {
        var tasks: [SwarmTask] = []
        for service in store.services {
            switch service.updateStatus?.state {
            case nil, .completed, .rollbackCompleted: break
            default: continue
            }
            for task in store.tasks(of: service.id)
            where task.isLive && task.desiredState <= .running && task.spec != service.taskSpec {
                tasks.append(task.made(from: service.taskSpec))
            }
        }
        store.beginTransaction()
        for task in tasks { store.update(task) }
        _ = store.takeChanges()
    }
}

extension SwarmTask {
    fileprivate func made(from spec: Shared<TaskSpec>) -> SwarmTask {
        SwarmTask(
            id: id,
            meta: meta,
            serviceID: serviceID,
            serviceName: serviceName,
            slot: slot,
            nodeID: nodeID,
            spec: spec,
            specVersion: specVersion,
            status: status,
            desiredState: desiredState,
            networks: networks,
            endpoint: endpoint,
            assignedGenericResources: assignedGenericResources,
            jobIteration: jobIteration,
            milestones: milestones
        )
    }
}
