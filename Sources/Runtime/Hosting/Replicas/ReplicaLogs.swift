import Basics
import ClusterSession
import Replicas
import SwarmModel
import SwarmStore

/// Reads the log lines of a task's or service's replicas from their runtime.
struct ReplicaLogs: Sendable {
    private static let batchMaximum = 1_000
    /// How long to wait for a replica's remaining lines after it exits.
    private static let finalOutputDelay = Duration.milliseconds(300)

    private let request: LogRequest
    private let host: ClusterHost
    private let runtime: any ReplicaRuntime
    private let epoch: WallTime

    /// The end of a task's existing lines: the last timestamp and the number of lines that have it.
    private struct End {
        var time: WallTime
        var count: Int

        /// Returns whether a line was among the existing lines.
        ///
        /// Lines must be passed in order.
        mutating func covers(_ line: ReplicaLine) -> Bool {
            if line.time < time { return true }
            guard line.time == time, count > 0 else { return false }
            count -= 1
            return true
        }
    }

    init(_ request: LogRequest, _ host: ClusterHost, _ runtime: any ReplicaRuntime) {
        self.request = request
        self.host = host
        self.runtime = runtime
        epoch = host.identity.epoch
    }

    /// Streams the existing lines oldest first, then new lines as they arrive.
    func lines() -> AsyncStream<[LogLine]> {
        .paced { await read(into: $0) }
    }

    private func read(into channel: SingleValueChannel<[LogLine]>) async {
        var tasks: [TaskID: SwarmTask] = [:]
        var ends: [TaskID: End] = [:]
        var old: [LogLine] = []
        for task in self.tasks(in: await host.snapshot()) {
            tasks[task.id] = task
            var lines: [ReplicaLine] = []
            for await batch in await runtime.lines(of: task.id, follow: false, tail: request.tail) {
                lines += batch
            }
            if let last = lines.last {
                let count = lines.reversed().prefix { $0.time == last.time }.count
                ends[task.id] = End(time: last.time, count: count)
            }
            old += desired(lines, of: task)
        }
        old.sort { $0.moment < $1.moment }
        for start in stride(from: 0, to: old.count, by: Self.batchMaximum) {
            await channel.put(Array(old[start..<min(old.count, start + Self.batchMaximum)]))
        }
        guard request.follow else { return }
        await follow(tasks, after: ends, into: channel)
    }

    private func follow(
        _ known: [TaskID: SwarmTask],
        after ends: [TaskID: End],
        into channel: SingleValueChannel<[LogLine]>
    ) async {
        await withDiscardingTaskGroup { group in
            var followed: Set<TaskID> = []
            for await snapshot in await host.snapshots() {
                // Before a task is ready, the runtime has no replica to follow.
                for task in tasks(in: snapshot)
                where task.state >= .ready && followed.insert(task.id).inserted {
                    let isNew = known[task.id] == nil
                    group.addTask { await follow(task, isNew, after: ends[task.id], into: channel) }
                }
                guard isOver(snapshot) else { continue }
                // Wait for the last lines to arrive.
                await host.clock.sleep(until: host.clock.now + Self.finalOutputDelay)
                break
            }
            group.cancelAll()
        }
    }

    /// - Parameters:
    ///   - task: the task to follow.
    ///   - isNew: whether the task was created after the existing lines were read.
    ///   - end: the end of the existing lines, or `nil` if there were none.
    ///   - channel: receives the lines.
    private func follow(
        _ task: SwarmTask,
        _ isNew: Bool,
        after end: End?,
        into channel: SingleValueChannel<[LogLine]>
    ) async {
        var end = end
        // With a tail of 0, skip the lines that already exist.
        let tail = !isNew && end == nil && request.tail == 0 ? 0 : nil
        for await batch in await runtime.lines(of: task.id, follow: true, tail: tail) {
            let new = batch.filter { end?.covers($0) != true }
            let lines = desired(new, of: task)
            if !lines.isEmpty { await channel.put(lines) }
        }
    }

    private func desired(_ lines: [ReplicaLine], of task: SwarmTask) -> [LogLine] {
        lines.compactMap { line in
            let moment = Moment.zero + (line.time - epoch)
            if let since = request.since, moment < since { return nil }
            return LogLine(
                moment: moment,
                task: task.id,
                node: task.nodeID,
                stream: line.isError ? .stderr : .stdout,
                text: line.text
            )
        }
    }

    private func tasks(in snapshot: ClusterSnapshot) -> [SwarmTask] {
        switch request.target {
        case .task(let id): snapshot.store.task(id).map { [$0] } ?? []
        case .service(let id): snapshot.store.tasks(of: id)
        }
    }

    /// Returns whether the task or service can produce no more log lines.
    private func isOver(_ snapshot: ClusterSnapshot) -> Bool {
        switch request.target {
        case .task(let id): snapshot.store.task(id)?.isDead ?? true
        case .service(let id):
            snapshot.store.service(id) == nil && snapshot.store.tasks(of: id).isEmpty
        }
    }
}
