import CTOML

/// A parsed TOML document as plain values, with the line numbers of its keys.
struct TOMLDocument {
    indirect enum Node {
        case string(String)
        case array([Node])
        case table([Entry])
        case number(Int)
        /// Dates and other types that themes do not use.
        case other
    }

    struct Entry {
        let key: String
        let node: Node
    }

    /// The entries in alphabetical order, as the parser returns them.
    let entries: [Entry]
    private let lines: KeyLines

    init(_ text: String, file: String) throws(ThemeProblem) {
        try TOMLPrecheck.check(text, file: file)
        var builder = NodeBuilder()
        withUnsafeMutablePointer(to: &builder) { context in
            let handler: CTOMLHandler = { context, event, text, length, number in
                let bytes = UnsafeRawBufferPointer(start: text, count: length)
                context?.assumingMemoryBound(to: NodeBuilder.self).pointee
                    .add(event, String(decoding: bytes, as: UTF8.self), Int(number))
            }
            ctoml_parse(text, text.utf8.count, handler, context)
        }
        if let (line, message) = builder.error {
            throw ThemeProblem(file: file, line: line, reason: .notTOML(message))
        }
        entries = builder.root
        lines = KeyLines(text)
    }

    /// Returns the line of a key, or of its enclosing table if the key has no line of its own.
    func line(of path: [String]) -> Int? { lines.line(of: path) }
}

package enum TOMLLibrary {
    package static var version: String { String(cString: ctoml_version()) }
}

/// Builds a document from the parser's events.
private struct NodeBuilder {
    private(set) var root: [TOMLDocument.Entry] = []
    private(set) var error: (line: Int, message: String)?
    /// The unfinished arrays and tables, each with the key of its next value.
    private var open: [(isTable: Bool, key: String, entries: [TOMLDocument.Entry])] = []

    mutating func add(_ event: CTOMLEvent, _ text: String, _ number: Int) {
        switch event {
        case .key: open[open.count - 1].key = text
        case .string: append(.string(text))
        case .integer: append(.number(number))
        case .other: append(.other)
        case .array, .table: open.append((event == .table, "", []))
        case .end:
            let (isTable, _, entries) = open.removeLast()
            guard !open.isEmpty else { return root = entries }
            append(isTable ? .table(entries) : .array(entries.map(\.node)))
        case .error: error = (number, text)
        }
    }

    private mutating func append(_ node: TOMLDocument.Node) {
        let last = open.count - 1
        open[last].entries.append(TOMLDocument.Entry(key: open[last].key, node: node))
    }
}

/// Finds the line of each key in a TOML text, because the parser reports lines only for syntax
/// errors.
private struct KeyLines {
    private var lines: [String: Int] = [:]

    init(_ text: String) {
        var section: [String] = []
        var number = 0
        for line in text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline) {
            number += 1
            let content = line.drop { $0 == " " || $0 == "\t" }
            if content.hasPrefix("[") {
                let inside = content.dropFirst().prefix { $0 != "]" }
                section = Self.parts(of: inside)
                record(section, at: number)
            } else if !content.hasPrefix("#"), let equals = Self.equals(in: content) {
                record(section + Self.parts(of: content[..<equals]), at: number)
            }
        }
    }

    func line(of path: [String]) -> Int? {
        var path = path
        while !path.isEmpty {
            if let line = lines[Self.name(path)] { return line }
            path.removeLast()
        }
        return nil
    }

    private mutating func record(_ path: [String], at line: Int) {
        let name = Self.name(path)
        if lines[name] == nil { lines[name] = line }
    }

    /// Joins a key path, so that a quoted `"border.focus"` and a bare `border.focus` get the same
    /// name.
    private static func name(_ path: [String]) -> String { path.joined(separator: ".") }

    private static func parts(of key: Substring) -> [String] {
        let plain = key.filter { $0 != "\"" && $0 != "'" && $0 != " " && $0 != "\t" }
        return plain.split(separator: ".").map { String($0) }
    }

    private static func equals(in line: Substring) -> Substring.Index? {
        var quote: Character?
        for index in line.indices {
            let character = line[index]
            if let open = quote {
                if character == open { quote = nil }
            } else if character == "\"" || character == "'" {
                quote = character
            } else if character == "=" {
                return index
            }
        }
        return nil
    }
}
