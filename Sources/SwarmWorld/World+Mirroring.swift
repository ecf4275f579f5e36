package import Agents
package import Basics
import Scheduling
import SwarmModel
package import SwarmStore

extension World {
    /// Creates a `World` that simulates another cluster, based on its externally visible state.
    ///
    /// The managers commit immediately. Running containers keep running, and the catalog determines
    /// how new containers behave. The returned `World` is a few seconds past `now`, with its
    /// manager membership settled.
    ///
    /// - Parameters:
    ///   - mirror: The cluster's objects.
    ///   - catalog: The behavior of the cluster's images.
    ///   - now: The time at which the objects were read.
    ///   - seed: The random seed for the simulation.
    package init(mirroring mirror: Store, catalog: ImageCatalog, at now: Moment, seed: UInt64) {
        self.init(seed: seed, catalog: catalog, name: "", preloadsImages: true)
        self.now = now
        store = mirror
        store.now = now
        _ = store.takeChanges()
        store.continueVersions()
        store.inferEndpoints(of: store.services)
        takeTasksAsCurrent()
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
        takeOver(standingIn: true)
        if !store.changes.isEmpty { commit(over: nil) }
        settle()
        _ = apply(.timePassed, at: now + Self.settlingTime)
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
