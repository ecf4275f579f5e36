import Basics
import ClusterSession
import Reports

/// The levels of a buffer's lines, the records that they form, and the tasks that wrote them.
struct LogRecords: Sendable {
    /// What the buffer has received from one task.
    struct TaskLines: Sendable {
        var first: Moment
        var last: Moment
        var count = 1
    }

    private struct Link: Sendable {
        let level: LogLevel?
        /// The distances in lines to the record's first line and to its next line, or 0 for none.
        let toFirst: UInt16
        var toNext: UInt16 = 0
    }

    private var classifier = LogClassifier()
    private var links: [Link] = []
    /// The line number of the first link.
    private var base = 0
    private var dropped = 0
    /// The numbers of retained records with these levels.
    private(set) var errors = 0
    private(set) var warnings = 0
    private(set) var tasks: [TaskID: TaskLines] = [:]
    /// The largest number of lines that one task has sent.
    private(set) var mostLines = 0

    mutating func append(_ line: LogLine) {
        let number = base + links.count
        let reading = classifier.read(line)
        let link = Link(level: reading.level, toFirst: UInt16(number - reading.first))
        links.append(link)
        tally(link, by: 1)
        if let previous = reading.previous, previous >= base {
            links[previous - base].toNext = UInt16(number - previous)
        }
        let old = tasks[line.task] ?? TaskLines(first: line.moment, last: line.moment, count: 0)
        let new = TaskLines(
            first: min(old.first, line.moment),
            last: max(old.last, line.moment),
            count: old.count + 1
        )
        tasks[line.task] = new
        mostLines = max(mostLines, new.count)
    }

    mutating func drop(before number: Int) {
        for gone in dropped..<number { tally(links[gone - base], by: -1) }
        dropped = number
        guard dropped - base > links.count / 4 else { return }
        links.removeFirst(dropped - base)
        base = dropped
    }

    func level(of number: Int) -> LogLevel? { links[number - base].level }

    func startsRecord(_ number: Int) -> Bool { links[number - base].toFirst == 0 }

    /// Returns the number of the line that starts a line's record, which may have been dropped.
    func first(of number: Int) -> Int { number - Int(links[number - base].toFirst) }

    /// Returns the numbers of the lines in a line's record, or of its rest if its start was dropped.
    func lines(ofRecordWith number: Int) -> [Int] {
        var lines = [first(of: number) < dropped ? number : first(of: number)]
        while let last = lines.last, links[last - base].toNext > 0 {
            lines.append(last + Int(links[last - base].toNext))
        }
        return lines
    }

    private mutating func tally(_ link: Link, by change: Int) {
        guard link.toFirst == 0 else { return }
        if link.level.isAtLeast(.error) { errors += change }
        if link.level == .warning { warnings += change }
    }
}
