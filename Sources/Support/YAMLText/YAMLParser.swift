import CYAML

extension YAMLElement {
    /// The maximum nesting depth of a settings file.
    private static let settingsDepth = 100

    /// Parses the first document of a text, or returns `nil` if there is no document.
    ///
    /// - Parameters:
    ///   - bytes: The YAML text in UTF-8, or in UTF-16 with a byte order mark.
    ///   - depth: The maximum nesting depth.
    ///   - allowsVersion12: Whether a `%YAML 1.2` directive is valid.
    /// - Returns: The document, with aliases unresolved and duplicate keys preserved.
    /// - Throws: ``YAMLError``
    package static func document(
        in bytes: some Sequence<UInt8>,
        depth: Int,
        allowsVersion12: Bool = true
    ) throws(YAMLError) -> YAMLElement? {
        let options = YAMLParser.Options(
            depth: depth,
            isForSettings: false,
            allowsVersion12: allowsVersion12
        )
        return try parse(Array(bytes), options)
    }

    /// Parses a text with a single document, or returns `nil` if there is no document.
    ///
    /// Aliases are resolved, and duplicate keys are rejected.
    package static func settings(in bytes: some Sequence<UInt8>) throws(YAMLError) -> YAMLElement? {
        try parse(Array(bytes), YAMLParser.Options(depth: settingsDepth, isForSettings: true))
    }

    private static func parse(
        _ bytes: [UInt8],
        _ options: YAMLParser.Options
    ) throws(YAMLError) -> YAMLElement? {
        let result = bytes.withUnsafeBufferPointer { bytes in
            Result { () throws(YAMLError) in
                let parser = YAMLParser(bytes, options)
                defer { parser.end() }
                return try parser.document()
            }
        }
        return try result.mapError { $0.namingWhitespace(in: bytes) }.get()
    }
}

/// Builds a tree from libyaml's events.
private final class YAMLParser {
    struct Options {
        let depth: Int
        let isForSettings: Bool
        var allowsVersion12 = true
    }

    private var parser = yaml_parser_t()
    private let bytes: UnsafeBufferPointer<UInt8>
    private let options: Options
    private var anchors: [String: (element: YAMLElement, size: Size, height: Int)] = [:]
    /// The size of the document so far, with aliases expanded.
    private var size = Size()
    /// The deepest level reached in the current element, with aliases expanded.
    private var deepest = 0

    private struct Size {
        var values = 0
        var bytes = 0
    }

    private static let limit = Size(values: 50_000, bytes: 8 * 1_048_576)
    /// The maximum length of a key in bytes.
    ///
    /// YAML allows 1,024 characters unless `?` precedes it.
    private static let keyLimit = 4_096

    /// Creates a parser.
    ///
    /// The bytes must remain valid until ``end()`` is called.
    init(_ bytes: UnsafeBufferPointer<UInt8>, _ options: Options) {
        self.bytes = bytes
        self.options = options
        // Initialization fails only if memory is exhausted.
        precondition(yaml_parser_initialize(&parser) == 1)
        yaml_parser_set_input_string(&parser, bytes.baseAddress, bytes.count)
    }

    func end() { yaml_parser_delete(&parser) }

    func document() throws(YAMLError) -> YAMLElement? {
        _ = try next()
        guard try next().kind == YAML_DOCUMENT_START_EVENT else { return nil }
        let root = try element(next(), depth: 0)
        _ = try next()
        if options.isForSettings {
            let end = try next()
            guard end.kind == YAML_STREAM_END_EVENT else {
                throw failure("multiple documents are not supported", at: end.location)
            }
        }
        return root
    }

    /// A libyaml event, copied into Swift-managed memory.
    private struct Event {
        let kind: yaml_event_type_t
        let location: YAMLLocation
        var tag = ""
        var anchor: String?
        var text = ""
        var isPlain = false
    }

    private func next() throws(YAMLError) -> Event {
        var raw = yaml_event_t()
        guard yaml_parser_parse(&parser, &raw) == 1 else { throw parserError }
        defer { yaml_event_delete(&raw) }
        var event = Event(kind: raw.type, location: Self.location(raw.start_mark))
        switch raw.type {
        case YAML_SCALAR_EVENT:
            let scalar = raw.data.scalar
            event.text = String(
                decoding: UnsafeBufferPointer(start: scalar.value, count: scalar.length),
                as: UTF8.self
            )
            event.isPlain = scalar.style == YAML_PLAIN_SCALAR_STYLE
            (event.tag, event.anchor) = (Self.text(scalar.tag) ?? "", Self.text(scalar.anchor))
        case YAML_SEQUENCE_START_EVENT:
            let start = raw.data.sequence_start
            (event.tag, event.anchor) = (Self.text(start.tag) ?? "", Self.text(start.anchor))
        case YAML_MAPPING_START_EVENT:
            let start = raw.data.mapping_start
            (event.tag, event.anchor) = (Self.text(start.tag) ?? "", Self.text(start.anchor))
        case YAML_DOCUMENT_START_EVENT where !options.allowsVersion12:
            if raw.data.document_start.version_directive?.pointee.minor == 2 {
                throw failure("found incompatible YAML document", at: event.location)
            }
        case YAML_ALIAS_EVENT: event.anchor = Self.text(raw.data.alias.anchor)
        default: break
        }
        return event
    }

