import Basics

/// How long a learner takes for a lesson, for who wants to know.
struct LessonClock: Sendable {
    var isShown = false
    /// Whether a solution was shown, or a step done for the learner or left out: no time is kept.
    var isHelped = false
    private let startedAt: WallTime
    private var endedAt: WallTime?

    init(startedAt: WallTime) { self.startedAt = startedAt }

    mutating func stop(at now: WallTime) { endedAt = endedAt ?? now }

    func taken(at now: WallTime) -> Duration { (endedAt ?? now) - startedAt }

    /// What is kept as the learner's time; `nil` for who did not look at the clock, or was helped.
    var result: Duration? {
        // The machine's clock may have been set back meanwhile.
        guard isShown, !isHelped, let endedAt, endedAt >= startedAt else { return nil }
        return endedAt - startedAt
    }

    /// When it shows another second.
    func nextTick(after now: WallTime) -> WallTime? {
        guard isShown, endedAt == nil else { return nil }
        return startedAt + .seconds(taken(at: now).components.seconds + 1)
    }
}
