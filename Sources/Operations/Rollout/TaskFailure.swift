package import Basics
import SwarmModel
import SwarmStore

/// A task that ended, or never came up, though it was not told to.
package struct TaskFailure: Hashable, Sendable {
    package let task: TaskID
    package let service: ServiceID
    /// `web.3`; the service's name where places have no numbers.
    package let place: String
    /// The node's name; empty for a task that had none.
    package let node: String
    /// What its node says of it.
    package let error: String
    package let exitCode: Int32?
    package let moment: Moment

    init(_ task: SwarmTask, in store: Store) {
        self.task = task.id
        service = task.serviceID
        place = task.placeName
        node = task.nodeID.flatMap { store.node($0) }?.displayName ?? ""
        error = task.status.error.isEmpty ? task.state.word : task.status.error
        exitCode = task.status.container.flatMap { $0.exitCode == 0 ? nil : $0.exitCode }
        moment = task.status.timestamp
    }

    /// `web.3 on node2: task: non-zero exit (1)`.
    package var words: String { "\(place)\(node.isEmpty ? "" : " on \(node)"): \(error)" }
}

extension SwarmTask {
    /// `web.3`; the service's name where places have no numbers.
    var placeName: String { slot == 0 ? serviceName : "\(serviceName).\(slot)" }
}
