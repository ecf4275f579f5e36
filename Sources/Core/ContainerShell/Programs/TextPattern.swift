/// A regular expression, basic or extended, matched against bytes.
///
/// The matcher backtracks, but has a step limit so that a pathological pattern cannot hang it.
/// It has POSIX syntax, captures and backreferences, which the console's `RegularExpression` lacks.
package struct TextPattern: Codable, Hashable, Sendable {
    struct Match {
        var range: Range<Int>
        /// The ranges captured by `\(…\)`, in order.
        var groups: [Range<Int>?]
    }

    private indirect enum Node: Codable, Hashable, Sendable {
        case byte(UInt8)
        case any
        case set([ClosedRange<UInt8>], isInverted: Bool)
        case start, end, wordEdge
        case group(Int, [[Node]])
        case back(Int)
        case times(Node, least: Int, most: Int)
    }

    private var branches: [[Node]]
    private var groupCount = 0
    private let ignoresCase: Bool

    private static let depthMaximum = 1_000

    /// Parses an expression.
    ///
    /// Returns `nil` if it is invalid.
    package init?(
        _ text: String,
        isExtended: Bool,
        ignoresCase: Bool = false,
        isFixed: Bool = false
    ) {
        self.ignoresCase = ignoresCase
        branches = []
        if isFixed {
            branches = text.split(separator: "\n", omittingEmptySubsequences: false)
                .map { $0.utf8.map { .byte(ignoresCase ? Self.folded($0) : $0) } }
            return
        }
        var reader = Reader(rest: Array(text.utf8)[...], isExtended: isExtended, ignoresCase)
        guard let read = reader.branches(depth: 0), reader.rest.isEmpty else { return nil }
        branches = read
        groupCount = reader.groupCount
    }

    private static func folded(_ byte: UInt8) -> UInt8 {
        (0x41...0x5A).contains(byte) ? byte + 0x20 : byte
    }

    // MARK: - Parsing

    private struct Reader {
        var rest: ArraySlice<UInt8>
        let isExtended: Bool
        let ignoresCase: Bool
        var groupCount = 0

        init(rest: ArraySlice<UInt8>, isExtended: Bool, _ ignoresCase: Bool) {
            self.rest = rest
            self.isExtended = isExtended
            self.ignoresCase = ignoresCase
        }

        /// Consumes an operator that needs a backslash in basic expressions.
        private mutating func take(_ symbol: Unicode.Scalar) -> Bool {
            let byte = UInt8(ascii: symbol)
            if isExtended {
                guard rest.first == byte else { return false }
                rest = rest.dropFirst()
                return true
            }
            guard rest.starts(with: [UInt8(ascii: "\\"), byte]) else { return false }
            rest = rest.dropFirst(2)
            return true
        }

        private func isNext(_ symbol: Unicode.Scalar) -> Bool {
            var copy = self
            return copy.take(symbol)
        }

        mutating func branches(depth: Int) -> [[Node]]? {
            guard depth < 50 else { return nil }
            var branches: [[Node]] = []
            repeat {
                var nodes: [Node] = []
                while !rest.isEmpty, !isNext("|"), !(depth > 0 && isNext(")")) {
                    guard let node = node(isFirst: nodes.isEmpty, depth) else { return nil }
                    nodes.append(repeated(node))
                }
                branches.append(nodes)
            } while take("|")
            return branches
        }

        private mutating func node(isFirst: Bool, _ depth: Int) -> Node? {
            if take("(") {
                groupCount += 1
                let number = groupCount
                guard let inner = branches(depth: depth + 1), take(")") else { return nil }
                return .group(number, inner)
            }
            guard let byte = rest.popFirst() else { return nil }
            switch byte {
            case UInt8(ascii: "."): return .any
            case UInt8(ascii: "["): return set()
            case UInt8(ascii: "^") where isFirst || isExtended: return .start
            case UInt8(ascii: "$")
            where rest.isEmpty || isExtended || isNext("|") || (depth > 0 && isNext(")")):
                return .end
            case UInt8(ascii: "\\"):
                guard let next = rest.popFirst() else { return nil }
                switch next {
                case 0x31...0x39: return .back(Int(next - 0x30))
                case UInt8(ascii: "n"): return .byte(0x0A)
                case UInt8(ascii: "t"): return .byte(0x09)
                case UInt8(ascii: "b"), UInt8(ascii: "<"), UInt8(ascii: ">"): return .wordEdge
                case UInt8(ascii: "s"): return .set([0x09...0x0D, 0x20...0x20], isInverted: false)
                case UInt8(ascii: "S"): return .set([0x09...0x0D, 0x20...0x20], isInverted: true)
                case UInt8(ascii: "w"): return .set(Self.word, isInverted: false)
                case UInt8(ascii: "W"): return .set(Self.word, isInverted: true)
                case UInt8(ascii: "d"): return .set([0x30...0x39], isInverted: false)
                default: return .byte(next)
                }
            default: return .byte(ignoresCase ? TextPattern.folded(byte) : byte)
            }
        }

        private static let word: [ClosedRange<UInt8>] = [
            0x30...0x39, 0x41...0x5A, 0x5F...0x5F, 0x61...0x7A,
        ]

        private static let classes: [String: [ClosedRange<UInt8>]] = [
            "alpha": [0x41...0x5A, 0x61...0x7A], "digit": [0x30...0x39],
            "alnum": [0x30...0x39, 0x41...0x5A, 0x61...0x7A], "upper": [0x41...0x5A],
            "lower": [0x61...0x7A], "space": [0x09...0x0D, 0x20...0x20],
            "blank": [0x09...0x09, 0x20...0x20],
            "punct": [0x21...0x2F, 0x3A...0x40, 0x5B...0x60, 0x7B...0x7E],
            "xdigit": [0x30...0x39, 0x41...0x46, 0x61...0x66],
        ]

        private mutating func set() -> Node? {
            var ranges: [ClosedRange<UInt8>] = []
            let isInverted = rest.first == UInt8(ascii: "^")
            if isInverted { rest = rest.dropFirst() }
            var isFirst = true
            while let byte = rest.popFirst() {
                if byte == UInt8(ascii: "]"), !isFirst {
                    return .set(ranges, isInverted: isInverted)
                }
                isFirst = false
                if byte == UInt8(ascii: "["), rest.first == UInt8(ascii: ":") {
                    let name = rest.dropFirst().prefix { $0 != UInt8(ascii: ":") }
                    guard let known = Self.classes[String(decoding: name, as: UTF8.self)] else {
                        return nil
                    }
                    ranges += known
                    rest = rest.dropFirst(name.count + 3)
                } else if rest.first == UInt8(ascii: "-"), let last = rest.dropFirst().first,
                    last != UInt8(ascii: "]")
                {
                    guard byte <= last else { return nil }
                    ranges.append(byte...last)
                    rest = rest.dropFirst(2)
                } else {
                    ranges.append(byte...byte)
                }
            }
            return nil
        }

        private mutating func repeated(_ node: Node) -> Node {
            var node = node
            if case .start = node { return node }
            while true {
                if rest.first == UInt8(ascii: "*") {
                    rest = rest.dropFirst()
                    node = .times(node, least: 0, most: .max)
                } else if take("+") {
                    node = .times(node, least: 1, most: .max)
                } else if take("?") {
                    node = .times(node, least: 0, most: 1)
                } else if take("{") {
                    let text = String(
                        decoding: rest.prefix { !"}\\".utf8.contains($0) },
                        as: UTF8.self
                    )
                    rest = rest.dropFirst(text.utf8.count)
                    _ = take("}")
                    let parts = text.split(separator: ",", omittingEmptySubsequences: false)
                    let least = min(max(Int(parts.first ?? "") ?? 0, 0), 1_000)
                    let most = parts.count > 1 ? Int(parts[1]) ?? .max : least
                    node = .times(node, least: least, most: most)
                } else {
                    return node
                }
                // Stop at a nested repetition, because further nesting only adds cost.
                if case .times(.times, _, _) = node { return node }
            }
        }
    }

    // MARK: - Matching

    private struct Run {
        let text: [UInt8]
        let ignoresCase: Bool
        var groups: [Range<Int>?]
        var stepsLeft: Int
        var isTooDeep = false
        private var depth = 0

        init(text: [UInt8], ignoresCase: Bool, groups: [Range<Int>?], steps: Int) {
            stepsLeft = steps
            self.text = text
            self.ignoresCase = ignoresCase
            self.groups = groups
        }

        typealias Rest = (inout Run, Int) -> Int?

        mutating func match(_ nodes: ArraySlice<Node>, _ index: Int, _ then: Rest) -> Int? {
            depth += 1
            defer { depth -= 1 }
            if depth >= TextPattern.depthMaximum { isTooDeep = true }
            stepsLeft -= 1
            guard !isTooDeep, stepsLeft > 0 else { return nil }
            var (nodes, index) = (nodes, index)
            while let node = nodes.popFirst() {
                stepsLeft -= 1
                switch node {
                case .group(let number, let branches):
                    return match(number, branches, nodes, index, then)
                case .times(let inner, let least, let most):
                    return repeated(inner, least, most, nodes, index, then)
                default:
                    guard let next = step(node, index) else { return nil }
                    index = next
                }
            }
            return then(&self, index)
        }

        private mutating func match(
            _ number: Int,
            _ branches: [[Node]],
            _ rest: ArraySlice<Node>,
            _ index: Int,
            _ then: Rest
        ) -> Int? {
            let old = groups[number]
            for branch in branches {
                let end = match(branch[...], index) { run, end in
                    let before = run.groups[number]
                    run.groups[number] = index..<end
                    if let last = run.match(rest, end, then) { return last }
                    run.groups[number] = before
                    return nil
                }
                if let end { return end }
            }
            groups[number] = old
            return nil
        }

        private mutating func repeated(
            _ node: Node,
            _ least: Int,
            _ most: Int,
            _ rest: ArraySlice<Node>,
            _ index: Int,
            _ then: Rest
        ) -> Int? {
            if case .group = node {
                guard most > 0 else { return match(rest, index, then) }
                let longer = match([node], index) { run, end in
                    guard end > index else { return nil }
                    let most = most == .max ? most : most - 1
                    return run.repeated(node, max(0, least - 1), most, rest, end, then)
                }
                if let longer { return longer }
                return least <= 0 ? match(rest, index, then) : nil
            }
            // Match greedily one position at a time, then backtrack.
            var indices = [index]
            while indices.count <= most, let next = step(node, indices[indices.count - 1]) {
                indices.append(next)
                if next == indices[indices.count - 2] { break }
            }
            while indices.count > least {
                if let end = match(rest, indices.removeLast(), then) { return end }
                if stepsLeft <= 0 { return nil }
            }
            return nil
        }

        private func step(_ node: Node, _ index: Int) -> Int? {
            switch node {
            case .start: return index == 0 ? index : nil
            case .end: return index == text.count ? index : nil
            case .wordEdge:
                let before = index > 0 && ShellReader.isNameByte(text[index - 1])
                let after = index < text.count && ShellReader.isNameByte(text[index])
                return before != after ? index : nil
            case .back(let number):
                guard groups.indices.contains(number), let range = groups[number] else {
                    return nil
                }
                let end = index + range.count
                guard end <= text.count, text[index..<end].elementsEqual(text[range]) else {
                    return nil
                }
                return end
            case .group, .times: return nil
            case .byte, .any, .set: break
            }
            guard index < text.count else { return nil }
            let byte = ignoresCase ? TextPattern.folded(text[index]) : text[index]
            switch node {
            case .byte(let desired): return byte == desired ? index + 1 : nil
            case .set(let ranges, let isInverted):
                let isHeld = ranges.contains {
                    $0.contains(byte) || (ignoresCase && $0.contains(text[index]))
                        || (ignoresCase && (0x61...0x7A).contains(byte) && $0.contains(byte - 0x20))
                }
                return isHeld != isInverted ? index + 1 : nil
            default: return index + 1
            }
        }
    }

    package func isFound(in text: [UInt8], stepLimit: Int) throws(ExceededLimit) -> Bool {
        try match(in: text, stepLimit: stepLimit) != nil
    }

    /// Returns the first match at or after `start`.
    func match(
        in text: [UInt8],
        from start: Int = 0,
        stepLimit: Int = 1_000_000
    ) throws(ExceededLimit) -> Match? {
        // A pattern that starts with `.*` matches at the first position or not at all.
        let isAnchored = branches.allSatisfy {
            if case .times(.any, _, .max)? = $0.first { true } else { false }
        }
        var run = Run(
            text: text,
            ignoresCase: ignoresCase,
            groups: [Range<Int>?](repeating: nil, count: groupCount + 1),
            // Scanning a long line is not backtracking.
            steps: stepLimit + 8 * text.count
        )
        guard start <= text.count else { return nil }
        for index in start...text.count {
            var longest: (end: Int, groups: [Range<Int>?])?
            for branch in branches {
                run.groups = [Range<Int>?](repeating: nil, count: groupCount + 1)
                let end = run.match(branch[...], index) { _, end in end }
                if let end, end > longest?.end ?? -1 { longest = (end, run.groups) }
            }
            if run.isTooDeep {
                throw ExceededLimit(
                    what: "the regular expression",
                    limit: "\(Self.depthMaximum) nested repetitions"
                )
            }
            if run.stepsLeft <= 0 {
                throw ExceededLimit(what: "the regular expression", limit: "\(stepLimit) steps")
            }
            if let longest {
                return Match(range: index..<longest.end, groups: Array(longest.groups.dropFirst()))
            }
            if isAnchored { break }
        }
        return nil
    }
}
