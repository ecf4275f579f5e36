import Basics
import Reports
import SwarmModel

/// Task rows with the data that determines their order.
struct TaskRows: Sendable {
    /// A row's position in the default order: by slot, and newest first within a slot.
    struct Rank: Sendable {
        let index: UInt64
        let created: Moment
    }

    private(set) var entries: [RowEntry] = []
    private(set) var ranks: [Rank] = []
    /// The sort keys of the rows.
    ///
    /// Empty in the default order.
    private(set) var keys: [SortKey] = []

    var count: Int { entries.count }

    mutating func reserve(_ count: Int, isSorted: Bool) {
        entries.reserveCapacity(count)
        ranks.reserveCapacity(count)
        if isSorted { keys.reserveCapacity(count) }
    }

    mutating func append(_ entry: RowEntry, rank: Rank, key: SortKey?) {
        entries.append(entry)
        ranks.append(rank)
        if let key { keys.append(key) }
    }

    mutating func append(_ rows: Range<Int>, of other: TaskRows) {
        entries.append(contentsOf: other.entries[rows])
        ranks.append(contentsOf: other.ranks[rows])
        if !other.keys.isEmpty { keys.append(contentsOf: other.keys[rows]) }
    }
}

// MARK: - Order

extension TaskRows {
    /// Whether a row sorts before a row of `others`, by sort key and then by the default order.
    private func comes(_ row: Int, before other: Int, of others: TaskRows, _ order: SortOrder?)
        -> Bool
    {
        if let order {
            if order.puts(keys[row], before: others.keys[other]) { return true }
            if order.puts(others.keys[other], before: keys[row]) { return false }
        }
        let (one, two) = (ranks[row], others.ranks[other])
        if one.index != two.index { return one.index < two.index }
        if one.created != two.created { return one.created > two.created }
        guard let left = entries[row].reference.task,
            let right = others.entries[other].reference.task
        else { return false }
        return left > right
    }

    /// Returns the rows sorted by a column or by their ranks, in O(n log n).
    func sorted(by order: SortOrder?) -> TaskRows {
        if order == nil, zip(ranks, ranks.dropFirst()).allSatisfy({ $0.index <= $1.index }) {
            return self
        }
        var rows = TaskRows()
        rows.reserve(count, isSorted: order != nil)
        for row in entries.indices.sorted(by: { comes($0, before: $1, of: self, order) }) {
            rows.append(row..<row + 1, of: self)
        }
        return rows
    }

    /// Returns the first index from `start` whose row does not sort before the given row of
    /// `others`.
    ///
    /// O(log n).
    private func index(of row: Int, of others: TaskRows, from start: Int, _ order: SortOrder?)
        -> Int
    {
        (start..<count).partitioningIndex { !comes($0, before: row, of: others, order) }
    }

    /// Returns the indices of the rows in the given slots, whose ranks must be ascending.
    private func rows(in indices: [UInt64], _ order: SortOrder?) -> [Int] {
        guard order == nil else {
            let slots = Set(indices)
            return ranks.indices.filter { slots.contains(ranks[$0].index) }
        }
        var rows: [Int] = []
        var row = 0
        for index in indices {
            row = (row..<count).partitioningIndex { ranks[$0].index >= index }
            while row < count, ranks[row].index == index {
                rows.append(row)
                row += 1
            }
        }
        return rows
    }

    /// Returns a copy in which all rows of the given slots are replaced.
    ///
    /// O(n) copies and O(k log n) comparisons.
    ///
    /// - Parameters:
    ///   - indices: The ranks of the slots, ascending.
    ///   - fresh: The current rows of those slots, sorted like these rows.
    ///   - order: The sort order, or `nil` for the default order.
    /// - Returns: The merged rows, in order.
    func replacing(_ indices: [UInt64], by fresh: TaskRows, _ order: SortOrder?) -> TaskRows {
        let dropped = rows(in: indices, order)
        var merged = TaskRows()
        merged.reserve(count - dropped.count + fresh.count, isSorted: order != nil)
        var drops = dropped[...]
        var start = 0
        func copy(upTo end: Int) {
            while let drop = drops.first, drop < end {
                merged.append(start..<drop, of: self)
                start = drop + 1
                drops.removeFirst()
            }
            merged.append(start..<end, of: self)
            start = end
        }
        var index = 0
        for row in fresh.entries.indices {
            index = self.index(of: row, of: fresh, from: index, order)
            copy(upTo: index)
            merged.append(row..<row + 1, of: fresh)
        }
        copy(upTo: count)
        return merged
    }
}
