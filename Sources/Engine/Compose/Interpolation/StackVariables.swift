import Basics
import SwarmModel

/// Expands `$NAME` and `${NAME}`, with `-` or `:-` for a default and `?` or `:?` for a required
/// value.
///
/// Unlike in a shell, a default ends at the next `}` and is not expanded, and `$NAME-text` also has
/// a default. An error is reported only if no valid variable follows it in the string.
///
/// ``VariableTemplate`` has the rules of `docker compose`, which nests and expands defaults.
///
/// - Source: docker/cli `cli/compose/template/template.go`.
struct StackVariables {
    struct SubstitutionError: Error {
        /// The text for Docker's invalid template error: the string itself, or the message about a
        /// required variable.
        let template: String
    }

    let environment: [String: String]
    /// The variables that were used but not set, in order and without duplicates.
    private(set) var unset: [String] = []
    /// The names of all variables that the files reference, whether set or not.
    private(set) var used: Set<String> = []
    private var unsetNames: Set<String> = []
    private var length = 0
    private(set) var isTooLong = false

    init(environment: [String: String]) { self.environment = environment }

    mutating func substitute(_ text: String) throws(SubstitutionError) -> String {
        guard text.utf8.contains(UInt8(ascii: "$")) else { return text }
        var result = String.UnicodeScalarView()
        var rest = text.unicodeScalars[...]
        var failure: SubstitutionError?
        // Searching for a missing `}` after every `${` would take quadratic time.
        let lastBrace = rest.lastIndex(of: "}") ?? rest.startIndex
        while let next = rest.popFirst() {
            guard next == "$" else {
                result.append(next)
                continue
            }
            if rest.first == "$" {
                rest.removeFirst()
                result.append("$")
                continue
            }
            guard rest.first != "{" || rest.startIndex < lastBrace,
                let expression = Self.expression(&rest)
            else {
                failure = SubstitutionError(template: text)
                continue
            }
            do throws(SubstitutionError) {
                let value = try value(of: expression)
                failure = nil
                length += value.utf8.count
                guard length <= VariableTemplate.maximumLength else {
                    isTooLong = true
                    return text
                }
                result.append(contentsOf: value.unicodeScalars)
            } catch {
                failure = error
            }
        }
        if let failure { throw failure }
        return String(result)
    }

    /// Consumes a leading variable name with its operator and argument, with or without braces.
    private static func expression(_ rest: inout Substring.UnicodeScalarView) -> String? {
        let isBraced = rest.first == "{"
        var ahead = isBraced ? rest.dropFirst() : rest
        guard let first = ahead.first, isNameStart(first) else { return nil }
        let start = ahead.startIndex
        ahead = ahead.drop { isNameStart($0) || ("0"..."9").contains($0) }
        let operation = ahead.first == ":" ? ahead.dropFirst() : ahead
        if let symbol = operation.first, symbol == "-" || symbol == "?" {
            ahead = operation.drop { $0 != "}" }
        }
        let end = ahead.startIndex
        if isBraced {
            guard ahead.first == "}" else { return nil }
            ahead.removeFirst()
        }
        let expression = String(String.UnicodeScalarView(rest[start..<end]))
        rest = ahead
        return expression
    }

    private static func isNameStart(_ scalar: Unicode.Scalar) -> Bool {
        ("a"..."z").contains(scalar) || ("A"..."Z").contains(scalar) || scalar == "_"
    }

    /// Returns the value of a variable reference such as `NAME:-default`.
    ///
    /// The operators are tried in the order `:-`, `-`, `:?`, `?`, regardless of their position in
    /// the text.
    private mutating func value(of expression: String) throws(SubstitutionError) -> String {
        if let (name, text) = Self.parts(of: expression, at: ":-") {
            let value = lookup(name) ?? ""
            return value.isEmpty ? text : value
        }
        if let (name, text) = Self.parts(of: expression, at: "-") { return lookup(name) ?? text }
        for symbol in [":?", "?"] {
            guard let (name, text) = Self.parts(of: expression, at: symbol) else { continue }
            if let value = lookup(name), !value.isEmpty || symbol == "?" { return value }
            throw SubstitutionError(
                template: "required variable \(name) is missing a value: \(text)"
            )
        }
        if let value = lookup(expression) { return value }
        if unsetNames.insert(expression).inserted { unset.append(expression) }
        return ""
    }

    private mutating func lookup(_ name: String) -> String? {
        used.insert(name)
        return environment[name]
    }

    private static func parts(of text: String, at symbol: String) -> (String, String)? {
        text.firstRange(of: symbol).map { range in
            (String(text[..<range.lowerBound]), String(text[range.upperBound...]))
        }
    }
}

