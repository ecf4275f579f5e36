/// The terminal attributes that a program set for part of its output.
package struct TerminalColorStyle: Hashable, Sendable {
    /// An index into xterm's 256 colors, or `nil` for the default color.
    package var foreground: UInt8?
    package var background: UInt8?
    package var isBold = false
    package var isDim = false
    package var isUnderlined = false
    package var isReversed = false

    package init(foreground: UInt8? = nil, background: UInt8? = nil) {
        self.foreground = foreground
        self.background = background
    }

    package static let plain = TerminalColorStyle()
}

/// A line of a program's output, as sanitized text with its colors.
///
/// Color sequences (SGR, `ESC [ … m`) become styled ranges (``Run``). Other escape sequences are
/// shown in a harmless form, such as `·[2J`.
package struct StyledText: Hashable, Sendable {
    /// A range of the text that has a non-default style.
    package struct Run: Hashable, Sendable {
        /// UTF-8 offsets into `text.string`; runs are ascending and do not overlap.
        package var range: Range<Int>
        package var style: TerminalColorStyle

        package init(range: Range<Int>, style: TerminalColorStyle) {
            self.range = range
            self.style = style
        }
    }

    /// The text without styles, used for searching, filtering and copying.
    package let text: SafeText
    /// The styled ranges of `text`, or empty if the line has no colors.
    package let runs: [Run]

    /// Parses one line, starting in the default style.
    package init(sanitizing raw: String, replacement: Character = "·") {
        guard Self.hasEscape(raw) else {
            text = SafeText(sanitizing: raw, replacement: replacement)
            runs = []
            return
        }
        var reader = StyleReader(replacement: replacement)
        reader.read(raw)
        text = reader.text
        runs = reader.runs
    }

    private static func hasEscape(_ raw: String) -> Bool {
        raw.utf8.withContiguousStorageIfAvailable { $0.contains(0x1B) } ?? raw.utf8.contains(0x1B)
    }

    /// The text, split wherever the style changes.
    package var pieces: [(text: SafeText, style: TerminalColorStyle)] {
        guard !runs.isEmpty else { return [(text, .plain)] }
        var pieces: [(text: SafeText, style: TerminalColorStyle)] = []
        var end = 0
        for run in runs {
            if end < run.range.lowerBound {
                pieces.append((text.utf8Slice(end..<run.range.lowerBound), .plain))
            }
            pieces.append((text.utf8Slice(run.range), run.style))
            end = run.range.upperBound
        }
        let length = text.string.utf8.count
        if end < length { pieces.append((text.utf8Slice(end..<length), .plain)) }
        return pieces
    }
}

/// Splits a line at its color sequences.
private struct StyleReader {
    private var washer: TextSanitizer
    private(set) var runs: [StyledText.Run] = []
    private var style = TerminalColorStyle.plain
    private var runStart = 0

    init(replacement: Character) {
        washer = TextSanitizer(replacement: replacement)
    }

    var text: SafeText { SafeText(trusted: washer.finished()) }

    mutating func read(_ raw: String) {
        var rest = raw[...]
        while let escape = rest.utf8.firstIndex(of: 0x1B) {
            washer.append(rest[..<escape])
            if let sequence = ColorSequence(rest[escape...]) {
                closeRun()
                style.apply(sequence.parameters)
                rest = rest[sequence.end...]
            } else {
                washer.append("\u{1B}" as Character)
                rest = rest[rest.utf8.index(after: escape)...]
            }
        }
        washer.append(rest)
        closeRun()
    }

    private mutating func closeRun() {
        let end = washer.utf8Count
        if style != .plain, runStart < end {
            runs.append(StyledText.Run(range: runStart..<end, style: style))
        }
        runStart = end
    }
}

/// An SGR sequence such as `ESC [ 1 ; 31 m`, containing only digits, `;` and `:`.
private struct ColorSequence {
    private(set) var parameters: [Int] = [0]
    /// The first position after the sequence.
    private(set) var end: Substring.Index

    /// Longer sequences are not treated as colors.
    private static let lengthLimit = 64
    private static let parameterLimit = 0xFFFF

    /// Reads the sequence at the front of `text`, which begins with an escape.
    init?(_ text: Substring) {
        end = text.startIndex
        let body = text.utf8.dropFirst()
        guard body.first == UInt8(ascii: "[") else { return nil }
        var index = body.index(after: body.startIndex)
        for _ in 0..<Self.lengthLimit where index < body.endIndex {
            let byte = body[index]
            index = body.index(after: index)
            switch byte {
            case UInt8(ascii: "0")...UInt8(ascii: "9"): addDigit(Int(byte - UInt8(ascii: "0")))
            case UInt8(ascii: ";"), UInt8(ascii: ":"): parameters.append(0)
            case UInt8(ascii: "m"):
                end = index
                return
            default: return nil
            }
        }
        return nil
    }

    private mutating func addDigit(_ digit: Int) {
        let last = parameters.count - 1
        parameters[last] = min(Self.parameterLimit, parameters[last] * 10 + digit)
    }
}
