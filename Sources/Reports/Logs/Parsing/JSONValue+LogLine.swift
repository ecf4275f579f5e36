import Basics
import Cells
package import SwarmModel

// Displays log lines that are JSON objects.
extension JSONValue {
    /// Returns the value at a path such as `request.path`.
    ///
    /// Keys can also contain dots.
    package func value(at path: String) -> JSONValue? {
        if let member = members.first(where: { $0.key == path }) { return member.value }
        guard let dot = path.firstIndex(of: ".") else { return nil }
        let head = path[..<dot]
        return members.first { $0.key == head }?.value
            .value(at: String(path[path.index(after: dot)...]))
    }

    /// The value on one line, with strings unquoted.
    package var brief: String {
        switch self {
        case .null: "null"
        case .bool(let flag): "\(flag)"
        case .number(let digits): digits
        case .string(let text): Self.escapingControls(text)
        case .array(let values): "[" + values.map(\.brief).joined(separator: ", ") + "]"
        case .object(let members):
            "{"
                + members.map { "\(Self.escapingControls($0.key)): \($0.value.brief)" }
                .joined(separator: ", ") + "}"
        }
    }

    /// Formats an object with one member per line.
    ///
    /// Arrays and single-member objects stay on one line.
    package func lines(indent: Int = 0) -> [Line] {
        let space = String(repeating: " ", count: indent)
        return members.flatMap { member -> [Line] in
            let name = Span(space + Self.escapingControls(member.key) + ": ", .key)
            if member.value.members.count > 1 {
                return [[name]] + member.value.lines(indent: indent + 2)
            }
            return [[name, Span(member.value.brief, member.value.role)]]
        }
    }

    private var role: StyleRole {
        switch self {
        case .string, .object, .array: .text
        case .null, .bool, .number: .accent
        }
    }

    /// Writes control characters as JSON does, so that a stack trace stays readable on one line.
    static func escapingControls(_ text: String) -> String {
        guard text.utf8.contains(where: { $0 < 0x20 }) else { return text }
        return text.unicodeScalars.reduce(into: "") { result, scalar in
            switch scalar {
            case "\n": result += "\\n"
            case "\r": result += "\\r"
            case "\t": result += "\\t"
            case ..<" ": result += "\\u" + scalar.value.hexadecimal(width: 4)
            default: result.unicodeScalars.append(scalar)
            }
        }
    }
}
