import SwarmModel
import Basics

/// Validates scalar values and converts them to canonical form.
enum ScalarShapes {
    static func content(
        of node: YAMLNode,
        as shape: Shape,
        at path: TreePath
    ) throws(ComposeError) -> YAMLNode.Content {
        let value = Value(node: node, path: path)
        switch shape {
        case .text: return try value.text()
        case .scalar: return try value.scalar()
        case .scalarOrNothing: return node.isNull ? .null : try value.scalar()
        case .scalarOrEmpty: return node.isNull ? .text("") : try value.scalar()
        case .boolean: return try value.boolean()
        case .integer(let range): return .integer(try value.integer(in: range))
        case .number: return try value.number()
        case .duration: return try value.duration()
        case .size: return .text("\(try value.size())")
        case .byteCount: return .integer(try value.size())
        case .cpus: return .text(try value.cpus())
        case .mode: return .integer(try value.mode())
        case .choice(let choices): return try value.choice(among: choices)
        case .anything, .list, .dictionary, .record, .short: return node.content
        }
    }

    /// Formats nano CPUs as the shortest decimal number of cores.
    static func cores(_ nanoCPUs: Int64) -> String {
        let (whole, rest) = nanoCPUs.quotientAndRemainder(dividingBy: 1_000_000_000)
        var digits = String(rest)
        digits = String(repeating: "0", count: 9 - digits.count) + digits
        while digits.last == "0" { digits.removeLast() }
        return digits.isEmpty ? "\(whole)" : "\(whole).\(digits)"
    }
}

/// A value being validated, with its path for error messages.
private struct Value {
    let node: YAMLNode
    let path: TreePath

    func wrong(_ expected: String) -> ComposeError {
        .wrongType(path: path.description, expected: expected, found: node.found, at: node.location)
    }

    func invalid(_ reason: String) -> ComposeError {
        .invalidValue(path: path.description, reason: reason, at: node.location)
    }

    func text() throws(ComposeError) -> YAMLNode.Content {
        switch node.content {
        case .text: return node.content
        case .integer, .number, .boolean:
            throw wrong("a string (put it in quotes)")
        default: throw wrong("a string")
        }
    }

    func scalar() throws(ComposeError) -> YAMLNode.Content {
        switch node.content {
        case .text: return node.content
        case .integer(let value): return .text("\(value)")
        case .number(let value): return .text(GoNumber.text(value))
        case .boolean: throw wrong("a string or a number (put it in quotes)")
        default: throw wrong("a string or a number")
        }
    }

    func boolean() throws(ComposeError) -> YAMLNode.Content {
        if case .boolean = node.content { return node.content }
        switch node.text?.lowercased() {
        case "y", "yes", "true", "on": return .boolean(true)
        case "n", "no", "false", "off": return .boolean(false)
        default: throw wrong("true or false")
        }
    }

    func integer(in range: ClosedRange<Int64>) throws(ComposeError) -> Int64 {
        var found: Int64?
        if case .integer(let value) = node.content { found = value }
        if case .number(let value) = node.content { found = Int64(exactly: value) }
        if let text = node.text { found = Int64(text) }
        guard let found else { throw wrong("an integer") }
        guard range.contains(found) else {
            let most = range.upperBound == .max ? "" : " and at most \(range.upperBound)"
            throw invalid("\(found) is out of range: must be at least \(range.lowerBound)\(most)")
        }
        return found
    }

    func number() throws(ComposeError) -> YAMLNode.Content {
        var found: Double?
        if case .integer(let value) = node.content { found = Double(value) }
        if case .number(let value) = node.content { found = value }
        if let text = node.text { found = Double(text) }
        guard let found, found.isFinite else { throw wrong("a number") }
        return .number(found)
    }

    func duration() throws(ComposeError) -> YAMLNode.Content {
        guard let text = node.text else { throw wrong("a duration such as \"1m30s\"") }
        guard let duration = GoDuration.parse(text) else {
            throw invalid(
                "invalid duration \(Quoted.text(text)); use a value such as \"1m30s\" or \"500ms\""
            )
        }
        return .text(GoDuration.format(duration))
    }

    func size() throws(ComposeError) -> Int64 {
        if case .integer(let value) = node.content, value >= 0 { return value }
        guard let text = node.text else { throw wrong("a size such as \"100M\"") }
        guard let bytes = try? ByteSize.parse(text) else {
            throw invalid(
                "invalid size \(Quoted.text(text)); use a value such as \"100M\" or \"1g\""
            )
        }
        return bytes
    }

    func cpus() throws(ComposeError) -> String {
        let text: String
        switch node.content {
        case .text(let written): text = written
        case .integer(let value): text = "\(value)"
        case .number(let value): text = GoNumber.text(value)
        default: throw wrong("a number of cores such as \"0.50\"")
        }
        guard let nanoCPUs = try? CPUShare.nanoCPUs(text) else {
            throw invalid(
                "invalid number of cores \(Quoted.text(text)); use a value such as \"0.50\""
            )
        }
        return ScalarShapes.cores(nanoCPUs)
    }

    func mode() throws(ComposeError) -> Int64 {
        var found: Int64?
        if case .integer(let value) = node.content { found = value }
        if let text = node.text { found = Int64(text, radix: 8) }
        guard let found else { throw wrong("permission bits such as 0440") }
        guard (0...0o7777).contains(found) else {
            throw invalid("\(found) is out of range: permission bits must be between 0 and 07777")
        }
        return found
    }

    func choice(among choices: [String]) throws(ComposeError) -> YAMLNode.Content {
        guard let text = node.text else { throw wrong("one of \(choices.joined(separator: ", "))") }
        if choices.contains(text) { return node.content }
        let nearest = NearestWord.nearest(to: text, among: choices)
        throw invalid(
            "\(Quoted.text(text)) is not one of \(choices.joined(separator: ", "))"
                + (nearest.map { "; did you mean `\($0)`?" } ?? "")
        )
    }
}
