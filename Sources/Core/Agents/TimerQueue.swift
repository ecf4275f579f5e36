import Basics
import HeapModule

/// The agents' timers, earliest first.
///
/// Timers with equal times fire in insertion order.
///
/// This is like `DeadlineQueue`, but not generic, because every container step passes through it.
/// Timers are never removed early. Stale timers are ignored when they fire.
struct TimerQueue: Sendable {
    private struct Entry: Comparable, Sendable {
        let moment: Moment
        let order: UInt64
        let wake: AgentTimer

        static func < (left: Entry, right: Entry) -> Bool {
            left.moment == right.moment ? left.order < right.order : left.moment < right.moment
        }

        static func == (left: Entry, right: Entry) -> Bool { left.order == right.order }
    }

    private var heap = Heap<Entry>()
    private var added: UInt64 = 0

    init() {}

    /// The time of the earliest timer, or `nil` if the queue is empty.
    var next: Moment? { heap.min?.moment }

    mutating func add(_ wake: AgentTimer, at moment: Moment) {
        heap.insert(Entry(moment: moment, order: added, wake: wake))
        added += 1
    }

    /// Removes and returns the earliest timer if it is due by `now`.
    mutating func popDue(at now: Moment) -> (moment: Moment, wake: AgentTimer)? {
        guard let moment = next, moment <= now else { return nil }
        return (moment, heap.removeMin().wake)
    }
}

extension TimerQueue: Codable {
    /// Timers are saved in firing order, so that equal queues encode to equal bytes.
    init(from decoder: any Decoder) throws {
        for saved in try [DueTimer](from: decoder) { add(saved.wake, at: saved.moment) }
    }

    func encode(to encoder: any Encoder) throws {
        try heap.unordered.sorted()
            .map { DueTimer(moment: $0.moment, wake: $0.wake) }
            .encode(to: encoder)
    }
}
