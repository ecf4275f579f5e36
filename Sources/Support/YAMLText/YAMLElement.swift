/// A YAML node as written, without type resolution.
package struct YAMLElement: Sendable {
    package enum Content: Sendable {
        case scalar(String, isPlain: Bool)
        case sequence([YAMLElement])
        case mapping([Member])
        case alias(String)
    }

    package struct Member: Sendable {
        package let key: YAMLElement
        package let value: YAMLElement
    }

    package let content: Content
    /// The explicit tag; empty if there is none.
    package let tag: String
    package let anchor: String?
    package let location: YAMLLocation

    /// The text of a scalar.
    package var text: String? { if case .scalar(let text, _) = content { text } else { nil } }
    package var items: [YAMLElement]? {
        if case .sequence(let items) = content { items } else { nil }
    }
    package var members: [Member]? {
        if case .mapping(let members) = content { members } else { nil }
    }

    /// Whether the node is empty, or a plain `~` or `null`.
    package var isNull: Bool {
        if case .scalar(let text, isPlain: true) = content {
            return ["", "~", "null"].contains(text)
        }
        return false
    }
}

/// A position with line and column starting at 1; columns count Unicode scalars.
package struct YAMLLocation: Hashable, Sendable {
    package let line: Int
    package let column: Int
}

/// A YAML parse error.
package struct YAMLError: Error, Hashable, Sendable, CustomStringConvertible {
    package enum Kind: Hashable, Sendable {
        case syntax
        case encoding
        case duplicateKey(String)
        /// The document exceeds a limit on its depth or size.
        case limit
    }

    package let kind: Kind
    /// The message, in libyaml's wording.
    package let problem: String
    /// The construct being parsed, and the line where it started.
    package var context: String?
    package var contextLine: Int?
    package let location: YAMLLocation

    package var description: String { "\(location.line):\(location.column): \(problem)" }
}
