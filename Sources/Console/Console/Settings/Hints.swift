import Cells
import Localization
import Reports

/// Tips that teach new users the basic keys.
///
/// The tips are shown one at a time, and each disappears once the user has pressed its key.
struct Hints: Hashable, Sendable {
    enum Hint: Hashable, Sendable, CaseIterable {
        case open, back, help, command, filter, menu

        /// The ID of the action that dismisses this tip, or `nil` for any action bound to Enter.
        fileprivate var action: String? {
            switch self {
            case .open: nil
            case .back: "back"
            case .help: "help"
            case .command: "command"
            case .filter: "filter"
            case .menu: "menu"
            }
        }

        func text(_ keymap: Keymap) -> LocalizedText {
            let key = action.map { keymap.text(for: $0) } ?? "enter"
            return switch self {
            case .open: "\(key) opens the selected item"
            case .back: "\(key) goes back"
            case .help: "\(key) lists the main keys of this screen"
            case .command: "\(key) opens the command line; tab completes"
            case .filter: "\(key) filters the table"
            case .menu: "\(key) lists the available actions"
            }
        }
    }

    private var left: [Hint]

    /// - Parameter areEnabled: `false` for users who already know the keys.
    init(areEnabled: Bool) { left = areEnabled ? Hint.allCases : [] }

    /// Returns the first remaining tip whose key works on the given screen.
    func current(on surface: ScreenKind, isRoot: Bool) -> Hint? {
        left.first { hint in
            switch hint {
            // On other screens, Enter runs an operation instead of opening an item.
            case .open: surface.contexts.contains { $0 == .table || $0 == .events }
            case .back: !isRoot
            case .filter: surface.contexts.contains(.table)
            case .help, .command, .menu: true
            }
        }
    }

    /// Dismisses the tips that teach the given action's key.
    ///
    /// - Returns: Whether the action dismissed the last remaining tip.
    mutating func follow(_ action: Action) -> Bool {
        guard !left.isEmpty else { return false }
        left.removeAll { hint in
            hint.action.map { $0 == action.id } ?? action.isOnEnter
        }
        return left.isEmpty
    }
}

extension Painter {
    /// Draws the current tip for new users at the right end of the breadcrumbs, if it fits.
    mutating func drawHint(in rect: Rect, from column: Int) {
        let hint = model.hints.current(on: model.surface, isRoot: model.pages.isAtRoot)
        // A running probe sends traffic, so every screen shows it.
        let probe = model.probe.run.map { localized("probe: \($0.log.summary) ") }
        guard
            let message =
                (probe ?? hint.map { localized("hint: \($0.text(model.settings.keymap)) ") })?.safe
        else { return }
        let start = rect.endColumn - message.width
        guard start >= column + 3 else { return }
        grid.write(message, row: rect.row, column: start, role: .accent, in: rect)
    }
}
