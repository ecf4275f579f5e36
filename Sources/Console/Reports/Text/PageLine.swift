package import Basics
package import Cells

/// A line of a console page, for output by non-interactive commands.
package struct PageLine: Hashable, Sendable {
    /// A run of text in a single style.
    package struct Piece: Hashable, Sendable {
        package let text: SafeText
        package let role: StyleRole
    }

    package let pieces: [Piece]
    /// The text without styles.
    package var text: SafeText { pieces.map(\.text).joined() }

    package init(_ line: Line) {
        pieces = line.spans.map { Piece(text: $0.text.string.withoutKeys.safe, role: $0.role) }
    }
}

extension String {
    /// The text without console key hints such as ` (E on the service)`, which do not apply in a
    /// shell.
    var withoutKeys: String {
        guard contains(" (") else { return self }
        var message = ""
        var rest = self[...]
        while let start = rest.firstRange(of: " ("),
            let end = rest[start.upperBound...].firstIndex(of: ")")
        {
            let note = rest[start.upperBound..<end].split(separator: " ")
            let isKey =
                note.first?.count == 1 && note.first?.first?.isLetter == true
                && (note.count == 1 || ["in", "on", "there"].contains(note[1]))
            message += isKey ? rest[..<start.lowerBound] : rest[...end]
            rest = rest[rest.index(after: end)...]
        }
        return message + rest
    }
}
