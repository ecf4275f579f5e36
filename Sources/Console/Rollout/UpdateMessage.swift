import Basics
import Operations
import SwarmModel
import SwarmStore

extension ClusterState {
    /// What became of a service's update, with the task that Swarm names by its id as people know
    /// one: by its place, where it was, and why it ended.
    ///
    /// Swarm forgets that task after some restarts; then the newest that failed stands for it.
    func updateWords(of service: Service) -> String {
        let message = service.updateStatus?.message ?? ""
        let words = message.split(separator: " ")
        guard let id = service.updateStatus?.culprit, let reason = words.firstIndex(of: "due"),
            let task = store.task(id)
                ?? store.tasks(of: service.id).last(where: { $0.state == .failed })
        else { return message }
        let node = task.nodeID.map { " on \(nodeName($0))" } ?? ""
        let error = task.status.error.isEmpty ? "" : ": \(task.status.error)"
        return "\(words[..<reason].joined(separator: " ")): \(placeName(of: task))\(node)\(error)"
    }
}
