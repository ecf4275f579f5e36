import Basics

/// One placement constraint, such as `node.labels.zone == a`.
///
/// - Source: CON-1 to CON-10.
package struct Constraint: Hashable, Sendable, CustomStringConvertible {
    package enum Operator: String, Hashable, Sendable, CaseIterable {
        case equal = "=="
        case notEqual = "!="
    }

    /// The key as written.
    package let key: String
    package let comparison: Operator
    /// The value as written, without surrounding whitespace.
    ///
    /// Never empty.
    package let value: String
    private let subject: Subject

    package var description: String { "\(key) \(comparison.rawValue) \(value)" }

    /// Parses a list of constraints, all of which must match (CON-3).
    ///
    /// - Throws: The error of the first invalid expression.
    package static func parse(_ expressions: [String]) throws(ConstraintError) -> [Constraint] {
        var constraints: [Constraint] = []
        constraints.reserveCapacity(expressions.count)
        for expression in expressions { constraints.append(try Constraint(parsing: expression)) }
        return constraints
    }

    /// Parses one expression, `KEY == VALUE` or `KEY != VALUE` (CON-1, CON-2).
    package init(parsing expression: String) throws(ConstraintError) {
        let text = Array(expression.utf8)
        guard let (comparison, position) = Self.findOperator(in: text) else {
            throw .missingOperator(expression)
        }
        key = Self.trimmed(text[..<position])
        value = Self.trimmed(text[(position + 2)...])
        guard Self.isKey(key) else { throw .invalidKey(key) }
        guard Self.isValue(value) else { throw .invalidValue(value) }
        self.comparison = comparison
        subject = Subject(key: key, value: value)
    }

    /// Whether a node satisfies the constraint.
    package func matches(_ node: Node) -> Bool {
        guard let isEqual = subject.compare(node, with: value) else { return false }
        return isEqual == (comparison == .equal)
    }

    /// Returns the node's value for the key, which is empty for a label that is not set, or `nil`
    /// if the constraint cannot be evaluated.
    package func actualValue(on node: Node) -> String? { subject.value(on: node) }

    /// The node label that the constraint tests, or `nil` if it tests another attribute.
    package var nodeLabel: String? {
        if case .label(let label) = subject { label } else { nil }
    }

    /// The valid keys, other than those of labels.
    package static var attributeKeys: [String] { Subject.keywords.keys.sorted() + ["node.ip"] }
}

extension Sequence<Constraint> {
    /// Whether a node satisfies all of the constraints (CON-3).
    package func allMatch(_ node: Node) -> Bool { allSatisfy { $0.matches(node) } }
}

/// A constraint syntax error, with the engine's message.
package enum ConstraintError: Error, Hashable, Sendable, CustomStringConvertible {
    case missingOperator(String)
    case invalidKey(String)
    case invalidValue(String)

    package var description: String {
        switch self {
        case .missingOperator:
            let operators = Constraint.Operator.allCases.map(\.rawValue).joined(separator: ", ")
            return "constraint expected one operator from \(operators)"
        case .invalidKey(let key): return "key '\(key)' is invalid"
        case .invalidValue(let value): return "value '\(value)' is invalid"
        }
    }
}

/// The node attribute that a constraint tests, resolved once during parsing.
private enum Subject: Hashable, Sendable {
    case id, hostname, role, operatingSystem, architecture
    case address(InternetAddress)
    case subnet(InternetSubnet)
    case label(String)
    case engineLabel(String)
    /// An unknown key or an invalid address, which no node matches (CON-7, CON-8).
    case nothing

    static let keywords: [String: Subject] = [
        "node.id": .id, "node.hostname": .hostname, "node.role": .role,
        "node.platform.os": .operatingSystem, "node.platform.arch": .architecture,
    ]

    init(key: String, value: String) {
        if let label = Self.suffix(of: key, after: "node.labels.") {
            self = .label(label)
        } else if let label = Self.suffix(of: key, after: "engine.labels.") {
            self = .engineLabel(label)
        } else if isSame(key, "node.ip") {
            self = Self.network(value)
        } else {
            self = Self.keywords[key.lowercased()] ?? .nothing
        }
    }

