import Basics
import Cells
import ClusterSession
import Reports
import SwarmModel

/// Computes the visible rows of a log from the scroll position and the available width.
///
/// The cost depends on the visible area, because heights are measured only for visited lines.
struct LogWindow {
    /// The index of a line, and the number of its rows that are scrolled off the top.
    struct Position: Hashable {
        var index: Int
        var row: Int
    }

    let buffer: LogBuffer
    let view: LogView
    /// The number of columns that are available for the text.
    let columns: Int
    let rows: Int
    /// Whether events appear between the lines, which they do unless a filter selects some tasks.
    private let showsMarks: Bool

    /// The maximum number of marks between two lines.
    private static let marksInRow = 8
    /// The number of late lines to look past for the time that the log has reached.
    private static let lateLines = 200

    init(buffer: LogBuffer, view: LogView, area: Rect, prefix: LogPrefix) {
        self.buffer = buffer
        self.view = view
        columns = max(1, area.columns - prefix.width(view.times))
        rows = max(1, area.rows)
        showsMarks = !buffer.scan.filter.selectsTasks
    }

    /// The indices of the log lines that the view can scroll to.
    ///
    /// A frozen view ends at the line where it was frozen.
    var indices: Range<Int> {
        let all = buffer.indices
        let end = view.until.map { buffer.end(of: all, at: $0) } ?? all.upperBound
        guard let paused = view.pausedAt else { return all.lowerBound..<end }
        // Use binary search because a filter can exclude any of up to a million newer lines.
        let frozenEnd = (all.lowerBound..<end).partitioningIndex { buffer.number(at: $0) >= paused }
        return all.lowerBound..<frozenEnd
    }

    /// The position at the top of the screen.
    var start: Position {
        let bottom = bottomStart
        guard !view.follows, let top = view.top else { return bottom }
        guard top >= indices.lowerBound else {
            return Position(index: indices.lowerBound, row: 0)
        }
        let desired = Position(index: top, row: view.topRow)
        return isBefore(bottom, desired) ? bottom : desired
    }

    /// Returns the screen rows of a line and its marks, each with the text columns that it shows.
    func rows(at position: Int) -> [(row: LogRow, columns: Range<Int>)] {
        let own = view.rows(of: buffer.entry(at: position), columns: columns).flatMap { row in
            let starts = rowStarts(of: row.text)
            return starts.indices.map { index in
                let end = index + 1 < starts.count ? starts[index + 1] : Int.max
                return (row: row, columns: starts[index]..<end)
            }
        }
        let (before, after) = marks(at: position)
        let row = { (mark: LogMark) in (row: LogRow.mark(mark), columns: 0..<Int.max) }
        return before.map(row) + own + after.map(row)
    }

    /// Returns the marks since the previous line, and for the last line also the later ones.
    private func marks(at position: Int) -> (before: [LogMark], after: [LogMark]) {
        guard showsMarks else { return ([], []) }
        let all = buffer.indices
        // A late line is out of order, and would repeat the marks before it.
        func reached(at index: Int) -> Moment {
            guard index >= all.lowerBound else {
                let oldest = buffer[buffer.dropped].line.moment - .nanoseconds(1)
                return view.marks.isFromStart ? .zero : oldest
            }
            let entries = (all.lowerBound...index).reversed().lazy.map(buffer.entry)
            let inOrder = entries.prefix(Self.lateLines).first { !$0.isLate }
            return (inOrder ?? buffer.entry(at: index)).line.moment
        }
        let end = reached(at: position)
        let before = view.marks.between(reached(at: position - 1), end)
        let isLast = position == all.upperBound - 1 && view.pausedAt == nil
        let after = isLast ? view.marks.between(end, view.until ?? .init(nanoseconds: .max)) : []
        return (before.suffix(Self.marksInRow), after.suffix(Self.marksInRow))
    }

    /// Returns the starting column of each row of a line.
    ///
    /// An unwrapped line has one row.
    func rowStarts(of text: SafeText) -> [Int] {
        guard view.wraps else { return [0] }
        let width = text.width
        guard width > columns else { return [0] }
        if text.isASCII { return Array(stride(from: 0, to: width, by: columns)) }
        var starts = [0]
        var column = 0
        for character in text.string {
            let next = column + DisplayWidth.of(character)
            if next - (starts.last ?? 0) > columns { starts.append(column) }
            column = next
        }
        return starts
    }

    private func height(_ index: Int) -> Int {
        if view.wraps || view.json == .pretty { return rows(at: index).count }
        let (before, after) = marks(at: index)
        return before.count + 1 + after.count
    }

