import Localization

/// The user's table layouts, which are restored in the next session.
///
/// They are saved in a state file, never in the user's configuration.
package struct SavedLayouts: Hashable, Sendable {
    /// The sort orders by table name.
    ///
    /// Tables without an entry use their default order.
    var orders: [String: SortOrder] = [:]
    /// The columns chosen in the console, by table name.
    var columns: [String: [ColumnID]] = [:]

    package init() {}

    /// Parses the format that ``text`` writes.
    ///
    /// Returns `nil` if a line is malformed.
    ///
    /// Unknown columns are ignored.
    package init?(_ text: String) {
        for line in text.split(separator: "\n") where !line.hasPrefix("#") {
            let fields = line.split(separator: " ").map { String($0) }
            guard fields.count >= 3 else { return nil }
            switch fields[1] {
            case "order":
                guard fields.count == 4, ["up", "down"].contains(fields[3]) else { return nil }
                guard let column = ColumnID(rawValue: fields[2]) else { continue }
                orders[fields[0]] = SortOrder(column: column, isAscending: fields[3] == "up")
            case "columns":
                let known = fields.dropFirst(2).compactMap { ColumnID(rawValue: $0) }
                if !known.isEmpty { columns[fields[0]] = known }
            // Ignore settings written by a newer version.
            default: continue
            }
        }
    }

    /// The content of the state file, with one setting per line.
    package var text: String {
        var text = "# skep views 1: how tables are arranged. skep writes this file by itself.\n"
        for noun in orders.keys.sorted() {
            guard let order = orders[noun] else { continue }
            text += "\(noun) order \(order.column.rawValue) \(order.isAscending ? "up" : "down")\n"
        }
        for noun in columns.keys.sorted() {
            let names = (columns[noun] ?? []).map(\.rawValue)
            text += "\(noun) columns \(names.joined(separator: " "))\n"
        }
        return text
    }
}
