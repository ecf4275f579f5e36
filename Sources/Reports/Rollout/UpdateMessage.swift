import Basics
import Localization
import Operations
package import SwarmModel
import SwarmStore

extension Store {
    /// Returns the slot, node and error of the task that made an update fail, or `nil` if there is
    /// no such task.
    func updateCause(of service: Service) -> String? {
        guard let task = ServiceDiagnosis.failedTask(ofUpdate: service, in: self) else {
            return nil
        }
        let node = task.nodeID.map { self.node($0)?.displayName ?? $0.short }
        let error =
            task.status.error.isEmpty
            ? task.errorText : TaskErrorAdvice(task, in: self).explanation.localized
        return task.slotName + (node.map { " on \($0)" } ?? "") + (error.map { ": \($0)" } ?? "")
    }
}

extension ServiceDiagnosis {
    /// Why the update was paused or rolled back.
    ///
    /// If Swarm has pruned the failed tasks, the errors of the other tasks are used.
    var updateCause: String {
        store.updateCause(of: service)
            ?? ["a new task failed", reasonText].filter { !$0.isEmpty }.joined(separator: ": ")
    }
}

extension ClusterState {
    /// Returns the update status message, with the cause in place of the failed task's ID.
    package func updateText(of service: Service) -> String {
        let message = service.updateStatus?.message ?? ""
        let fields = message.split(separator: " ")
        guard let due = fields.firstIndex(of: "due"), let cause = store.updateCause(of: service)
        else { return message }
        return "\(fields[..<due].joined(separator: " ")): \(cause)"
    }
}
