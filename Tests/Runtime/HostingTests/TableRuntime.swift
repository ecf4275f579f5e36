import Basics
import Replicas
import SwarmModel
import Synchronization

/// A fake runtime whose replicas are rows in a table that outlive the caller.
///
/// The image determines a replica's behavior: `missing` does not exist, `crash` exits immediately
/// and `sick` is never healthy. All others run until stopped.
final class TableRuntime: ReplicaRuntime {
    struct Row {
        var replica: Replica
        var goal: ReplicaGoal
        /// The events that describe the replica's current status.
        var current: [ReplicaReport.Event]
        var isRunning = false
    }

    private struct State {
        var rows: [TaskID: Row] = [:]
        var reader: AsyncStream<ReplicaReport>.Continuation?
        var deeds: [String] = []
        /// The number of calls to accept before the caller counts as killed, or `nil` for no limit.
        var callsLeft: Int?
        var port: UInt32 = 20_000
    }

    private let state = Mutex(State())

    // MARK: - Test controls

    /// Simulates killing the caller after the given number of calls.
    func killCaller(after calls: Int) { state.withLock { $0.callsLeft = calls } }

    /// Whether the caller counts as killed.
    var isCallerDead: Bool { state.withLock { $0.callsLeft == 0 } }

    /// Accepts calls again, as if from a new caller.
    func revive() {
        state.withLock { state in
            state.callsLeft = nil
            state.reader = nil
        }
    }

    /// Simulates the process exiting or being killed externally.
    func end(_ task: TaskID, code: Int32) {
        state.withLock { Self.end(task, code, &$0) }
    }

    var running: Set<TaskID> {
        state.withLock { Set($0.rows.filter(\.value.isRunning).keys) }
    }

    var rows: [TaskID: Row] { state.withLock { $0.rows } }

    /// The calls received, in order.
    ///
    /// A test can add its own entries.
    var deeds: [String] { state.withLock { $0.deeds } }

    func note(_ deed: String) { state.withLock { $0.deeds.append(deed) } }

    // MARK: - Host interface

    func reports() async -> AsyncStream<ReplicaReport> {
        let (stream, continuation) = AsyncStream.makeStream(of: ReplicaReport.self)
        state.withLock { state in
            guard state.callsLeft != 0 else { return }
            state.reader = continuation
            for (task, row) in state.rows {
                for event in row.current { Self.report(task, event, state) }
            }
        }
        return stream
    }

    func bring(_ replica: Replica, to goal: ReplicaGoal) async {
        state.withLock { state in
            guard Self.hears(&state) else { return }
            let task = replica.task
            state.deeds.append("\(replica.name.prefix { $0 != "." }) \(Self.word(goal))")
            switch goal {
            case .ready: Self.prepare(replica, &state)
            case .running:
                if state.rows[task] == nil { Self.prepare(replica, &state) }
                Self.start(task, &state)
            case .stopped(let signal, _):
                Self.end(task, signal == 9 ? 137 : 143, &state)
            }
            state.rows[task]?.goal = goal
        }
    }

    func remove(_ task: TaskID) async {
        state.withLock { state in
            guard Self.hears(&state) else { return }
            state.deeds.append("remove")
            state.rows[task] = nil
        }
    }

    func send(_ signal: UInt8, to task: TaskID) async { note("signal \(signal)") }

    func removeVolume(_ name: String, on node: String) async { note("remove \(name) on \(node)") }

    func known() async -> [TaskID] { state.withLock { $0.rows.keys.sorted() } }

    func lines(of task: TaskID, follow: Bool, tail: Int?) async -> AsyncStream<[ReplicaLine]> {
        guard let name = state.withLock({ $0.rows[task]?.replica.name }) else {
            return AsyncStream { $0.finish() }
        }
        let line = ReplicaLine(
            time: WallTime(nanoseconds: 1_795_407_001_000_000_000),
            isError: false,
            text: "line of \(name)"
        )
        return AsyncStream {
            if tail != 0 { $0.yield([line]) }
            $0.finish()
        }
    }

    func leave() async { state.withLock { $0.reader?.finish() } }

    func volumeNames() -> [String] { [] }
    func removeEverything() async { state.withLock { $0.rows = [:] } }

    // MARK: - Replica behavior

    private static func hears(_ state: inout State) -> Bool {
        guard let left = state.callsLeft else { return true }
        state.callsLeft = max(0, left - 1)
        return left > 0
    }

    private static func word(_ goal: ReplicaGoal) -> String {
        switch goal {
        case .ready: "ready"
        case .running: "run"
        case .stopped(let signal, _): signal == 9 ? "SIGKILL" : "SIGTERM"
        }
    }

    private static func prepare(_ replica: Replica, _ state: inout State) {
        guard state.rows[replica.task] == nil else { return }
        let isThere = replica.container.image != "missing"
        let event: ReplicaReport.Event =
            isThere ? .ready : .refused("No such image: \(replica.container.image)")
        state.rows[replica.task] = Row(replica: replica, goal: .ready, current: [event])
        report(replica.task, event, state)
    }

    private static func start(_ task: TaskID, _ state: inout State) {
        guard let row = state.rows[task], row.current == [.ready] else { return }
        state.port += 1
        let endpoints = row.replica.ports.map {
            ReplicaReport.Endpoint(port: $0, address: "127.0.0.1", localPort: state.port)
        }
        let event = ReplicaReport.Event.started(id: "\(task)", pid: 4_711, endpoints: endpoints)
        state.rows[task]?.current = [event]
        state.rows[task]?.isRunning = true
        report(task, event, state)
        switch row.replica.container.image {
        case "crash": end(task, 1, &state)
        case "sick":
            let time = WallTime(nanoseconds: 0)
            let probe = HealthRecord.Probe(start: time, end: time, exitCode: 7, output: "no")
            let record = HealthRecord(status: "unhealthy", failingStreak: 3, log: [probe])
            let health = ReplicaReport.Event.health(isHealthy: false, record: record)
            state.rows[task]?.current.append(health)
            report(task, health, state)
        default:
            guard row.replica.container.healthCheck != nil else { return }
            let health = ReplicaReport.Event.health(isHealthy: true, record: nil)
            state.rows[task]?.current.append(health)
            report(task, health, state)
        }
    }

    private static func end(_ task: TaskID, _ code: Int32, _ state: inout State) {
        guard state.rows[task]?.isRunning == true else { return }
        let event = ReplicaReport.Event.ended(code: code, error: "")
        state.rows[task]?.isRunning = false
        state.rows[task]?.current = [event]
        report(task, event, state)
    }

    private static func report(_ task: TaskID, _ event: ReplicaReport.Event, _ state: State) {
        guard state.callsLeft != 0 else { return }
        let time = WallTime(nanoseconds: 1_795_407_000_000_000_000)
        state.reader?.yield(ReplicaReport(task: task, event: event, time: time))
    }
}
