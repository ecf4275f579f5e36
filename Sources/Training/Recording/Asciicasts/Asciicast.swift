import Basics

/// A terminal recording in asciinema's asciicast format, version 2.
///
/// The first line is a header object. Every other line is an event: `[seconds, "o", "output"]`.
///
/// - Source: docs.asciinema.org/manual/asciicast/v2.
package struct Asciicast: Sendable {
    package var columns: Int
    package var rows: Int
    package var title: String?
    /// The start of the recording, in seconds since 1970.
    package var timestamp: Int64?
    /// The player shortens longer pauses to this many seconds.
    package var idleLimit: Double?

    package init(columns: Int, rows: Int) {
        self.columns = columns
        self.rows = rows
    }

    /// The header line, including its newline.
    package var header: String {
        var fields = ["\"version\": 2", "\"width\": \(columns)", "\"height\": \(rows)"]
        if let timestamp { fields.append("\"timestamp\": \(timestamp)") }
        if let idleLimit { fields.append("\"idle_time_limit\": \(idleLimit)") }
        if let title { fields.append("\"title\": \(Self.quoted(title))") }
        fields.append("\"env\": {\"TERM\": \"xterm-256color\"}")
        return "{" + fields.joined(separator: ", ") + "}\n"
    }

    package enum Event: Hashable, Sendable {
        /// Output from the program.
        case output(String)
        /// The start of a chapter.
        case marker(String)
        case resize(columns: Int, rows: Int)
    }

    /// Encodes an event as one line, including its newline.
    ///
    /// - Parameters:
    ///   - event: the event to encode.
    ///   - time: the time since the start of the recording. It must not be less than the previous
    ///     event's time.
    /// - Returns: JSON on one line.
    package static func line(_ event: Event, at time: Duration) -> String {
        let (code, data): (String, String) =
            switch event {
            case .output(let text): ("o", text)
            case .marker(let label): ("m", label)
            case .resize(let columns, let rows): ("r", "\(columns)x\(rows)")
            }
        return "[\(seconds(time)), \"\(code)\", \(quoted(data))]\n"
    }

    /// Formats a time with microsecond precision, such as `12.034567`.
    private static func seconds(_ time: Duration) -> String {
        let micros = max(0, time / .microseconds(1))
        let whole = Int64(micros)
        let rest = String(whole % 1_000_000)
        return "\(whole / 1_000_000)." + String(repeating: "0", count: 6 - rest.count) + rest
    }

    /// Quotes a string as JSON.
    static func quoted(_ text: String) -> String { (try? OrderedJSON.compact(text)) ?? "\"\"" }
}
