import Basics
import Cells
import ClusterSession
import Localization
import Reports

extension Painter {
    /// Returns a prominent header that identifies the cluster as a recording.
    func replayIdentity(_ replay: ReplayStatus, called name: String) -> Line {
        let symbol = replay.isPlaying ? "▶" : "Ⅱ"
        let pace = replay.speed == 1 ? "" : " ×\(Self.pace(replay.speed))"
        let location = "\(Self.clock(replay.position)) of \(Self.clock(replay.length))"
        return [
            Span("skep ", .title), Span(" REPLAY \(symbol)\(pace) \(location) ", .bannerProduction),
            Span(" " + name, .accent),
        ]
    }

    /// Formats a duration as `1:05`, or as `1:02:03` for an hour or more.
    private static func clock(_ time: Duration) -> String {
        let seconds = max(0, time.components.seconds)
        func two(_ number: Int64) -> String { number < 10 ? "0\(number)" : "\(number)" }
        let rest = "\(two(seconds % 60))"
        if seconds < 3_600 { return "\(seconds / 60):\(rest)" }
        return "\(seconds / 3_600):\(two(seconds / 60 % 60)):\(rest)"
    }

    /// Draws the recording's progress bar with its events and the playback position.
    mutating func drawReplayLine(_ replay: ReplayStatus, in rect: Rect) {
        grid.fill(rect)
        var hints: [([String], LocalizedText)] = [
            (["past"], replay.isPlaying ? " pause " : " play "),
            (["replay.back", "replay.forward"], " seek "),
            (["past.older", "past.newer"], " step "),
            (["past.event", "past.nextEvent"], " event "),
            (["training"], " speed "),
        ]
        if rect.columns < 80 { hints.removeLast(3) }
        var keys = Line(" ".safe)
        for (ids, text) in hints {
            keys += Span(ids.map(model.settings.keymap.text).joined(separator: " "), .key)
            keys += Span(text, .keyText)
        }
        if !replay.typed.isEmpty, rect.columns >= 100 {
            let message = replay.typed.suffix(20)
            keys = [Span(" typed ", .dim), Span(String(message), .match), Span(" ")] + keys
        }
        let room = rect.columns - keys.width
        var column = rect.column
        if room >= 10 {
            let line = ReplayLine(replay, width: room).line
            column = grid.write(line, row: rect.row, column: column, in: rect)
        }
        grid.write(keys, row: rect.row, column: column, in: rect)
    }
}

/// A recording's progress bar drawn as a row of cells.
struct ReplayLine {
    let line: Line

    init(_ replay: ReplayStatus, width: Int) {
        let length = max(1, replay.length.nanoseconds)
        func position(_ time: Duration) -> Int {
            min(width - 1, max(0, Int(Double(time.nanoseconds) / Double(length) * Double(width))))
        }
        let shown = position(replay.position)
        var symbols = (0..<width).map { $0 < shown ? SafeText("━") : SafeText("─") }
        var slots = (0..<width).map { $0 < shown ? StyleRole.accent : StyleRole.dim }
        for event in replay.events {
            let index = position(event.time)
            guard slots[index] != .bad else { continue }
            symbols[index] = event.isBad ? "▲" : "·"
            slots[index] = event.isBad ? .bad : .accent
        }
        symbols[shown] = "┃"
        slots[shown] = .cursor
        line = Line(zip(symbols, slots).map { Span($0, $1) })
    }
}
