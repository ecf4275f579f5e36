import ClusterSession
import SwarmModel
import SwarmStore

extension Flaw {
    /// Returns the state that a cluster with this bug would show.
    func corrupt(_ store: Store) -> Store {
        var result = store
        let tasks = Array(store.allTasks)
        for var task in tasks {
            switch self {
            case .ignoresConstraints where task.isRefused && task.nodeID == nil:
                task.nodeID = store.nodes.first?.id
                task.status.state = .assigned
            case .reapsLiveTasks where task.isServing:
                result.remove(task.id)
                continue
            case .noRestartDelay where task.desiredState == .ready,
                .lowersDesiredState where task.desiredState == .shutdown:
                task.desiredState = .running
            case .movesTasks where task.isServing: task.nodeID = store.nodes.first?.id
            case .givesAddressTwice where task.isServing:
                task.networks = tasks.first(where: \.isServing)?.networks ?? []
            default: continue
            }
            result.beginTransaction()
            result.update(task)
        }
        return result
    }

    /// Returns the command that a manager with this bug would execute.
    func misread(_ command: ClusterCommand, in store: Store) -> ClusterCommand {
        guard self == .acceptsStaleVersion, case .updateService(let id, _, let spec) = command,
            let service = store.service(id)
        else { return command }
        return .updateService(id, version: service.meta.version, spec: spec)
    }
}
