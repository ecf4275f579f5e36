import Basics
package import ClusterSession

/// Describes the events between consecutive snapshots.
package protocol EventDescriber: Sendable {
    mutating func events(of snapshot: ClusterSnapshot) -> [RecordedEvent]
}

/// Encodes a recording of snapshots, keystrokes and log lines.
///
/// If snapshots arrive faster than the disk can write them, only the latest is written. Other
/// excess items are dropped, so that a slow disk does not fill memory.
package struct RecordingEncoder: RecordEncoder {
    package enum Item: Sendable {
        case snapshot(ClusterSnapshot)
        case typed(String)
        case view(String)
        case presentation(RecordedPresentation)
        case lines([LogLine])
    }

    /// The maximum number of queued items.
    private static let limit = 4_096

    private var writer = RecordingWriter()
    private var describer: any EventDescriber
    private let header: RecordingHeader
    private var hasBegun = false

    package init(header: RecordingHeader, describer: any EventDescriber) {
        self.header = header
        self.describer = describer
    }

    package static func enqueue(
        _ item: Item,
        at time: Duration,
        in waiting: inout [Waiting<Item>]
    ) {
        if case .snapshot = item {
            // At most one snapshot is queued, usually near the end.
            let old = waiting.lastIndex { if case .snapshot = $0.item { true } else { false } }
            if let old { waiting.remove(at: old) }
        } else if waiting.count >= limit {
            return
        }
        waiting.append(Waiting(item: item, time: time))
    }

    package mutating func bytes(for item: Item, at time: Duration) throws -> [UInt8] {
        let start = try beginning()
        switch item {
        case .snapshot(let snapshot):
            let bytes = try writer.write(snapshot, at: time)
            return try start + bytes + writer.write(describer.events(of: snapshot), at: time)
        case .typed(let message): return try start + writer.write(typed: message, at: time)
        case .view(let address): return try start + writer.write(view: address, at: time)
        case .presentation(let value): return try start + writer.write(value, at: time)
        case .lines(let lines): return try start + writer.write(lines, at: time)
        }
    }

    package mutating func ending(at time: Duration) throws -> [UInt8] {
        try beginning() + writer.end(at: time)
    }

    private mutating func beginning() throws -> [UInt8] {
        if hasBegun { return [] }
        hasBegun = true
        return try writer.begin(header)
    }
}
