/// Evaluates `$((…))` expressions with integers, variables and C operators.
struct ShellArithmetic {
    private let characters: [UInt8]
    private var index = 0
    private var depth = 0
    private let value: (String) -> String
    /// The assignments made so far, in order.
    private(set) var assigned: [(name: String, value: Int64)] = []
    /// The depth of skipped operands, such as the right side of `0 && x`.
    ///
    /// While it is nonzero, expressions have no side effects.
    private var idle = 0

    private static let depthMaximum = 60

    private init(_ text: String, _ value: @escaping (String) -> String) {
        characters = Array(text.utf8)
        self.value = value
    }

    /// Evaluates an expression.
    ///
    /// - Returns: the result and the variables that the expression assigns.
    static func result(
        of text: String,
        variable: @escaping (String) -> String
    ) throws(ShellError) -> (number: Int64, assigned: [(name: String, value: Int64)]) {
        var reader = ShellArithmetic(text, variable)
        reader.skip()
        if reader.index == reader.characters.count { return (0, []) }
        var number = try reader.assignment()
        while reader.take(",") { number = try reader.assignment() }
        guard reader.index == reader.characters.count else { throw reader.error }
        return (number, reader.assigned)
    }

    private var error: ShellError {
        ShellError(message: "arithmetic syntax error", code: 2, endsScript: true)
    }

    private mutating func skip() {
        while index < characters.count, [0x20, 0x09, 0x0A].contains(characters[index]) {
            index += 1
        }
    }

    private mutating func take(_ text: StaticString, not after: String = "") -> Bool {
        skip()
        let desired = Array(text.description.utf8)
        let end = index + desired.count
        guard end <= characters.count, characters[index..<end].elementsEqual(desired) else {
            return false
        }
        if end < characters.count, after.utf8.contains(characters[end]) { return false }
        index = end
        return true
    }

    private func read(_ name: String) -> Int64 {
        if let last = assigned.last(where: { $0.name == name }) { return last.value }
        return Self.number(value(name)) ?? 0
    }

    private static func number(_ text: String) -> Int64? {
        let text = text.filter { $0 != " " }
        if text.hasPrefix("0x") || text.hasPrefix("0X") {
            return Int64(text.dropFirst(2), radix: 16)
        }
        if text.hasPrefix("0"), text.count > 1 { return Int64(text.dropFirst(), radix: 8) }
        return Int64(text)
    }

    private mutating func assign(_ name: String, _ number: Int64) -> Int64 {
        if idle == 0 { assigned.append((name, number)) }
        return number
    }

    private mutating func name() -> String? {
        skip()
        var end = index
        while end < characters.count, ShellReader.isNameByte(characters[end]) { end += 1 }
        let text = String(decoding: characters[index..<end], as: UTF8.self)
        guard ShellReader.isName(text) else { return nil }
        index = end
        return text
    }

    private mutating func assignment() throws(ShellError) -> Int64 {
        depth += 1
        defer { depth -= 1 }
        guard depth < Self.depthMaximum else { throw error }
        let start = index
        if let name = name() {
            if take("=", not: "=") { return assign(name, try assignment()) }
            for symbol in ["+", "-", "*", "/", "%", "&", "|", "^", "<<", ">>"] {
                let mark = index
                skip()
                let end = index + symbol.utf8.count
                if end < characters.count, characters[index..<end].elementsEqual(symbol.utf8),
                    characters[end] == UInt8(ascii: "=")
                {
                    index = end + 1
                    let right = try assignment()
                    return assign(name, try apply(symbol, read(name), right))
                }
                index = mark
            }
        }
        index = start
        return try choice()
    }

    private mutating func choice() throws(ShellError) -> Int64 {
        let condition = try binary(0)
        guard take("?") else { return condition }
        if condition == 0 { idle += 1 }
        let first = try assignment()
        if condition == 0 { idle -= 1 }
        guard take(":") else { throw error }
        if condition != 0 { idle += 1 }
        let second = try assignment()
        if condition != 0 { idle -= 1 }
        return condition != 0 ? first : second
    }

