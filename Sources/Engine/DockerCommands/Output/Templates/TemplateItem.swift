import Basics
import GoTemplate
import SwarmModel

/// A value that a `--format` template operates on.
enum TemplateItem {
    /// An absent value, which prints as `<no value>`.
    case missing
    case data(JSONValue, GoType)
    /// One object in a list, with its formatted column values.
    case row(TemplateRow)
    /// The column titles, which replace the row when the header is rendered.
    case titles([String: String])

    static func text(_ text: String) -> TemplateItem { .data(.string(text), .text("string")) }
    static func flag(_ flag: Bool) -> TemplateItem { .data(.bool(flag), .flag) }
    static func number(_ number: Int) -> TemplateItem { .data(JSONValue(number), .number("int")) }

    /// Creates an item from untyped JSON.
    init(literal value: JSONValue) {
        switch value {
        case .null: self = .missing
        case .number(let digits):
            self = .data(value, .number(Int64(digits) == nil ? "float64" : "int"))
        case .bool: self = .data(value, .flag)
        case .array, .object: self = .data(value, .any)
        case .string: self = .data(value, .text("string"))
        }
    }

    var typeName: String {
        switch self {
        case .missing: "<nil>"
        case .data(.string, .any): "string"
        case .data(.bool, .any): "bool"
        case .data(.number, .any): "json.Number"
        case .data(.array, .any): "[]interface {}"
        case .data(.object, .any): "map[string]interface {}"
        case .data(_, let type): type.name
        case .row(let row): row.type
        case .titles: "formatter.SubHeaderContext"
        }
    }

    /// The dereferenced value; `missing` for a nil pointer.
    var target: TemplateItem {
        guard case .data(let json, .pointer(let type)) = self else { return self }
        return json == .null ? .missing : .data(json, type)
    }

    /// Whether `if` treats the value as true.
    var isTrue: Bool {
        guard case .data(let json, let type) = self else {
            if case .missing = self { return false }
            return true
        }
        if case .structure = type { return true }
        if case .pointer = type { return json != .null }
        if case .time = type { return true }
        switch json {
        case .null: return false
        case .bool(let flag): return flag
        case .number(let digits): return Double(digits) != 0
        case .string(let text): return !text.isEmpty
        case .array(let elements): return !elements.isEmpty
        case .object(let members): return !members.isEmpty
        }
    }

    /// The keys or indexes and their values, in `range` order; `nil` for a scalar.
    var elements: [(key: TemplateItem, value: TemplateItem)]? {
        switch target {
        case .missing: return []
        case .data(let json, .list(let type)):
            return Self.locations(json.elements, type)
        case .data(let json, .map(let type)): return Self.members(json.members, type)
        case .data(.array(let elements), .any): return Self.locations(elements, .any)
        case .data(.object(let members), .any): return Self.members(members, .any)
        default: return nil
        }
    }

    private static func locations(
        _ elements: [JSONValue],
        _ type: GoType
    ) -> [(key: TemplateItem, value: TemplateItem)] {
        elements.enumerated().map { (.number($0.offset), .data($0.element, type)) }
    }

    private static func members(
        _ members: [JSONValue.Member],
        _ type: GoType
    ) -> [(key: TemplateItem, value: TemplateItem)] {
        members.sorted { $0.key < $1.key }.map { (.text($0.key), .data($0.value, type)) }
    }
}

extension TemplateItem {
    /// The value as a template prints it.
    var text: String {
        switch target {
        case .missing:
            // A nil pointer prints differently from a missing value.
            if case .data = self { return "<nil>" }
            return "<no value>"
        case .data(let json, let type):
            if json == .null, type == .any { return "<no value>" }
            return Self.text(of: json, type)
        case .row(let row):
            return "{" + row.fields.map(\.value.summary).joined(separator: " ") + "}"
        case .titles(let titles):
            let pairs = titles.sorted { $0.key < $1.key }.map { "\($0.key):\($0.value)" }
            return "map[" + pairs.joined(separator: " ") + "]"
        }
    }

