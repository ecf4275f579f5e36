import SwarmModel
import Basics

/// A value in a stack file that violates the JSON Schema.
struct SchemaError {
    enum Kind: Hashable {
        case type, choice, other
    }

    let kind: Kind
    /// The keys and indexes that lead to the value, separated by dots.
    let path: String
    let description: String
    let location: FileLocation
    /// A suggested fix, if one is known.
    var hint: String?

    fileprivate var depth: Int { path.count { $0 == "." } }
}

/// Validates a tree against a schema and selects the violation that Docker would report.
///
/// If a `oneOf` allows several schemas, each is scored, and the violations of the closest match are
/// used.
///
/// - Source: gojsonschema `validation.go`; docker/cli `cli/compose/schema/schema.go`: `toError`.
struct SchemaChecker {
    private struct Verdict {
        var errors: [SchemaError] = []
        var points = 0

        mutating func refuse(_ error: SchemaError) {
            errors.append(error)
            points -= 2
        }

        mutating func merge(_ other: Verdict) {
            errors += other.errors
            points += other.points
        }
    }

    private static let root = "(root)"

    /// Returns the error that Docker would report, or `nil` if the tree is valid.
    static func failure(in node: YAMLNode, _ schema: Schema) -> ComposeError? {
        var verdict = Verdict()
        check(node, schema, at: root, &verdict)
        guard let worst = mostSpecific(of: verdict.errors) else { return nil }
        let error = verdict.errors[worst]
        // For a `oneOf` violation, Docker reports the error of the closest alternative.
        let isInside = error.kind == .choice && worst + 1 < verdict.errors.count
        let inner = isInside ? verdict.errors[worst + 1] : error
        return .refused("\(error.path) \(inner.description)", hint: inner.hint, at: error.location)
    }

    /// Returns the index of the first violation at the greatest depth, preferring type errors at
    /// that depth.
    private static func mostSpecific(of errors: [SchemaError]) -> Int? {
        var worst: Int?
        for (index, error) in errors.enumerated() {
            guard let current = worst.map({ errors[$0] }) else {
                worst = index
                continue
            }
            if error.depth > current.depth
                || error.depth == current.depth && error.kind == .type && current.kind != .type
            {
                worst = index
            }
        }
        return worst
    }

    // MARK: - Values

    private static func path(_ path: String, _ key: String) -> String {
        path == root ? key : "\(path).\(key)"
    }

    private static func check(
        _ node: YAMLNode,
        _ schema: Schema,
        at path: String,
        _ verdict: inout Verdict
    ) {
        guard schema.kinds.isEmpty || isOne(of: schema.kinds, node) else {
            return verdict.refuse(
                SchemaError(
                    kind: .type,
                    path: path,
                    description: "must be a " + text(for: schema.kinds),
                    location: node.location,
                    hint: hint(for: node, desired: schema.kinds)
                )
            )
        }
        checkForms(node, schema, at: path, &verdict)
        switch node.content {
        case .list(let items): checkItems(items, of: node, schema, at: path, &verdict)
        case .mapping(let mapping): checkKeys(mapping, of: node, schema, at: path, &verdict)
        case .integer, .large, .number, .text, .date:
            checkScalar(node, schema, at: path, &verdict)
        case .null, .boolean: break
        }
        checkChoices(node, schema, at: path, &verdict)
        if let mapping = node.mapping {
            for entry in mapping.entries {
                guard let field = schema.fields[entry.key] else { continue }
                check(entry.value, field, at: Self.path(path, entry.key), &verdict)
            }
        }
        verdict.points += 1
    }

    private static func isOne(of kinds: [Schema.Kind], _ node: YAMLNode) -> Bool {
        switch node.content {
        case .null: kinds.contains(.null)
        case .boolean: kinds.contains(.boolean)
        case .integer, .large: kinds.contains(.number) || kinds.contains(.integer)
        case .number(let value):
            kinds.contains(.number) || value.rounded() == value && kinds.contains(.integer)
        case .text, .date: kinds.contains(.string)
        case .list: kinds.contains(.array)
        case .mapping: kinds.contains(.object)
        }
    }

    /// Checks that exactly one of the `oneOf` alternatives matches.
    private static func checkForms(
        _ node: YAMLNode,
        _ schema: Schema,
        at path: String,
        _ verdict: inout Verdict
    ) {
        if !schema.oneOf.isEmpty {
            var fitting = 0
            var closest: Verdict?
            for form in schema.oneOf {
                var trial = Verdict()
                check(node, form, at: path, &trial)
                if trial.errors.isEmpty {
                    fitting += 1
                } else if fitting == 0, trial.points > closest?.points ?? .min {
                    closest = trial
                }
            }
            if fitting != 1 {
                verdict.refuse(
                    SchemaError(
                        kind: .choice,
                        path: path,
                        description: "Must validate one and only one schema (oneOf)",
                        location: node.location
                    )
                )
                if fitting == 0, let closest { verdict.merge(closest) }
            }
        }
        verdict.points += 1
    }

