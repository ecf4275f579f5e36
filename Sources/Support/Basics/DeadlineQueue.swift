public import HeapModule

/// A priority queue of deadlines, earliest first, with ties in insertion order.
///
/// Cancellation is lazy: the owner ignores obsolete keys when they become due.
@usableFromInline
package struct DeadlineQueue<Key: Sendable>: Sendable {
    @usableFromInline
    struct Entry: Comparable, Sendable {
        @usableFromInline let moment: Moment
        @usableFromInline let order: UInt64
        @usableFromInline let key: Key

        @usableFromInline
        init(moment: Moment, order: UInt64, key: Key) {
            self.moment = moment
            self.order = order
            self.key = key
        }

        @inlinable
        static func < (left: Entry, right: Entry) -> Bool {
            left.moment == right.moment ? left.order < right.order : left.moment < right.moment
        }

        @inlinable
        static func == (left: Entry, right: Entry) -> Bool { left.order == right.order }
    }

    @usableFromInline var heap = Heap<Entry>()
    @usableFromInline var added: UInt64 = 0

    @inlinable package init() {}

    @inlinable package var isEmpty: Bool { heap.isEmpty }

    /// The earliest deadline, or `nil` if the queue is empty.
    @inlinable package var next: Moment? { heap.min?.moment }

    /// All entries, in the order in which they become due.
    ///
    /// O(n log n).
    package var pending: [(moment: Moment, key: Key)] {
        heap.unordered.sorted().map { ($0.moment, $0.key) }
    }

    /// Adds a key that is due at `moment`.
    ///
    /// O(log n).
    @inlinable package mutating func add(_ key: Key, at moment: Moment) {
        heap.insert(Entry(moment: moment, order: added, key: key))
        added += 1
    }

    /// Removes and returns the earliest entry if it is due at or before `now`.
    @inlinable package mutating func popDue(at now: Moment) -> (moment: Moment, key: Key)? {
        guard let moment = next, moment <= now else { return nil }
        return (moment, heap.removeMin().key)
    }

    /// The earliest entry, or `nil` if the queue is empty.
    @inlinable package var first: (moment: Moment, key: Key)? {
        heap.min.map { ($0.moment, $0.key) }
    }

    /// Removes the earliest entry.
    @inlinable package mutating func dropFirst() { _ = heap.popMin() }
}

extension DeadlineQueue: Codable where Key: Codable {
    private struct Saved: Codable {
        let moment: Moment
        let key: Key
    }

    @usableFromInline
    package init(from decoder: any Decoder) throws {
        self.init()
        for saved in try [Saved](from: decoder) { add(saved.key, at: saved.moment) }
    }

    @usableFromInline
    package func encode(to encoder: any Encoder) throws {
        try pending.map { Saved(moment: $0.moment, key: $0.key) }.encode(to: encoder)
    }
}
