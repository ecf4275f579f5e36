import Basics
import Cells

extension Line {
    /// Wraps the line, breaking between words where possible.
    ///
    /// The spans keep their styles.
    ///
    /// - Parameters:
    ///   - width: The maximum line width.
    ///   - indent: The indent of continuation lines, or `nil` to match the first line.
    /// - Returns: At least one line.
    package func wrapped(toWidth width: Int, indent: Int? = nil) -> [Line] {
        guard self.width > width, width > 0 else { return [self] }
        let blanks = indent ?? text.string.prefix { $0 == " " }.count
        if let command = spans.last, command.isCommand {
            return wrapped(before: command, toWidth: width, indent: min(blanks, width / 2))
        }
        let start = Line(SafeText.space.repeated(min(blanks, width / 2)), .text)
        var lines: [Line] = []
        var current = Line()
        for word in words {
            if !current.isEmpty, current.width + word.gap.width + word.body.width > width {
                lines.append(current)
                current = start
            } else {
                current = current + word.gap
            }
            for span in word.body.spans { current.append(span, width, start, into: &lines) }
        }
        if !current.isEmpty { lines.append(current) }
        return lines
    }

    /// Returns the line truncated to a width, with an ellipsis.
    package func truncated(toWidth width: Int) -> Line {
        guard self.width > width else { return self }
        var left = width
        var kept: [Span] = []
        for var span in spans {
            guard span.text.width < left else {
                // A wide character may leave one column free. The next span must not fill it.
                span.text = (span.text + "…").truncated(toWidth: left)
                kept.append(span)
                break
            }
            left -= span.text.width
            kept.append(span)
        }
        return Line(kept)
    }

    /// Appends part of a word, and breaks it if it is too wide for a line.
    private mutating func append(
        _ span: Span,
        _ width: Int,
        _ start: Line,
        into lines: inout [Line]
    ) {
        var rest = span.text
        while self.width + rest.width > width {
            let head = rest.prefix(fittingWidth: width - self.width)
            if head.isEmpty, self.width <= start.width { break }
            if !head.isEmpty { self += Span(head, span.role, span.attributes) }
            lines.append(self)
            self = start
            rest = rest.dropFirst(head.count)
        }
        if !rest.isEmpty { self += Span(rest, span.role, span.attributes) }
    }

    /// A word and the spaces before it.
    ///
    /// A word can consist of several spans.
    private struct Word {
        var gap = Line()
        var body = Line()
    }

    private var words: [Word] {
        var words: [Word] = []
        var word = Word()
        for span in spans {
            for run in span.text.string.runs {
                let part = Span(String(run).safe, span.role, span.attributes)
                if run.first == " " {
                    if !word.body.isEmpty {
                        words.append(word)
                        word = Word()
                    }
                    word.gap += part
                } else {
                    word.body += part
                }
            }
        }
        return word.body.isEmpty ? words : words + [word]
    }
}

extension String {
    /// The text split into runs of spaces and runs of other characters.
    fileprivate var runs: [Substring] {
        var runs: [Substring] = []
        var rest = self[...]
        while let first = rest.first {
            let run = rest.prefix { ($0 == " ") == (first == " ") }
            runs.append(run)
            rest = rest[run.endIndex...]
        }
        return runs
    }
}
