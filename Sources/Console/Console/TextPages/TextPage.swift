import Basics
import ClusterSession
import Reports
import SwarmModel

/// A page of scrollable, searchable text.
struct TextPage: Sendable {
    enum Content: Hashable, Sendable {
        case describe(ObjectReference)
        case json(ObjectReference)
        /// The JSON of data that is not a swarm object.
        case raw(RawText)
        case help
        case operations
        case history
        case plan(OperationID)
        case lookup(NameQuery)
        case requests(OperationID)
        case zones
        case whatIf(ForecastID)
        case why(PlacementQuestion)
        case safeDrain(NodeID)
        case rebalance
        /// The problems that the swarm checks found.
        case checks
        case updates
        case diagnostics(DiagnosticsFeature.Topic)
        case access(AccessTopic)
        /// The container ports that are forwarded to this machine.
        case forwards
        /// The releases of a service or the deployments of a stack.
        case releases(ObjectReference)
        case maintenance
        case subcommand(OperationID)
        /// The nodes' images, volumes and disk usage.
        case storage(StorageView)
        case joinToken(NodeRole)
        /// `outdated` is the key that a change is replacing, or empty if there was none.
        case unlockKey(outdated: String?)
        /// The swarm's settings, with the tokens shown or hidden.
        case swarm(reveals: Bool)
        case plugin(OperationID)
        case events
        case aliases
        case lessons
        /// What a copy of a swarm assumes.
        case copy
        case messages
        /// The Docker commands that the user ran, and their output.
        case docker

        /// Whether the page shows a command or key to paste into a shell.
        var isCommand: Bool {
            switch self {
            case .joinToken, .unlockKey: true
            default: false
            }
        }
    }

    enum HelpForm: Equatable, Sendable {
        case summary, keysFirst, commandsFirst
        case search(String)

        var isSearch: Bool { if case .search = self { true } else { false } }
    }

    /// Lines in ascending order, each with a key that keeps it selected when the lines change.
    struct SelectableRows: Sendable {
        let lines: [Int]
        let keys: [String]

        init?(lines: [Int], keys: [String]) {
            if lines.isEmpty { return nil }
            self.lines = lines
            self.keys = keys
        }

        init?(first: Int, keys: [String]) {
            self.init(lines: keys.indices.map { first + $0 }, keys: keys)
        }
    }

    var content: Content
    var lines: [Line] = []
    var top = 0
    var left = 0
    var search = TextSearch(text: "")
    var searchText = ""
    /// The line of the current search match.
    var found: Int?
    /// The selected line, on pages that have a cursor.
    var cursor: Int?
    /// The total number of events at the last refresh, including discarded events.
    var eventsSeen = 0
    var isLoading = false
    var showsCredentials = false
    /// Whether the user has moved the cursor.
    var hasChosenRow = false
    /// Whether the list of problems has its risks and notes unfolded.
    var showsRisks = false
    var problems: [ProblemList.Row] = []
    var help = HelpForm.summary
    /// The lines that the cursor can select, or `nil` if it can select any line or there is none.
    private(set) var rows: SelectableRows?

    init(_ content: Content) {
        self.content = content
        if content == .events || content == .forwards { cursor = 0 }
    }

    var selectedKey: String? {
        guard let rows, let cursor else { return nil }
        return rows.lines.firstIndex(of: cursor).map { rows.keys[$0] }
    }

    /// Replaces the lines of a page that has rows to select, or has had some.
    mutating func show(_ new: [Line], rows newRows: SelectableRows?) {
        let key = selectedKey
        (lines, rows) = (new, newRows)
        cursor = newRows.map { $0.lines[key.flatMap($0.keys.firstIndex) ?? 0] }
    }

    /// Moves the cursor among the rows, or else scrolls to the text below them.
    mutating func move(_ movement: Movement, among rows: SelectableRows, height: Int) {
        hasChosenRow = true
        let index = cursor.flatMap(rows.lines.firstIndex) ?? 0
        if case .rows(let step) = movement, rows.lines[index] >= top,
            rows.lines.indices.contains(index + step)
        {
            return moveCursor(to: rows.lines[index + step], height: height)
        }
        top = movement.target(from: top, count: lines.count, height: height)
        scroll(by: 0, height: height)
        // Enter acts on the selected row, so it stays in view while any row does.
        let visible = rows.lines.filter { (top..<top + height).contains($0) }
        if let first = visible.first, let last = visible.last {
            cursor = min(max(rows.lines[index], first), last)
            if movement == .top { cursor = first }
            if movement == .bottom { cursor = last }
        }
    }

    /// Keeps the cursor on its event when newer events are added above it.
    ///
    /// A cursor on the first row stays there.
    mutating func follow(events count: Int, height: Int) {
        if let row = cursor, row > 0 {
            cursor = row + count - eventsSeen
            top += count - eventsSeen
        }
        eventsSeen = count
        moveCursor(to: cursor ?? 0, height: height)
    }

    mutating func moveCursor(to row: Int, height: Int) {
        guard cursor != nil else { return }
        let selectable = rows.map { rows in rows.lines.last { $0 <= row } ?? rows.lines[0] }
        let row = selectable ?? min(max(0, row), max(0, lines.count - 1))
        cursor = row
        // The lines up to the next row belong to this one.
        let end = rows?.lines.first { $0 > row } ?? (problems.isEmpty ? row + 1 : lines.count)
        top = min(max(top, end - max(1, height)), row)
        scroll(by: 0, height: height)
    }

    mutating func scroll(by rows: Int, height: Int) {
        top = min(max(0, top + rows), max(0, lines.count - max(1, height)))
    }

    /// The indices of the lines that match the search, ascending.
    var matches: [Int] {
        search.isEmpty ? [] : lines.indices.filter { search.isFound(in: lines[$0].text.string) }
    }

    /// Moves to the next or previous match.
    ///
    /// Returns `false` if there are no matches.
    mutating func goToMatch(forward: Bool, height: Int) -> Bool {
        let all = matches
        guard let first = all.first, let last = all.last else { return false }
        let from = found ?? (forward ? top - 1 : top)
        let next =
            forward ? all.first { $0 > from } ?? first : all.last { $0 < from } ?? last
        found = next
        if content == .updates {
            hasChosenRow = true
            moveCursor(to: next, height: height)
        }
        if next < top || next >= top + height { top = max(0, next - height / 3) }
        scroll(by: 0, height: height)
        return true
    }
}
