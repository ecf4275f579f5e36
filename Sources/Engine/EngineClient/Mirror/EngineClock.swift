import Basics

/// An estimate of the engine's clock, which sets the timestamps of the swarm's objects.
///
/// Ages and monitoring periods are measured from those timestamps. The local clock is unsuitable
/// because it may be minutes off or be changed. The estimate is corrected only as far as a reading
/// proves it wrong.
struct EngineClock: Sendable {
    typealias Instant = ContinuousClock.Instant

    /// A time that the engine read from its clock between a request and its response.
    struct Reading: Sendable {
        let time: WallTime
        let asked: Instant
        let responded: Instant
    }

    /// The range of plausible times, from 1970 to 2200, in nanoseconds since 1970.
    ///
    /// Other times are implausible and could overflow in arithmetic.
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
        hear(of: reading.time, at: reading.responded)
    }

    /// Advances the clock to at least the time of an event that the engine reported.
    mutating func hear(of past: WallTime, at now: Instant) {
        guard Self.believable.contains(past.nanoseconds), past > time(at: now) else { return }
        self = EngineClock(showing: past, at: now)
    }
}
