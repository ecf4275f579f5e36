package import Operations
import Basics
import Cells
import Localization

/// The end of a failed task's log, with the cause of the failure if a stack trace or later lines displace it.
package struct LogExcerpt {
    /// The number of lines to read, so that the start of a long stack trace is among them.
    package static let searchedLines = 200

    private let texts: [String]
    private let readings: [LogClassifier.Reading]
    /// The indices of the lines to show, with `nil` for a gap.
    private let shown: [Int?]

    /// Selects the last `limit` lines, and the error in addition.
    package init(_ log: [MaskedText], limit: Int) {
        let texts = log.map(\.string)
        let readings = LogClassifier.readings(of: texts)
        let tail = texts.indices.suffix(limit)
        let indices = ErrorBurst(log).causeLines.filter { $0 < tail.lowerBound } + tail
        self.texts = texts
        self.readings = readings
        shown = indices.flatMap {
            $0 == indices.first || indices.contains($0 - 1) ? [$0] : [nil, $0]
        }
    }

    /// The lines as the container wrote them.
    package var raw: [String] { shown.map { $0.map { texts[$0] } ?? "…" } }

    /// The lines as the log view shows them.
    package var lines: [Line] { shown.map(line) }

    /// Returns the lines that fit, of which the error has priority over the end.
    package func lines(fitting rows: Int) -> [Line] {
        let indices = shown.compactMap(\.self)
        let error = indices.dropLast(rows).prefix(rows)
        return (error + indices.suffix(rows - error.count)).map(line)
    }

    private func line(_ index: Int?) -> Line {
        guard let index else { return Line("…".safe, .dim) }
        return readings[index].parsed.formatted
            ?? Line(StyledText(sanitizing: texts[index]).text, readings[index].level.role)
    }
}
