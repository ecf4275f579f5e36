// Parsing of words, expansions and redirections.
extension ShellReader {
    /// Returns the next word of a command, or `nil` at the end of the command.
    mutating func word() throws(ShellSyntaxError) -> ScriptWord? {
        skipBlanks()
        guard let byte = current, !Self.isBreak(byte) else { return nil }
        return try wordFromHere()
    }

    /// Reads a possibly empty word up to the next blank or operator.
    ///
    /// A leading `#` is a literal.
    mutating func wordFromHere() throws(ShellSyntaxError) -> ScriptWord {
        var word = ScriptWord()
        while let byte = current, !Self.isBreak(byte) {
            try piece(byte, &word, isQuoted: false)
        }
        return word
    }

    /// Consumes the piece of a word that starts with `byte`.
    private mutating func piece(
        _ byte: UInt8,
        _ word: inout ScriptWord,
        isQuoted: Bool
    ) throws(ShellSyntaxError) {
        try enter()
        defer { leave() }
        switch byte {
        case UInt8(ascii: "'") where !isQuoted:
            let start = index + 1
            guard let end = bytes[start...].firstIndex(of: byte) else {
                throw .unfinished("unterminated quoted string")
            }
            word.append(String(decoding: bytes[start..<end], as: UTF8.self), isQuoted: true)
            index = end + 1
        case UInt8(ascii: "\"") where !isQuoted:
            index += 1
            word.append("", isQuoted: true)
            while current != byte {
                guard let inner = current else { throw .unfinished("unterminated quoted string") }
                try piece(inner, &word, isQuoted: true)
            }
            index += 1
        case UInt8(ascii: "\\"):
            guard let next = next() else {
                index += 1
                return word.append("\\", isQuoted: true)
            }
            if next == 0x0A {
                index += 2
            } else if isQuoted, !"\"\\$`".utf8.contains(next) {
                index += 1
                word.append("\\", isQuoted: true)
            } else {
                index += 1
                takeText(&word, isQuoted: true, atLeast: 1)
            }
        case UInt8(ascii: "$"): try dollar(&word, isQuoted: isQuoted)
        case UInt8(ascii: "`"):
            index += 1
            var text: [UInt8] = []
            while current != byte {
                guard let inner = current else { throw .unfinished("unterminated quoted string") }
                index += 1
                if inner == UInt8(ascii: "\\"), let next = current, "\\$`".utf8.contains(next) {
                    text.append(next)
                    index += 1
                } else {
                    text.append(inner)
                }
            }
            index += 1
            word.pieces.append(.output(String(decoding: text, as: UTF8.self), isQuoted: isQuoted))
        default: takeText(&word, isQuoted: isQuoted, atLeast: 1)
        }
    }

    /// Consumes literal characters.
    private mutating func takeText(_ word: inout ScriptWord, isQuoted: Bool, atLeast least: Int) {
        let start = index
        // Consume at least one complete UTF-8 character.
        index += least
        while let byte = current, byte & 0xC0 == 0x80 { index += 1 }
        if !isQuoted || least == 0 {
            while let byte = current, !Self.isBreak(byte), !"\\'\"$`".utf8.contains(byte) {
                index += 1
            }
        }
        word.append(String(decoding: bytes[start..<index], as: UTF8.self), isQuoted: isQuoted)
    }

    private mutating func dollar(
        _ word: inout ScriptWord,
        isQuoted: Bool
    ) throws(ShellSyntaxError) {
        index += 1
        guard let byte = current else { return word.append("$", isQuoted: isQuoted) }
        if take("((") {
            let text = try enclosed(opened: 2)
            guard text.last == UInt8(ascii: ")") else {
                // `$((a); b)`: a subshell in a substitution.
                let commands = "(" + String(decoding: text, as: UTF8.self)
                return word.pieces.append(.output(commands, isQuoted: isQuoted))
            }
            var inner = ShellReader(Array(text.dropLast()), depth: depth)
            word.pieces.append(.arithmetic(try inner.whole(), isQuoted: isQuoted))
        } else if take("(") {
            let text = String(decoding: try enclosed(opened: 1), as: UTF8.self)
            word.pieces.append(.output(text, isQuoted: isQuoted))
        } else if take("{") {
            word.pieces.append(.parameter(try braced(), isQuoted: isQuoted))
        } else if Self.isNameByte(byte), !(0x30...0x39).contains(byte) {
            let name = takeName()
            word.pieces.append(.parameter(.init(name: name), isQuoted: isQuoted))
        } else if "?$!#@*-0123456789".utf8.contains(byte) {
            index += 1
            let name = String(decoding: [byte], as: UTF8.self)
            word.pieces.append(.parameter(.init(name: name), isQuoted: isQuoted))
        } else {
            word.append("$", isQuoted: isQuoted)
        }
    }

