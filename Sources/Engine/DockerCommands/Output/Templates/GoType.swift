import SwarmModel

/// The Go type of a value, in as much detail as a template can observe.
indirect enum GoType: Hashable, Sendable {
    /// Go's `any`, which takes its type from the JSON.
    case any
    case text(String)
    case number(String)
    case flag
    case bytes
    case time
    /// A duration in nanoseconds.
    case duration
    case list(GoType)
    case map(GoType)
    case pointer(GoType)
    /// A struct defined in ``GoTypes``.
    case structure(String)

    /// Parses a type in Go syntax.
    ///
    /// A named type that is not a struct is treated as a string, because the API has no other named
    /// types.
    init(_ text: String) {
        switch text {
        case "any": self = .any
        case "bool": self = .flag
        case "[]byte": self = .bytes
        case "time.Time": self = .time
        case "time.Duration": self = .duration
        case "os.FileMode": self = .number(text)
        case _ where text.hasPrefix("*"): self = .pointer(GoType(String(text.dropFirst())))
        case _ where text.hasPrefix("[]"): self = .list(GoType(String(text.dropFirst(2))))
        case _ where text.hasPrefix("map[string]"):
            self = .map(GoType(String(text.dropFirst("map[string]".count))))
        case _ where ["int", "uint", "float"].contains(where: text.hasPrefix):
            self = .number(text)
        case _ where Self.structures.contains(text): self = .structure(text)
        default: self = .text(text)
        }
    }

    /// The package-qualified struct names; all other named types are strings.
    private static let structures = Set(GoTypes.names)

    /// The type's name in Go.
    var name: String {
        switch self {
        case .any: "interface {}"
        case .text(let name), .number(let name), .structure(let name): name
        case .flag: "bool"
        case .bytes: "[]uint8"
        case .time: "time.Time"
        case .duration: "time.Duration"
        case .list(let element): "[]" + element.name
        case .map(let element): "map[string]" + element.name
        case .pointer(let target): "*" + target.name
        }
    }

    /// The zero value, used for a field that the JSON omits.
    var zero: JSONValue {
        switch self {
        case .text: ""
        case .number, .duration: 0
        case .flag: false
        case .time: "0001-01-01T00:00:00Z"
        case .structure: [:]
        case .any, .bytes, .list, .map, .pointer: .null
        }
    }
}
