// `test`, `[` and `expr`.
extension ShellUtilities {
    mutating func test(_ program: ShellProgram, _ arguments: [String]) throws(ShellError) {
        var argv = arguments
        if program != .test {
            let end = program == .bracket ? "]" : "]]"
            guard argv.popLast() == end else {
                throw ShellError(message: "\(program.rawValue): missing \(end)", code: 2)
            }
        }
        var reader = Condition(
            arguments: argv[...],
            toolbox: self,
            hasPatterns: program == .doubleBracket
        )
        let holds = try reader.either()
        guard reader.words.isEmpty else {
            throw ShellError(
                message: "\(program.rawValue): \(reader.words.first ?? ""): unknown operand",
                code: 2
            )
        }
        output.code = holds ? 0 : 1
    }

    private struct Condition {
        var words: ArraySlice<String>
        let toolbox: ShellUtilities
        let hasPatterns: Bool
        private var depth = 0

        init(arguments: ArraySlice<String>, toolbox: ShellUtilities, hasPatterns: Bool) {
            self.words = arguments
            self.toolbox = toolbox
            self.hasPatterns = hasPatterns
        }

        mutating func either() throws(ShellError) -> Bool {
            var holds = try both()
            while let word = words.first, word == "-o" || (hasPatterns && word == "||") {
                words.removeFirst()
                let other = try both()
                holds = holds || other
            }
            return holds
        }

        private mutating func both() throws(ShellError) -> Bool {
            var holds = try one()
            while let word = words.first, word == "-a" || (hasPatterns && word == "&&") {
                words.removeFirst()
                let other = try one()
                holds = holds && other
            }
            return holds
        }

        private static let pairs: Set<String> = [
            "=", "==", "!=", "<", ">", "-eq", "-ne", "-lt", "-le", "-gt", "-ge", "-nt", "-ot",
            "-ef",
            "=~",
        ]

        private mutating func one() throws(ShellError) -> Bool {
            guard let first = words.first else { return false }
            let rest = words.dropFirst()
            // Three arguments with a binary operator are a comparison, even if the first looks like
            // an operator.
            if let symbol = rest.first, Self.pairs.contains(symbol),
                let second = rest.dropFirst().first
            {
                words = words.dropFirst(3)
                return try compare(first, symbol, second)
            }
            words = rest
            if first == "!" {
                depth += 1
                guard depth < 100 else { throw ShellError(message: "test: too many !", code: 2) }
                return !(try one())
            }
            if first == "(", !rest.isEmpty {
                depth += 1
                guard depth < 100 else { throw ShellError(message: "test: too many (", code: 2) }
                let holds = try either()
                guard words.popFirst() == ")" else {
                    throw ShellError(message: "test: closing paren expected", code: 2)
                }
                return holds
            }
            guard first.count == 2, first.hasPrefix("-"), let operand = rest.first,
                let letter = first.last, "nzefdrwxsLhtpSbcugkOG".contains(letter)
            else { return !first.isEmpty }
            words = rest.dropFirst()
            return check(letter, operand)
        }

        private func check(_ letter: Character, _ operand: String) -> Bool {
            switch letter {
            case "n": return !operand.isEmpty
            case "z": return operand.isEmpty
            case "t": return toolbox.setting.isTerminal && ["0", "1", "2"].contains(operand)
            default: break
            }
            let isLink = letter == "L" || letter == "h"
            guard
                let entry = toolbox.files.entry(
                    at: toolbox.absolute(operand),
                    followingLinks: !isLink
                )
            else { return false }
            switch letter {
            case "e": return true
            case "f":
                switch entry.kind {
                case .file, .secret: return true
                default: return false
                }
            case "d": return entry.isDirectory
            case "L", "h":
                guard case .link = entry.kind else { return false }
                return true
            case "c":
                guard case .device = entry.kind else { return false }
                return true
            case "s":
                if case .secret = entry.kind { return true }
                return entry.size > 0
            case "r": return toolbox.files.may(4, entry)
            case "w": return toolbox.files.may(2, entry)
            case "x": return toolbox.files.may(1, entry)
            case "u": return entry.mode & 0o4000 != 0
            case "g": return entry.mode & 0o2000 != 0
            case "k": return entry.mode & 0o1000 != 0
            case "O": return entry.user == toolbox.person.actor.user
            case "G": return entry.group == toolbox.person.actor.group
            default: return false
            }
        }

