import Basics

/// The agents' timers, whose stored form names each key `wake`.
///
/// Timers are never removed early. Stale timers are ignored when they fire.
struct TimerQueue: Sendable {
    private var queue = DeadlineQueue<AgentTimer>()

    var next: Moment? { queue.next }

    mutating func add(_ wake: AgentTimer, at moment: Moment) { queue.add(wake, at: moment) }

    mutating func popDue(at now: Moment) -> (moment: Moment, wake: AgentTimer)? {
        queue.popDue(at: now).map { ($0.moment, $0.key) }
    }
}

extension TimerQueue: Codable {
    init(from decoder: any Decoder) throws {
        for saved in try [DueTimer](from: decoder) { add(saved.wake, at: saved.moment) }
    }

    func encode(to encoder: any Encoder) throws {
        try queue.pending.map { DueTimer(moment: $0.moment, wake: $0.key) }.encode(to: encoder)
    }
}