    /// The scroll position that puts the last line at the bottom.
    private var bottomStart: Position {
        var left = rows
        let indices = indices
        var index = indices.upperBound
        while index > indices.lowerBound {
            index -= 1
            let height = height(index)
            if height >= left { return Position(index: index, row: height - left) }
            left -= height
        }
        return Position(index: indices.lowerBound, row: 0)
    }

    private func isBefore(_ one: Position, _ other: Position) -> Bool {
        (one.index, one.row) < (other.index, other.row)
    }

    // MARK: - Scrolling

    /// Returns the view after scrolling, which stops at the last line.
    func scrolled(by rows: Int) -> LogView {
        var position = start
        if rows > 0 { forward(&position, rows) } else { backward(&position, -rows) }
        let bottom = bottomStart
        return at(isBefore(bottom, position) ? bottom : position)
    }

    func atTop() -> LogView { at(Position(index: indices.lowerBound, row: 0)) }

    /// Returns the view scrolled to the next or previous match, or `nil` if there is no match.
    func atMatch(forward isForward: Bool) -> LogView? {
        let matches = buffer.matches
        let indices = indices
        let from = view.found ?? (isForward ? start.index - 1 : indices.upperBound)
        let index = matches.partitioningIndex { isForward ? $0 > from : $0 >= from }
        let last = matches.partitioningIndex { $0 >= indices.upperBound } - 1
        guard last >= 0 else { return nil }
        let desired = isForward ? (index > last ? 0 : index) : (index == 0 ? last : index - 1)
        return showing(matches[min(desired, last)])
    }

    /// Returns the view scrolled to the next or previous error, or `nil` if there is no error.
    ///
    /// The first jump from the end of the log goes to the newest error.
    func atError(forward: Bool) -> LogView? {
        let all = indices
        let isFirst = view.found == nil && view.follows
        let isForward = forward && !isFirst
        let from = view.found ?? (isFirst ? all.upperBound : start.index - (isForward ? 1 : 0))
        let split = min(max(from + (isForward ? 1 : 0), all.lowerBound), all.upperBound)
        let earlier = all[..<split]
        let later = all[split...]
        let found =
            isForward
            ? later.first(where: buffer.isError) ?? earlier.first(where: buffer.isError)
            : earlier.last(where: buffer.isError) ?? later.last(where: buffer.isError)
        return found.map(showing)
    }

    private func showing(_ found: Int) -> LogView {
        var position = Position(index: found, row: 0)
        backward(&position, rows / 3)
        var next = at(isBefore(bottomStart, position) ? bottomStart : position)
        next.found = found
        return next
    }

    private func at(_ position: Position) -> LogView {
        var next = view
        next.follows = false
        next.top = position.index
        next.topRow = position.row
        return next
    }

    private func forward(_ position: inout Position, _ rows: Int) {
        var left = rows
        while left > 0, position.index < indices.upperBound {
            let rest = height(position.index) - position.row
            if left < rest {
                position.row += left
                return
            }
            left -= rest
            position = Position(index: position.index + 1, row: 0)
        }
    }

    private func backward(_ position: inout Position, _ rows: Int) {
        var left = rows
        while left > 0 {
            if left <= position.row {
                position.row -= left
                return
            }
            left -= position.row
            guard position.index > indices.lowerBound else {
                position.row = 0
                return
            }
            let height = height(position.index - 1)
            position = Position(index: position.index - 1, row: height)
        }
    }
}

extension LogBuffer {
    /// Returns the index after the last line at or before the given moment.
    ///
    /// Lines are in time order, except for late lines, which are in arrival order.
    func end(of indices: Range<Int>, at moment: Moment) -> Int {
        indices.partitioningIndex { entry(at: $0).line.moment > moment }
    }
}

/// The layout of the timestamp and task name before each log line.
struct LogPrefix: Hashable, Sendable {
    /// The width of the task name, or 0 if all lines come from one task.
    var nameWidth: Int
    var naming = Naming.inService

    /// How much of a task's name distinguishes it from the other tasks in the log.
    enum Naming: Hashable, Sendable {
        case inService, onNode, inStack, full
    }

    func name(of task: SwarmTask, in cluster: ClusterState) -> SafeText {
        switch (naming, task.slotKey) {
        case (.inService, _), (.inStack, .slot): cluster.shortSlotName(of: task)
        case (.onNode, _): cluster.nameOnNode(of: task)
        case (.inStack, .node(let node)):
            cluster.nameOnNode(of: task) + "@" + cluster.nodeName(node)
        case (.full, _): cluster.slotName(of: task)
        }
    }

    func width(_ times: LogTimes) -> Int {
        times.width + (nameWidth > 0 ? nameWidth + 1 : 0) + 1
    }
}
