package import Basics
import ClusterSession
import PureCalls
import SwarmModel
import SwarmStore

/// The file format of a recording.
///
///     "skep recording 3\n"  record*
///     record = kind (1)  time (8)  length (4)  checksum (4)  payload
///
/// Numbers are little-endian, and the time is in nanoseconds since the start. The CRC-32 checksum
/// covers the kind, time, length and payload, so a truncated or damaged file is usable up to the
/// damage. Payloads are encoded with ``BinaryCoder``.
enum RecordingFormat {
    static let magic = Array("skep recording 3\n".utf8)
    /// Version 2 has no ``RecordKind/presentation`` records, and version 1 no ``RecordKind/view`` either.
    static let readable = (1...3).map { Array("skep recording \($0)\n".utf8) }
    /// The prefix that all format versions share.
    static let family = Array("skep recording ".utf8)
    static let headSize = 17
    /// The maximum payload size.
    ///
    /// A record that claims to be larger is damaged.
    static let payloadMaximum = 1 << 30
    /// The maximum length of a recording, ten years.
    ///
    /// A later time could overflow a date.
    static let lengthMaximum = Duration.seconds(10 * 365 * 86_400)

    static func record(_ kind: RecordKind, at time: Duration, _ payload: [UInt8]) -> [UInt8] {
        var head: [UInt8] = [kind.rawValue]
        head.append(UInt64(max(0, time.nanoseconds)), bytes: 8)
        head.append(UInt64(payload.count), bytes: 4)
        head.append(CRC32.of(head, payload), bytes: 4)
        return head + payload
    }
}

enum RecordKind: UInt8 {
    /// The recording's metadata, which is always the first record.
    case header = 1
    /// A full snapshot.
    case key = 2
    /// The changes since the previous snapshot.
    case change = 3
    /// One-line descriptions of cluster events.
    case events = 4
    /// The user's keystrokes.
    case typed = 5
    /// The container log lines that were displayed.
    case lines = 6
    /// Marks a recording that was closed cleanly.
    case end = 7
    /// The address of the screen that the user opened.
    case view = 8
    /// The size of the screen, the presenter bar and the open dialog.
    case presentation = 9
}

/// The program that made a recording, and when it started.
package struct RecordingHeader: Hashable, Codable, Sendable {
    /// The program's version.
    package var program: String
    /// The wall-clock time of the first record.
    package var startedAt: WallTime

    package init(program: String, startedAt: WallTime) {
        self.program = program
        self.startedAt = startedAt
    }
}

/// An event, described in one line.
package struct RecordedEvent: Hashable, Codable, Sendable {
    package var words: String
    /// Whether the event is a problem.
    package var isBad: Bool

    package init(message: String, isBad: Bool) {
        self.words = message
        self.isBad = isBad
    }
}

struct RecordedLine: Hashable, Codable {
    var moment: Moment
    var task: TaskID
    var node: NodeID?
    var stream: UInt8
    var text: String

    init(_ line: LogLine) {
        moment = line.moment
        task = line.task
        node = line.node
        stream = line.stream.rawValue
        text = line.text
    }

    var line: LogLine {
        LogLine(
            moment: moment,
            task: task,
            node: node,
            stream: LogLine.Stream(rawValue: stream) ?? .stdout,
            text: text
        )
    }
}

/// The fields of a snapshot other than its objects.
struct RecordedFrame: Hashable, Codable {
    var now: Moment
    var epoch: WallTime
    var source: ClusterSource
    var clock: ClockState
    var managers: ManagersSummary
    var topology: NetworkTopology
    var readOnlyReason: String?
    var era: UInt64
    var lostContact: LostContact?
    var cluster: Cluster

    init(_ snapshot: ClusterSnapshot) {
        now = snapshot.now
        epoch = snapshot.epoch
        source = snapshot.source
        clock = snapshot.clock
        managers = snapshot.managers
        topology = snapshot.topology
        readOnlyReason = snapshot.readOnlyReason
        era = snapshot.era
        lostContact = snapshot.lostContact
        cluster = snapshot.store.cluster.withoutSecrets
    }

    func snapshot(of store: Store) -> ClusterSnapshot {
        var store = store
        store.mirror(cluster: cluster)
        var snapshot = ClusterSnapshot(
            store: store,
            now: now,
            epoch: epoch,
            source: source,
            clock: clock,
            managers: managers,
            topology: topology,
            readOnlyReason: readOnlyReason
        )
        snapshot.era = era
        snapshot.lostContact = lostContact
        return snapshot
    }
}

extension Cluster {
    /// A copy without the join tokens and the unlock key.
    var withoutSecrets: Cluster {
        var cluster = self
        cluster.joinTokens = nil
        cluster.unlockKey = nil
        return cluster
    }
}

extension Secret {
    /// A copy without the secret's data.
    var withoutValue: Secret {
        var secret = self
        secret.spec.data = .withheld
        return secret
    }
}

extension Store {
    /// A copy without any secret data.
    var withoutSecrets: Store {
        var store = self
        store.mirror(cluster: cluster.withoutSecrets)
        store.mirror(secrets: secrets.map(\.withoutValue))
        return store
    }
}

extension [UInt8] {
    mutating func append(_ number: UInt64, bytes: Int) {
        for index in 0..<bytes { append(UInt8(truncatingIfNeeded: number >> (8 * UInt64(index)))) }
    }
}

extension Sequence<UInt8> {
    /// These bytes as a little-endian number.
    var number: UInt64 { reversed().reduce(0) { $0 << 8 | UInt64($1) } }
}
