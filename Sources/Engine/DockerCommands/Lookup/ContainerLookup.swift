import Machines
import SwarmModel
import SwarmStore

extension StoreLookup {
    /// Returns the container with that ID, name or ID prefix on any node.
    func container(
        _ reference: String
    ) throws(EngineError) -> (task: SwarmTask, id: ContainerID) {
        let all = store.allTasks.compactMap { task in task.status.container.map { (task, $0.id) } }
        let found = try ContainerID.find(reference, in: all) { task, id in (id, task.name) }
        guard let found else { throw .noContainer(reference) }
        return found
    }
}

extension EngineError {
    static func noVolume(_ name: String) -> EngineError {
        EngineError(status: 404, message: "get \(name): no such volume")
    }
}
