package import Basics

/// A command in a task's container that was left running, and can be come back to.
package struct LeftShell: Hashable, Sendable {
    /// By which it is called.
    package let number: Int
    package let task: TaskID
    package let command: [String]

    package init(number: Int, task: TaskID, command: [String]) {
        self.number = number
        self.task = task
        self.command = command
    }
}
