import Basics
package import Cells
import Console
import Localization

/// The first-run screen, on which the user chooses a cluster.
///
/// The screen is a value type with no I/O: it takes keys, draws a grid and returns the user's
/// choice.
package struct Welcome: ChoiceScreen {
    package enum Response: Hashable, Sendable {
        case demo
        /// An empty cluster with this many nodes, of which the first three at most are managers.
        case empty(nodes: Int)
        /// The engine that the Docker CLI would use.
        case attach
        /// A cluster whose replicas run as local processes.
        case local
        /// The lesson picker.
        case learn
        case quit
    }

    /// The choices, in display order.
    private enum Choice: Int, CaseIterable {
        case demo, empty, attach, local, learn, quit

        var title: LocalizedText {
            switch self {
            case .demo: "The demo"
            case .empty: "An empty cluster"
            case .attach: "A Docker engine"
            case .local: "Real replicas"
            case .learn: "Lessons"
            case .quit: "Quit"
            }
        }

        var explanation: LocalizedText {
            switch self {
            case .demo: "five nodes, four stacks, an update in progress"
            case .empty: "simulated nodes for your own services"
            case .attach: "monitor and manage a real Docker Swarm"
            case .local: "services run as local processes (skep local)"
            case .learn: "new to Swarm? Start here (skep learn)"
            case .quit: "exit without creating a cluster"
            }
        }
    }

    /// The maximum initial number of nodes.
    ///
    /// More nodes can join later.
    package static let nodesMaximum = 1_000

    private var selected = Choice.demo
    private var nodes = "5"
    private var notice: LocalizedText?

    package init() {}

    /// Handles a key.
    ///
    /// - Returns: the user's choice, once it is confirmed.
    package mutating func press(_ key: Key) -> Response? {
        notice = nil
        switch key {
        case .down, .character("j"), .tab: move(by: 1)
        case .up, .character("k"), .backTab: move(by: -1)
        case .enter: return confirm()
        case .escape, .character("q"), .control("c"): return .quit
        case .backspace where selected == .empty: _ = nodes.popLast()
        case .character(let digit) where selected == .empty && ("0"..."9").contains(digit):
            if nodes.count < 4 { nodes.append(digit) }
        default: break
        }
        return nil
    }

    private mutating func move(by step: Int) {
        let count = Choice.allCases.count
        selected = Choice.allCases[(selected.rawValue + step + count) % count]
    }

    private mutating func confirm() -> Response? {
        switch selected {
        case .demo: return .demo
        case .quit: return .quit
        case .attach: return .attach
        case .local: return .local
        case .learn: return .learn
        case .empty:
            guard let count = Int(nodes), (1...Self.nodesMaximum).contains(count) else {
                notice = "Type a number of nodes from 1 to 1000."
                return nil
            }
            return .empty(nodes: count)
        }
    }

    /// Draws the screen into a grid of any size.
    package func view(size: Size) -> Grid {
        var grid = Grid(size: size)
        let area = grid.bounds.centered(rows: 18, columns: 76)
        var row = area.row
        if area.rows >= 12 {
            grid.write("skep", row: row, column: area.column, role: .title)
            grid.write(
                LocalizedText("a console for Docker Swarm and simulated clusters").safe,
                row: row,
                column: area.column + 6,
                role: .dim
            )
            grid.write(
                LocalizedText("You have no cluster on this machine yet. Choose how to start:").safe,
                row: row + 2,
                column: area.column,
                role: .text
            )
            row += 4
        }
        for choice in Choice.allCases {
            draw(choice, in: &grid, row: row, area: area)
            row += area.rows >= 18 ? 2 : 1
        }
        if let notice { grid.write(notice.safe, row: row, column: area.column, role: .warn) }
        let keys: LocalizedText =
            area.columns < 40 ? "up down enter q" : "up/down select · enter start · q quit"
        grid.write(keys.safe, row: size.rows - 1, column: area.column, role: .dim)
        return grid
    }

    private func draw(_ choice: Choice, in grid: inout Grid, row: Int, area: Rect) {
        let isSelected = choice == selected
        if isSelected {
            grid.fill(
                Rect(row: row, column: area.column, rows: 1, columns: area.columns),
                role: .cursor
            )
        }
        let role: StyleRole = isSelected ? .cursor : .text
        grid.write(isSelected ? "> " : "  ", row: row, column: area.column, role: role)
        var column = grid.write(choice.title.safe, row: row, column: area.column + 2, role: role)
        if choice == .empty {
            column = grid.write(LocalizedText(" of ").safe, row: row, column: column, role: role)
            let digits = SafeText(sanitizing: nodes)
            let end = grid.write(digits + "_", row: row, column: column, role: .input)
            if isSelected { grid.cursor = Position(row: row, column: end - 1) }
            column = grid.write(LocalizedText(" nodes").safe, row: row, column: end, role: role)
        }
        if area.columns >= 60 {
            grid.write(
                choice.explanation.safe,
                row: row,
                column: max(column + 2, area.column + 30),
                role: isSelected ? .cursor : .dim,
                in: area
            )
        }
    }
}
