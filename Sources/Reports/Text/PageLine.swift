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
        pieces = line.spans.map { Piece(text: $0.text, role: $0.role) }
    }

    /// Lays out a page without breaking its fixes, so that a script or a user can copy their commands.
    package static func all(_ layOut: () -> [Line]) -> [PageLine] {
        Line.$keepsFixesWhole.withValue(true, operation: layOut).map { PageLine($0) }
    }
}