    private func element(_ event: Event, depth: Int) throws(YAMLError) -> YAMLElement {
        let (sizeBefore, deepestBefore) = (size, deepest)
        deepest = depth
        defer { deepest = max(deepest, deepestBefore) }
        let target = event.kind == YAML_ALIAS_EVENT ? anchors[event.anchor ?? ""] : nil
        try count(
            target?.size ?? Size(values: 1, bytes: event.text.utf8.count),
            depth: depth + (target?.height ?? 0),
            at: event.location
        )
        let content: YAMLElement.Content
        switch event.kind {
        case YAML_ALIAS_EVENT:
            guard options.isForSettings else {
                content = .alias(event.anchor ?? "")
                break
            }
            guard let target else { throw failure("found undefined alias", at: event.location) }
            return target.element
        case YAML_SEQUENCE_START_EVENT:
            var items: [YAMLElement] = []
            var item = try next()
            while item.kind != YAML_SEQUENCE_END_EVENT {
                items.append(try element(item, depth: depth + 1))
                item = try next()
            }
            content = .sequence(items)
        case YAML_MAPPING_START_EVENT: content = .mapping(try members(depth: depth + 1))
        default: content = .scalar(event.text, isPlain: event.isPlain)
        }
        let anchor = event.kind == YAML_ALIAS_EVENT ? nil : event.anchor
        let made = YAMLElement(
            content: content,
            tag: event.tag,
            anchor: anchor,
            location: event.location
        )
        if let anchor {
            let own = Size(
                values: size.values - sizeBefore.values,
                bytes: size.bytes - sizeBefore.bytes
            )
            anchors[anchor] = (made, own, deepest - depth)
        }
        return made
    }

    private func count(_ more: Size, depth: Int, at location: YAMLLocation) throws(YAMLError) {
        size.values += more.values
        size.bytes += more.bytes
        deepest = depth
        let problem: String
        if depth >= options.depth {
            problem = "nested deeper than \(options.depth) levels"
        } else if size.values > Self.limit.values {
            problem = "more than \(Self.limit.values) values after expanding aliases"
        } else if size.bytes > Self.limit.bytes {
            problem = "more than \(Self.limit.bytes) bytes of text after expanding aliases"
        } else {
            return
        }
        throw YAMLError(kind: .limit, problem: problem, location: location)
    }

    private func members(depth: Int) throws(YAMLError) -> [YAMLElement.Member] {
        var members: [YAMLElement.Member] = []
        var names: Set<String> = []
        var event = try next()
        while event.kind != YAML_MAPPING_END_EVENT {
            let bytesBefore = size.bytes
            let key = try element(event, depth: depth)
            guard size.bytes - bytesBefore <= Self.keyLimit else {
                let problem = "a key is longer than \(Self.keyLimit) bytes"
                throw YAMLError(kind: .limit, problem: problem, location: event.location)
            }
            if options.isForSettings, let name = key.text, !names.insert(name).inserted {
                throw YAMLError(
                    kind: .duplicateKey(name),
                    problem: "duplicate key \"\(name)\"",
                    location: key.location
                )
            }
            members.append(.init(key: key, value: try element(next(), depth: depth)))
            event = try next()
        }
        return members
    }

    // MARK: - Errors

    private func failure(_ problem: String, at location: YAMLLocation) -> YAMLError {
        YAMLError(kind: .syntax, problem: problem, location: location)
    }

    private var parserError: YAMLError {
        let problem = parser.problem.map { String(cString: $0) } ?? "out of memory"
        if parser.error == YAML_READER_ERROR {
            let line = bytes.prefix(parser.problem_offset).count { $0 == UInt8(ascii: "\n") } + 1
            let location = YAMLLocation(line: line, column: 1)
            // A zero byte is a part of a character in UTF-32, or in UTF-16 without a byte order mark.
            if problem.hasPrefix("control characters"), parser.problem_value != 0 {
                return failure(problem, at: location)
            }
            let encoding = parser.encoding == YAML_UTF8_ENCODING ? "UTF-8" : "UTF-16"
            return YAMLError(
                kind: .encoding,
                problem: "the file is not valid \(encoding)",
                location: location
            )
        }
        var error = failure(problem, at: Self.location(parser.problem_mark))
        if let context = parser.context {
            error.context = String(cString: context)
            error.contextLine = parser.context_mark.line + 1
        }
        return error
    }

    private static func location(_ mark: yaml_mark_t) -> YAMLLocation {
        YAMLLocation(line: mark.line + 1, column: mark.column + 1)
    }

    private static func text(_ bytes: UnsafeMutablePointer<yaml_char_t>?) -> String? {
        bytes.map { String(cString: $0) }
    }
}
