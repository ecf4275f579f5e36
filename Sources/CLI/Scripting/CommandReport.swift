import Basics
import Cells
import DockerCommands
import GoTemplate
import SwarmModel

/// The output of a non-interactive command, as JSON objects and as a table.
///
/// Keys follow Docker's JSON style, such as `Name` and `ID`.
struct CommandReport {
    struct Cell {
        var text: SafeText
        var color: ANSIColors.Color?

        /// Creates a cell, replacing characters that are unsafe to display.
        init(_ text: String, _ color: ANSIColors.Color? = nil) {
            self.text = SafeText(sanitizing: text)
            self.color = color
        }
    }

    /// An object and its table row.
    struct Row {
        /// The text that `--quiet` prints for the row.
        var name: String
        var json: [JSONValue.Member]
        var cells: [Cell]
        /// Extra lines below the row, outside the columns.
        var below: [Cell]

        init(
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
    let schema: String
    /// The JSON key of the object list, or `nil` if the output is a single object.
    let list: String?
    /// Top-level fields, which appear only in the `json` format.
    var facts: [JSONValue.Member] = []
    let titles: [String]
    var rows: [Row] = []
    /// The rows of the table, if a person gets other rows than a script.
    var tableRows: [Row]?
    /// Lines below the table.
    var remarks: [Cell] = []
    /// The lines that `--quiet` prints instead of the row names.
    var quietLines: [String]?

    init(schema: String, list: String?, titles: [String]) {
        self.schema = schema
        self.list = list
        self.titles = titles
    }

    /// Renders the output, including the trailing newline.
    ///
    /// - Parameters:
    ///   - form: the output format.
    ///   - ansi: colors for the table.
    ///   - isShown: whether the output goes to a terminal, which also hides invisible characters.
    /// - Returns: the text for stdout.
    /// - Throws: an error if the template fails.
    func text(_ form: OutputFormat, ansi: ANSIColors, isShown: Bool) throws -> TerminalText {
        var lines: [String]
        switch form {
        case .table: return table(ansi)
        case .names: lines = quietLines ?? rows.map(\.name)
        case .json: lines = [try OrderedJSON.indented(document)]
        case .lines: lines = try rows.map { try OrderedJSON.compact(JSONValue.object($0.json)) }
        case .template(let template):
            do throws(TemplateError) {
                lines = try template.texts(of: rows.map { .object($0.json) })
            } catch {
                throw CLIError(error)
            }
        }
        if isShown {
            lines = lines.flatMap { $0.split(separator: "\n", omittingEmptySubsequences: false) }
                .map { SafeText(sanitizing: String($0)).string }
        }
        return TerminalText(lines.map { $0 + "\n" }.joined())
    }

    var document: JSONValue {
        let head = [JSONValue.Member(key: "Schema", value: .string(schema))] + facts
        guard let list else { return .object(head + (rows.first?.json ?? [])) }
        return .object(head + [.init(key: list, value: .array(rows.map { .object($0.json) }))])
    }

    /// Renders a table in Docker's style, with columns sized to their widest cell and three spaces
    /// apart.
    private func table(_ ansi: ANSIColors) -> TerminalText {
        let head = titles.isEmpty ? [] : [Row(name: "", json: [:], cells: titles.map { Cell($0) })]
        let rows = tableRows ?? rows
        let lines = (head + rows).map(\.cells)
        let count = lines.map(\.count).max() ?? 0
        let widths = (0..<count).map { column in
            lines.map { column < $0.count ? $0[column].text.width : 0 }.max() ?? 0
        }
        let body = (head + rows).map { row -> TerminalText in
            let cells = row.cells
            var line: [TerminalText] = []
            var missing = 0
            for (column, cell) in cells.enumerated() where !cell.text.isEmpty || column == 0 {
                line.append(TerminalText(String(repeating: " ", count: missing)))
                line.append(ansi.paint(cell.text, cell.color))
                missing = widths[column] + 3 - cell.text.width
                for next in column + 1..<max(cells.count, column + 1) {
                    guard cells[next].text.isEmpty else { break }
                    missing += widths[next] + 3
                }
            }
            for cell in row.below { line += ["\n", ansi.paint(cell.text, cell.color)] }
            return TerminalText(joining: line) + "\n"
        }
        let footer = remarks.map { ansi.paint($0.text, $0.color) + "\n" }
        return TerminalText(joining: body + footer)
    }
}
