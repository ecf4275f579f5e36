package import Basics

/// Formats durations compactly, with a single unit.
package enum Age {
    private static let minute: Int64 = 60
    private static let hour: Int64 = 3_600
    private static let day: Int64 = 86_400

    /// Formats a duration as `42s`, `12m`, `5h` or `3d`.
    ///
    /// Negative durations become `0s`.
    package static func text(_ duration: Duration) -> String {
        let seconds = max(0, duration.components.seconds)
        if seconds < minute { return "\(seconds)s" }
        if seconds < hour { return "\(seconds / minute)m" }
        if seconds < 2 * day { return "\(seconds / hour)h" }
        return "\(seconds / day)d"
    }

    /// Returns the time until the result of ``text(_:)`` changes.
    package static func staysFor(_ duration: Duration) -> Duration {
        let seconds = max(0, duration.components.seconds)
        let unit =
            if seconds < minute { Int64(1) } else if seconds < hour { minute } else { hour }
        let rest = unit * 1_000_000_000 - max(0, duration.nanoseconds) % (unit * 1_000_000_000)
        return .nanoseconds(rest)
    }

    /// Seconds with one decimal: `0.4`, `12.0`.
    package static func tenths(_ duration: Duration) -> String {
        let tenths = max(0, duration.nanoseconds) / 100_000_000
        return "\(tenths / 10).\(tenths % 10)"
    }

    /// Formats a short duration as `20ms` or `0.5ms`, and a duration of a second or more as `1.2s`.
    package static func milliseconds(_ duration: Duration) -> String {
        let tenths = max(0, duration.nanoseconds) / 100_000
        if tenths >= 10_000 { return "\(tenths / 10_000).\(tenths / 1_000 % 10)s" }
        return tenths % 10 == 0 ? "\(tenths / 10)ms" : "\(tenths / 10).\(tenths % 10)ms"
    }

    /// Formats a duration as `1:02:03` or `02:03`, for countdowns and estimates.
    package static func clock(_ duration: Duration) -> String {
        let seconds = max(0, duration.components.seconds)
        let tail = "\(pair(seconds / 60 % 60)):\(pair(seconds % 60))"
        return seconds >= hour ? "\(seconds / hour):\(tail)" : tail
    }

    /// Formats a duration as `3.2s` below one minute, and as `02:03` otherwise.
    package static func length(_ duration: Duration) -> String {
        duration < .seconds(60) ? tenths(duration) + "s" : clock(duration)
    }

    /// The time of day in UTC: `12:03:07`.
    package static func timeOfDay(nanoseconds: Int64) -> String {
        let second: Int64 = 1_000_000_000
        let inDay = ((nanoseconds / second) % day + day) % day
        return "\(pair(inDay / hour)):\(pair(inDay / 60 % 60)):\(pair(inDay % 60))"
    }

    /// The time of day in UTC, with the date if it is more than 12 hours before `now`.
    package static func time(_ time: WallTime, seenAt now: WallTime) -> String {
        now - time > .seconds(12 * hour)
            ? date(nanoseconds: time.nanoseconds) : timeOfDay(nanoseconds: time.nanoseconds)
    }

    /// ``timeOfDay(nanoseconds:)`` with milliseconds.
    package static func preciseTimeOfDay(nanoseconds: Int64) -> String {
        let second: Int64 = 1_000_000_000
        let rest = ((nanoseconds % second) + second) % second / 1_000_000
        let digits = String(rest)
        let padding = String(repeating: "0", count: 3 - digits.count)
        return timeOfDay(nanoseconds: nanoseconds) + "." + padding + digits
    }

    /// The date and time in UTC: `2026-01-31 12:03:07`.
    package static func date(nanoseconds: Int64) -> String {
        WallTime(nanoseconds: nanoseconds).rfc3339.prefix(10) + " "
            + timeOfDay(nanoseconds: nanoseconds)
    }

    private static func pair(_ number: Int64) -> String { number < 10 ? "0\(number)" : "\(number)" }
}