    private mutating func takeName() -> String {
        let start = index
        while let byte = current, Self.isNameByte(byte) { index += 1 }
        return String(decoding: bytes[start..<index], as: UTF8.self)
    }

    /// Returns the text up to the matching closing parenthesis, taking quotes and escapes into
    /// account.
    private mutating func enclosed(opened: Int) throws(ShellSyntaxError) -> [UInt8] {
        let start = index
        var open = opened
        var quote: UInt8?
        while let byte = current {
            index += 1
            if byte == UInt8(ascii: "\\"), quote != UInt8(ascii: "'") {
                index += 1
            } else if let closing = quote {
                if byte == closing { quote = nil }
            } else if byte == UInt8(ascii: "'") || byte == UInt8(ascii: "\"") {
                quote = byte
            } else if byte == UInt8(ascii: "(") {
                open += 1
            } else if byte == UInt8(ascii: ")") {
                open -= 1
                if open == 0 { return Array(bytes[start..<index - 1]) }
            }
        }
        index = bytes.count
        throw .unfinished("unexpected end of file (expecting \")\")")
    }

    /// Parses the remaining input as one double-quoted word.
    mutating func whole() throws(ShellSyntaxError) -> ScriptWord {
        var word = ScriptWord([.text("", isQuoted: true)])
        while let byte = current { try piece(byte, &word, isQuoted: true) }
        return word
    }

    // MARK: - ${…}

    private mutating func braced() throws(ShellSyntaxError) -> ScriptWord.Parameter {
        if current == UInt8(ascii: "#"), let next = next(), next != UInt8(ascii: "}") {
            index += 1
            let name = parameterName()
            guard take("}") else { throw .unexpected("bad substitution") }
            return .init(name: name, change: .length)
        }
        let name = parameterName()
        guard !name.isEmpty else { throw .unexpected("bad substitution") }
        if take("}") { return .init(name: name) }
        let change = try self.change()
        guard take("}") else { throw .unfinished("missing '}'") }
        return .init(name: name, change: change)
    }

    private mutating func parameterName() -> String {
        if let byte = current, "?$!#@*-".utf8.contains(byte) {
            index += 1
            return String(decoding: [byte], as: UTF8.self)
        }
        return takeName()
    }

    private mutating func change() throws(ShellSyntaxError) -> ScriptWord.Parameter.Change {
        if take("##") { return .cut(fromEnd: false, longest: true, try inner("}")) }
        if take("#") { return .cut(fromEnd: false, longest: false, try inner("}")) }
        if take("%%") { return .cut(fromEnd: true, longest: true, try inner("}")) }
        if take("%") { return .cut(fromEnd: true, longest: false, try inner("}")) }
        if take("/") {
            let isForAll = take("/")
            let pattern = try inner("/}")
            return .replace(pattern, by: take("/") ? try inner("}") : ScriptWord(), all: isForAll)
        }
        let countsEmpty = take(":")
        if let byte = current,
            let method = ScriptWord.Parameter.Otherwise(
                rawValue: String(decoding: [byte], as: UTF8.self)
            ),
            !(countsEmpty && byte == UInt8(ascii: "-") && next() == 0x20)
        {
            index += 1
            return .otherwise(method, countsEmpty: countsEmpty, try inner("}"))
        }
        guard countsEmpty else { throw .unexpected("bad substitution") }
        let start = try inner(":}")
        return .part(start, take(":") ? try inner("}") : nil)
    }

    /// Parses a word inside braces, up to one of the characters in `ends`.
    private mutating func inner(_ ends: StaticString) throws(ShellSyntaxError) -> ScriptWord {
        let ends = Array(ends.description.utf8)
        var word = ScriptWord()
        while let byte = current, !ends.contains(byte) {
            if Self.isBreak(byte) {
                word.append(String(decoding: [byte], as: UTF8.self), isQuoted: false)
                index += 1
            } else if "\\'\"$`".utf8.contains(byte) {
                try piece(byte, &word, isQuoted: false)
            } else {
                let start = index
                while let byte = current, !ends.contains(byte), !Self.isBreak(byte),
                    !"\\'\"$`".utf8.contains(byte)
                {
                    index += 1
                }
                word.append(String(decoding: bytes[start..<index], as: UTF8.self), isQuoted: false)
            }
        }
        return word
    }

