package import Basics

/// Where docker command lines are typed: the machine with its files, and the person before it.
package protocol DockerCaller: Sendable {
    /// The folder that relative paths begin at.
    var folder: String { get }
    /// How many columns help may take.
    var width: Int { get }
    /// The machines that are in no swarm until one begins there, or they join; by name.
    var machines: [String] { get }

    /// Changes that folder.
    ///
    /// - Throws: why it cannot be.
    func changeFolder(to path: String) throws(CommandFailure)

    /// The value of an environment variable; `nil` if there is none.
    func variable(_ name: String) -> String?

    /// The bytes of a file.
    ///
    /// - Throws: the reason as Go words it: `open x: no such file or directory`.
    func contents(of path: String) throws(CommandFailure) -> [UInt8]

    /// Writes a file, or adds to it.
    ///
    /// - Throws: why it could not be written.
    func write(_ text: String, to path: String, isAppended: Bool) throws(CommandFailure)

    /// The one file that several Compose files come to.
    ///
    /// - Throws: what is wrong with them, with file and line.
    func composeConfig(of files: [String]) throws(CommandFailure) -> String

    /// Asks which of a plan's commands are meant, by their place; none = it is not done.
    func agreed(of plan: CommandPlan) async -> [Int]

    /// Deploys a stack, once the user has agreed to its plan.
    ///
    /// - Parameters:
    ///   - line: `docker stack deploy`, read.
    ///   - input: what `-` stands for among its files; `nil` where nothing comes in.
    /// - Returns: what docker prints of it.
    /// - Throws: what is wrong with the files, or why it was not done.
    func deployStack(
        _ line: Invocation,
        input: String?
    ) async throws(CommandFailure) -> ShellRun.Outcome

    /// Removes a stack, once the user has agreed.
    ///
    /// - Returns: what docker prints of it.
    /// - Throws: why it was not done.
    func removeStack(_ name: String) async throws(CommandFailure) -> ShellRun.Outcome

    /// Shows what comes before a command has ended.
    func show(_ text: String)

    /// Gives the terminal to a command in a task's container.
    ///
    /// - Throws: why it could not be started.
    func openTerminal(in task: TaskID, command: [String]) async throws(CommandFailure)
}

extension DockerCaller {
    package var machines: [String] { [] }
}
