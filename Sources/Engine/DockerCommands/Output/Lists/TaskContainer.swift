import Machines
import Basics
import ClusterSession
import SwarmModel
import SwarmStore

/// The container of a task as its node's engine lists it.
struct TaskContainer: TaskContainerView {
    let task: SwarmTask
    let id: ContainerID
    let info: ContainerInfo?
    let isListKnown: Bool
    let now: Moment

    private init?(_ task: SwarmTask, _ engine: TargetEngineState) {
        guard let status = task.status.container else { return nil }
        self.task = task
        id = status.id
        info = engine.machine?.containers[task.id]
        isListKnown = engine.machine != nil && task.nodeID == engine.node
        now = engine.snapshot.now
    }

    /// Returns the containers on the queried node, newest first.
    static func all(of engine: TargetEngineState) -> [TaskContainer] {
        guard let node = engine.node, engine.machine?.isPoweredOn ?? true else { return [] }
        return engine.store.tasks(on: node).compactMap { TaskContainer($0, engine) }
            .sorted { ($0.createdAt, $0.task.id) > ($1.createdAt, $1.task.id) }
    }

    /// Returns the container with that ID or name on any node.
    static func named(_ name: String, by engine: TargetEngineState) throws(EngineError)
        -> TaskContainer
    {
        let task = try StoreLookup(store: engine.store).container(name).task
        guard let container = TaskContainer(task, engine) else { throw .noContainer(name) }
        return container
    }
}
