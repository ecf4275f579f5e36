import JourneyKit
import TerminalKit

/// How a console user asks for an action: a key on a table's row, and the text for its dialog.
struct ActionKeys: Sendable, CustomStringConvertible {
    let table: String
    let row: String
    /// A character, or `^l` for Ctrl-L.
    let key: String
    var input: String?

    var description: String {
        "press \(key) on \(row) in :\(table)" + (input.map { ", and enter \($0)" } ?? "")
    }
}

extension UserAction {
    /// Returns the keys that do the same as ``command(for:)``, or `nil` if the action has none.
    func keys(for target: ActionTarget) -> ActionKeys? {
        func service(_ key: String, _ input: String? = nil) -> ActionKeys {
            ActionKeys(table: "services", row: target.service, key: key, input: input)
        }
        func stack(_ key: String) -> ActionKeys {
            ActionKeys(table: "stacks", row: target.stack, key: key)
        }
        func node(_ key: String) -> ActionKeys {
            ActionKeys(table: "nodes", row: target.node, key: key)
        }
        return switch self {
        case .release, .crash: service("i", target.image)
        case .restart: service("r")
        case .promote: service("+")
        case .pause: service("p")
        case .resume: service("Z")
        case .undo: service("^l")
        case .scale: service("s", "\(target.replicas)")
        case .scaleToZero: service("s", "0")
        case .variable: service("e", target.variable)
        case .undoStack: stack("^l")
        case .stop: stack("x")
        case .start: stack("s")
        case .drain: node("r")
        case .activate: node("u")
        case .role: node("M")
        default: nil
        }
    }
}

extension TerminalSession {
    /// Presses the keys, and leaves the dialog open.
    func press(_ keys: ActionKeys) throws {
        try open(keys.table)
        try select(keys.row)
        try type(keys.key)
        if let input = keys.input { try fill(input) }
    }

    /// Waits for the open dialog's forecast, and returns the dialog's lines with all details.
    func readDialog() throws -> [String] {
        try see("[ Cancel ]")
        try type("^o")
        var lines: [String] = []
        // Read the dialog twice, because a frame can arrive in parts.
        try wait(for: "the dialog with its forecast") { picture in
            defer { lines = picture.dialogLines }
            return !lines.isEmpty && lines == picture.dialogLines
                && lines.contains { $0.contains(#/Expected result(?!: calc)|No forecast|✗/#) }
                && !lines.contains { $0.contains("calculating") }
        }
        return lines
    }
}

extension TerminalPicture {
    /// The text of the open dialog from its title to its buttons, or no lines if none is open.
    fileprivate var dialogLines: [String] {
        let rows = lines.map(Array.init)
        guard let last = row(with: ["[ Cancel ]"]),
            let button = lines[last].firstRange(of: "[ Cancel ]")
        else { return [] }
        let left = lines[last][..<button.lowerBound].count - 2
        guard left >= 0,
            let first = rows[..<last].lastIndex(where: { $0.dropFirst(left).first == "┌" }),
            let right = rows[first][left...].firstIndex(of: "┐")
        else { return [] }
        return rows[first...last].map { String($0.prefix(right).dropFirst(left + 2)) }
    }
}
