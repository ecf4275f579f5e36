import Cells
import SwarmModel

/// What lies under a place of the screen, for the mouse.
enum HitTarget: Hashable, Sendable {
    case pane(DeckPage.Pane)
    /// A row of a table, by its number in the list.
    case row(Int)
    case heading(ColumnID)
    case event(Int)
    /// A line of a page of text.
    case line(Int)
    /// A hint, by the id of its action.
    case hint(String)
    /// How many screens are above the crumb.
    case crumb(Int)
    case button(Dialog.Focus)
    case menu(Int)
    /// The border between left and right panes, or between upper and middle ones.
    case split(DeckSplit.Border)
}

/// Where everything is that the mouse can act on, in the order in which it was drawn.
struct HitMap: Sendable {
    struct Part: Sendable {
        let rect: Rect
        let target: HitTarget
    }

    private(set) var parts: [Part] = []

    mutating func add(_ rect: Rect, _ target: HitTarget) {
        if !rect.isEmpty { parts.append(Part(rect: rect, target: target)) }
    }

    mutating func add(_ parts: some Sequence<Part>) { self.parts.append(contentsOf: parts) }

    /// Forgets everything: what is drawn next lies over it, and takes all clicks.
    mutating func cover() { parts.removeAll() }

    /// Everything at a place, what was drawn last first.
    func targets(at place: Position) -> [HitTarget] {
        parts.reversed().filter { $0.rect.contains(row: place.row, column: place.column) }
            .map(\.target)
    }
}
