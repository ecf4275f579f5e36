import Cells
import Localization

/// Key bindings for all tables.
enum TableActions {
    static let all: [Action] = [
        Action(
            "filter",
            "Filter: word, a|b, !word, -r PATTERN, -l label=value, -f fuzzy (ages are ignored)",
            hint: "filter",
            keys: [.character("/")],
            in: [.table]
        ) {
            $0.openFilter()
            return []
        },
        Action("columns.left", "Scroll the columns left", keys: [.left], in: [.table]) {
            $0.withTable { table, _ in table.shiftColumns(by: -1) }
            return []
        },
        Action(
            "columns.right",
            "Scroll the columns right; the first column stays fixed",
            keys: [.right],
            in: [.table]
        ) {
            $0.withTable { table, _ in table.shiftColumns(by: 1) }
            return []
        },
        sort(.name, "N", "name"),
        sort(.age, "A", "age"),
        sort(.status, "S", "status"),
        sort(.stack, "P", "stack"),
        Action("column.left", "Select the column to the left", keys: [.shiftLeft], in: [.table]) {
            $0.chooseColumn(by: -1)
            return []
        },
        Action("column.right", "Select the column to the right", keys: [.shiftRight], in: [.table])
        {
            $0.chooseColumn(by: 1)
            return []
        },
        Action(
            "sort.chosen",
            "Sort by the selected column: ascending, descending, default",
            keys: [.character("O")],
            in: [.table]
        ) {
            $0.sortByChosenColumn()
            return []
        },
        Action(
            "mark",
            "Mark or unmark the row for a bulk action",
            keys: [.character(" ")],
            in: [.table]
        ) {
            $0.withTable { table, height in
                table.toggleMark()
                table.move(by: 1, height: height)
            }
            return []
        },
        Action("mark.range", "Mark from the last mark to here", keys: [.control("@")], in: [.table])
        {
            $0.withTable { table, _ in table.markRange() }
            return []
        },
        Action("mark.none", "Clear all marks", keys: [.control("\\")], in: [.table]) {
            $0.withTable { table, _ in table.marks = [] }
            return []
        },
        Action(
            "wide",
            "Show all columns or the default columns",
            keys: [.control("w")],
            in: [.table]
        ) {
            $0.changeTable { $0.toggleWide() }
            return []
        },
        Action("faulty", "Show only rows with problems", keys: [.control("z")], in: [.table]) {
            $0.changeTable { $0.showsOnlyFaulty.toggle() }
            return []
        },
    ]

    private static func sort(_ column: ColumnID, _ letter: Character, _ word: String) -> Action {
        Action("sort.\(word)", "Sort by \(word: word)", keys: [.character(letter)], in: [.table]) {
            $0.sort(by: column)
            return []
        }
    }
}
