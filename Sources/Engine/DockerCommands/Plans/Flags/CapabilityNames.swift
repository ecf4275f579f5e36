import Basics
/// Linux capabilities, which may be given in lowercase and without `CAP_`.
///
/// - Source: docker/cli `opts/capabilities.go` and `cli/command/service/update.go`:
///   `updateCapabilities`.
struct CapabilityNames: Hashable, Sendable {
    private static let all = "ALL"
    private static let reset = "RESET"

    private(set) var added: Set<String>
    private(set) var dropped: Set<String>

    /// Creates the capabilities of a new service.
    ///
    /// A capability that is both added and dropped is added.
    init(adding: [String], dropping: [String]) {
        added = Self.names(adding).subtracting([Self.reset])
        dropped = Self.names(dropping).subtracting([Self.reset])
        if added.contains(Self.all) { added = [Self.all] }
        if dropped.contains(Self.all) { dropped = [Self.all] }
        dropped.subtract(added)
    }

    /// Applies an update.
    ///
    /// Adding a dropped capability, or dropping an added one, only restores its default.
    mutating func change(adding: [String], dropping: [String]) {
        var adding = Self.names(adding)
        var dropping = Self.names(dropping)
        if adding.remove(Self.reset) != nil { added = [] }
        if dropping.remove(Self.reset) != nil { dropped = [] }
        for name in dropping where !adding.contains(name) {
            if added.remove(name) == nil { dropped.insert(name) }
        }
        for name in adding where dropped.remove(name) == nil { added.insert(name) }
    }

    var addedList: [String] { Self.list(added) }
    var droppedList: [String] { Self.list(dropped) }

    private static func list(_ names: Set<String>) -> [String] {
        names.contains(all) ? [all] : names.sorted()
    }

    private static func names(_ typed: [String]) -> Set<String> {
        Set(
            typed.map { text in
                let name = text.withoutOuterSpaces.uppercased()
                return name == all || name == reset || name.hasPrefix("CAP_") ? name : "CAP_\(name)"
            }
        )
    }
}
