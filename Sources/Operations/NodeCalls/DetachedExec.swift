package import Basics

/// A detached command in a task's container that the user can reattach to.
package struct DetachedExec: Hashable, Sendable {
    /// The number that selects the shell in `:shells N`.
    package let number: Int
    package let task: TaskID
    package let command: [String]

    package init(number: Int, task: TaskID, command: [String]) {
        self.number = number
        self.task = task
        self.command = command
    }
}
