import Basics
package import SwarmModel
package import SwarmStore

/// The tasks of a stack that are still stopping after `docker stack rm` has returned.
///
/// Their networks remain on the nodes until they stop, and would conflict with a new stack of the
/// same name.
package struct StoppingStackTasks: Sendable {
    /// The tasks that have not stopped yet, or none if the stack has services.
    package let tasks: [SwarmTask]

    package init(of stack: String, in store: Store) {
        guard StackContents(of: stack, in: store).services.isEmpty else {
            tasks = []
            return
        }
        let gone = store.servicesWithTasks.filter { store.service($0) == nil }
        tasks = gone.flatMap { store.tasks(of: $0) }.filter { task in
            // A task does not carry its service's labels, but Docker also puts the stack label on
            // containers.
            task.isLive && task.spec.value.container.labels[StackLabel.namespace] == stack
        }
    }
}
