import Basics
import ClusterSession
import SwarmModel
import SwarmStore

/// The request and the line format for `docker service logs` and `docker logs`.
///
/// - Source: docker/cli `cli/command/service/logs.go`.
struct DockerLogs {
    let request: LogRequest
    /// The prefix for each task's lines in a service log.
    private var prefixes: [TaskID: String] = [:]
    private let until: Moment?
    private let showsTimes: Bool
    private let snapshot: ClusterSnapshot

    init(_ line: Invocation, in snapshot: ClusterSnapshot) throws(DockerCommandError) {
        self.snapshot = snapshot
        let name = line.arguments.first ?? ""
        let store = snapshot.store
        let (target, tasks) = try Self.target(name, line.command[0], store)
        let tail = line.value("tail") ?? "all"
        until = try Self.moment(line.value("until"), in: snapshot)
        showsTimes = line.isOn("timestamps")
        request = LogRequest(
            target: target,
            follow: line.isOn("follow"),
            tail: Int(tail).flatMap { $0 < 0 ? nil : $0 },
            since: try Self.moment(line.value("since"), in: snapshot)
        )
        guard line.command[0] == "service", !line.isOn("raw") else { return }
        let isWhole = line.isOn("no-trunc")
        let names = tasks.map { task in
            let id = isWhole ? task.id.description : task.id.short
            let node = task.nodeID.map { node in
                line.isOn("no-resolve") ? node.description : store.node(node)?.displayName ?? ""
            }
            return (task.id, "\(task.rowName).\(id)@\(node ?? "")", "\(task.rowName)".count)
        }
        let longest = names.map(\.2).max() ?? 0
        for (id, name, width) in names {
            prefixes[id] = name + String(repeating: " ", count: longest - width) + "    | "
        }
    }

    private static func target(
        _ name: String,
        _ kind: String,
        _ store: Store
    ) throws(DockerCommandError) -> (LogRequest.Target, [SwarmTask]) {
        let lookup = StoreLookup(store: store)
        if kind == "container" {
            do throws(EngineError) {
                let task = try lookup.container(name).task
                return (.task(task.id), [task])
            } catch {
                throw DockerCommandError(fromDaemon: error)
            }
        }
        do throws(EngineError) {
            let service = try lookup.service(name)
            return (.service(service.id), store.tasks(of: service.id))
        } catch {
            if error.status != 404 { throw DockerCommandError(fromDaemon: error) }
        }
        if let id = TaskID(name), let task = store.task(id) { return (.task(id), [task]) }
        throw DockerCommandError("no such task or service: \(name)")
    }

    /// Parses a relative time such as `10m`, a date, or a Unix timestamp in seconds.
    private static func moment(
        _ text: String?,
        in snapshot: ClusterSnapshot
    ) throws(DockerCommandError) -> Moment? {
        guard let text, !text.isEmpty else { return nil }
        if let duration = GoDuration.parse(text) { return snapshot.now - duration }
        let wall =
            WallTime(rfc3339: text)
            ?? Double(text).flatMap { Int64(exactly: ($0 * 1_000_000_000).rounded()) }
            .map { WallTime(nanoseconds: $0) }
        guard let wall else {
            throw DockerCommandError("invalid time value: \(text)")
        }
        return .zero + (wall - snapshot.epoch)
    }

    func wants(_ line: LogLine) -> Bool { until.map { line.moment <= $0 } ?? true }

    func text(of line: LogLine) -> String {
        let time = showsTimes ? snapshot.wallTime(of: line.moment).rfc3339 + " " : ""
        return time + (prefixes[line.task] ?? "") + line.text + "\n"
    }
}
