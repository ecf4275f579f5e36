import ArgumentParser
import Basics
import ClusterSession
import Grammar

/// The value of `--since` or `--until`: a duration ago, or an RFC 3339 time.
enum SinceOption {
    static func validate(_ text: String) throws { try validate(text, of: "--since") }

    static func validate(_ text: String, of option: String) throws {
        guard TimeLimit(argument: text) == nil, WallTime(rfc3339: text) == nil else { return }
        throw ValidationError(
            "invalid \(option) \(text): use a duration such as 10m, or a time such as 2026-01-31T09:30:00Z"
        )
    }

    static func moment(_ text: String, in snapshot: ClusterSnapshot) -> Moment? {
        if let time = WallTime(rfc3339: text) {
            // No log is older than 1970, and the distance to a much earlier time overflows.
            return .zero + (max(time, WallTime(nanoseconds: 0)) - snapshot.epoch)
        }
        return TimeLimit(argument: text).map { snapshot.now - $0.duration }
    }
}