    // MARK: - Redirections

    mutating func redirection() throws(ShellSyntaxError) -> Redirection? {
        skipBlanks()
        var end = index
        while end < bytes.count, (0x30...0x39).contains(bytes[end]) { end += 1 }
        guard end < bytes.count, end - index <= 2,
            bytes[end] == UInt8(ascii: "<") || bytes[end] == UInt8(ascii: ">")
        else {
            if current == UInt8(ascii: "&"), next() == UInt8(ascii: ">") {
                index += 2
                // `&>file` is `>file 2>&1`.
                return try both()
            }
            return nil
        }
        let number = Int(String(decoding: bytes[index..<end], as: UTF8.self))
        index = end
        let isInput = bytes[end] == UInt8(ascii: "<")
        let descriptor = number ?? (isInput ? 0 : 1)
        if take("<<") { return try hereDocument(descriptor) }
        let kind = redirectionKind()
        guard let word = try word() else { throw .unexpected("redirection") }
        return Redirection(descriptor: descriptor, kind: kind, word: word)
    }

    private mutating func redirectionKind() -> Redirection.Kind {
        if take(">>") { return .append }
        if take(">&") || take("<&") { return .copy }
        if take(">|") || take(">") { return .write }
        // `<>` opens a file for reading and writing. It is treated as `<`.
        _ = take("<>") || take("<")
        return .read
    }

    /// The pseudo file descriptor of `&>`, which redirects both stdout and stderr.
    static let both = -1

    private mutating func both() throws(ShellSyntaxError) -> Redirection {
        let isAppending = take(">")
        guard let word = try word() else { throw .unexpected("redirection") }
        return Redirection(
            descriptor: Self.both,
            kind: isAppending ? .append : .write,
            word: word
        )
    }

    /// Reads the following lines up to the here-document's delimiter.
    private mutating func hereDocument(_ descriptor: Int) throws(ShellSyntaxError) -> Redirection {
        let dropsTabs = take("-")
        guard let mark = try word() else { throw .unexpected("redirection") }
        var isQuoted = false
        var end = ""
        for piece in mark.pieces {
            guard case .text(let text, let quoted) = piece else { continue }
            end += text
            isQuoted = isQuoted || quoted
        }
        var start = textsEnd
        if start == nil {
            guard let line = bytes[min(index, bytes.count)...].firstIndex(of: 0x0A) else {
                throw .unfinished("unexpected end of file (expecting \"\(end)\")")
            }
            start = line + 1
        }
        var position = start ?? bytes.count
        var text: [UInt8] = []
        while position < bytes.count {
            let lineEnd = bytes[position...].firstIndex(of: 0x0A) ?? bytes.count
            var line = bytes[position..<lineEnd]
            position = min(lineEnd + 1, bytes.count)
            if dropsTabs { line = line.drop { $0 == 0x09 } }
            if line.elementsEqual(end.utf8) {
                textsEnd = position
                return try document(descriptor, text, isQuoted: isQuoted)
            }
            text += line + [0x0A]
        }
        throw .unfinished("unexpected end of file (expecting \"\(end)\")")
    }

    private func document(
        _ descriptor: Int,
        _ text: [UInt8],
        isQuoted: Bool
    ) throws(ShellSyntaxError) -> Redirection {
        var inner = ShellReader(text)
        let word =
            isQuoted
            ? ScriptWord(quoted: String(decoding: text, as: UTF8.self)) : try inner.document()
        return Redirection(descriptor: descriptor, kind: .text, word: word)
    }

    /// Parses the text as if it were double-quoted, except that double quotes are literals.
    private mutating func document() throws(ShellSyntaxError) -> ScriptWord {
        var word = ScriptWord([.text("", isQuoted: true)])
        while let byte = current {
            if byte == UInt8(ascii: "\\"), next() == UInt8(ascii: "\"") {
                word.append("\\\"", isQuoted: true)
                index += 2
            } else {
                try piece(byte, &word, isQuoted: true)
            }
        }
        return word
    }
}
