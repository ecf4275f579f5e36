package import Basics

/// The environment that runs docker command lines: the host, its files and the user.
package protocol DockerCaller: Sendable {
    /// The working directory for relative paths.
    var directory: String { get }
    /// The width for help text, in columns.
    var width: Int { get }
    /// The names of the hosts that are outside any swarm until they initialize or join one.
    var machines: [String] { get }

    /// Changes the working directory.
    ///
    /// - Throws: An error if the directory cannot be entered.
    func changeDirectory(to path: String) throws(DockerCommandError)

    /// Returns the value of an environment variable, or `nil` if it is not set.
    func variable(_ name: String) -> String?

    /// Returns the contents of a file.
    ///
    /// - Throws: An error in Go's wording, such as `open x: no such file or directory`.
    func contents(of path: String) throws(DockerCommandError) -> [UInt8]

    /// Returns the paths that start with a prefix. A directory ends with a slash.
    func paths(startingWith prefix: String) -> [String]

    /// Writes or appends to a file.
    ///
    /// - Throws: An error if the file cannot be written.
    func write(_ text: String, to path: String, isAppended: Bool) throws(DockerCommandError)

    /// Merges several Compose files into one.
    ///
    /// - Throws: The first error in the files, with its file and line.
    func composeConfig(of files: [String]) throws(DockerCommandError) -> String

    /// Asks the user to confirm a plan, and returns the indexes of the confirmed commands.
    ///
    /// An empty result cancels the plan.
    func agreed(of plan: CommandPlan) async -> [Int]

    /// Deploys a stack after the user confirms its plan.
    ///
    /// - Parameters:
    ///   - line: The parsed `docker stack deploy` command.
    ///   - input: The contents of stdin, for a file named `-`; `nil` if there is no input.
    /// - Returns: Docker's output.
    /// - Throws: An error if the files are invalid or the stack was not deployed.
    func deployStack(
        _ line: Invocation,
        input: String?
    ) async throws(DockerCommandError) -> ShellRun.Outcome

    /// Removes a stack after the user confirms.
    ///
    /// - Returns: Docker's output.
    /// - Throws: An error if the stack was not removed.
    func removeStack(_ name: String) async throws(DockerCommandError) -> ShellRun.Outcome

    /// Displays the output of a command that is still running.
    func show(_ text: String)

    /// Hands the terminal to a command in a task's container.
    ///
    /// - Throws: An error if the command cannot be started.
    func openTerminal(in task: TaskID, command: [String]) async throws(DockerCommandError)
}

extension DockerCaller {
    package var machines: [String] { [] }

    package func paths(startingWith prefix: String) -> [String] { [] }
}
