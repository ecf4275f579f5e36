import Agents
import Basics
import ClusterSession
package import Replicas
import SwarmModel
import SwarmStore
import SwarmWorld

/// What is wanted of a runtime at one moment.
struct ReplicaWork: Sendable {
    let orders: [ReplicaOrder]
    let snapshot: ClusterSnapshot
    /// Where tasks take connections now.
    let endpoints: [TaskID: [ReplicaReport.Endpoint]]
}

// Clusters whose replicas run for real.
extension ClusterHost {
    /// What the runtime is to do, and who takes connections.
    ///
    /// Written down first: a replica that nobody remembers after a crash would be an orphan.
    func replicaWork() -> ReplicaWork {
        look()
        markOrders()
        var endpoints: [TaskID: [ReplicaReport.Endpoint]] = [:]
        let orders = world.replicaOrders
        for order in orders where order.hasProcess {
            endpoints[order.task] = world.agents.endpoints(of: order.task)
        }
        return ReplicaWork(orders: orders, snapshot: makeSnapshot(), endpoints: endpoints)
    }

    /// Opens what a task's replica needs and makes it.
    func replicaMaker(for task: SwarmTask) -> ReplicaMaker {
        var secrets: [SecretID: [UInt8]] = [:]
        for id in ReplicaMaker.secrets(of: task) { secrets[id] = plainData(of: id) }
        return ReplicaMaker(store: world.store, secrets: secrets)
    }

    /// Goes on to the time that the wall's clock shows: replicas ran on while skep did not.
    func catchUpWithWall() {
        let behind = clock.wallTime - (identity.epoch + (now - .zero))
        if behind > .milliseconds(100) { skip(behind) }
    }

    /// Refuses what cannot be done to the time that real processes live in.
    func requireOwnTime() throws(EngineError) {
        if hasRealReplicas { throw .wallTime }
    }
}

extension HostSession: ReplicaEngineOwner {
    package func replicaEngine() async -> (any ReplicaEngine)? { await host.replicas?.engine }
}

extension EngineError {
    fileprivate static let wallTime = EngineError(
        status: 501,
        message: "the replicas run for real: their time is the wall's"
    )
}
