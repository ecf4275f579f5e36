package import Basics

/// The playback state of the recording that a snapshot comes from.
package struct ReplayStatus: Hashable, Sendable {
    /// A cluster event that is marked on the recording's timeline.
    package struct Event: Hashable, Sendable {
        /// The real time since the start of the recording.
        package var time: Duration
        /// Whether the event reports a problem, which the timeline highlights.
        package var isBad: Bool

        package init(time: Duration, isBad: Bool) {
            self.time = time
            self.isBad = isBad
        }
    }

    /// The name of the recording file.
    package var name: String
    /// When the recording started.
    package var startedAt: WallTime
    package var position: Duration
    package var length: Duration
    /// Recorded seconds per second of real time.
    package var speed: Double
    package var isPlaying: Bool
    /// All events, in chronological order.
    package var events: [Event]
    /// The text that the user typed near this position.
    ///
    /// Empty if there was no recent input.
    package var typed: String
    /// The address of the screen that was open at this position, or empty if none was recorded.
    package var view: String
    /// The presenter bar at this position, or `nil` in a recording of an earlier release.
    package var presentation: Presentation?

    package init(
        name: String,
        startedAt: WallTime,
        position: Duration = .zero,
        length: Duration,
        speed: Double = 1,
        isPlaying: Bool = true,
        events: [Event] = [],
        typed: String = "",
        view: String = ""
    ) {
        self.name = name
        self.startedAt = startedAt
        self.position = position
        self.length = length
        self.speed = speed
        self.isPlaying = isPlaying
        self.events = events
        self.typed = typed
        self.view = view
    }
}

/// A position to seek to in a recording.
package enum ReplaySeek: Hashable, Sendable {
    /// An offset from the start.
    case to(Duration)
    /// An offset forward or backward from the current position.
    case by(Duration)
    /// A fraction of the total length, from 0 to 1.
    case part(Double)
    /// A wall-clock time during the recording.
    case wall(WallTime)
    /// A number of recorded changes forward or backward.
    case changes(Int)
    /// The next or previous event.
    case event(forward: Bool)
}
