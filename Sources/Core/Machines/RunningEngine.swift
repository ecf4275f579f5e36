package import Basics
package import ContainerShell
package import SwarmModel

/// One machine's running engine, as the server and the console access it.
package protocol RunningEngine: Sendable {
    /// Returns the machine's current state.
    func reading() async -> MachineEngine

    /// Returns a stream that yields once immediately and then whenever the machine's state changes.
    ///
    /// A slow reader misses some elements and does not block others.
    func events() async -> AsyncStream<Void>

    /// Makes a change that does not start or stop a process.
    ///
    /// - Parameter act: receives the current time. If it throws, its changes are rolled back.
    /// - Returns: the result of `act`, after the changes have been saved.
    /// - Throws: the error that `act` throws.
    func change<Result: Sendable>(
        _ act: @Sendable (inout MachineEngine, WallTime) throws(EngineError) -> Result
    ) async throws(EngineError) -> Result

    /// Emits a container event, such as `exec_start` or `attach`.
    func note(_ action: String, of id: ContainerID, _ more: [String: String]) async

    // MARK: Containers

    /// Starts a container.
    ///
    /// - Returns: `false` if the container was already running.
    func start(_ id: ContainerID) async throws(EngineError) -> Bool

    /// Signals a container's process to stop, and kills it after the timeout.
    ///
    /// - Parameters:
    ///   - id: the container's ID.
    ///   - signal: a signal name or number, or `nil` for the container's stop signal.
    ///   - seconds: the timeout, negative to wait indefinitely, or `nil` for the container's
    ///     timeout.
    /// - Returns: whether the container was running.
    /// - Throws: 400 for an unknown signal.
    func stop(_ id: ContainerID, signal: String?, seconds: Int?) async throws(EngineError) -> Bool

    /// Sends a signal to a container's process.
    ///
    /// If the signal cannot be caught, waits for the process to exit.
    func signal(_ id: ContainerID, _ name: String) async throws(EngineError)

    func pause(_ id: ContainerID, _ isOn: Bool) async throws(EngineError)

    func remove(_ id: ContainerID, isForced: Bool, withVolumes: Bool) async throws(EngineError)

    func connect(
        _ id: ContainerID,
        to network: String,
        _ options: JSONValue?
    ) async throws(EngineError)

    func disconnect(_ id: ContainerID, from network: String) async throws(EngineError)

    /// Returns a container's last exit code, even if the container no longer exists.
    func lastExitCode(of id: ContainerID) async -> Int32?

    // MARK: Processes

    /// Streams a container's output lines until its process exits.
    ///
    /// - Parameters:
    ///   - id: the container's ID. If it has never run, the stream waits for it to start.
    ///   - showsOld: whether to start with the existing lines.
    ///   - follows: whether to stream new lines.
    ///   - awaitsStart: whether to also wait for an exited container to start.
    /// - Returns: the lines.
    func output(
        of id: ContainerID,
        showsOld: Bool,
        follows: Bool,
        awaitsStart: Bool
    ) async -> AsyncStream<OutputLog.Line>

    /// Sends input to a process.
    ///
    /// `nil` closes its stdin.
    ///
    /// - Parameters:
    ///   - input: the bytes as typed.
    ///   - process: the ID of a container or an exec.
    func type(_ input: [UInt8]?, to process: String) async

    func prepare(_ exec: EngineExec) async
    func exec(_ id: String) async -> EngineExec?
    /// Runs a command in a container.
    ///
    /// The output stream ends when the command exits.
    func run(exec id: String) async throws(EngineError) -> AsyncStream<ShellOutput>

    // MARK: Images

    /// Builds an image as the classic builder does.
    func build(_ order: BuildRequest) async -> AsyncStream<BuildEvent>
}

/// Provides the engines of a simulated cluster's machines.
package protocol EngineSource: Sendable {
    /// Returns the engine of the machine with this hostname, whether or not it is in the swarm.
    func engine(of machine: String) async -> any RunningEngine

    /// Streams future events from all machines.
    func machineEvents() async -> AsyncStream<EngineEvent>
}

/// An exec that is pending, running or finished.
package struct EngineExec: Hashable, Sendable {
    package let id: String
    package let container: ContainerID
    package var arguments: [String]
    package var isTerminal = false
    package var wantsInput = false
    package var environment: [String] = []
    package var user = ""
    package var directory = ""
    /// The detach keys as the client specified them.
    package var detachKeys = ""
    package var hasStarted = false
    package var isRunning = false
    package var exitCode: Int32?

    package init(id: String, container: ContainerID, arguments: [String]) {
        self.id = id
        self.container = container
        self.arguments = arguments
    }
}

/// A `docker build` request.
package struct BuildRequest: Sendable {
    package var context: BuildContext
    package var lines: [DockerfileLine]
    package var escape: Character
    package var names: [String] = []
    package var arguments: [String: String] = [:]
    package var labels: [String: String] = [:]
    package var usesCache = true
    package var cacheSources: [String] = []
    /// The target stage, or an empty string for the last stage.
    package var target = ""
    package var networkMode = ""
    package var extraHosts: [String] = []
    /// Whether intermediate containers are removed.
    package var removesContainers = true
    package var isQuiet = false

    /// - Throws: 400 for an invalid Dockerfile.
    package init(_ context: BuildContext) throws(EngineError) {
        self.context = context
        let reader = try DockerfileReader(context.dockerfile)
        lines = reader.lines
        escape = reader.escape
        if let first = lines.first(where: { $0.name != "ARG" }), first.name != "FROM" {
            throw .wrong(
                "dockerfile parse error line \(first.number): no build stage in current context"
            )
        }
        if !lines.contains(where: { $0.name == "FROM" }) {
            throw .wrong("file with no instructions")
        }
        if let mount = lines.first(where: { $0.name == "RUN" && !$0.flags.isEmpty }) {
            let flag = mount.flags.keys.sorted().first ?? ""
            throw .wrong("the --\(flag) option requires BuildKit, which skep does not simulate")
        }
    }
}

/// One line of build output.
package enum BuildEvent: Hashable, Sendable {
    case text(String)
    /// The ID of the built image.
    case image(String)
    /// The error that ended the build, with the exit code if a command failed.
    case failure(String, code: Int32?)
}
