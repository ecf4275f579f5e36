import Machines
import Basics
import ContainerShell
import ServerAPI
import SwarmModel

/// State about task containers that this server keeps because the cluster does not: execs, and
/// exited containers that users removed.
actor ExecRegistry {
    private static let execMaximum = 512

    private(set) var removed: Set<ContainerID> = []
    private var execs: [String: EngineExec] = [:]
    private var order: [String] = []
    private var count: UInt64 = 0

    /// The container files as modified by execs, most recently used last.
    private var files: [(container: ContainerID, tree: FileTree)] = []
    private static let treesMaximum = 256

    func remove(_ container: ContainerID) { removed.insert(container) }

    /// Registers an exec, evicting the oldest one if the registry is full.
    func add(_ container: ContainerView, _ request: APIRequest) throws(EngineError) -> EngineExec {
        count += 1
        let exec = try EngineExec(request, in: container.id, number: count)
        execs[exec.id] = exec
        order.append(exec.id)
        if order.count > Self.execMaximum { execs[order.removeFirst()] = nil }
        return exec
    }

    func exec(_ id: String) throws(EngineError) -> EngineExec {
        guard let exec = execs[id] else {
            throw EngineError(status: 404, message: "No such exec instance: \(id)")
        }
        return exec
    }

    /// Marks an exec as started.
    ///
    /// Each exec can start only once.
    func start(_ id: String) throws(EngineError) -> EngineExec {
        var exec = try exec(id)
        guard !exec.hasStarted else {
            throw EngineError(
                status: 409,
                message: "Error: Exec command \(id) has already run"
            )
        }
        exec.hasStarted = true
        exec.isRunning = true
        execs[id] = exec
        return exec
    }

    func end(_ id: String, code: Int32) {
        execs[id]?.isRunning = false
        execs[id]?.exitCode = code
    }

    // MARK: - Files

    /// Returns a container's files as modified by execs.
    func files(of container: ContainerID, _ first: FileTree) -> FileTree {
        files.last { $0.container == container }?.tree ?? first
    }

    /// Runs one step of a process with its container's files.
    func step(
        _ process: ShellProcess,
        _ event: ShellProcess.Event,
        in container: ContainerID,
        _ first: FileTree,
        now: WallTime
    ) -> (process: ShellProcess, step: ShellProcess.Step) {
        var process = process
        var tree = first
        if let index = files.lastIndex(where: { $0.container == container }) {
            tree = files.remove(at: index).tree
        }
        let step = process.step(event, &tree, now: now)
        files.append((container, tree))
        if files.count > Self.treesMaximum { files.removeFirst() }
        return (process, step)
    }
}
