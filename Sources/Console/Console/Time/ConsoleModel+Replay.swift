import Basics
import ClusterSession
import Localization
import Reports
import SwarmModel

// Playback of a recording. The history keys navigate the whole recording.
extension ConsoleModel {
    /// The playback position, or `nil` if the console is connected to a cluster.
    var replay: ReplayStatus? { cluster?.snapshot.replay }

    /// Plays or pauses the recording.
    func togglePlaying() -> [ConsoleEffect] {
        guard let clock = cluster?.snapshot.clock, let replay else { return [] }
        return [.setClock(ClockState(isPaused: replay.isPlaying, speed: clock.speed))]
    }

    /// Parses a seek target: `90s`, `1:30`, `+10s`, `-1m`, `50%`, `start`, `end`, or a time of day
    /// during the recording such as `12:03:05`.
    ///
    /// - Throws: An error that lists the accepted formats.
    func readSeek(_ word: String) throws(PromptError) -> ReplaySeek {
        guard let replay else {
            throw PromptError("no recording is open; open one with skep replay FILE")
        }
        switch word {
        case "start": return .to(.zero)
        case "end": return .to(replay.length)
        default: break
        }
        if word.hasSuffix("%"), let part = Double(word.dropLast()) { return .part(part / 100) }
        let symbol = word.first
        let rest = symbol == "+" || symbol == "-" ? String(word.dropFirst()) : word
        let fields = rest.split(separator: ":", omittingEmptySubsequences: false).map { Int($0) }
        if fields.count == 3, symbol != "+", symbol != "-",
            let time = Self.timeOfDay(fields, after: replay.startedAt)
        {
            return .wall(time)
        }
        guard let span = Self.span(rest) else {
            throw PromptError(
                "invalid time; use 90s, 1:30, +10s, -1m, 50%, 12:03:05, start or end"
            )
        }
        switch symbol {
        case "+": return .by(span)
        case "-": return .by(.zero - span)
        default: return .to(span)
        }
    }

    /// `90`, `90s`, `2m`, `1h`, `1:30`.
    private static func span(_ word: String) -> Duration? {
        let fields = word.split(separator: ":", omittingEmptySubsequences: false)
        if fields.count == 2, let minutes = Int64(fields[0]), let seconds = Int64(fields[1]),
            (0..<60).contains(seconds), (0..<1_000_000).contains(minutes)
        {
            return .seconds(minutes * 60 + seconds)
        }
        let units: [Character: Int64] = ["s": 1, "m": 60, "h": 3_600]
        let unit = word.last.flatMap { units[$0] }
        let digits = unit == nil ? word[...] : word.dropLast()
        guard let number = Int64(digits), (0..<100_000_000).contains(number) else { return nil }
        return .seconds(number * (unit ?? 1))
    }

    /// Returns the given UTC time of day on the day of `start`, or on the next day if it is earlier
    /// than `start`.
    private static func timeOfDay(_ fields: [Int?], after start: WallTime) -> WallTime? {
        let limits = [24, 60, 60]
        let numbers = zip(fields, limits).compactMap { field, limit in
            field.flatMap { (0..<limit).contains($0) ? Int64($0) : nil }
        }
        guard numbers.count == 3 else { return nil }
        let day: Int64 = 86_400_000_000_000
        let time = ((numbers[0] * 60 + numbers[1]) * 60 + numbers[2]) * 1_000_000_000
        let today = start.nanoseconds / day * day + time
        return WallTime(
            nanoseconds: today + 1_000_000_000 < start.nanoseconds ? today + day : today
        )
    }
}