    /// The operators from lowest to highest precedence.
    ///
    /// A longer operator comes before its prefix, such as `<=` before `<`.
    private static let levels: [[String]] = [
        ["||"], ["&&"], ["|"], ["^"], ["&"], ["==", "!="], ["<=", ">=", "<", ">"], ["<<", ">>"],
        ["+", "-"], ["*", "/", "%"],
    ]

    private mutating func marker(of level: Int) -> String? {
        skip()
        for symbol in Self.levels[level] {
            let end = index + symbol.utf8.count
            guard end <= characters.count, characters[index..<end].elementsEqual(symbol.utf8) else {
                continue
            }
            let next = end < characters.count ? characters[end] : 0
            if symbol.utf8.count == 1, next == symbol.utf8.first, "|&<>".contains(symbol) {
                continue
            }
            if next == UInt8(ascii: "="), !["==", "!=", "<=", ">="].contains(symbol) { continue }
            index = end
            return symbol
        }
        return nil
    }

    private mutating func binary(_ level: Int) throws(ShellError) -> Int64 {
        guard level < Self.levels.count else { return try unary() }
        var left = try binary(level + 1)
        while let symbol = marker(of: level) {
            // A short-circuited operand is parsed without side effects.
            let isSettled = (symbol == "&&" && left == 0) || (symbol == "||" && left != 0)
            if isSettled { idle += 1 }
            let right = try binary(level + 1)
            if isSettled { idle -= 1 }
            left = isSettled ? (symbol == "||" ? 1 : 0) : try apply(symbol, left, right)
        }
        return left
    }

    private func apply(_ symbol: String, _ left: Int64, _ right: Int64) throws(ShellError)
        -> Int64
    {
        switch symbol {
        case "+": return left &+ right
        case "-": return left &- right
        case "*": return left &* right
        case "/", "%":
            guard right != 0 else {
                if idle > 0 { return 0 }
                throw ShellError(message: "divide by zero", code: 2, endsScript: true)
            }
            if right == -1 { return symbol == "/" ? 0 &- left : 0 }
            return symbol == "/" ? left / right : left % right
        case "&": return left & right
        case "|": return left | right
        case "^": return left ^ right
        case "<<": return left << (right & 63)
        case ">>": return left >> (right & 63)
        case "==": return left == right ? 1 : 0
        case "!=": return left != right ? 1 : 0
        case "<": return left < right ? 1 : 0
        case ">": return left > right ? 1 : 0
        case "<=": return left <= right ? 1 : 0
        case ">=": return left >= right ? 1 : 0
        case "&&": return left != 0 && right != 0 ? 1 : 0
        default: return left != 0 || right != 0 ? 1 : 0
        }
    }

    private mutating func unary() throws(ShellError) -> Int64 {
        depth += 1
        defer { depth -= 1 }
        guard depth < Self.depthMaximum else { throw error }
        if take("++") { return try changed(by: 1) }
        if take("--") { return try changed(by: -1) }
        if take("-") { return 0 &- (try unary()) }
        if take("+") { return try unary() }
        if take("!") { return try unary() == 0 ? 1 : 0 }
        if take("~") { return ~(try unary()) }
        if take("(") {
            let number = try assignment()
            guard take(")") else { throw error }
            return number
        }
        if let name = name() {
            let number = read(name)
            if take("++") {
                _ = assign(name, number &+ 1)
            } else if take("--") {
                _ = assign(name, number &- 1)
            }
            return number
        }
        skip()
        var end = index
        while end < characters.count, ShellReader.isNameByte(characters[end]) { end += 1 }
        let text = String(decoding: characters[index..<end], as: UTF8.self)
        guard let number = Self.number(text) else { throw error }
        index = end
        return number
    }

    private mutating func changed(by step: Int64) throws(ShellError) -> Int64 {
        guard let name = name() else { throw error }
        return assign(name, read(name) &+ step)
    }
}
