import Agents
import Basics
import ClusterSession
package import Replicas
import SwarmModel
import SwarmStore
import SwarmWorld

/// The desired state of all real replicas at one point in time.
struct DesiredReplicas: Sendable {
    let orders: [DesiredContainerState]
    let snapshot: ClusterSnapshot
    /// The endpoints on which each task currently accepts connections.
    let endpoints: [TaskID: [ReplicaReport.Endpoint]]
}

// Support for clusters with real replicas.
extension ClusterHost {
    /// Returns the desired state of each replica and the tasks' endpoints.
    ///
    /// The state is journaled first. Otherwise a crash could leave an orphaned replica that the
    /// cluster does not know.
    func replicaWork() -> DesiredReplicas {
        look()
        markOrders()
        var endpoints: [TaskID: [ReplicaReport.Endpoint]] = [:]
        let orders = world.replicaOrders
        for order in orders where order.hasProcess {
            endpoints[order.task] = world.agents.endpoints(of: order.task)
        }
        return DesiredReplicas(orders: orders, snapshot: makeSnapshot(), endpoints: endpoints)
    }

    /// Decrypts the secrets that a task needs and returns a builder for its replica.
    func replicaMaker(for task: SwarmTask) -> ReplicaBuilder {
        var secrets: [SecretID: [UInt8]] = [:]
        for id in ReplicaBuilder.secrets(of: task) { secrets[id] = plainData(of: id) }
        return ReplicaBuilder(store: world.store, secrets: secrets)
    }

    /// Advances the cluster to real time, because the replicas kept running while skep was stopped.
    func catchUpWithWall() {
        let behind = clock.wallTime - (identity.epoch + (now - .zero))
        if behind > .milliseconds(100) { skip(behind) }
    }

    /// Rejects clock changes in a cluster with real replicas.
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
        message:
            "this cluster has real replicas and runs in real time, so its clock cannot be changed"
    )
}
