/// Rejects the invalid TOML that crashes the parser, toml++.
///
/// The parser recurses once for each part of a dotted key. It also fails assertions on malformed
/// dates, and on table names and array elements that start with an unexpected character.
struct TOMLPrecheck {
    private static let keyPartLimit = 32
    private static let valueEnds = Array(" \t\r\n,]}#".utf8)

    private var keyParts = 1
    /// The open brackets and braces of the current value.
    private var open: [UInt8] = []
    private var isInValue = false
    /// The last character that is not whitespace.
    private var previous: Unicode.Scalar = " "

    static func check(_ text: String, file: String) throws(ThemeProblem) {
        var rest = Array(text.utf8).trimmingPrefix("\u{FEFF}".utf8)
        var state = TOMLPrecheck()
        var line = 1
        var quote: [UInt8] = []
        while let byte = rest.first {
            var length = 1
            if byte == UInt8(ascii: "\n") {
                line += 1
                state.keyParts = 1
                state.isInValue = !state.open.isEmpty
                if quote.count == 1 { quote = [] }
            } else if !quote.isEmpty {
                if rest.starts(with: quote) {
                    // A multiline string can end in up to two extra quotes.
                    length = quote.count == 1 ? 1 : rest.prefix(5).prefix { $0 == byte }.count
                    quote = []
                } else if byte == UInt8(ascii: "\\"), quote[0] == UInt8(ascii: "\""),
                    rest.dropFirst().first != UInt8(ascii: "\n")
                {
                    length = 2
                }
            } else if "\"'".utf8.contains(byte) {
                quote = rest.starts(with: [byte, byte, byte]) ? [byte, byte, byte] : [byte]
                length = quote.count
            } else if byte == UInt8(ascii: "#") {
                length = rest.prefix { $0 != UInt8(ascii: "\n") }.count
            } else if let reason = state.error(at: byte, before: rest.dropFirst()) {
                throw ThemeProblem(file: file, line: line, reason: .notTOML(reason))
            }
            rest = rest.dropFirst(length)
        }
    }

    /// Reads a byte that is outside strings and comments.
    private mutating func error(at byte: UInt8, before rest: ArraySlice<UInt8>) -> String? {
        let follows: [Unicode.Scalar] = open.last == UInt8(ascii: "[") ? ["[", ","] : ["="]
        let startsValue = isInValue && follows.contains(previous)
        if byte > UInt8(ascii: " ") { previous = Unicode.Scalar(byte) }
        switch Unicode.Scalar(byte) {
        case ",": keyParts = 1
        case ".":
            keyParts += 1
            if keyParts > Self.keyPartLimit {
                return "a key has more than \(Self.keyPartLimit) dotted parts"
            }
        case "=": isInValue = true
        case "[" where !isInValue:
            guard let first = rest.trimmingPrefix("[".utf8).first(where: { $0 != 32 && $0 != 9 }),
                !"\"'_-".utf8.contains(first), first < 0x80
            else { break }
            let character = Character(Unicode.Scalar(first))
            if !character.isLetter, !character.isNumber { return "expected a table name after [" }
        case "0"..."9" where startsValue:
            // Themes have no use for dates. The parser looks 128 characters ahead for one.
            let value = rest.prefix(128).prefix { !Self.valueEnds.contains($0) }
            if value.contains(UInt8(ascii: "-")) { return "a value with a hyphen needs quotes" }
        case "[", "{": open.append(byte)
        case "]": _ = open.popLast()
        case "}": if open.popLast() == UInt8(ascii: "[") { return "expected ] instead of }" }
        case _ where byte >= 0x80: return "a key or value with non-ASCII characters needs quotes"
        default: break
        }
        return nil
    }
}
