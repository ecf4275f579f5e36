import Basics
import Cells
import Lessons

/// Plays key presses automatically, slowly enough for the learner to follow.
struct KeyScript: Sendable {
    enum Item: Hashable, Sendable {
        case key(Key)
        /// A pause, measured on the simulated cluster's clock.
        case pause(Duration)
    }

    private(set) var items: [Item] = []
    private var next = 0
    /// The time of the next key.
    ///
    /// `deadline` limits the wait for the previous key's result.
    private(set) var due = WallTime(nanoseconds: 0)
    private var deadline = WallTime(nanoseconds: 0)

    private static let typing = Duration.milliseconds(35)
    private static let thought = Duration.milliseconds(900)
    private static let timeout = Duration.seconds(10)

    init() {}

    init(_ lines: [LessonLine], at now: WallTime) {
        for line in lines {
            switch line {
            case .keys(let keys): items += (Key.sequence(keys) ?? []).map { .key($0) }
            case .wait(let time): items.append(.pause(time))
            case .shell(let text), .console(let text):
                items += (":" + text).map { .key(.character($0)) } + [.key(.enter), .key(.enter)]
            }
        }
        wait(Self.thought, from: now)
    }

    var isActive: Bool { next < items.count }

    private mutating func wait(_ time: Duration, from now: WallTime) {
        due = now + time
        deadline = due + Self.timeout
    }

    /// Returns the next key if it is due.
    ///
    /// - Parameters:
    ///   - now: The current real time.
    ///   - isTyping: Whether text is being entered, which uses a shorter delay.
    ///   - isSettled: Whether all work that was started by the previous keys has finished.
    ///   - speed: The simulation speed.
    /// - Returns: The key, or `nil` if none is due.
    mutating func take(
        at now: WallTime,
        isTyping: Bool,
        isSettled: Bool,
        speed: Double
    ) -> Key? {
        guard isActive, now >= due else { return nil }
        guard isSettled || now >= deadline else {
            due = now + .milliseconds(50)
            return nil
        }
        let item = items[next]
        next += 1
        switch item {
        case .pause(let time):
            wait(time / speed, from: now)
            return nil
        case .key(let key):
            var time = Self.thought
            if isTyping, isActive, case .key(.character) = items[next] { time = Self.typing }
            wait(time, from: now)
            return key
        }
    }
}
