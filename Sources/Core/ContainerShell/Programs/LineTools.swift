/// The options and collected lines of a running `sort`.
struct Sort: Codable, Sendable {
    var isNumeric = false
    var isHuman = false
    var isReversed = false
    var isUnique = false
    var ignoresCase = false
    /// The field to sort by, starting at 1.
    var field: Int?
    var separator: UInt8?
    var lines: [[UInt8]] = []

    private func key(_ line: [UInt8]) -> [UInt8] {
        guard let field else { return line }
        if let separator {
            let parts = line.split(separator: separator, omittingEmptySubsequences: false)
            return parts.count >= field ? Array(parts[field - 1]) : []
        }
        let parts = line.split { $0 == 0x20 || $0 == 0x09 }
        return parts.count >= field ? Array(parts[field - 1]) : []
    }

    private static func number(_ text: [UInt8]) -> Double {
        let text = text.drop { $0 == 0x20 || $0 == 0x09 }
        return Double(
            String(decoding: text.prefix { "+-.0123456789".utf8.contains($0) }, as: UTF8.self)
        ) ?? 0
    }

    private func size(_ text: [UInt8]) -> Double {
        let factors: [UInt8: Double] = [0x4B: 1e3, 0x6B: 1e3, 0x4D: 1e6, 0x47: 1e9, 0x54: 1e12]
        return Self.number(text) * (text.last.flatMap { factors[$0] } ?? 1)
    }

    var result: [UInt8] {
        let keyed = lines.map { line -> (key: [UInt8], number: Double, line: [UInt8]) in
            var key = key(line)
            if ignoresCase { key = key.map { (0x61...0x7A).contains($0) ? $0 - 0x20 : $0 } }
            return (key, isHuman ? size(key) : isNumeric ? Self.number(key) : 0, line)
        }
        var sorted = keyed.sorted { left, right in
            if left.number != right.number { return (left.number < right.number) != isReversed }
            if !isNumeric, !isHuman, left.key != right.key {
                return left.key.lexicographicallyPrecedes(right.key) != isReversed
            }
            if isUnique || left.line == right.line { return false }
            return left.line.lexicographicallyPrecedes(right.line) != isReversed
        }
        if isUnique {
            var kept: [(key: [UInt8], number: Double, line: [UInt8])] = []
            for entry in sorted {
                let isSame = kept.last.map {
                    isNumeric || isHuman ? $0.number == entry.number : $0.key == entry.key
                }
                if isSame != true { kept.append(entry) }
            }
            sorted = kept
        }
        return sorted.flatMap { $0.line + [0x0A] }
    }
}

/// The options and state of a running `uniq`.
struct Unique: Codable, Sendable {
    var showsCount = false
    var onlyRepeated = false
    var onlySingle = false
    private var last: [UInt8]?
    private var count = 0

    init(showsCount: Bool, onlyRepeated: Bool, onlySingle: Bool) {
        self.showsCount = showsCount
        self.onlyRepeated = onlyRepeated
        self.onlySingle = onlySingle
    }

    mutating func take(_ line: [UInt8]) -> [UInt8] {
        if line == last {
            count += 1
            return []
        }
        defer { (last, count) = (line, 1) }
        return finish()
    }

    mutating func finish() -> [UInt8] {
        guard let line = last, !(onlyRepeated && count == 1), !(onlySingle && count > 1) else {
            return []
        }
        return Array((showsCount ? "\(ShellUtilities.padded(count, 7)) " : "").utf8) + line + [0x0A]
    }
}

/// The options of a running `cut`.
struct Cut: Codable, Sendable {
    var ranges: [ClosedRange<Int>]
    var isBytes: Bool
    var separator: UInt8
    var onlyWithSeparator = false

    /// Parses a list such as `1,3-5,7-`.
    ///
    /// Returns `nil` if it is invalid.
    static func ranges(_ text: String) -> [ClosedRange<Int>]? {
        var ranges: [ClosedRange<Int>] = []
        for part in text.split(separator: ",", omittingEmptySubsequences: false) {
            let ends = part.split(separator: "-", omittingEmptySubsequences: false)
            let first = ends[0].isEmpty ? 1 : Int(ends[0])
            let last = ends.count > 1 ? (ends[1].isEmpty ? Int.max : Int(ends[1])) : first
            guard part != "-", let first, let last, first > 0, first <= last, ends.count <= 2 else {
                return nil
            }
            ranges.append(first...last)
        }
        return ranges
    }

    func cut(_ line: [UInt8]) -> [UInt8] {
        func isDesired(_ index: Int) -> Bool { ranges.contains { $0.contains(index + 1) } }
        if isBytes {
            return line.enumerated().filter { isDesired($0.offset) }.map(\.element) + [0x0A]
        }
        let parts = line.split(separator: separator, omittingEmptySubsequences: false)
        guard parts.count > 1 else { return onlyWithSeparator ? [] : line + [0x0A] }
        let desired = parts.enumerated().filter { isDesired($0.offset) }.map { Array($0.element) }
        return Array(desired.joined(separator: [separator])) + [0x0A]
    }
}

/// The options and state of a running `tr`.
struct Translation: Codable, Sendable {
    private var from: [UInt8]
    private var to: [UInt8]
    private let deletes: Bool
    private let squeezes: Bool
    private let isInverted: Bool
    private var last: UInt8?

    init(_ from: String, _ to: String, deletes: Bool, squeezes: Bool, isInverted: Bool) {
        self.from = Self.set(from)
        self.to = Self.set(to)
        self.deletes = deletes
        self.squeezes = squeezes
        self.isInverted = isInverted
    }

    private static let classes: [String: ClosedRange<UInt8>] = [
        "[:lower:]": 0x61...0x7A, "[:upper:]": 0x41...0x5A, "[:digit:]": 0x30...0x39,
    ]

    /// Expands ranges such as `a-z`, escapes such as `\n`, and character classes.
    private static func set(_ text: String) -> [UInt8] {
        if text == "[:space:]" { return [0x09, 0x0A, 0x0B, 0x0C, 0x0D, 0x20] }
        if text == "[:alnum:]" {
            return Array(0x30...0x39) + Array(0x41...0x5A) + Array(0x61...0x7A)
        }
        if text == "[:alpha:]" { return Array(0x41...0x5A) + Array(0x61...0x7A) }
        if let known = classes[text] { return Array(known) }
        var result: [UInt8] = []
        var rest = TextEscapes.bytes(of: text).bytes[...]
        while let byte = rest.popFirst() {
            if rest.first == UInt8(ascii: "-"), let end = rest.dropFirst().first, byte <= end {
                result += Array(byte...end)
                rest = rest.dropFirst(2)
            } else {
                result.append(byte)
            }
        }
        return result
    }

    mutating func take(_ bytes: [UInt8]) -> [UInt8] {
        var result: [UInt8] = []
        for byte in bytes {
            let index = from.firstIndex(of: byte)
            let isMeant = (index != nil) != isInverted
            if isMeant, deletes { continue }
            var new = byte
            if isMeant, !to.isEmpty, !deletes { new = to[min(index ?? to.count, to.count - 1)] }
            let squeezed = to.isEmpty || deletes ? isMeant : to.contains(new) && isMeant
            if squeezes, squeezed, last == new { continue }
            last = new
            result.append(new)
        }
        return result
    }
}
