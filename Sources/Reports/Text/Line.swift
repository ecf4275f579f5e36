package import Basics
package import Cells
package import Localization

/// A run of text in a single style.
package struct Span: Hashable, Sendable {
    package var text: SafeText
    package var role: StyleRole
    package var attributes: CellAttributes
    /// Whether the text is a command to paste, which wrapping must keep intact.
    var isCommand = false

    @_disfavoredOverload
    package init(_ text: SafeText, _ role: StyleRole = .text, _ attributes: CellAttributes = []) {
        self.text = text
        self.role = role
        self.attributes = attributes
    }

    // Creates a span that is not translated. The parameter is generic so that string literals use
    // the translating initializer instead.
    @_disfavoredOverload
    package init(
        _ text: some StringProtocol,
        _ role: StyleRole = .text,
        _ attributes: CellAttributes = []
    ) {
        self.init(String(text).safe, role, attributes)
    }

    /// Creates a span in the user's language.
    ///
    /// String literals use this initializer.
    package init(
        _ phrase: LocalizedText,
        _ role: StyleRole = .text,
        _ attributes: CellAttributes = []
    ) {
        self.init(phrase.safe, role, attributes)
    }
}

/// A line of styled text.
package struct Line: Hashable, Sendable, ExpressibleByArrayLiteral {
    package var spans: [Span]

    package init(_ spans: [Span]) { self.spans = spans }
    package init(arrayLiteral elements: Span...) { spans = elements }

    package init() { spans = [] }

    @_disfavoredOverload
    package init(
        _ text: some StringProtocol,
        _ role: StyleRole = .text,
        _ attributes: CellAttributes = []
    ) {
        spans = text.isEmpty ? [] : [Span(text, role, attributes)]
    }

    package init(
        _ phrase: LocalizedText,
        _ role: StyleRole = .text,
        _ attributes: CellAttributes = []
    ) {
        spans = phrase.english.isEmpty ? [] : [Span(phrase, role, attributes)]
    }

    @_disfavoredOverload
    package init(_ text: SafeText, _ role: StyleRole = .text, _ attributes: CellAttributes = []) {
        spans = [Span(text, role, attributes)]
    }

    package static func + (left: Line, right: Line) -> Line { Line(left.spans + right.spans) }
    package static func += (left: inout Line, right: Span) { left.spans.append(right) }

    package var width: Int { spans.reduce(0) { $0 + $1.text.width } }
    package var isEmpty: Bool { spans.allSatisfy(\.text.isEmpty) }
    /// The text without styles, for searching and saving.
    package var text: SafeText { spans.map(\.text).joined() }
}

extension Grid {
    /// Writes a line and returns the column after its end.
    @discardableResult
    package mutating func write(_ line: Line, row: Int, column: Int, in clip: Rect) -> Int {
        var column = column
        for span in line.spans {
            column = write(
                span.text,
                row: row,
                column: column,
                role: span.role,
                attributes: span.attributes,
                in: clip
            )
        }
        return column
    }
}
