import Cells
import Localization
import Reports

/// Generates the key and command reference from the lists of actions and commands, so that it
/// matches the code.
package enum KeyDocs {
    /// Lists each action's ID and keys, for users who want to rebind them.
    ///
    /// - Parameter keymap: The current key bindings.
    /// - Returns: One line per action, in aligned columns.
    package static func list(_ keymap: Keymap) -> [String] {
        let rows = keymap.all.map { action in
            let keys = action.keys.map(\.description).joined(separator: " ")
            return (action.id, keys.isEmpty ? "none" : keys, action.title.english)
        }
        func padded(_ text: String, _ width: Int) -> String {
            text + String(repeating: " ", count: max(0, width - text.count))
        }
        let idWidth = rows.map(\.0.count).max() ?? 0
        // Ignore long key lists, such as Alt-1 to Alt-9 for the tabs, when sizing the column.
        let keyWidth = rows.map(\.1.count).filter { $0 <= 20 }.max() ?? 0
        return rows.map { padded($0.0, idWidth) + "  " + padded($0.1, keyWidth) + "  " + $0.2 }
    }
}
