/// The part that a line can play in a stack trace or in another record of several lines.
enum TraceShape {
    case blank, indented
    /// The first line of a Python traceback.
    case traceback
    /// The sentence between two Python tracebacks.
    case chain
    /// The file and line with which Node.js starts the report of an uncaught exception.
    case nodeLocation
    /// The location of a Rust panic, whose message is in the next line.
    case panic
    /// The name of an exception, and its message.
    case exception
    /// A name such as `com.acme.Declined:`, which is an exception only under an error.
    case qualifiedName
    /// A function in a stack trace of Go or Rails, which is not indented.
    case frame
    /// Another line that only occurs inside a stack trace.
    case connective
    /// A line that PostgreSQL adds to its previous message.
    case detail
    /// The line with which .NET's console logger starts a record, such as `fail: App.Cart[0]`.
    case category
    /// A line that starts with a digit, as timestamps and addresses do.
    case numbered
    case other

    private static let starts: [(String, TraceShape)] = [
        ("Traceback (most recent call last)", .traceback),
        ("During handling of the above exception", .chain),
        ("The above exception was the direct cause", .chain),
        ("Exception in thread ", .exception), ("Unhandled exception. ", .exception),
        ("Caused by:", .connective), ("--- End of ", .connective), ("goroutine ", .connective),
        ("created by ", .connective), ("[signal ", .connective), ("exit status ", .connective),
        ("Node.js v", .connective), ("[SQL: ", .connective), ("[parameters: ", .connective),
        ("(Background on this error", .connective), ("Stack trace:", .connective),
        ("[stacktrace]", .connective),
        ("[previous exception]", .connective), ("\"}", .connective),
        ("stack backtrace:", .connective), ("note: ", .connective),
    ]
    private static let details = ["DETAIL", "HINT", "STATEMENT", "CONTEXT", "QUERY", "LOCATION"]
    private static let space = UInt8(ascii: " ")
    private static let digits = UInt8(ascii: "0")...UInt8(ascii: "9")
    private static let colon = UInt8(ascii: ":")

    init(_ text: String) {
        let bytes = Self.untagged(text.leadingBytes(240))
        guard let first = bytes.first else {
            self = .blank
            return
        }
        if first == Self.space || first == UInt8(ascii: "\t") {
            self = .indented
        } else if bytes.count <= 2, "}])^".utf8.contains(first) {
            self = .connective
        } else if first == UInt8(ascii: "#"), bytes.count > 1, Self.digits.contains(bytes[1]) {
            self = .connective
        } else if bytes.starts(with: "thread '".utf8), text.contains(" panicked at ") {
            self = text.hasSuffix(":") ? .panic : .exception
        } else if Self.isDetail(bytes) {
            self = .detail
        } else if Self.digits.contains(first) {
            self = .numbered
        } else {
            self =
                Self.starts.first { bytes.starts(with: $0.0.utf8) }?.1 ?? Self.ofRuby(
                    bytes,
                    in: text
                ) ?? Self.ofName(bytes)
        }
    }

    /// Removes the request ID with which Rails starts each line of a record.
    private static func untagged(_ bytes: [UInt8]) -> [UInt8] {
        guard bytes.first == UInt8(ascii: "["), let end = bytes.firstIndex(of: UInt8(ascii: "]")),
            end > 32,
            bytes[1..<end].allSatisfy("0123456789abcdef-".utf8.contains)
        else { return bytes }
        return Array(bytes[(end + 1)...].drop { $0 == space })
    }

    /// Reads `cart.rb:10:in 'total'`, which can have an exception after it, and `Name (message):`.
    private static func ofRuby(_ bytes: [UInt8], in text: String) -> TraceShape? {
        let words = bytes.split(separator: space, maxSplits: 3)
        if words.prefix(3).contains(where: { $0.suffix(3).elementsEqual(":in".utf8) }) {
            return text.hasSuffix("'") ? .frame : .exception
        }
        let isType =
            words.count > 1 && words[1].first == UInt8(ascii: "(")
            && words[0].count { (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains($0) } > 1
        return isType && text.hasSuffix("):") ? .exception : nil
    }

    /// Whether the line has a label such as `DETAIL:  `, with PostgreSQL's two spaces.
    private static func isDetail(_ bytes: [UInt8]) -> Bool {
        let end = bytes.indices.dropLast(2).first {
            bytes[$0] == colon && bytes[$0 + 1] == space && bytes[$0 + 2] == space
        }
        guard let end else { return false }
        return details.contains { bytes[..<end].suffix($0.utf8.count).elementsEqual($0.utf8) }
    }

    /// Returns the shape of a line that starts with the name of a file, type or function.
    private static func ofName(_ bytes: [UInt8]) -> TraceShape {
        let words = bytes.split(separator: space, maxSplits: 2)
        guard let word = words.first else { return .other }
        let name = word.prefix { $0 != colon }
        let isException = ["Exception", "Error"].contains {
            name.suffix($0.utf8.count).elementsEqual($0.utf8)
        }
        // Node.js and .NET can put a code between the name and the colon.
        let hasCode =
            words.count > 1 && words[1].last == colon && "[(".utf8.contains(words[1].first ?? 0)
        if isException, words.count == 1 || word.last == colon || hasCode { return .exception }
        if words.count == 2, word.count == 5, word.last == colon, bytes.last == UInt8(ascii: "]") {
            return .category
        }
        let isLocation = ["/", "file://", "node:"].contains { word.starts(with: $0.utf8) }
        if words.count == 1, isLocation {
            let file = word.dropLast(word.reversed().prefix(while: digits.contains).count)
            let isScript = word.starts(with: "node:".utf8) || file.suffix(3).starts(with: "js".utf8)
            return isScript && file.last == colon ? .nodeLocation : .other
        }
        let type = name.split(separator: UInt8(ascii: ".")).dropFirst().last?.first
        if let type, (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains(type), word.last == colon {
            return .qualifiedName
        }
        let isCall = word.contains(UInt8(ascii: "(")) && bytes.last == UInt8(ascii: ")")
        let isFunction = words.count == 1 && word.dropLast().contains(UInt8(ascii: "."))
        let isName = (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(bytes[0] | 0x20)
        return (isCall || isFunction) && isName ? .frame : .other
    }
}