/// Interpolates variables in all string values of a tree.
///
/// A string changed by interpolation is converted to a number or a boolean where Docker expects
/// that type.
///
/// - Source: docker/cli `cli/compose/interpolation/interpolation.go`, `cli/compose/loader/interpolate.go`.
struct StackInterpolation {
    enum ValueType {
        case integer, number, boolean
    }

    private(set) var variables: StackVariables

    init(environment: [String: String]) {
        variables = StackVariables(environment: environment)
    }

    mutating func interpolate(
        _ node: YAMLNode,
        at path: [String] = []
    ) throws(ComposeError) -> YAMLNode {
        switch node.content {
        case .text(let text):
            return node.with(try substitute(text, at: path, node.location))
        case .list(let items):
            var changed: [YAMLNode] = []
            for item in items { changed.append(try interpolate(item, at: path + ["[]"])) }
            return node.with(.list(changed))
        case .mapping(let mapping):
            // Docker skips mappings with non-string keys, which it rejects later.
            guard mapping.otherKey == nil else { return node }
            let changed = try mapping.compactMapValues { entry throws(ComposeError) in
                try interpolate(entry.value, at: path + [entry.key])
            }
            return node.with(.mapping(changed))
        case .null, .boolean, .integer, .large, .number, .date: return node
        }
    }

    private mutating func substitute(
        _ text: String,
        at path: [String],
        _ location: FileLocation
    ) throws(ComposeError) -> YAMLNode.Content {
        var name: String { path.joined(separator: ".") }
        let changed: String
        do throws(StackVariables.SubstitutionError) {
            changed = try variables.substitute(text)
        } catch {
            throw .interpolation(error.template, path: name, at: location)
        }
        if variables.isTooLong {
            throw .refused("\(name): \(VariableTemplate.lengthMessage)", at: location)
        }
        guard changed != text, let cast = Self.cast(for: name) else { return .text(changed) }
        guard let content = Self.content(of: changed, cast) else {
            throw .refused(
                "error while interpolating \(name): failed to cast to expected type: "
                    + Self.message(for: changed, cast),
                at: location
            )
        }
        return content
    }

    private static func content(of text: String, _ cast: ValueType) -> YAMLNode.Content? {
        switch cast {
        case .integer:
            let digits = text.drop { "+-".contains($0) }
            guard text.count - digits.count <= 1, digits.first?.isDigit == true else { return nil }
            return Int64(text).map { .integer($0) }
        case .number:
            return GoNumber.parse(text).map { .number($0) }
        case .boolean:
            switch text.lowercased() {
            case "y", "yes", "true", "on": return .boolean(true)
            case "n", "no", "false", "off": return .boolean(false)
            default: return nil
            }
        }
    }

    private static func message(for text: String, _ cast: ValueType) -> String {
        switch cast {
        case .integer: "strconv.Atoi: parsing \(goQuoted(text)): invalid syntax"
        case .number: "strconv.ParseFloat: parsing \(goQuoted(text)): invalid syntax"
        case .boolean: "invalid boolean: \(text)"
        }
    }

    private static func cast(for path: String) -> ValueType? {
        let parts = path.split(separator: ".", omittingEmptySubsequences: false)
        return casts.first { pattern in
            pattern.path.count == parts.count
                && zip(pattern.path, parts).allSatisfy { $0 == "*" || $0 == $1 }
        }?.cast
    }

    private static let casts: [(path: [Substring], cast: ValueType)] = {
        let service: [(String, ValueType)] =
            [
                ("configs.[].mode", .integer), ("secrets.[].mode", .integer),
                ("healthcheck.retries", .integer), ("healthcheck.disable", .boolean),
                ("ports.[].target", .integer),
                ("ports.[].published", .integer), ("ulimits.*", .integer),
                ("ulimits.*.hard", .integer),
                ("ulimits.*.soft", .integer), ("privileged", .boolean), ("oom_score_adj", .integer),
                ("read_only", .boolean), ("stdin_open", .boolean), ("tty", .boolean),
                ("volumes.[].read_only", .boolean), ("volumes.[].volume.nocopy", .boolean),
            ] + DeployKey.all.casts(below: "deploy")
        let objects: [(String, ValueType)] = [
            ("networks.*.external", .boolean), ("networks.*.internal", .boolean),
            ("networks.*.attachable", .boolean), ("volumes.*.external", .boolean),
            ("secrets.*.external", .boolean), ("configs.*.external", .boolean),
        ]
        return (service.map { ("services.*." + $0.0, $0.1) } + objects).map { path, cast in
            (path.split(separator: "."), cast)
        }
    }()
}
