import Basics
import Cells
import Localization
import Reports

/// A message that disappears after a few seconds.
struct Toast: Hashable, Sendable {
    let message: SafeText
    let severity: Severity
    var until: WallTime
    /// Whether the toast is feedback on the last key press, which the next key press dismisses.
    var isRemark = false

    /// Returns how long a toast is shown.
    ///
    /// Longer messages stay longer.
    static func time(for message: SafeText) -> Duration {
        .seconds(min(12, max(6, message.width / 12)))
    }
}

/// The visible toasts, oldest first.
///
/// When the queue is full, the least severe toast is dropped, so a minor message never displaces an
/// error.
struct ToastQueue: Sendable {
    private(set) var toasts: [Toast] = []

    private static let limit = 8
    /// The limit for toasts below warning severity.
    private static let briefLimit = 3

    mutating func add(_ toast: Toast) {
        toasts.removeAll { $0.message == toast.message }
        toasts.append(toast)
        let brief = toasts.indices.filter { toasts[$0].severity < .warning }
        if brief.count > Self.briefLimit { toasts.remove(at: brief[0]) }
        guard toasts.count > Self.limit, let least = toasts.map(\.severity).min() else { return }
        toasts.remove(at: toasts.firstIndex { $0.severity == least } ?? 0)
    }

    /// Removes the toasts that applied only to the previous key press.
    mutating func dropRemarks() { toasts.removeAll(where: \.isRemark) }

    /// Extends the toasts' lifetimes by the time that they were hidden.
    mutating func hold(from start: WallTime, to now: WallTime) {
        for index in toasts.indices { toasts[index].until = toasts[index].until + (now - start) }
    }

    mutating func expire(at now: WallTime) { toasts.removeAll { $0.until <= now } }
}

/// Recent messages, oldest first, for the messages page.
struct MessageLog: Sendable {
    struct Entry: Hashable, Sendable {
        let at: WallTime
        let message: SafeText
        let severity: Severity
        /// The number of consecutive repeats.
        var count = 1
    }

    private(set) var entries: [Entry] = []

    private static let limit = 200

    mutating func add(_ message: SafeText, _ severity: Severity, at time: WallTime) {
        var entry = Entry(at: time, message: message, severity: severity)
        if let last = entries.last, last.message == message, last.severity == severity {
            entry.count = last.count + 1
            entries.removeLast()
        }
        entries.append(entry)
        if entries.count > Self.limit { entries.removeFirst() }
    }
}

/// Formats the message log, newest first.
enum MessageText {
    private static let indent = 12

    static func lines(_ log: MessageLog, width: Int) -> [Line] {
        guard !log.entries.isEmpty else {
            return [
                Line("No messages yet.", .dim),
                Line(
                    "Messages that appear briefly at the bottom of the screen are kept here.",
                    .dim
                ),
            ]
        }
        return log.entries.reversed().flatMap { entry -> [Line] in
            let time = Age.timeOfDay(nanoseconds: entry.at.nanoseconds)
            var line: Line = [
                Span(time + "  ", .dim),
                Span(entry.severity.symbol + entry.message, entry.severity.role),
            ]
            if entry.count > 1 { line += Span("  ×\(entry.count)".safe, .dim) }
            return line.wrapped(toWidth: max(20, width), indent: indent)
        }
    }
}

extension Severity {
    var role: StyleRole {
        switch self {
        case .information: .accent
        case .success: .ok
        case .warning: .warn
        case .failure: .bad
        }
    }

    var symbol: SafeText {
        switch self {
        case .information: "i "
        case .success: "✓ "
        case .warning: "▲ "
        case .failure: "✗ "
        }
    }
}
