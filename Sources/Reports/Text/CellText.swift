package import Basics
package import Cells
import Localization

/// The text and style of a cell.
package struct CellText: Hashable, Sendable {
    package var text: SafeText
    package var role: StyleRole
    /// A gauge or sparkline before the text, which exports and filters ignore.
    package var graph = SafeText()
    /// The value before it was made safe to show, if that has changed it.
    package private(set) var original: String?

    package init(_ text: SafeText, _ role: StyleRole = .text) {
        self.text = text
        self.role = role
    }

    package init(_ text: String, _ role: StyleRole = .text) {
        self.init(text.safe, role)
        if self.text.string != text { original = text }
    }

    package static let empty = CellText(SafeText())
}

/// The value by which a row is sorted.
///
/// Numbers sort numerically and text sorts in natural order.
package enum SortKey: Sendable {
    case number(Int64)
    case text(String)

    package var isEmpty: Bool {
        if case .text(let text) = self { return text.isEmpty }
        return false
    }

    package static func isLess(_ left: SortKey, _ right: SortKey) -> Bool {
        switch (left, right) {
        case (.number(let one), .number(let other)): one < other
        case (.text(let one), .text(let other)): NaturalOrder.isLess(one, other)
        case (.number, .text): true
        case (.text, .number): false
        }
    }
}
