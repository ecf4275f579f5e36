package import Agents
import Basics
package import SwarmModel
import SwarmStore

// Container operations that users run directly on a node's engine, bypassing Swarm.
extension World {
    /// Removes a task's container, like `docker container rm -f`.
    mutating func removeContainer(of id: TaskID) throws(EngineError) -> CommandOutcome {
        guard let task = store.task(id), agents.removeContainer(of: task.id, now: now) else {
            throw EngineError(status: 404, message: "No such container: \(id)")
        }
        return CommandOutcome()
    }

    /// Stops a task's container, like `docker container stop`.
    mutating func stopContainer(
        of id: TaskID,
        grace: Duration?
    ) throws(EngineError) -> CommandOutcome {
        guard agents.stopContainer(of: id, grace: grace, now: now) else {
            throw EngineError(status: 404, message: "No such container: \(id)")
        }
        return CommandOutcome()
    }

    /// Sends a signal to a task's container, like `docker container kill`.
    mutating func sendSignal(
        _ name: String,
        toContainerOf id: TaskID
    ) throws(EngineError) -> CommandOutcome {
        guard let signal = StopSignal.number(name) else {
            throw EngineError(status: 400, message: "Invalid signal: \(name)")
        }
        guard agents.sendSignal(signal, toContainerOf: id, now: now) else {
            throw EngineError(status: 404, message: "No such container: \(id)")
        }
        return CommandOutcome()
    }

    /// Applies a runtime's report about a replica.
    ///
    /// A report that changes nothing is rejected, so that it is not recorded.
    mutating func take(_ report: ReplicaReport) throws(EngineError) -> CommandOutcome {
        guard agents.replicas != .simulation else { throw .simulatedReplicas }
        guard agents.take(report, now: now) else { throw .knownReport }
        return CommandOutcome()
    }

    /// Records whether the runtime's engine is unresponsive.
    ///
    /// Agents run inside the engine, so no node sends heartbeats while it hangs.
    mutating func noteRuntime(isSilent: Bool) throws(EngineError) -> CommandOutcome {
        guard agents.replicas != .simulation else { throw .simulatedReplicas }
        guard agents.isRuntimeSilent != isSilent else { throw .knownReport }
        agents.isRuntimeSilent = isSilent
        refreshSessions()
        return CommandOutcome()
    }
}

extension World {
    /// The desired state of each container that a real runtime runs for this cluster.
    ///
    /// Empty if replicas are simulated.
    package var replicaOrders: [DesiredContainerState] { agents.replicaOrders(store) }

    /// A copy of this `World` for forecasts, in which real containers are replaced with simulated
    /// ones.
    package var withoutRuntime: World {
        guard agents.replicas == .runtime else { return self }
        var copy = self
        copy.agents.beginForecast(observing: store, now: now)
        return copy
    }
}

extension EngineError {
    /// The error for a ``ReplicaReport`` that changes nothing or arrived too late.
    package static let knownReport = EngineError(
        status: 304,
        message: "the report contains no changes for this replica"
    )
    /// Simulated requests are not supported for real replicas.
    static let realReplicas = EngineError(
        status: 501,
        message: "cannot simulate requests to real replicas; send them to the published ports"
    )
    /// A simulated cluster has no runtime that could send reports.
    static let simulatedReplicas = EngineError(
        status: 400,
        message: "this cluster's replicas are simulated, so it does not accept replica reports"
    )
}
