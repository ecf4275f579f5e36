package import Basics
package import Cells
package import ClusterSession
package import Console
import DockerCommands
import Localization
package import NodeCalls
import Operations
package import Procedures
import Stacks
package import SwarmModel

/// The host services that the console needs in addition to a cluster and a terminal.
package protocol ConsoleEnvironment: Sendable {
    /// Applies a theme.
    ///
    /// - Returns: the error message, or `nil` on success.
    func useTheme(_ name: String) -> SafeText?

    /// Redraws the whole terminal.
    func repaint()

    /// Records that this user has completed the tips for new users, so that they are not shown
    /// again.
    func endHints()

    /// Saves the table layouts for the next start.
    ///
    /// - Returns: the error, or `nil` on success.
    func remember(_ memory: SavedLayouts) -> EngineError?

    /// Runs a plugin in the background, or on the terminal while the console is suspended.
    ///
    /// - Returns: the plugin's exit code. Its output is passed to `report` while it runs.
    func run(
        _ call: PluginCall,
        report: @escaping @Sendable ([SafeText]) -> Void
    ) async -> Int32

    /// Runs a typed subcommand, and returns its exit code.
    func runSubcommand(_ arguments: [String], in console: HostingConsole) async -> SkepExitCode

    /// Returns the files that complete a word. A directory ends with a slash.
    func paths(startingWith word: String) -> [String]

    /// Returns the options of a subcommand that complete its last word.
    func options(completing words: [String]) async -> [String]

    /// Reads stack files and compares them with the cluster.
    func planStack(
        _ call: StackCall,
        operation: OperationID
    ) async -> Result<StackPlanText, EngineError>

    /// Returns the script that simulates a planned stack deployment on a copy of the cluster.
    ///
    /// - Throws: an error if the plan no longer exists.
    func script(of operation: OperationID) throws(EngineError) -> any ForecastScript

    /// Returns the procedure that applies the operation's plan, which it can do only once.
    func deployment(plannedBy operation: OperationID) -> (any Procedure)?

    /// Opens text in the user's editor, which takes over the terminal.
    ///
    /// Returns the saved text or an error.
    func edit(_ text: String, named name: String) async -> Result<String, EngineError>

    /// Attaches the terminal to a command in a task's container until the command exits.
    ///
    /// If `end` is set, shows that message afterwards and waits for a key, so that the user can
    /// read the output.
    ///
    /// Returns an error if the command could not be started.
    func openTerminal(in task: TaskID, command: [String], end: String?) async -> EngineError?

    /// Reads a file, or returns a user-facing error.
    func read(_ path: String) -> Result<[UInt8], EngineError>

    /// The working directory, against which relative paths are resolved.
    var directory: String { get }

    /// Changes the working directory.
    ///
    /// - Returns: the error, or `nil` on success.
    func changeDirectory(to path: String) -> EngineError?

    /// Returns the value of an environment variable, or `nil` if it is not set.
    func variable(_ name: String) -> String?

    /// Writes a file like `>`, or appends to it like `>>`.
    ///
    /// - Returns: the error, or `nil` on success.
    func write(_ text: String, to path: String, isAppended: Bool) -> EngineError?

    /// Merges several Compose files into one.
    func composeConfig(of files: [String]) -> Result<String, EngineError>

    /// Performs an action for the open lesson, such as saving progress or rewinding the cluster.
    ///
    /// - Returns: the error, or `nil` on success.
    func execute(_ request: LessonRequest) async -> EngineError?

    /// Queries the nodes' engines and passes replies to `report` until done or canceled.
    func ask(_ call: NodeCall, report: @escaping @Sendable (NodeReply) -> Void) async

    /// Opens an address in the user's browser, if a browser is available.
    func browse(_ address: String)

    /// Returns the available lessons and the user's progress in each.
    func lessons() async -> [LessonEntry]

    /// The names of the machines that start outside any swarm and can be joined to one.
    var machines: [String] { get }

    /// Saves text to a destination that the user can access.
    func save(_ text: String, to destination: SaveDestination) -> SaveOutcome

    /// Renders a screen in the format that a path's extension names, or returns `nil` if it cannot.
    func picture(of grid: Grid, for path: String) -> String?
}

extension ConsoleEnvironment {
    package func execute(_ request: LessonRequest) async -> EngineError? {
        EngineError(status: 501, message: "lessons are only available in skep learn")
    }

    package func runSubcommand(_ arguments: [String], in console: HostingConsole) async
        -> SkepExitCode
    { .failed }
    package func paths(startingWith word: String) -> [String] { [] }
    package func options(completing words: [String]) async -> [String] { [] }
    package func lessons() async -> [LessonEntry] { [] }

    package func browse(_ address: String) {}

    package func picture(of grid: Grid, for path: String) -> String? { nil }

    package func ask(_ call: NodeCall, report: @escaping @Sendable (NodeReply) -> Void) async {}

    package var machines: [String] { [] }
}

extension EngineError {
    package static let expiredPlan = EngineError(
        status: 409,
        message: "the plan has expired: run the command again"
    )
}

extension ConsoleEnvironment {
    func deploy(_ operation: OperationID, in console: HostingConsole) async -> Outcome {
        guard let deployment = deployment(plannedBy: operation) else {
            return Outcome(EngineError.expiredPlan)
        }
        return await console.run(deployment)
    }
}
