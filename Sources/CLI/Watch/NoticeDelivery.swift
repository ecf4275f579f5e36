import Basics
import POSIX
import Procedures
import Reports
import SwarmModel

/// Turns the cluster's current problems into notifications, prints them and delivers them to the
/// webhook and command.
struct NoticeDelivery {
    let record: StateRecord<WatchState>
    private(set) var state: WatchState
    let receivers: NoticeReceivers
    let timeout: AlertTracker.Timeout
    let output: OutputOptions
    let progress: ProgressLine

    init(
        _ state: WatchState,
        record: StateRecord<WatchState>,
        receivers: NoticeReceivers,
        timeout: AlertTracker.Timeout,
        output: OutputOptions,
        progress: ProgressLine
    ) {
        self.state = state
        self.record = record
        self.receivers = receivers
        self.timeout = timeout
        self.output = output
        self.progress = progress
        self.state.queue.keep(receivers.names)
    }

    /// Saves the cluster's identity, so that the next watch waits for it if it is unreachable.
    func begin() throws { try record.write(state) }

    /// Whether a notification may be due even though the cluster has not changed.
    func isDue(at now: WallTime) -> Bool {
        state.memory.nextWake(timeout).map { $0 <= now } ?? false
    }

    /// Processes the cluster's current problems and queues any resulting notification.
    mutating func read(
        _ findings: [Finding],
        at now: WallTime,
        exists: (String) -> Bool = { _ in true }
    ) throws {
        let before = state
        if let notice = state.memory.read(findings, at: now, timeout, exists: exists) {
            try print(notice)
            state.queue.add(notice, to: receivers.names)
            if state.queue.dropped > before.queue.dropped {
                progress.warn("skep: dropped the oldest undelivered notification")
            }
        }
        if state != before { try record.write(state) }
    }

    /// Sends the oldest notification to the receivers that have not accepted it yet, if an attempt
    /// is due.
    mutating func deliver(at now: WallTime) async throws {
        guard let letter = state.queue.due(at: now) else { return }
        let warnings = try await state.queue.deliver(letter, send: receivers.send)
        for warning in warnings { progress.warn("skep: \(warning)") }
        try record.write(state)
    }

    private func print(_ notice: HealthNotice) throws {
        var response = CommandReport(schema: "skep.watch/1", list: nil, titles: [])
        var output = output
        switch output.format {
        case "table":
            let time = String(notice.time.rfc3339.prefix(19)) + "Z "
            response.remarks = notice.lines.enumerated().map { index, line in
                .init(time + line, index < notice.begun.count ? .bad : .good)
            }
        default:
            // A stream never closes a JSON array, so use JSON Lines.
            if output.format == "json" { output.format = "jsonl" }
            var row = CommandReport.Row(name: notice.status, json: [:], cells: [])
            if case .object(let members) = notice.json(cluster: receivers.cluster) {
                row.json = members
            }
            response.rows = [row]
        }
        try output.print(response, after: progress)
    }
}
