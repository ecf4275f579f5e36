/// Expands `$NAME`, `${NAME}`, and the forms for default, alternative and required values.
///
/// The rules follow the Compose Specification. `-` applies the default if the variable is unset,
/// and `:-` if it is unset or empty. `+` and `:+` use the alternative if there is a value. `?` and
/// `:?` fail if there is no value. The text after the operator may contain variables. `$$` is a
/// literal dollar sign, as is a `$` that starts none of these forms.
struct VariableTemplate {
    /// The maximum nesting depth of default values, as in `${A:-${B:-x}}`.
    static let maximumDepth = 20

    /// The maximum total size of all expanded variables, in bytes.
    static let maximumLength = 4_194_304
    static let lengthMessage =
        "the file exceeds \(maximumLength) characters after expanding variables"

    enum SubstitutionError: Error, Hashable {
        case invalid
        case limit(String)
        case required(String, reason: String)
    }

    typealias Lookup = (String) -> String?

    /// The variables that were used but not set, in order and without duplicates.
    private(set) var unset: [String] = []
    private var unsetNames: Set<String> = []
    private var length = 0

    mutating func substitute(_ text: String, lookup: Lookup) throws(SubstitutionError) -> String {
        guard text.utf8.contains(UInt8(ascii: "$")) else { return text }
        return try substitute(text.unicodeScalars[...], depth: 0, lookup: lookup)
    }

    private mutating func count(_ value: String) throws(SubstitutionError) -> String {
        length += value.utf8.count
        guard length <= Self.maximumLength else { throw .limit(Self.lengthMessage) }
        return value
    }

    private mutating func substitute(
        _ scalars: Substring.UnicodeScalarView,
        depth: Int,
        lookup: Lookup
    ) throws(SubstitutionError) -> String {
        guard depth <= Self.maximumDepth else {
            throw .limit("variables are nested deeper than \(Self.maximumDepth) levels")
        }
        var result = String.UnicodeScalarView()
        var rest = scalars
        while let next = rest.popFirst() {
            guard next == "$" else {
                result.append(next)
                continue
            }
            if rest.first == "$" {
                result.append("$")
                rest.removeFirst()
            } else if rest.first == "{" {
                let inner = try Self.braced(&rest)
                let value = try count(braced(inner, depth: depth, lookup: lookup))
                result.append(contentsOf: value.unicodeScalars)
            } else {
                let name = Self.name(&rest)
                let value = name.isEmpty ? "$" : try count(value(name, lookup: lookup))
                result.append(contentsOf: value.unicodeScalars)
            }
        }
        return String(result)
    }

    /// Consumes and returns the text between the next opening brace and its matching closing brace.
    private static func braced(
        _ rest: inout Substring.UnicodeScalarView
    ) throws(SubstitutionError) -> Substring.UnicodeScalarView {
        var open = 0
        for index in rest.indices {
            if rest[index] == "{" { open += 1 }
            if rest[index] == "}" { open -= 1 }
            guard open == 0 else { continue }
            let inner = rest[..<index].dropFirst()
            rest = rest[rest.index(after: index)...]
            return inner
        }
        throw .invalid
    }

    /// Consumes a leading variable name, or returns an empty string if there is no name.
    private static func name(_ rest: inout Substring.UnicodeScalarView) -> String {
        guard let first = rest.first, isNameStart(first) else { return "" }
        let name = rest.prefix { isNameStart($0) || ("0"..."9").contains($0) }
        rest = rest[name.endIndex...]
        return String(name)
    }

    private static func isNameStart(_ scalar: Unicode.Scalar) -> Bool {
        ("a"..."z").contains(scalar) || ("A"..."Z").contains(scalar) || scalar == "_"
    }

    private mutating func value(_ name: String, lookup: Lookup) -> String {
        if let value = lookup(name) { return value }
        if unsetNames.insert(name).inserted { unset.append(name) }
        return ""
    }

    private mutating func braced(
        _ inner: Substring.UnicodeScalarView,
        depth: Int,
        lookup: Lookup
    ) throws(SubstitutionError) -> String {
        var rest = inner
        let name = Self.name(&rest)
        guard !name.isEmpty else { throw .invalid }
        if rest.isEmpty { return value(name, lookup: lookup) }
        let countsEmpty = rest.first == ":"
        if countsEmpty { rest.removeFirst() }
        guard let operation = rest.popFirst() else { throw .invalid }
        let current = lookup(name)
        let isSet = current.map { !countsEmpty || !$0.isEmpty } ?? false
        switch operation {
        case "-":
            if isSet, let current { return current }
            return try substitute(rest, depth: depth + 1, lookup: lookup)
        case "+":
            return isSet ? try substitute(rest, depth: depth + 1, lookup: lookup) : current ?? ""
        case "?":
            if isSet, let current { return current }
            throw .required(name, reason: try substitute(rest, depth: depth + 1, lookup: lookup))
        default:
            throw .invalid
        }
    }
}
