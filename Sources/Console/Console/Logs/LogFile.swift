import Basics
import ClusterSession
import Localization
import Reports
import SwarmModel
import SwarmStore

/// Formats log lines for a file, with the timestamp, the task name and the text without colors.
///
/// Formatting up to a million lines blocks the next frame, so the last formatted date and the task
/// names are cached.
struct LogFile {
    private let cluster: ClusterState?
    /// Whether the file contains lines from several tasks.
    private let namesTasks: Bool
    private var bytes: [UInt8] = []
    /// The Unix time, in seconds, that ``date`` represents.
    private var second = Int64.min
    private var date: [UInt8] = []
    private var names: [TaskID: [UInt8]] = [:]

    private static let billion: Int64 = 1_000_000_000
    private static let newline = UInt8(ascii: "\n")
    private static let blank = UInt8(ascii: " ")

    init(of target: LogTarget, in cluster: ClusterState?, capacity: Int) {
        self.cluster = cluster
        if case .task = target { namesTasks = false } else { namesTasks = true }
        bytes.reserveCapacity(capacity)
    }

    var text: String { String(decoding: bytes, as: UTF8.self) }

    mutating func append(_ line: LogLine) {
        appendTime(of: line.moment)
        if namesTasks {
            bytes += name(of: line.task)
            bytes.append(Self.blank)
        }
        bytes += line.plainText.safe.string.utf8
        bytes.append(Self.newline)
    }

    /// Appends the UTC date and time with milliseconds, followed by a space.
    private mutating func appendTime(of moment: Moment) {
        let wall = cluster?.snapshot.wallTime(of: moment).nanoseconds ?? moment.nanoseconds
        let rest = ((wall % Self.billion) + Self.billion) % Self.billion
        let whole = (wall - rest) / Self.billion
        if whole != second || date.isEmpty {
            second = whole
            date = Array(Age.date(nanoseconds: whole * Self.billion).utf8)
        }
        bytes += date
        bytes.append(UInt8(ascii: "."))
        let thousandths = rest / 1_000_000
        for digit in [thousandths / 100, thousandths / 10 % 10, thousandths % 10] {
            bytes.append(UInt8(ascii: "0") + UInt8(digit))
        }
        bytes.append(UInt8(ascii: "Z"))
        bytes.append(Self.blank)
    }

    private mutating func name(of task: TaskID) -> [UInt8] {
        if let known = names[task] { return known }
        let location = cluster?.store.task(task).flatMap { cluster?.slotName(of: $0).string }
        let name = Array((location ?? task.short).utf8)
        names[task] = name
        return name
    }
}
