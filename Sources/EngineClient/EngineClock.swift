import Basics

/// What time it is by an engine's clock, which stamps the swarm's objects.
///
/// Ages and monitor times are differences to those stamps, so this machine's clock will not do: it
/// may be minutes off, or be set meanwhile. This one is put right only as far as it is shown wrong.
struct EngineClock: Sendable {
    typealias Instant = ContinuousClock.Instant

    /// What an engine says of its clock, read at some instant between a question and its answer.
    struct Reading: Sendable {
        let time: WallTime
        let asked: Instant
        let answered: Instant
    }

    /// From 1970 to 2200: any other time is no clock's, and sums with it may not fit.
    private static let believable: Range<Int64> = 1..<7_258_118_400_000_000_000

    private var shown: WallTime
    private var instant: Instant

    init(showing time: WallTime, at instant: Instant) {
        shown = time
        self.instant = instant
    }

    func time(at now: Instant) -> WallTime { shown + (now - instant) }

    mutating func set(by reading: Reading) {
        guard Self.believable.contains(reading.time.nanoseconds) else { return }
        if reading.time < time(at: reading.asked) {
            self = EngineClock(showing: reading.time, at: reading.asked)
        }
        hear(of: reading.time, at: reading.answered)
    }

    /// The engine tells of something that has happened: it is that late at least.
    mutating func hear(of past: WallTime, at now: Instant) {
        guard Self.believable.contains(past.nanoseconds), past > time(at: now) else { return }
        self = EngineClock(showing: past, at: now)
    }
}
