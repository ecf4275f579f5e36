import Basics
import SwarmModel
package import SwarmStore

/// The tasks of a stack that are still stopping after `docker stack rm` has returned.
///
/// Their networks remain on the nodes until they stop, and would conflict with a new stack of the
/// same name.
package struct StoppingStackTasks: Sendable {
    /// The number of tasks that have not stopped yet, or 0 if the stack has services.
    package let count: Int

    package init(of stack: String, in store: Store) {
        guard StackContents(of: stack, in: store).services.isEmpty else {
            count = 0
            return
        }
        let gone = store.servicesWithTasks.filter { store.service($0) == nil }
        count = gone.flatMap { store.tasks(of: $0) }.count { task in
            // A task does not carry its service's labels, but Docker also puts the stack label on
            // containers.
            task.isLive && task.spec.value.container.labels[StackLabel.namespace] == stack
        }
    }
}
