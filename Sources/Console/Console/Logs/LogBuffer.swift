import Basics
import ClusterSession
import Reports

/// A log line in a buffer.
struct LogEntry: Sendable {
    let line: LogLine
    /// Whether the line arrived after newer lines were already displayed.
    let isLate: Bool
    /// The level of the line's record.
    let level: LogLevel?
    /// Whether the line starts a record, as opposed to continuing a stack trace.
}

/// A bounded buffer of a stream's newest lines in time order.
///
/// Older lines are only counted.
///
/// Lines from different tasks arrive out of order, so they are held briefly and released by
/// timestamp. Displayed lines never move. A line that arrives even later is appended and marked as
/// late.
///
/// Each line has a number, counted from the start of the stream. A displayed line also has an index
/// in `indices`. Without a filter, the index is the line number. With a filter, it is the position
/// among the matching lines. Indices stay stable when lines are dropped or older lines are scanned.
struct LogBuffer: Sendable {
    /// The maximum number of lines to keep.
    static let capacity = 1_000_000
    /// The maximum number of text bytes to keep.
    static let byteCapacity = 192 << 20
    /// The time that a line is held to wait for older lines from other tasks.
    static let watermark = Duration.milliseconds(400)

    /// Lines that arrived together, with their arrival time.
    private struct Batch: Sendable {
        var lines: [LogLine]
        let arrival: WallTime
    }

    private var lines: [LogLine] = []
    /// The index of the first retained line in ``lines``.
    private var start = 0
    private var bytes = 0
    /// The numbers of retained lines that arrived too late to be sorted.
    private var late: Set<Int> = []
    private var held: [Batch] = []
    /// The number of held lines, cached to avoid recounting them for every new line.
    private(set) var heldCount = 0
    private var newest = Moment(nanoseconds: .min)
    /// Whether the buffer merges lines from several tasks.
    private let merges: Bool
    private let capacity: Int
    /// The number of dropped lines, which is also the number of the first retained line.
    private(set) var dropped = 0
    private(set) var isEnded = false
    private(set) var records = LogRecords()
    /// The filter and search results.
    var scan = LogScan()

    init(merges: Bool, capacity: Int = LogBuffer.capacity) {
        self.merges = merges
        self.capacity = capacity
    }

    var count: Int { lines.count - start }
    /// The number after the last line, counted from the start of the stream.
    var endNumber: Int { dropped + count }
    var numbers: Range<Int> { dropped..<endNumber }

    /// Returns the line with the given number, which must be in ``numbers``.
    subscript(number: Int) -> LogEntry {
        LogEntry(
            line: lines[start + number - dropped],
            isLate: late.contains(number),
            level: records.level(of: number)
        )
    }

    /// Adds lines.
    ///
    /// If the buffer merges several tasks, the lines are held for ``watermark`` before they become
    /// visible.
    mutating func add(_ new: [LogLine], ended: Bool, at now: WallTime, names: LogNames = .none) {
        isEnded = isEnded || ended
        if !merges {
            append(new, names)
            return
        }
        if !new.isEmpty {
            held.append(Batch(lines: new, arrival: now))
            heldCount += new.count
        }
        release(at: now, names: names)
    }

    /// The time at which held lines are next released, or `nil` if none are held.
    var nextRelease: WallTime? { held.first.map { $0.arrival + Self.watermark } }

    /// Releases the lines whose delay has expired, along with all held lines that are older.
    mutating func release(at now: WallTime, names: LogNames = .none) {
        let isDue = { (batch: Batch) in now - batch.arrival >= Self.watermark }
        if isEnded || heldCount >= capacity || held.allSatisfy(isDue) {
            releaseAll(names)
            return
        }
        let due = held.prefix(while: isDue)
        guard !due.isEmpty else { return }
        let limit = due.reduce(newest) { $1.lines.reduce($0) { max($0, $1.moment) } }
        var released = due.flatMap(\.lines)
        held.removeFirst(due.count)
        for index in held.indices {
            released += held[index].lines.filter { $0.moment <= limit }
            held[index].lines.removeAll { $0.moment <= limit }
        }
        held.removeAll { $0.lines.isEmpty }
        heldCount -= released.count
        append(Self.inOrder(released), names)
    }

    private mutating func releaseAll(_ names: LogNames) {
        guard let first = held.first else { return }
        let all = held.count == 1 ? first.lines : held.flatMap(\.lines)
        held = []
        heldCount = 0
        append(Self.inOrder(all), names)
    }

    private static func inOrder(_ lines: [LogLine]) -> [LogLine] {
        guard !isOrdered(lines) else { return lines }
        let order = lines.indices.sorted {
            (lines[$0].moment, $0) < (lines[$1].moment, $1)
        }
        return order.map { lines[$0] }
    }

    private static func isOrdered(_ lines: [LogLine]) -> Bool {
        var last = Moment(nanoseconds: .min)
        for line in lines {
            if line.moment < last { return false }
            last = line.moment
        }
        return true
    }

    /// Appends lines, which must be sorted if the buffer merges several tasks.
    private mutating func append(_ new: [LogLine], _ names: LogNames) {
        let firstNew = endNumber
        if merges {
            for (offset, line) in new.enumerated() {
                guard line.moment < newest else { break }
                late.insert(firstNew + offset)
            }
            newest = max(newest, new.last?.moment ?? newest)
        }
        lines.append(contentsOf: new)
        for line in new { records.append(line) }
        bytes += new.reduce(0) { $0 + $1.text.utf8.count }
        dropSurplus()
        takeNew(from: max(firstNew, dropped), names)
    }

    private mutating func dropSurplus() {
        var surplus = max(0, count - capacity)
        var freed = lines[start..<start + surplus].reduce(0) { $0 + $1.text.utf8.count }
        while bytes - freed > Self.byteCapacity, surplus < count {
            freed += lines[start + surplus].text.utf8.count
            surplus += 1
        }
        guard surplus > 0 else { return }
        bytes -= freed
        start += surplus
        dropped += surplus
        if start > capacity / 4 {
            lines.removeFirst(start)
            start = 0
        }
        if !late.isEmpty { late = late.filter { $0 >= dropped } }
        records.drop(before: dropped)
        scan.drop(before: dropped)
    }
}

extension LogNames {
    static let none = LogNames(cluster: nil)
}
