import PureCalls

/// Evaluates the `constraints` expression of a Traefik provider.
///
/// - Source: Traefik 3.7, `pkg/provider/constraints/constraints_labels.go`.
struct TraefikConstraint {
    private struct UnknownError: Error {}

    /// Limits the depth of the recursion.
    private static let longest = 500

    private var rest: Substring
    private let labels: [String: String]

    /// Returns whether the labels match, or `nil` if skep cannot evaluate the expression.
    static func matches(_ expression: String, labels: [String: String]) -> Bool? {
        if expression.isEmpty { return true }
        guard expression.utf8.count <= longest else { return nil }
        var reader = Self(rest: expression[...], labels: labels)
        let result = try? reader.alternatives()
        return reader.rest.allSatisfy(\.isWhitespace) ? result : nil
    }

    private mutating func alternatives() throws -> Bool {
        var results = [try conditions()]
        while take("||") { results.append(try conditions()) }
        return results.contains(true)
    }

    private mutating func conditions() throws -> Bool {
        var results = [try condition()]
        while take("&&") { results.append(try condition()) }
        return !results.contains(false)
    }

    private mutating func condition() throws -> Bool {
        if take("!") { return try !condition() }
        if take("(") {
            let result = try alternatives()
            guard take(")") else { throw UnknownError() }
            return result
        }
        let isRegex = take("LabelRegex(")
        guard isRegex || take("Label(") else { throw UnknownError() }
        let value = labels[try text(before: ",")] ?? ""
        let expected = try text(before: ")")
        guard isRegex else { return value == expected }
        // A `RegularExpression` ignores case, and Traefik does not.
        guard !(value + expected).contains(where: \.isUppercase) else { throw UnknownError() }
        return try RegularExpression(expected).isFound(in: value)
    }

    private mutating func text(before end: String) throws -> String {
        guard let quote = ["`", "\""].first(where: { take($0) }) else { throw UnknownError() }
        let text = rest.prefix { String($0) != quote }
        rest = rest[text.endIndex...]
        let hasEscapes = quote != "`" && text.contains("\\")
        guard !hasEscapes, take(quote), take(end) else { throw UnknownError() }
        return String(text)
    }

    private mutating func take(_ token: String) -> Bool {
        rest = rest.drop(while: \.isWhitespace)
        guard rest.hasPrefix(token) else { return false }
        rest = rest.dropFirst(token.count)
        return true
    }
}
