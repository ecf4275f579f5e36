import Basics

/// Delays a run until writes pause for 50 ms, but for no more than one second.
///
/// - Source: SCH-10, SCH-11.
struct Debounce: Codable, Sendable {
    private static let gap = Duration.milliseconds(50)
    private static let latencyMaximum = Duration.seconds(1)

    private var started: Moment?
    private(set) var deadline: Moment?
    /// Whether a run is due.
    private(set) var isDue = false

    /// Records a commit.
    mutating func commit(at now: Moment) {
        guard let started, deadline != nil else {
            started = now
            deadline = now + Self.gap
            return
        }
        if now - started > Self.latencyMaximum {
            makeDue()
        } else {
            deadline = now + Self.gap
        }
    }

    mutating func timePassed(_ now: Moment) {
        if let deadline, deadline <= now { makeDue() }
    }

    /// Requests an immediate run.
    mutating func makeDue() {
        isDue = true
        deadline = nil
        started = nil
    }

    /// Returns whether a run is due, and clears the flag.
    mutating func takeDue() -> Bool {
        defer { isDue = false }
        return isDue
    }
}