    /// Formats a value as Go prints it when nested in another value.
    private static func text(of json: JSONValue, _ type: GoType) -> String {
        switch type {
        case .pointer(let target): return json == .null ? "<nil>" : text(of: json, target)
        case .structure("swarm.Version"): return text(of: json["Index"] ?? 0, .number("uint64"))
        case .structure(let name):
            let fields = GoTypes.fields(of: name) ?? []
            let values = fields.map { field in
                text(of: field.isEmbedded ? json : json[field.key] ?? field.type.zero, field.type)
            }
            return "{" + values.joined(separator: " ") + "}"
        case .bytes:
            let bytes = Base64.decode(json.text ?? "") ?? []
            return "[" + bytes.map { "\($0)" }.joined(separator: " ") + "]"
        case .time: return GoTime.text(json.text ?? "")
        case .duration: return GoDuration.format(.nanoseconds(json.integer ?? 0))
        case .list(let element):
            return "[" + json.elements.map { text(of: $0, element) }.joined(separator: " ") + "]"
        case .map(let element):
            let members = json.members.sorted { $0.key < $1.key }
            let pairs = members.map { "\($0.key):\(text(of: $0.value, element))" }
            return "map[" + pairs.joined(separator: " ") + "]"
        case .any, .text, .number, .flag: return json.summary
        }
    }

    /// The value converted for GoTemplate's built-in functions.
    var simple: TemplateValue {
        guard case .data(let json, let type) = target else {
            if case .missing = target { return .missing }
            return .string(text)
        }
        switch json {
        case .null where type == .any: return .missing
        case .bool(let flag): return .bool(flag)
        case .number(let digits):
            if case .duration = type { return .string(text) }
            return Int(digits).map { .int($0) } ?? .float(Double(digits) ?? 0)
        case .string(let encoded) where type == .bytes:
            return .string(String(decoding: Base64.decode(encoded) ?? [], as: UTF8.self))
        default: return .string(text)
        }
    }

    /// The output of the `json` function for this value.
    var json: String {
        switch self {
        case .missing: return "null"
        case .data(let json, _): return json.compactText
        // Rows have their own JSON marshaler, which escapes HTML characters.
        case .row(let row): return JSONValue.object(row.fields).compactText.escapedForHTML
        case .titles(let titles): return JSONValue(titles).compactText
        }
    }
}

extension JSONValue {
    /// The untyped value as Go prints it.
    fileprivate var summary: String {
        switch self {
        case .null: "<nil>"
        case .bool(let flag): "\(flag)"
        case .number(let digits): digits
        case .string(let text): text
        case .array(let elements): "[" + elements.map(\.summary).joined(separator: " ") + "]"
        case .object(let members):
            "map["
                + members.sorted { $0.key < $1.key }.map { "\($0.key):\($0.value.summary)" }
                .joined(separator: " ") + "]"
        }
    }

    /// The JSON on one line, without spaces.
    var compactText: String { (try? OrderedJSON.compact(self)) ?? "null" }
}

extension String {
    /// The JSON with HTML characters escaped, as Go's encoder does by default.
    var escapedForHTML: String {
        var text = ""
        for character in unicodeScalars {
            switch character {
            case "<": text += #"\u003c"#
            case ">": text += #"\u003e"#
            case "&": text += #"\u0026"#
            default: text.unicodeScalars.append(character)
            }
        }
        return text
    }
}

/// Formats times as Go does.
enum GoTime {
    /// Converts an Engine API timestamp to the form `2026-12-20 14:10:38.5 +0000 UTC`.
    static func text(_ time: String) -> String {
        guard time.hasSuffix("Z") else { return time }
        return time.dropLast().replacing("T", with: " ") + " +0000 UTC"
    }

    static func text(_ time: WallTime) -> String { text(time.rfc3339) }
}
