import Basics
import ClusterSession
import Console
import POSIX

/// Schedules frames: immediately after a key, and at a fixed rate otherwise.
struct FramePace {
    private var lastFrame = WallTime(nanoseconds: 0)
    /// Whether a frame is pending.
    private var isDue = false
    private var isUrgent = false

    mutating func record(_ message: ConsoleMessage) {
        isDue = true
        if case .input = message { isUrgent = true }
    }

    /// Returns whether to draw now, and if so records the frame as drawn.
    mutating func mayDraw(at now: WallTime) -> Bool {
        // A wakeup without a message also draws, because displayed ages and fading highlights
        // change with time.
        let passed = now - lastFrame
        // If the clock was set back, do not freeze the display until it catches up.
        guard isUrgent || passed >= ConsoleLoop.frameInterval || passed < .zero else {
            isDue = true
            return false
        }
        lastFrame = now
        isDue = false
        isUrgent = false
        return true
    }

    /// Returns the model's next wake time or the time of the pending frame, whichever is earlier.
    func earliest(_ wake: WallTime?) -> WallTime? {
        guard isDue else { return wake }
        let frame = lastFrame + ConsoleLoop.frameInterval
        return wake.map { min($0, frame) } ?? frame
    }
}

/// A timer that wakes the console loop at a given time.
///
/// Setting a new time replaces the previous one.
struct Alarm {
    private let inbox: Inbox
    private var time: WallTime?
    private var sleeper: Task<Void, Never>?

    init(inbox: Inbox) { self.inbox = inbox }

    mutating func set(_ wake: WallTime?, in group: inout DiscardingTaskGroup) {
        guard wake != time || (wake.map { $0 <= .now } ?? false) else { return }
        sleeper?.cancel()
        time = wake
        guard let wake else { return sleeper = nil }
        let wait = max(.milliseconds(1), wake - .now)
        sleeper = Task { [inbox] in
            guard (try? await Task.sleep(for: wait)) != nil else { return }
            inbox.wake()
        }
    }
}
