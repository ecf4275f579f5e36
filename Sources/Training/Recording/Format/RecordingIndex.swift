package import ClusterSession
import Basics
import PureCalls

/// A random-access byte source.
package protocol RecordedBytes: Sendable {
    var count: Int { get }
    /// Returns the bytes in a range, or fewer at the end of the source.
    func bytes(in range: Range<Int>) throws -> [UInt8]
}

package struct BytesInMemory: RecordedBytes {
    private let all: [UInt8]
    package init(_ all: [UInt8]) { self.all = all }
    package var count: Int { all.count }
    package func bytes(in range: Range<Int>) -> [UInt8] { Array(all[range.clamped(to: 0..<count)]) }
}

/// The reason why a file cannot be replayed, shown to the user.
package enum RecordingError: Error, Hashable, Sendable, CustomStringConvertible {
    case noRecording
    case otherVersion(String)
    /// The recording is truncated or damaged before its first snapshot.
    case empty
    case unreadable(String)

    package var description: String {
        switch self {
        case .noRecording: "not a skep recording: create one with skep record FILE"
        case .otherVersion(let version):
            """
            this recording has format \"\(version)\", but this version of skep supports only \
            formats 1 to 3
            """
        case .empty: "this recording is truncated and contains nothing to replay"
        case .unreadable(let why): why
        }
    }
}

