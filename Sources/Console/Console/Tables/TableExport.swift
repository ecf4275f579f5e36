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
        case .json: return Self.array(rows.map { Self.object(names, $0) })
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

    /// Formats a CSV line.
    ///
    /// Fields that contain a comma, quote or line break are quoted (RFC 4180).
    private static func line(_ fields: [String]) -> String {
        fields.map { field in
            let isPlain = !field.utf8.contains { [0x22, 0x2C, 0x0A, 0x0D].contains($0) }
            return isPlain
                ? field
                : "\""
                    + field.split(separator: "\"", omittingEmptySubsequences: false)
                    .joined(separator: "\"\"") + "\""
        }.joined(separator: ",") + "\r\n"
    }

    private static func object(_ names: [String], _ fields: [String]) -> String {
        let members = zip(names, fields).map { "    \(quoted($0)): \(quoted($1))" }
        return "  {\n" + members.joined(separator: ",\n") + "\n  }"
    }

    private static func array(_ objects: [String]) -> String {
        objects.isEmpty ? "[]\n" : "[\n" + objects.joined(separator: ",\n") + "\n]\n"
    }

    private static func quoted(_ text: String) -> String {
        var quoted = "\""
        for character in text {
            switch character {
            case "\"": quoted += "\\\""
            case "\\": quoted += "\\\\"
            default: quoted.append(character)
            }
        }
        return quoted + "\""
    }
}
