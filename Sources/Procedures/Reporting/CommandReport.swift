package import Basics
import Cells
package import SwarmModel

/// The output of a non-interactive command, as JSON objects and as a table.
///
/// Keys follow Docker's JSON style, such as `Name` and `ID`.
package struct CommandReport: Sendable {
    package enum Color: Sendable { case good, warning, bad, accent, dim }

    package struct Cell: Sendable {
        package var text: SafeText
        package var color: CommandReport.Color?

        /// Creates a cell, replacing characters that are unsafe to display.
        package init(_ text: String, _ color: CommandReport.Color? = nil) {
            self.text = SafeText(sanitizing: text)
            self.color = color
        }
    }

    /// An object and its table row.
    package struct Row: Sendable {
        /// The text that `--quiet` prints for the row.
        package var name: String
        package var json: [JSONValue.Member]
        package var cells: [Cell]
        /// Extra lines below the row, outside the columns.
        package var below: [Cell]

        package init(
            name: String,
            json: KeyValuePairs<String, JSONValue>,
            cells: [Cell],
            below: [Cell] = []
        ) {
            self.name = name
            self.below = below
            self.json = json.map { .init(key: $0.key, value: $0.value) }
            self.cells = cells
        }
    }

    /// The name and version of the JSON schema, such as `skep.plan/2`.
    ///
    /// The version increases when a key is removed or changes its meaning.
    package let schema: String
    /// The JSON key of the object list, or `nil` if the output is a single object.
    package let list: String?
    /// Top-level fields, which appear only in the `json` format.
    package var facts: [JSONValue.Member] = []
    package let titles: [String]
    package var rows: [Row] = []
    /// The rows of the table, if a person gets other rows than a script.
    package var tableRows: [Row]?
    /// Lines below the table.
    package var remarks: [Cell] = []
    /// The lines that `--quiet` prints instead of the row names.
    package var quietLines: [String]?

    package init(schema: String, list: String?, titles: [String]) {
        self.schema = schema
        self.list = list
        self.titles = titles
    }

    package var document: JSONValue {
        let head = [JSONValue.Member(key: "Schema", value: .string(schema))] + facts
        guard let list else { return .object(head + (rows.first?.json ?? [])) }
        return .object(head + [.init(key: list, value: .array(rows.map { .object($0.json) }))])
    }

    /// The lines of a table in Docker's style, with columns sized to their widest cell and three spaces
    /// apart.
    package var table: [[Cell]] {
        let head = titles.isEmpty ? [] : [Row(name: "", json: [:], cells: titles.map { Cell($0) })]
        let rows = head + (tableRows ?? rows)
        let count = rows.map(\.cells.count).max() ?? 0
        let widths = (0..<count).map { column in
            rows.map { column < $0.cells.count ? $0.cells[column].text.width : 0 }.max() ?? 0
        }
        let body = rows.flatMap { row -> [[Cell]] in
            var line: [Cell] = []
            var missing = 0
            for (cell, width) in zip(row.cells, widths) {
                if !cell.text.isEmpty {
                    line += [Cell(String(repeating: " ", count: missing)), cell]
                    missing = 0
                }
                missing += width + 3 - cell.text.width
            }
            return [line] + row.below.map { [$0] }
        }
        return body + remarks.map { [$0] }
    }
}
