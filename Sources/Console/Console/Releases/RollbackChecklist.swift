import Basics
import Cells
import Localization
import Operations
import Reports
import Stacks

/// The services to roll back, if it is unclear which of them a stack's last deployment changed.
struct RollbackChecklist: Hashable, Sendable {
    /// This many rows fit on a screen of 24 lines.
    private static let pageSize = 6

    let stack: String
    let reason: LocalizedText
    private(set) var choices: [RollbackChoice]
    private(set) var cursor = 0

    /// Returns whether the key belongs to the list.
    mutating func handle(_ key: Key) -> Bool {
        switch key {
        case .up, .character("k"): cursor = max(0, cursor - 1)
        case .down, .character("j"): cursor = min(choices.count - 1, cursor + 1)
        case .character(" "): choices[cursor].isSelected.toggle()
        default: return false
        }
        return true
    }

    func contents(now: Moment) -> DialogContent {
        var contents = DialogContent(title: "Roll back stack \(stack)", docker: "", verb: "Preview")
        contents.suggestions = ["Choose the services to roll back, because \(reason)."]
        var table = TextColumns(["", "SERVICE", "AGE", "ROLLBACK"])
        for (index, choice) in choices.enumerated()
        where index / Self.pageSize == cursor / Self.pageSize {
            let role: StyleRole = index == cursor ? .accent : .text
            let mark = (index == cursor ? "> " : "  ") + (choice.isSelected ? "[x]" : "[ ]")
            table.add(
                [mark, choice.name, Age.text(now - choice.releasedAt), choice.summary].map {
                    Span($0.safe, role)
                }
            )
        }
        let selected = choices.filter(\.isSelected)
        contents.lines = table.lines
        contents.addLine("\(selected.count) of \(choices.count) selected. Space: select · ↑↓: move")
        if !selected.isEmpty {
            let changes = selected.map { Change.rollback($0.service, to: $0.release) }
            contents.action = DialogAction { $0.ask(changes, origin: $1.dialog.origin) }
        }
        return contents
    }
}