        private func compare(
            _ left: String,
            _ symbol: String,
            _ right: String
        ) throws(ShellError) -> Bool {
            switch symbol {
            case "=", "==", "!=":
                var pattern = ShellPattern()
                pattern.append(right, isQuoted: !hasPatterns)
                return pattern.matches(left) == (symbol != "!=")
            case "<": return left < right
            case ">": return left > right
            case "=~":
                let pattern = TextPattern(right, isExtended: true)
                do { return try pattern?.match(in: Array(left.utf8)) != nil } catch {
                    throw error.failure(of: "test")
                }
            case "-nt", "-ot", "-ef":
                let files = toolbox.files
                let (first, second) = (toolbox.absolute(left), toolbox.absolute(right))
                if symbol == "-ef" {
                    return files.realPath(first).map { $0 == files.realPath(second) } ?? false
                }
                guard let one = files.entry(at: first)?.modified else { return false }
                guard let other = files.entry(at: second)?.modified else { return symbol == "-nt" }
                return symbol == "-nt" ? one > other : one < other
            default: break
            }
            let (one, other) = (try number(left), try number(right))
            switch symbol {
            case "-eq": return one == other
            case "-ne": return one != other
            case "-lt": return one < other
            case "-le": return one <= other
            case "-gt": return one > other
            default: return one >= other
            }
        }

        private func number(_ text: String) throws(ShellError) -> Int64 {
            let plain = text.drop { $0 == " " }.prefix { $0 != " " }
            guard let number = Int64(plain) else {
                throw ShellError(message: "sh: \(text): bad number", code: 2)
            }
            return number
        }
    }

    // MARK: - expr

    mutating func expr(_ arguments: [String]) throws(ShellError) {
        var argv = arguments[...]
        let result = try Self.expression(&argv, level: 0, depth: 0)
        guard argv.isEmpty, !arguments.isEmpty else {
            throw ShellError(message: "expr: syntax error", code: 2)
        }
        write(result + "\n")
        output.code = result.isEmpty || result == "0" ? 1 : 0
    }

    private static let symbols: [Set<String>] = [
        ["|"], ["&"], ["=", "==", "!=", "<", "<=", ">", ">="], ["+", "-"], ["*", "/", "%"], [":"],
    ]

    private static func expression(
        _ arguments: inout ArraySlice<String>,
        level: Int,
        depth: Int
    ) throws(ShellError) -> String {
        guard depth < 200 else { throw ShellError(message: "expr: nested too deep", code: 2) }
        guard level < symbols.count else {
            guard let word = arguments.popFirst() else {
                throw ShellError(message: "expr: syntax error", code: 2)
            }
            if word == "length", let text = arguments.popFirst() { return "\(text.count)" }
            guard word == "(" else { return word }
            let inner = try expression(&arguments, level: 0, depth: depth + 10)
            guard arguments.popFirst() == ")" else {
                throw ShellError(message: "expr: syntax error", code: 2)
            }
            return inner
        }
        var left = try expression(&arguments, level: level + 1, depth: depth + 1)
        while let symbol = arguments.first, symbols[level].contains(symbol) {
            arguments.removeFirst()
            let right = try expression(&arguments, level: level + 1, depth: depth + 1)
            left = try apply(symbol, left, right)
        }
        return left
    }

    private static func apply(
        _ symbol: String,
        _ left: String,
        _ right: String
    ) throws(ShellError) -> String {
        let isNothing = left.isEmpty || left == "0"
        switch symbol {
        case "|": return isNothing ? right : left
        case "&": return isNothing || right.isEmpty || right == "0" ? "0" : left
        case ":":
            let text = Array(left.utf8)
            let match: TextPattern.Match?
            do { match = try TextPattern(right, isExtended: false)?.match(in: text) } catch {
                throw error.failure(of: "expr")
            }
            guard let match, match.range.lowerBound == 0 else {
                return right.contains("\\(") ? "" : "0"
            }
            if right.contains("\\(") {
                return match.groups.first.flatMap { $0 }.map {
                    String(decoding: text[$0], as: UTF8.self)
                }
                    ?? ""
            }
            return "\(match.range.count)"
        case "=", "==", "!=", "<", "<=", ">", ">=":
            let order =
                if let one = Int64(left), let other = Int64(right) {
                    one < other ? -1 : one > other ? 1 : 0
                } else {
                    left < right ? -1 : left > right ? 1 : 0
                }
            let holds =
                switch symbol {
                case "=", "==": order == 0
                case "!=": order != 0
                case "<": order < 0
                case "<=": order <= 0
                case ">": order > 0
                default: order >= 0
                }
            return holds ? "1" : "0"
        default:
            guard let one = Int64(left), let other = Int64(right) else {
                throw ShellError(message: "expr: non-numeric argument", code: 2)
            }
            switch symbol {
            case "+": return "\(one &+ other)"
            case "-": return "\(one &- other)"
            case "*": return "\(one &* other)"
            default:
                guard other != 0 else {
                    throw ShellError(message: "expr: division by zero", code: 2)
                }
                if other == -1 { return symbol == "/" ? "\(0 &- one)" : "0" }
                return symbol == "/" ? "\(one / other)" : "\(one % other)"
            }
        }
    }
}
