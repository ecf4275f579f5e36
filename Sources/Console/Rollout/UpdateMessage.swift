import Basics
import Operations
import SwarmModel
import SwarmStore

extension ClusterState {
    /// Returns the update status message, with the failed task's slot, node and error in place of
    /// its ID.
    ///
    /// Swarm prunes that task after a few restarts. The newest failed task is then used instead.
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
