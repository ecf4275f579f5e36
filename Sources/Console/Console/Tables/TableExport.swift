import Basics
import Localization
import Reports
import SwarmModel

/// Exports all columns of a table's filtered rows, in display order.
struct TableExport {
    enum Form: String, CaseIterable {
        case csv, json
    }

    let table: TablePage
    let reader: RowReader

    private var columns: [Column] {
        let all = table.kind.columns.filter { !$0.id.isUsage }
        return table.columnChoice == nil ? all : table.columns
    }

    func text(_ form: Form) -> String {
        let columns = columns
        let rows = table.list.entries.compactMap { entry -> [String]? in
            guard let subject = reader.cluster.subject(entry.reference) else { return nil }
            return columns.map { column in
                column.id == .id && !isDigest(entry.reference)
                    ? entry.reference.fullID
                    : Self.plain(reader.cell(column.id, of: subject).text.string, column.id)
            }
        }
        let names = columns.map { $0.title.string.lowercased() }
        switch form {
        case .csv: return ([names] + rows).map(Self.line).joined()
        case .json:
            let objects = rows.map { row in
                JSONValue.object(zip(names, row).map { .init(key: $0, value: .string($1)) })
            }
            return ((try? OrderedJSON.indented(JSONValue.array(objects))) ?? "") + "\n"
        }
    }

    /// Removes the decorative symbol before a status, because exports are read by programs.
    static func plain(_ text: String, _ column: ColumnID) -> String {
        let signed: [ColumnID] = [.status, .state, .standing, .reachability]
        guard signed.contains(column), let symbol = text.first, !symbol.isLetter, !symbol.isNumber,
            text.dropFirst().first == " "
        else { return text }
        return String(text.dropFirst(2))
    }

    private func isDigest(_ reference: ObjectReference) -> Bool {
        if case .image = reference { return true }
        return false
    }

    private static func line(_ fields: [String]) -> String {
        fields.map { CommaFields.quoted(withoutFormula($0)) }.joined(separator: ",") + "\r\n"
    }

    /// A spreadsheet shows a cell as text if it starts with an apostrophe (OWASP, "CSV Injection").
    ///
    /// Some locales also start a cell after a semicolon.
    private static func withoutFormula(_ field: String) -> String {
        if field == "-" || Int(field) != nil { return field }
        let formula = #/(^|;)([\s"]*[=+\-@])/#.matchingSemantics(.unicodeScalar)
        guard field.utf8.contains(where: "=+-@".utf8.contains) else { return field }
        return field.replacing(formula) { $0.1 + "'" + $0.2 }
    }
}
