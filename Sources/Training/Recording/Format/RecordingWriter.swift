import Basics
package import ClusterSession
import SwarmModel

/// Encodes the snapshots, keystrokes and log lines that a console receives in the recording file
/// format.
///
/// Keeps only the last snapshot written. A full snapshot is written when the changes since the
/// previous one are several times its size, so that a reader does not have to start from the
/// beginning.
package struct RecordingWriter: Sendable {
    /// The size of the changes, as a multiple of a full snapshot, after which the next full
    /// snapshot is written.
    private static let growth = 4
    /// The number of changes after which a full snapshot is written, regardless of their size.
    private static let changesMaximum = 2_000

    private var last: ClusterSnapshot?
    private var keySize = 0
    private var sinceKey = 0
    private var changesSinceKey = 0
    /// The last log line written for each task, used to skip duplicates.
    private var heads: [TaskID: LogHead] = [:]
    /// The maximum number of tracked logs.
    ///
    /// Beyond this, lines may be written twice.
    private static let headsMaximum = 20_000

    package init() {}

    /// Returns the start of a file.
    ///
    /// - Throws: the encoder's error.
    package func begin(_ header: RecordingHeader) throws -> [UInt8] {
        RecordingFormat.magic
            + RecordingFormat.record(.header, at: .zero, try BinaryCoder.encode(header))
    }

    /// Encodes a full or incremental snapshot.
    ///
    /// Returns no bytes if nothing changed.
    package mutating func write(_ snapshot: ClusterSnapshot, at time: Duration) throws -> [UInt8] {
        guard let last else { return try writeKey(snapshot, at: time) }
        let change = RecordedChange(from: last.store, to: snapshot)
        var frame = RecordedFrame(last)
        frame.now = change.frame.now
        if change.isEmpty, frame == change.frame { return [] }
        let isOther = last.era != snapshot.era || last.source != snapshot.source
        if isOther || sinceKey > keySize * Self.growth || changesSinceKey >= Self.changesMaximum {
            return try writeKey(snapshot, at: time)
        }
        self.last = snapshot
        let bytes = RecordingFormat.record(.change, at: time, try BinaryCoder.encode(change))
        sinceKey += bytes.count
        changesSinceKey += 1
        return bytes
    }

    private mutating func writeKey(_ snapshot: ClusterSnapshot, at time: Duration) throws -> [UInt8]
    {
        last = snapshot
        let payload = try BinaryCoder.encode(Keyframe(snapshot))
        let bytes = RecordingFormat.record(.key, at: time, payload)
        keySize = bytes.count
        sinceKey = 0
        changesSinceKey = 0
        return bytes
    }

    package func write(_ events: [RecordedEvent], at time: Duration) throws -> [UInt8] {
        events.isEmpty
            ? [] : RecordingFormat.record(.events, at: time, try BinaryCoder.encode(events))
    }

    /// Encodes typed input, which is a key name or an entire line.
    package func write(typed message: String, at time: Duration) throws -> [UInt8] {
        RecordingFormat.record(.typed, at: time, try BinaryCoder.encode([message]))
    }

    package func write(view address: String, at time: Duration) throws -> [UInt8] {
        RecordingFormat.record(.view, at: time, try BinaryCoder.encode(address))
    }

    package func write(_ presentation: RecordedPresentation, at time: Duration) throws -> [UInt8] {
        RecordingFormat.record(.presentation, at: time, try BinaryCoder.encode(presentation))
    }

    /// Encodes log lines.
    ///
    /// Lines that were already written, for example when a log is reopened, are skipped.
    package mutating func write(_ lines: [LogLine], at time: Duration) throws -> [UInt8] {
        if heads.count > Self.headsMaximum { heads = [:] }
        let new = lines.filter { heads[$0.task, default: LogHead()].passes($0) }
            .map { RecordedLine($0) }
        return new.isEmpty
            ? [] : RecordingFormat.record(.lines, at: time, try BinaryCoder.encode(new))
    }

    /// Returns the record that ends a cleanly closed file.
    package func end(at time: Duration) -> [UInt8] { RecordingFormat.record(.end, at: time, []) }
}

/// The position up to which a log has been written.
///
/// Lines must arrive in chronological order.
private struct LogHead {
    private var moment: Moment?
    /// The text of the lines already written with the timestamp `moment`.
    private var texts: Set<String> = []

    /// Returns whether a line is new, and marks it as seen.
    mutating func passes(_ line: LogLine) -> Bool {
        if let moment, line.moment < moment { return false }
        if line.moment != moment {
            moment = line.moment
            texts = []
        }
        return texts.insert(line.text).inserted
    }
}
