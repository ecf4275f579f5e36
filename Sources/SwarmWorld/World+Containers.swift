package import Agents
import Basics
package import SwarmModel
import SwarmStore

// What users do to containers at their node's engine, behind the swarm's back.
extension World {
    /// Ends a task's container from outside, as `docker container rm -f` does.
    mutating func removeContainer(of id: TaskID) throws(EngineError) -> CommandOutcome {
        guard let task = store.task(id), agents.removeContainer(of: task.id, now: now) else {
            throw EngineError(status: 404, message: "No such container: \(id)")
        }
        return CommandOutcome()
    }

    /// Asks a task's container to end, as `docker container stop` does.
    mutating func stopContainer(
        of id: TaskID,
        grace: Duration?
    ) throws(EngineError) -> CommandOutcome {
        guard agents.stopContainer(of: id, grace: grace, now: now) else {
            throw EngineError(status: 404, message: "No such container: \(id)")
        }
        return CommandOutcome()
    }

    /// Sends a container's process a signal, as `docker container kill` does.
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

    /// Takes in what a runtime says of a replica.
    ///
    /// What is no news is refused, so that it is not kept.
    mutating func take(_ report: ReplicaReport) throws(EngineError) -> CommandOutcome {
        guard agents.replicas != .simulation else { throw .simulatedReplicas }
        guard agents.take(report, now: now) else { throw .knownReport }
        return CommandOutcome()
    }

    /// An agent is a part of its engine: while that hangs, no node's heart beats.
    mutating func noteRuntime(isSilent: Bool) throws(EngineError) -> CommandOutcome {
        guard agents.replicas != .simulation else { throw .simulatedReplicas }
        guard agents.isRuntimeSilent != isSilent else { throw .knownReport }
        agents.isRuntimeSilent = isSilent
        refreshSessions()
        return CommandOutcome()
    }
}

extension World {
    /// What is wanted of the runtime that runs the replicas; nothing where they are simulated.
    package var replicaOrders: [ReplicaOrder] { agents.replicaOrders(store) }

    /// This World without its runtime, to look ahead of it: chance decides how long things take.
    package var withoutRuntime: World {
        var copy = self
        copy.agents.beginForecast(now: now)
        return copy
    }
}

extension EngineError {
    /// It changes nothing, or comes too late.
    package static let knownReport = EngineError(
        status: 304,
        message: "nothing new is reported of this replica"
    )
    /// Requests are made by whoever wants an answer.
    static let realReplicas = EngineError(
        status: 501,
        message: "replicas run for real here: ask them at their published ports"
    )
    /// Nobody runs the replicas of a simulated cluster.
    static let simulatedReplicas = EngineError(
        status: 400,
        message: "this cluster's replicas are simulated: nothing can be reported of them"
    )
}
