package import Basics

/// A cluster that has the files of containers whose commands it carries out.
package protocol ContainerFiles: Sendable {
    /// The files of a task's container as they are; `nil` where its image decides what it does.
    func files(of task: TaskID) async -> FileTree?
}
