package import Basics
package import ContainerShell
package import SwarmModel

/// The engine of one machine at work, as whoever serves it or looks at it reaches it.
package protocol EngineAtWork: Sendable {
    /// What the machine has now.
    func reading() async -> MachineEngine

    /// One element at once, and one after changes: a slow reader misses some and holds nobody up.
    func news() async -> AsyncStream<Void>

    /// Changes what needs no process to be started or ended.
    ///
    /// - Parameter act: is told the time; what it throws undoes what it did.
    /// - Returns: what it returns; all is kept by then.
    /// - Throws: what it throws.
    func change<Result: Sendable>(
        _ act: @Sendable (inout MachineEngine, WallTime) throws(EngineError) -> Result
    ) async throws(EngineError) -> Result

    /// Tells something that was done to a container, such as a command that was run in it.
    func note(_ action: String, of id: ContainerID, _ more: [String: String]) async

    // MARK: Containers

    /// Starts a container.
    ///
    /// - Returns: whether it did not run already.
    func start(_ id: ContainerID) async throws(EngineError) -> Bool

    /// Asks a container's process to end, and ends it when its time is over.
    ///
    /// - Parameters:
    ///   - id: which one.
    ///   - signal: by name or number; `nil` = the container's own.
    ///   - seconds: how long it has, less than 0 for ever; `nil` = the container's own.
    /// - Returns: whether it ran.
    /// - Throws: 400 for a signal that there is not.
    func stop(_ id: ContainerID, signal: String?, seconds: Int?) async throws(EngineError) -> Bool

    /// Sends a container's process a signal, and waits for its end if it has no choice.
    func signal(_ id: ContainerID, _ name: String) async throws(EngineError)

    func pause(_ id: ContainerID, _ isOn: Bool) async throws(EngineError)

    func remove(_ id: ContainerID, isForced: Bool, withVolumes: Bool) async throws(EngineError)

    func connect(
        _ id: ContainerID,
        to network: String,
        _ wishes: JSONValue?
    ) async throws(EngineError)

    func disconnect(_ id: ContainerID, from network: String) async throws(EngineError)

    /// What a container's process last ended with, also of one that is gone.
    func lastExitCode(of id: ContainerID) async -> Int32?

    // MARK: Processes

    /// The lines that a container writes until its process ends.
    ///
    /// - Parameters:
    ///   - id: which one; one that never ran is waited for.
    ///   - showsOld: whether lines that were written before come first.
    ///   - follows: whether new ones come.
    ///   - awaitsStart: whether one that has ended is waited for as well.
    /// - Returns: the lines.
    func output(
        of id: ContainerID,
        showsOld: Bool,
        follows: Bool,
        awaitsStart: Bool
    ) async -> AsyncStream<OutputLog.Line>

    /// Gives a process something to read; `nil` = there is no more.
    ///
    /// - Parameters:
    ///   - input: bytes as they were typed.
    ///   - process: a container's id, or that of a command in one.
    func type(_ input: [UInt8]?, to process: String) async

    func prepare(_ exec: EngineExec) async
    func exec(_ id: String) async -> EngineExec?
    /// Runs a command in a container; what it prints ends when it does.
    func run(exec id: String) async throws(EngineError) -> AsyncStream<ShellOutput>

    // MARK: Images

    /// Builds an image as the classic builder does.
    func build(_ order: BuildOrder) async -> AsyncStream<BuildNews>
}

/// Whoever has the engines of a simulated cluster's machines.
package protocol EngineSource: Sendable {
    /// The engine of the machine with that host name, whether or not it is in the swarm.
    func engine(of machine: String) async -> any EngineAtWork

    /// What happens on all machines, from now on.
    func machineEvents() async -> AsyncStream<(machine: String, event: MachineEvent)>
}

/// A command that is to be run in a container, runs, or has run.
package struct EngineExec: Hashable, Sendable {
    package let id: String
    package let container: ContainerID
    package var words: [String]
    package var isTerminal = false
    package var wantsInput = false
    package var environment: [String] = []
    package var user = ""
    package var directory = ""
    /// What a terminal leaves it with, as it was asked for.
    package var detachKeys = ""
    package var hasStarted = false
    package var isRunning = false
    package var exitCode: Int32?

    package init(id: String, container: ContainerID, words: [String]) {
        self.id = id
        self.container = container
        self.words = words
    }
}

/// What `docker build` asks for.
package struct BuildOrder: Sendable {
    package var context: BuildContext
    package var lines: [DockerfileLine]
    package var escape: Character
    package var names: [String] = []
    package var arguments: [String: String] = [:]
    package var labels: [String: String] = [:]
    package var usesCache = true
    package var cacheSources: [String] = []
    /// The stage that is wanted; empty = the last one.
    package var target = ""
    package var networkMode = ""
    package var extraHosts: [String] = []
    /// Whether containers that were needed on the way are removed.
    package var removesContainers = true
    package var isQuiet = false

    /// - Throws: 400 for a Dockerfile that is none.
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

/// A line of what a build tells.
package enum BuildNews: Hashable, Sendable {
    case text(String)
    /// The id of the image.
    case image(String)
    /// What ended the build; with the exit code of a command, if one did.
    case failure(String, code: Int32?)
}
