import Basics
import Cells
import Lessons

/// Keys that are pressed by themselves, slowly enough to be followed.
struct KeyScript: Sendable {
    enum Item: Hashable, Sendable {
        case key(Key)
        /// Time of the cluster.
        case pause(Duration)
    }

    private(set) var items: [Item] = []
    private var next = 0
    /// When the next key is due, and how long it waits at most for what came of the last.
    private(set) var due = WallTime(nanoseconds: 0)
    private var deadline = WallTime(nanoseconds: 0)

    private static let typing = Duration.milliseconds(35)
    private static let thought = Duration.milliseconds(900)
    private static let patience = Duration.seconds(10)

    init() {}

    init(_ lines: [LessonLine], at now: WallTime) {
        for line in lines {
            switch line {
            case .keys(let keys): items += (Key.sequence(keys) ?? []).map { .key($0) }
            case .wait(let time): items.append(.pause(time))
            case .shell, .console: break
            }
        }
        wait(Self.thought, from: now)
    }

    var isActive: Bool { next < items.count }

    private mutating func wait(_ time: Duration, from now: WallTime) {
        due = now + time
        deadline = due + Self.patience
    }

    /// The next key, if its time has come.
    ///
    /// - Parameters:
    ///   - now: the wall's time.
    ///   - isTyping: whether a text is being written, which goes faster.
    ///   - isSettled: whether all has come that the keys before have asked for.
    ///   - speed: how fast the cluster's time runs.
    /// - Returns: the key; `nil` while it is not due.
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
