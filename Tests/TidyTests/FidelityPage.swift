import Foundation

/// The parsed rows of the rule register, `docs/dev/fidelity.md`.
///
/// A row whose first cell is a rule ID (`UPD-33`) or a scenario (`(b2)`) has four cells: key,
/// statement, tests and otherwise. The tests cell is generated from the test names.
struct FidelityPage {
    /// The placeholder for a rule that has neither a test nor a reason.
    static let noTest = "no test yet"

    /// The row of one rule or scenario.
    struct Row {
        let key: String
        let statement: String
        var tests: String
        var otherwise: String

        /// Parses a table row, or returns `nil` if the line is not a row.
        init?(line: String) {
            let cells = line.split(separator: "|", omittingEmptySubsequences: false)
                .map { $0.trimmingCharacters(in: .whitespaces) }
            guard cells.count == 6, cells[0].isEmpty, cells[5].isEmpty,
                cells[1].wholeMatch(of: ProvingTest.key) != nil
            else { return nil }
            (key, statement, tests, otherwise) = (cells[1], cells[2], cells[3], cells[4])
        }

        /// Sets the generated cells: the files that test this rule, and the placeholder if there
        /// are none.
        mutating func state(_ files: [String]) {
            tests = files.joined(separator: ", ")
            if files.isEmpty, otherwise.isEmpty { otherwise = FidelityPage.noTest }
            if !files.isEmpty, otherwise == FidelityPage.noTest { otherwise = "" }
        }

        var line: String {
            "| \(key) | \(statement) | \(tests)\(tests.isEmpty ? "" : " ")| \(otherwise)\(otherwise.isEmpty ? "" : " ")|"
        }
    }

    /// The page's lines, each with its parsed row if it has one.
    private var lines: [(text: String, row: Row?)]

    var rows: [Row] { lines.compactMap(\.row) }

    var text: String { lines.map { $0.row?.line ?? $0.text }.joined(separator: "\n") }

    init(_ text: String) {
        lines = text.split(separator: "\n", omittingEmptySubsequences: false)
            .map { (String($0), Row(line: String($0))) }
    }

    /// Returns the page with its generated cells updated from the test names.
    func updated(with tests: [ProvingTest]) -> FidelityPage {
        var files: [String: Set<String>] = [:]
        for test in tests {
            for key in test.keys { files[key, default: []].insert(test.file) }
        }
        var page = self
        page.dropDoubles()
        for index in page.lines.indices {
            guard let key = page.lines[index].row?.key else { continue }
            page.lines[index].row?.state((files[key] ?? []).sorted())
        }
        return page
    }
    /// Combines duplicate rows left by a merge, preferring the row that has a reason.
    private mutating func dropDoubles() {
        var locations: [String: Int] = [:]
        var kept: [(text: String, row: Row?)] = []
        for line in lines {
            guard let row = line.row, let index = locations[row.key] else {
                if let row = line.row { locations[row.key] = kept.count }
                kept.append(line)
                continue
            }
            if ["", Self.noTest].contains(kept[index].row?.otherwise) { kept[index].row = row }
        }
        lines = kept
    }
}
