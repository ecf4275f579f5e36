import Cells
import Localization

/// Actions that move the cursor in any list or text.
enum ListActions {
    static let all: [Action] = [
        Action("down", "Down", keys: [.down, .character("j")], in: [.list]) {
            $0.move(.rows(1))
        },
        Action("up", "Up", keys: [.up, .character("k")], in: [.list]) { $0.move(.rows(-1)) },
        Action("page.down", "Page down", keys: [.pageDown, .control("f")], in: [.list]) {
            $0.move(.pages(1))
        },
        Action("page.up", "Page up", keys: [.pageUp, .control("b")], in: [.list]) {
            $0.move(.pages(-1))
        },
        Action("top", "Go to the top", keys: [.home, .character("g")], in: [.list]) {
            $0.move(.top)
        },
        Action("bottom", "Go to the bottom", keys: [.end, .character("G")], in: [.list]) {
            $0.move(.bottom)
        },
        Action("pager.down", "Page down", keys: [.character(" "), .character("f")], in: [.pager]) {
            $0.move(.pages(1))
        },
        Action("pager.up", "Page up", keys: [.character("b")], in: [.pager]) {
            $0.move(.pages(-1))
        },
        Action(
            "pager.halfDown",
            "Half a page down",
            keys: [.control("d"), .character("d")],
            in: [.pager]
        ) { $0.move(.rows($0.layout.textHeight / 2)) },
        Action(
            "pager.halfUp",
            "Half a page up",
            keys: [.control("u"), .character("u")],
            in: [.pager]
        ) { $0.move(.rows(-$0.layout.textHeight / 2)) },
    ]
}

/// A movement in a list or a text.
enum Movement: Hashable, Sendable {
    case rows(Int)
    case pages(Int)
    case top, bottom

    /// Returns the destination row when moving from `row` in a list of `count` rows.
    func target(from row: Int, count: Int, height: Int) -> Int {
        switch self {
        case .rows(let rows): row + rows
        case .pages(let pages): row + pages * max(1, height - 1)
        case .top: 0
        case .bottom: max(0, count - 1)
        }
    }
}