    private static func network(_ value: String) -> Subject {
        if let address = InternetAddress(value) { return .address(address) }
        if let subnet = InternetSubnet(value) { return .subnet(subnet) }
        return .nothing
    }

    /// Returns the part of `key` after `prefix` with its case preserved (CON-5), or `nil` if the
    /// prefix does not match or nothing follows it.
    private static func suffix(of key: String, after prefix: String) -> String? {
        guard key.utf8.count > prefix.utf8.count,
            key.utf8.starts(with: prefix.utf8, by: { folded($0) == $1 })
        else { return nil }
        return String(decoding: key.utf8.dropFirst(prefix.utf8.count), as: UTF8.self)
    }

    /// Whether the node's attribute equals the value, or `nil` if the constraint cannot be
    /// evaluated.
    func compare(_ node: Node, with value: String) -> Bool? {
        switch self {
        case .address(let address): InternetAddress(node.status.address) == address
        case .subnet(let subnet):
            InternetAddress(node.status.address).map(subnet.contains) ?? false
        default: self.value(on: node).map { isSame($0, value) }
        }
    }

    func value(on node: Node) -> String? {
        switch self {
        case .id: node.id.description
        case .hostname: node.description.hostname
        case .role: node.role.rawValue
        case .operatingSystem: node.description.platform.os
        case .architecture: node.description.platform.architecture
        case .label(let label): node.spec.labels[label] ?? ""
        case .engineLabel(let label): node.description.engineLabels[label] ?? ""
        case .address, .subnet: node.status.address
        case .nothing: nil
        }
    }
}

/// Compares case-insensitively (CON-4).
///
/// Constraint values are ASCII, so other text never matches.
private func isSame(_ text: String, _ value: String) -> Bool {
    text.utf8.count == value.utf8.count
        && zip(text.utf8, value.utf8).allSatisfy { folded($0) == folded($1) }
}

private func folded(_ byte: UInt8) -> UInt8 {
    (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains(byte) ? byte | 0x20 : byte
}

// MARK: - Parsing

extension Constraint {
    /// Finds the operator to split at: the first `==` anywhere, or else the first `!=` (CON-1).
    private static func findOperator(in text: [UInt8]) -> (Operator, position: Int)? {
        for comparison in Operator.allCases {
            let symbol = comparison.rawValue.utf8.first
            let position = text.indices.dropLast().first {
                text[$0] == symbol && text[$0 + 1] == UInt8(ascii: "=")
            }
            if let position { return (comparison, position) }
        }
        return nil
    }

    private static func trimmed(_ text: ArraySlice<UInt8>) -> String {
        let whole = String(decoding: text, as: UTF8.self)
        if text.allSatisfy({ (0x21..<0x7F).contains($0) }) { return whole }
        return whole.withoutOuterSpaces
    }

    /// A letter or `_`, then at least one letter, digit, `-`, `_` or `.`.
    private static func isKey(_ text: String) -> Bool {
        guard text.utf8.count >= 2, let first = text.utf8.first else { return false }
        return (isLetter(first) || first == UInt8(ascii: "_"))
            && text.utf8.dropFirst().allSatisfy {
                isLetter($0) || isDigit($0) || "-_.".utf8.contains($0)
            }
    }

    /// At least one letter, digit, white space or one of `: - _ . * ( ) ? + [ ] \ ^ $ | /`.
    private static func isValue(_ text: String) -> Bool {
        !text.isEmpty
            && text.utf8.allSatisfy {
                isLetter($0) || isDigit($0) || ":-_.*()?+[]\\^$|/ \t\n\u{0C}\r".utf8.contains($0)
            }
    }

    private static func isLetter(_ byte: UInt8) -> Bool {
        (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(folded(byte))
    }

    private static func isDigit(_ byte: UInt8) -> Bool {
        (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte)
    }
}
