import UncheckedWrites
import Basics
import ClusterSession
import SwarmModel
import SwarmStore
import Synchronization

@testable import DockerCommands

/// A fake cluster that accepts every command and changes only as the test instructs.
actor StageCluster: ClusterSession {
    private(set) var store: Store
    private(set) var commands: [ClusterCommand] = []
    private(set) var logRequests: [LogRequest] = []
    private var obstacle: (error: EngineError, change: @Sendable (inout Store) -> Void)?

    /// A pending change of a real engine's cluster, and the number of reads until it becomes
    /// visible.
    private var later: (looks: Int, change: @Sendable (inout Store) -> Void)?
    private var source = ClusterSource.simulated(name: "stage")

    init(_ store: Store) { self.store = store }

    /// Makes the cluster act as a real engine whose next change becomes visible with a delay.
    func beLate(with change: @escaping @Sendable (inout Store) -> Void) {
        source = .live(context: "stage")
        later = (5, change)
    }

    /// Applies a change just before the next command, then rejects that command.
    func refuseOnce(_ error: EngineError, after change: @escaping @Sendable (inout Store) -> Void) {
        obstacle = (error, change)
    }

    func perform(_ command: ClusterCommand) throws(EngineError) -> CommandOutcome {
        commands.append(command)
        if let (error, change) = obstacle {
            obstacle = nil
            store.beginTransaction()
            change(&store)
            throw error
        }
        return CommandOutcome(createdID: "new")
    }

    func snapshot() -> ClusterSnapshot {
        if let (looks, change) = later, !commands.isEmpty {
            later = looks > 0 ? (looks - 1, change) : nil
            if looks == 0 {
                store.beginTransaction()
                change(&store)
            }
        }
        return ClusterSnapshot(
            store: store,
            now: .zero,
            epoch: WallTime(nanoseconds: 0),
            source: source,
            managers: ManagersSummary(nodes: store.nodes)
        )
    }

    func snapshots() -> AsyncStream<ClusterSnapshot> { AsyncStream { $0.finish() } }
    func logs(_ request: LogRequest) -> AsyncStream<[LogLine]> {
        logRequests.append(request)
        return AsyncStream { $0.finish() }
    }
    func json(of reference: ObjectReference) -> String? { nil }
    func setClock(_ clock: ClockState) throws(EngineError) {}
    func close() {}
}

/// A user who either accepts or declines every confirmation.
final class StageCaller: DockerCaller {
    let agrees: Bool
    let width = 80
    private let state = Mutex((directory: "/srv", notes: [String]()))

    init(agrees: Bool = true) { self.agrees = agrees }

    var directory: String { state.withLock { $0.directory } }
    /// The requests made other than cluster commands.
    var notes: [String] { state.withLock { $0.notes } }

    private func note(_ text: String) { state.withLock { $0.notes.append(text) } }

    func changeDirectory(to path: String) throws(DockerCommandError) {
        if path == "nowhere" { throw DockerCommandError("cd: nowhere: No such file or directory") }
        state.withLock { $0.directory = path }
    }

    func variable(_ name: String) -> String? { nil }

    func contents(of path: String) throws(DockerCommandError) -> [UInt8] {
        throw DockerCommandError("open \(path): no such file or directory")
    }

    func write(_ text: String, to path: String, isAppended: Bool) throws(DockerCommandError) {
        note("write \(path)")
    }

    func composeConfig(of files: [String]) throws(DockerCommandError) -> String {
        "services: \(files)\n"
    }

    func agreed(of plan: CommandPlan) async -> [Int] {
        agrees ? Array(plan.commands.indices) : []
    }

    func deployStack(
        _ line: Invocation,
        input: String?
    ) async throws(DockerCommandError) -> ShellRun.Outcome {
        if !agrees { throw .notDone }
        note("deploy \(line.arguments) \(line.values("compose-file")) \(input ?? "nothing")")
        return ShellRun.Outcome(output: "Creating service \(line.arguments[0])_web\n")
    }

    func removeStack(_ name: String) async throws(DockerCommandError) -> ShellRun.Outcome {
        if name == "kept" { throw .notDone }
        note("remove \(name)")
        return ShellRun.Outcome(output: "Removing service \(name)_web\n")
    }

    func show(_ text: String) { note("show \(text)") }

    func openTerminal(in task: TaskID, command: [String]) async throws(DockerCommandError) {}
}
