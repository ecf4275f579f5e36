import Cells
import SwarmModel

/// A screen element that responds to the mouse.
enum HitTarget: Hashable, Sendable {
    case pane(DashboardPage.Pane)
    /// A table row, by its index in the list.
    case row(Int)
    case heading(ColumnID)
    case event(Int)
    /// A line of a text page.
    case line(Int)
    /// A key shown in the bottom bar, by its action ID.
    case hint(String)
    /// A breadcrumb, by the number of screens above it in the stack.
    case crumb(Int)
    case button(Dialog.Focus)
    /// The button that changes a dialog's replica count as the key `+` or `-` does.
    case count(Character)
    case menu(Int)
    /// The border between the left and right panes, or between the upper and middle panes.
    case split(DashboardSplit.Border)
}

/// The screen regions that respond to the mouse, in drawing order.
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

    /// Removes all regions, so that the overlay drawn next receives every click.
    mutating func cover() { parts.removeAll() }

    /// Returns the targets at a position, topmost first.
    func targets(at position: Position) -> [HitTarget] {
        parts.reversed().filter { $0.rect.contains(row: position.row, column: position.column) }
            .map(\.target)
    }
}
