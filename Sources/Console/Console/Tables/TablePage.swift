import Basics
import SwarmModel

/// The state of a table: its rows, sort order and selection.
struct TablePage: Sendable {
    let kind: TableKind
    /// The sort order, or `nil` for the default order.
    var order: SortOrder?
    /// The rows that come first in the default order, or `nil` before the table is on the screen.
    var urgent: UrgentRows?
    /// Whether the user has moved the selection.
    private(set) var hasChosenRow = false
    /// The column selected with Shift and the arrow keys.
    ///
    /// Shift-O sorts by it.
    var chosenColumn: ColumnID?
    var filter = RowFilter.none
    var showsFinished: Bool
    var showsOnlyFaulty = false
    var isWide = false
    /// Whether the default columns include CPU and memory usage.
    var showsGauges = false
    var showsDisks = false
    /// The number of columns after the first that are scrolled out of view to the left.
    private(set) var columnShift = 0
    /// The columns that the user chose instead of the defaults.
    var columnChoice: [ColumnID]?
    private(set) var list = RowList()
    private(set) var selection: ObjectReference?
    /// The selection at the time the user started typing a filter.
    ///
    /// It is selected again whenever it matches.
    private var anchor: ObjectReference?
    /// The row index of the selection.
    ///
    /// The selection follows its object, so the index can change.
    private(set) var index = 0
    /// The index of the first visible row.
    private(set) var top = 0
    /// The objects whose rows the user has marked for a bulk action.
    ///
    /// Actions apply to these objects instead of the selection.
    var marks: Set<ObjectReference> = []
    /// The number of marked rows that disappeared from the list since the user was last warned.
    private var lostMarks = 0
    /// The row that was last marked or unmarked, which is where marking a range starts.
    private var lastMark: ObjectReference?
    var flashes: [ObjectReference: Flash] = [:]
    /// The cluster changes that the list does not reflect yet.
    var pendingWork = ListChanges.everything
    var builtAt = WallTime(nanoseconds: 0)

    init(_ kind: TableKind) {
        self.kind = kind
        showsFinished = kind.showsFinishedAtFirst
    }

    /// Whether the cluster changed after the list was built.
    ///
    /// Setting this to `true` forces a full rebuild.
    var isStale: Bool {
        get {
            if case .nothing = pendingWork { return false }
            return true
        }
        set { pendingWork = newValue ? .everything : .nothing }
    }

    var count: Int { list.entries.count }

    /// Replaces the list.
    ///
    /// The selection stays on its object, or moves to the next row if the object is no longer
    /// listed.
    ///
    /// In a table sorted by usage, a selection on the first row stays on the first row.
    mutating func show(_ list: RowList, height: Int) {
        self.list = list
        pruneMarks()
        if let anchor, list.index(of: anchor) != nil { selection = anchor }
        // The first row has the highest usage, so keep that row selected even if another object
        // takes it.
        if order?.column.isUsage == true, anchor == nil, index == 0 {
            selection = list.entries.first?.reference
        }
        if let selection, let found = list.index(of: selection) {
            index = found
        } else {
            index = min(index, max(0, list.entries.count - 1))
            selection = list.entries.isEmpty ? nil : list.entries[index].reference
        }
        scroll(height: height)
    }

    mutating func move(by rows: Int, height: Int) { select(row: index + rows, height: height) }

    /// Remembers the selection while a filter is being typed.
    ///
    /// Pass `false` when typing ends.
    mutating func anchorSelection(_ isTyped: Bool) { anchor = isTyped ? selection : nil }

    mutating func select(row: Int, height: Int) {
        anchor = nil
        hasChosenRow = true
        guard !list.entries.isEmpty else { return }
        index = min(max(0, row), list.entries.count - 1)
        selection = list.entries[index].reference
        scroll(height: height)
    }

    mutating func select(_ reference: ObjectReference, height: Int) {
        anchor = nil
        hasChosenRow = true
        selection = reference
        if let found = list.index(of: reference) { index = found }
        scroll(height: height)
    }

    mutating func resetSelection() {
        index = 0
        top = 0
        selection = list.entries.first?.reference
    }

    // MARK: - Horizontal scrolling

    /// Whether columns that do not fit scroll horizontally.
    ///
    /// Otherwise the least important columns are dropped.
    var showsColumnsInOrder: Bool { isWide || columnShift > 0 }

    /// Scrolls the columns.
    ///
    /// The first column and at least one other stay visible.
    mutating func shiftColumns(by step: Int) {
        columnShift = min(max(0, columnShift + step), max(0, columns.count - 2))
    }

    mutating func toggleWide() {
        isWide.toggle()
        columnShift = 0
    }

    // MARK: - Marks

    /// The marked objects that are listed, in list order.
    var markedInOrder: [ObjectReference] {
        marks.isEmpty ? [] : list.entries.map(\.reference).filter { marks.contains($0) }
    }

    /// Marks or unmarks the selected row.
    mutating func toggleMark() {
        guard let selection else { return }
        if marks.remove(selection) == nil { marks.insert(selection) }
        lastMark = selection
    }

    /// Marks all rows from the last mark to the selection.
    mutating func markRange() {
        let start = lastMark.flatMap { list.index(of: $0) } ?? index
        guard !list.entries.isEmpty else { return }
        let range = min(start, index)...max(start, index)
        marks.formUnion(list.entries[range].map(\.reference))
    }

    /// Clears the marks of objects that are no longer listed.
    fileprivate mutating func pruneMarks() {
        guard !marks.isEmpty else { return }
        let count = marks.count
        marks.formIntersection(list.entries.map(\.reference))
        lostMarks += count - marks.count
    }

    /// Returns the number of marked rows that disappeared from the list since the last call.
    mutating func takeLostMarks() -> Int {
        defer { lostMarks = 0 }
        return lostMarks
    }

    /// Scrolls to keep the selection visible.
    mutating func scroll(height: Int) { top = firstRow(height: height) }

    /// Returns the index of the first visible row for the given height.
    func firstRow(height: Int) -> Int {
        let height = max(1, height)
        let last = max(0, list.entries.count - height)
        return min(max(min(top, index), index - height + 1, 0), last)
    }

    /// Returns the visible rows for the given height.
    func visibleEntries(height: Int) -> ArraySlice<RowEntry> {
        let first = firstRow(height: height)
        return list.entries[first..<min(list.entries.count, first + max(0, height))]
    }

    /// The columns to show.
    ///
    /// Narrow screens drop some of them.
    var columns: [Column] {
        let all = kind.columns
        guard let columnChoice, !isWide else {
            return all.filter { column in
                if column.id == .free { return showsDisks }
                guard column.id.isUsage else { return isWide || !column.isWide }
                return asksForUsage || showsGauges && [.cpuUsed, .memoryUsed].contains(column.id)
            }
        }
        return columnChoice.compactMap { id in all.first { $0.id == id } }
    }

    /// Whether the user has chosen a usage column.
    var asksForUsage: Bool { columnChoice?.contains(where: \.isUsage) == true }
}

/// The recently changed columns of a row, which are highlighted briefly.
struct Flash: Hashable, Sendable {
    var columns: Set<ColumnID>
    var until: WallTime
}
