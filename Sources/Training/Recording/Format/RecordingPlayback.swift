import Basics
package import ClusterSession
import SwarmModel
import SwarmStore

/// A position in a recording, with the cluster's state at that position.
///
/// Seeking forward applies the changes in between. Seeking backward applies at most the changes
/// since the last full snapshot.
package struct RecordingPlayback: Sendable {
    package let index: RecordingIndex
    private let source: any RecordedBytes
    /// The index of the snapshot that the store reflects, or `nil` before the first.
    private var position: Int?
    private var store: Store?
    private var frame: RecordedFrame?

    package init(_ source: any RecordedBytes) throws {
        self.source = source
        index = try RecordingIndex(source)
    }

    /// Returns the times of the snapshot shown at `time` and of the next snapshot.
    package func neighbours(of time: Duration) -> (shown: Duration, next: Duration?) {
        let position = index.index(at: time)
        let next = position + 1 < index.locations.count ? index.locations[position + 1].time : nil
        return (index.locations[position].time, next)
    }

    /// Returns the time of the snapshot that is `steps` before or after the one shown at `time`.
    package func time(steps: Int, from time: Duration) -> Duration {
        let position = index.index(at: time) + steps
        return index.locations[min(max(0, position), index.locations.count - 1)].time
    }

    /// Returns the cluster's state at a time.
    ///
    /// - Throws: `DecodingError` if a record is malformed, or the source's error.
    package mutating func snapshot(at time: Duration) throws -> ClusterSnapshot {
        let target = index.index(at: time)
        if position.map({ $0 > target || hasKey(between: $0, and: target) }) ?? true {
            let key = index.locations[...target].lastIndex { $0.isKey } ?? 0
            try feed(key)
        }
        while let position, position < target { try feed(position + 1) }
        guard let store, let frame else { throw RecordingError.empty }
        return frame.snapshot(of: store)
    }

    private func hasKey(between position: Int, and target: Int) -> Bool {
        position < target && index.locations[(position + 1)...target].contains { $0.isKey }
    }

    private mutating func feed(_ next: Int) throws {
        let record = index.locations[next]
        let payload = try source.bytes(in: record.payload)
        if record.isKey {
            let key = try BinaryCoder.decode(Keyframe.self, from: payload)
            frame = key.frame
            store = key.store
        } else {
            let change = try BinaryCoder.decode(RecordedChange.self, from: payload)
            guard var new = store else { throw RecordingError.empty }
            // Apply the change to a copy, so that an unreadable change is never partly applied.
            change.apply(to: &new)
            store = new
            frame = change.frame
        }
        position = next
    }

    /// Returns the log lines of a task or service that had been displayed up to a time.
    ///
    /// - Parameters:
    ///   - request: the task or service. The caller handles the request's other fields.
    ///   - start: excludes lines up to this time. `.zero` includes all lines.
    ///   - end: excludes lines after this time.
    ///   - last: the maximum number of lines, counted from the newest.
    /// - Returns: the lines in the order in which they arrived.
    /// - Throws: `DecodingError` if a record is malformed, or the source's error.
    package func lines(
        of request: LogRequest,
        from start: Duration = .zero,
        to end: Duration,
        last: Int
    ) throws -> [LogLine] {
        let first = start == .zero ? 0 : RecordingIndex.count(in: index.lines, upTo: start, \.time)
        let count = RecordingIndex.count(in: index.lines, upTo: end, \.time)
        guard first < count else { return [] }
        var batches: [[LogLine]] = []
        var found = 0
        // Search backward, so that the last few lines of a long recording are found quickly.
        for location in index.lines[first..<count].reversed() where found < last {
            let payload = try source.bytes(in: location.payload)
            let batch = try BinaryCoder.decode([RecordedLine].self, from: payload).map(\.line)
                .filter { isDesired($0, request) }
            found += batch.count
            batches.append(batch)
        }
        return Array(batches.reversed().joined().suffix(last))
    }

    private func isDesired(_ line: LogLine, _ request: LogRequest) -> Bool {
        switch request.target {
        case .task(let id): line.task == id
        case .service(let id): store?.task(line.task)?.serviceID == id
        }
    }
}