    private static func checkItems(
        _ items: [YAMLNode],
        of node: YAMLNode,
        _ schema: Schema,
        at path: String,
        _ verdict: inout Verdict
    ) {
        if let desired = schema.items.first {
            for (index, item) in items.enumerated() {
                var inner = Verdict()
                check(item, desired, at: Self.path(path, "\(index)"), &inner)
                verdict.merge(inner)
            }
        }
        if schema.isUnique {
            var seen: [String: Int] = [:]
            for (index, item) in items.enumerated() {
                let text = YAMLWriter.flow(item)
                if let first = seen[text] {
                    verdict.refuse(
                        SchemaError(
                            kind: .other,
                            path: path,
                            description: "array items[\(first),\(index)] must be unique",
                            location: item.location,
                            hint: "\(Quoted.bare(text)) is listed twice"
                        )
                    )
                }
                seen[text] = index
            }
        }
        verdict.points += 1
    }

    private static func checkKeys(
        _ mapping: YAMLMapping,
        of node: YAMLNode,
        _ schema: Schema,
        at path: String,
        _ verdict: inout Verdict
    ) {
        for key in schema.required {
            guard mapping[key] == nil else {
                verdict.points += 1
                continue
            }
            verdict.refuse(
                SchemaError(
                    kind: .other,
                    path: path,
                    description: "\(key) is required",
                    location: node.location
                )
            )
        }
        for entry in mapping.entries {
            var isKnown = schema.fields[entry.key] != nil
            for pattern in schema.patterns where pattern.keys.matches(entry.key) {
                var inner = Verdict()
                check(entry.value, pattern.schema, at: Self.path(path, entry.key), &inner)
                verdict.merge(inner)
                verdict.points += 1
                isKnown = true
            }
            if !isKnown, schema.isClosed {
                verdict.refuse(
                    SchemaError(
                        kind: .other,
                        path: path,
                        description: "Additional property \(entry.key) is not allowed",
                        location: entry.keyLocation,
                        hint: KeyAdvice.hint(for: entry.key, at: path, among: schema)
                    )
                )
            }
        }
        verdict.points += 1
    }

    private static func checkScalar(
        _ node: YAMLNode,
        _ schema: Schema,
        at path: String,
        _ verdict: inout Verdict
    ) {
        func refuse(_ description: String, _ hint: String? = nil) {
            verdict.refuse(
                SchemaError(
                    kind: .other,
                    path: path,
                    description: description,
                    location: node.location,
                    hint: hint
                )
            )
        }
        if let minimum = schema.minimum, let number = node.double, number < Double(minimum) {
            refuse("Must be greater than or equal to \(minimum)")
        }
        if let format = schema.format, let problem = problem(of: node, as: format) {
            refuse("Does not match format '\(format.rawValue)'", problem)
        }
        verdict.points += 1
    }

    private static func checkChoices(
        _ node: YAMLNode,
        _ schema: Schema,
        at path: String,
        _ verdict: inout Verdict
    ) {
        if !schema.choices.isEmpty, !schema.choices.contains(node.text ?? "") {
            let message = schema.choices.map { "\"\($0)\"" }.joined(separator: ", ")
            verdict.refuse(
                SchemaError(
                    kind: .other,
                    path: path,
                    description: "\(path) must be one of the following: \(message)",
                    location: node.location
                )
            )
        }
        verdict.points += 1
    }

    /// Returns the reason that a port or duration is invalid, or `nil` if it is valid.
    private static func problem(of node: YAMLNode, as format: Schema.Format) -> String? {
        switch format {
        case .duration:
            if let text = node.text, GoDuration.parse(text) != nil { return nil }
            return "use a value such as `1m30s` or `500ms`"
        case .ports:
            do throws(InvalidValue) {
                // A fractional number passes here and is rejected later, during decoding.
                if case .number = node.content { return nil }
                _ = try PortSpec.parse(node.goText ?? "")
                return nil
            } catch {
                return error.reason
            }
        }
    }

    // MARK: - Messages

    private static func text(for kinds: [Schema.Kind]) -> String {
        let fields = kinds.map { kind in
            switch kind {
            case .object: "mapping"
            case .array: "list"
            default: kind.rawValue
            }
        }
        guard let last = fields.last, fields.count > 1 else { return fields.first ?? "" }
        return fields.dropLast().joined(separator: ", ") + " or " + last
    }

    private static func hint(for node: YAMLNode, desired kinds: [Schema.Kind]) -> String? {
        switch node.content {
        case .integer, .large, .number, .boolean:
            return kinds.contains(.string) ? "put it in quotes" : nil
        case .text(let text):
            if kinds.contains(.boolean),
                ["yes", "no", "on", "off", "y", "n"].contains(text.lowercased())
            {
                return "use `true` or `false`"
            }
            guard !kinds.contains(.string) else { return nil }
            var bare = node
            bare.content = ScalarResolution.content(ofPlain: text)
            return bare.text == nil && isOne(of: kinds, bare) ? "remove the quotes" : nil
        default: return nil
        }
    }
}

extension YAMLNode {
    /// The number as a `Double`; `nil` if the node is not a number.
    var double: Double? {
        switch content {
        case .integer(let value): Double(value)
        case .large(let value): Double(value)
        case .number(let value): value
        default: nil
        }
    }
}