/// An index of a recording's contents, built in a single pass.
///
/// The index keeps only the positions of snapshots and the times of events, and no cluster objects.
package struct RecordingIndex: Sendable {
    /// The time and byte range of one record in the file.
    struct Location: Hashable {
        let time: Duration
        let isKey: Bool
        let payload: Range<Int>
    }

    /// The keys that the user typed or the screen that the user opened, and when.
    struct Typed: Hashable {
        let time: Duration
        let text: String
    }

    package private(set) var header: RecordingHeader
    /// The time of the last record.
    package private(set) var length = Duration.zero
    /// A description of the file's damage, or `nil` if it is intact.
    ///
    /// The file is usable up to the damage.
    package private(set) var flaw: String?
    /// The events, in chronological order.
    package private(set) var events: [(time: Duration, event: RecordedEvent)] = []
    private(set) var locations: [Location] = []
    /// The times of all snapshots, in order.
    package var times: [Duration] { locations.map(\.time) }
    private(set) var lines: [Location] = []
    /// The times at which log lines were recorded, in order.
    package var lineTimes: [Duration] { lines.map(\.time) }
    private(set) var typed: [Typed] = []
    private var views: [Typed] = []
    /// The times at which the user opened another screen, in order.
    package var viewTimes: [Duration] { views.map(\.time) }

    /// Each change of the screen's size or of the presenter bar, in order.
    package private(set) var presentations: [(time: Duration, value: Presentation)] = []
    private var dialogs: [(time: Duration, value: RecordedDialog?)] = []

    /// Builds the index by reading the entire recording.
    ///
    /// - Throws: ``RecordingError`` if there is nothing to replay.
    package init(_ source: some RecordedBytes) throws {
        let start = try source.bytes(in: 0..<RecordingFormat.magic.count)
        guard RecordingFormat.readable.contains(start) else {
            guard start.starts(with: RecordingFormat.family) else {
                throw RecordingError.noRecording
            }
            let version = start.dropFirst(RecordingFormat.family.count).prefix { $0 != 10 }
            throw RecordingError.otherVersion(String(decoding: version, as: UTF8.self))
        }
        header = RecordingHeader(program: "", startedAt: WallTime(nanoseconds: 0))
        try read(source, from: start.count)
        guard !locations.isEmpty else { throw RecordingError.empty }
    }

    private mutating func read(_ source: some RecordedBytes, from start: Int) throws {
        var offset = start
        var hasEnded = false
        while offset < source.count {
            guard let (kind, time, payload) = try record(source, at: offset) else { return }
            let location = Location(time: time, isKey: kind == .key, payload: payload)
            switch kind {
            case .key, .change: locations.append(location)
            case .lines: lines.append(location)
            case .end: hasEnded = true
            case .header, .events, .typed, .view, .presentation:
                do {
                    try record(kind, at: time, try source.bytes(in: payload))
                } catch is DecodingError {
                    flaw = "damaged at byte \(offset): showing the part before it"
                    return
                }
            }
            length = max(length, time)
            offset = payload.upperBound
        }
        if !hasEnded { flaw = "truncated: showing the part that was saved" }
    }

    /// Reads the record at an offset.
    ///
    /// If it is incomplete or damaged, sets ``flaw`` and returns `nil`.
    private mutating func record(
        _ source: some RecordedBytes,
        at offset: Int
    ) throws -> (RecordKind, Duration, Range<Int>)? {
        let head = try source.bytes(in: offset..<offset + RecordingFormat.headSize)
        guard head.count == RecordingFormat.headSize else {
            flaw = "truncated: showing the part that was saved"
            return nil
        }
        let time = Duration.nanoseconds(Int64(truncatingIfNeeded: head[1..<9].number))
        let size = Int(head[9..<13].number)
        let start = offset + RecordingFormat.headSize
        guard let kind = RecordKind(rawValue: head[0]), size <= RecordingFormat.payloadMaximum,
            time >= length, time <= RecordingFormat.lengthMaximum
        else {
            flaw = "damaged at byte \(offset): showing the part before it"
            return nil
        }
        guard start + size <= source.count else {
            flaw = "truncated: showing the part that was saved"
            return nil
        }
        let payload = try source.bytes(in: start..<start + size)
        guard CRC32.of(Array(head[..<13]), payload) == head[13..<17].number else {
            flaw = "damaged at byte \(offset): showing the part before it"
            return nil
        }
        return (kind, time, start..<start + size)
    }

    private mutating func record(_ kind: RecordKind, at time: Duration, _ payload: [UInt8]) throws {
        switch kind {
        case .header: header = try BinaryCoder.decode(RecordingHeader.self, from: payload)
        case .events:
            let new = try BinaryCoder.decode([RecordedEvent].self, from: payload)
            events += new.map { (time, $0) }
        case .typed:
            let texts = try BinaryCoder.decode([String].self, from: payload)
            typed += texts.map { Typed(time: time, text: $0) }
        case .view:
            views.append(
                Typed(time: time, text: try BinaryCoder.decode(String.self, from: payload))
            )
        case .presentation:
            let recorded = try BinaryCoder.decode(RecordedPresentation.self, from: payload)
            presentations.append((time, recorded.presentation))
            dialogs.append((time, recorded.dialog))
        case .key, .change, .lines, .end: break
        }
    }

    /// Returns the index of the last snapshot at or before a time, or 0 if all are later.
    func index(at time: Duration) -> Int {
        max(0, Self.count(in: locations, upTo: time, \.time) - 1)
    }

    /// Returns the input typed in the interval before a time.
    package func typed(before time: Duration, within span: Duration) -> String {
        let end = Self.count(in: typed, upTo: time, \.time)
        let start = Self.count(in: typed, upTo: time - span, \.time)
        return typed[start..<end].map(\.text).joined()
    }

    /// Returns the address of the screen that was open at a time, or an empty string.
    package func view(at time: Duration) -> String {
        // The first screen is drawn a moment after the first snapshot.
        views.prefix(max(1, Self.count(in: views, upTo: time, \.time))).last?.text ?? ""
    }

    package func presentation(at time: Duration) -> Presentation? {
        presentations.prefix(max(1, Self.count(in: presentations, upTo: time, \.time))).last?.value
    }

    package func dialog(at time: Duration) -> RecordedDialog? {
        dialogs.prefix(Self.count(in: dialogs, upTo: time, \.time)).last?.value
    }

    /// Returns the time of the next or previous event.
    package func event(after time: Duration, forward: Bool) -> Duration? {
        if forward { return events.lazy.map(\.time).first { $0 > time } }
        return events.lazy.map(\.time).last { $0 < time }
    }

    /// Counts the sorted elements at or before a time, in O(log n).
    static func count<Element>(
        in elements: [Element],
        upTo time: Duration,
        _ key: (Element) -> Duration
    ) -> Int {
        elements.partitioningIndex { key($0) > time }
    }
}
