import Foundation
import ProgramKit
import TerminalKit

/// An action that a skep binary lists in its menu.
package struct OfferedAction {
    private static let keyWidth = 12

    /// The key in the notation of ``TypedKeys``.
    let key: String
    let title: String

    /// Returns the available actions, or `nil` if the menu is not open and complete.
    static func all(inMenu picture: TerminalPicture) -> [OfferedAction]? {
        let lines = picture.lines
        guard
            let top = lines.firstIndex(where: { $0.dropFirst(2).hasPrefix("┌─ available actions") })
        else { return nil }
        let rows = lines[(top + 1)...].prefix { $0.dropFirst(2).hasPrefix("│") }.map {
            $0.dropFirst(4).prefix { $0 != "│" }
        }
        guard rows.contains(where: { $0.hasPrefix("^c ") }) else { return nil }
        return rows.compactMap { row in
            let name = row.prefix { $0 != " " }
            let title = row.dropFirst(keyWidth).trimmingCharacters(in: .whitespaces)
            guard !["", ":", "^c"].contains(name), !title.contains("—") else { return nil }
            let key =
                name == "<"
                ? "<lt>"
                : name.count == 1 || name.hasPrefix("^") ? String(name) : "<\(name.lowercased())>"
            return OfferedAction(key: key, title: title)
        }
    }

    /// Returns the IDs of a binary's actions whose titles are not among `reached`.
    package static func missed(by reached: Set<String>, binary: String) throws -> [String] {
        let starts = reached.map { $0.prefix { $0 != "…" } }
        return try Command([binary, "config", "keys"]).runHere().output.split(separator: "\n")
            .filter { line in
                !starts.contains { line.hasSuffix("  " + $0) || $0.count > 50 && line.contains($0) }
            }
            .map { String($0.prefix { $0 != " " }) }
    }
}
