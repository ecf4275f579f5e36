/// A change to one label or environment variable: `KEY=VALUE` sets it and `KEY-` removes it.
package struct KeyEdit: Hashable, Sendable {
    package let name: String
    /// The new value, or `nil` to remove the key.
    package let value: String?

    package init(name: String, value: String?) {
        self.name = name
        self.value = value
    }

    package init?(_ text: String) {
        if let equals = text.firstIndex(of: "=") {
            self.init(name: String(text[..<equals]), value: String(text[equals...].dropFirst()))
        } else if text.hasSuffix("-") {
            self.init(name: String(text.dropLast()), value: nil)
        } else {
            return nil
        }
        if name.isEmpty || name.contains(" ") { return nil }
    }

    package static func all(from old: [String: String], to new: [String: String]) -> [KeyEdit] {
        Set(old.keys).union(new.keys).filter { old[$0] != new[$0] }.map {
            KeyEdit(name: $0, value: new[$0])
        }
    }

    /// An existing variable keeps its position, and a new one is appended.
    func apply(to environment: inout [String]) {
        let first = environment.firstIndex { $0.hasPrefix(name + "=") || $0 == name }
        environment.removeAll { $0.hasPrefix(name + "=") || $0 == name }
        if let value { environment.insert("\(name)=\(value)", at: first ?? environment.count) }
    }
}

extension [KeyEdit] {
    /// The keys without their values, with `-` after each one that is removed.
    var names: String { map { $0.value == nil ? $0.name + "-" : $0.name }.joined(separator: " ") }
}
