/// Finds the level of a line that is neither JSON nor logfmt.
///
/// The formats differ in their timestamps, but nearly all put the level before the message, in
/// capitals, in brackets or as the first word. So one rule reads them, and the first level wins.
struct PlainLine {
    /// A run of letters, digits and underscores.
    private struct Word {
        let range: Range<Int>
        let hasDigit: Bool
        let isUppercase: Bool
    }

    /// The values which state that there is no error.
    static let absences: Set<String> = ["", "null", "nil", "<nil>", "none", "false", "0", "{}"]

    private static let searchedBytes = 500
    /// The number of words in which a level is expected.
    ///
    /// A timestamp alone has up to nine.
    private static let headerWords = 40
    private static let levelKeys: Set<String> = ["level", "lvl", "severity"]
    private static let errorWords: Set<String> = [
        "error", "fatal", "panic", "fail", "failed", "crit", "critical", "emerg",
    ]

    private static let systemErrors: Set<String> = [
        "permission denied", "connection refused", "no such file or directory", "no such host",
        "address already in use", "no space left on device",
    ]

    private let text: String
    private let bytes: [UInt8]
    private var words: [Word] = []

    init(_ text: String) {
        self.text = text
        bytes = text.leadingBytes(Self.searchedBytes)
        words.reserveCapacity(32)
        var start = 0
        var hasDigit = false
        var isUppercase = true
        for index in 0...bytes.count {
            switch self[index] {
            case "0"..."9": hasDigit = true
            case "a"..."z", "\u{80}"...: isUppercase = false
            case "A"..."Z", "_": break
            default:
                if start < index {
                    let range = start..<index
                    words.append(Word(range: range, hasDigit: hasDigit, isUppercase: isUppercase))
                }
                start = index + 1
                hasDigit = false
                isUppercase = true
            }
        }
    }

    func read(into line: inout ParsedLine) {
        let request = HTTPRequestLine(text)
        line.message = text
        line.fields = request?.fields ?? []
        // The path and the user agent of a request can contain any word.
        if let (level, end) = redisLevel ?? declaredLevel(before: request?.start ?? bytes.count) {
            let start = bytes[end...].firstIndex { !":]>|- \t".utf8.contains($0) } ?? bytes.count
            line.level = max(level, phpLevel ?? level)
            line.isDeclared = true
            line.message = String(decoding: text.utf8.dropFirst(start), as: UTF8.self)
        } else if let request {
            line.level = request.level
            line.message = request.message
        } else if hasErrorWord || endsWithSystemError {
            line.level = .error
        } else if words.contains(where: { names($0, kind: "Warning") }) {
            line.level = .warning
        }
    }

    /// Whether the text reports a failure, as opposed to `error=null` or `0 failed`.
    var hasErrorWord: Bool {
        words.indices.contains { index in
            let word = words[index]
            guard !word.hasDigit, word.range.count > 3 else { return false }
            if ends(word, with: "Exception") || names(word, kind: "Error") { return true }
            guard "efpc".utf8.contains(bytes[word.range.lowerBound] | 0x20) else { return false }
            let name = name(of: word)
            return (Self.errorWords.contains(name) || name == "exception")
                && !isInPath(word) && !isNegated(index)
        }
    }

    /// Go's `log.Fatal` and the shell print the system's error without any level.
    private var endsWithSystemError: Bool {
        guard let colon = bytes.lastIndex(of: UInt8(ascii: ":")), bytes.count - colon < 30 else {
            return false
        }
        return Self.systemErrors.contains(
            String(decoding: bytes[colon...].dropFirst(2), as: UTF8.self).lowercased()
        )
    }

    // MARK: - Declared levels

    /// The level of a line such as `1:M 03 Jan 2027 10:00:00.000 # text`, and the end of its symbol.
    ///
    /// - Source: redis: src/server.c (`serverLogRaw`).
    private var redisLevel: (LogLevel, Int)? {
        guard words.count > 8, words[0].hasDigit, self[words[0].range.upperBound] == ":",
            words[1].range.count == 1, words[1].isUppercase, !words[1].hasDigit
        else { return nil }
        let symbol = words[8].range.upperBound + 1
        switch self[symbol] {
        case ".", "-": return (.debug, symbol + 1)
        case "*": return (.info, symbol + 1)
        case "#":
            // Redis has no level above this one.
            let isError = hasErrorWord && words.count > 9 && name(of: words[9]) != "warning"
            return (isError ? .error : .warning, symbol + 1)
        default: return nil
        }
    }

    /// The level of a script's error, which PHP-FPM passes on as a notice or a warning of its own.
    private var phpLevel: LogLevel? {
        let start = words.indices.dropLast(2).last {
            bytes[words[$0].range].elementsEqual("PHP".utf8)
        }
        guard let start else { return nil }
        let names = words[start + 1...start + 2].map(name)
        return names[1] == "error" ? .error : names[0] == "warning" ? .warning : nil
    }

    private func declaredLevel(before end: Int) -> (LogLevel, Int)? {
        var isFirst = true
        for (index, word) in words.prefix(Self.headerWords).enumerated()
        where word.range.upperBound <= end {
            if let level = initial(at: index, isFirst: isFirst)
                ?? level(at: index, isFirst: isFirst)
            {
                return (level, word.range.upperBound)
            }
            // Months, weekdays and time zones belong to the timestamp.
            let isShortName = word.range.count <= 4 && self[word.range.lowerBound] <= "Z"
            isFirst = isFirst && (word.hasDigit || isShortName)
        }
        return nil
    }

    /// Reads glog's `E0103 10:00:00`, or a single letter after the timestamp.
    private func initial(at index: Int, isFirst: Bool) -> LogLevel? {
        let word = words[index]
        guard isFirst, word.isUppercase, self[word.range.upperBound] == " " else { return nil }
        let isGlog =
            word.range == 0..<5 && bytes[1..<5].allSatisfy { (0x30...0x39).contains($0) }
            && self[8] == ":"
        let isAlone = word.range.count == 1 && index > 3 && words[..<index].allSatisfy(\.hasDigit)
        return isGlog || isAlone ? LogLevel(initial: bytes[word.range.lowerBound]) : nil
    }

    private func level(at index: Int, isFirst: Bool) -> LogLevel? {
        let word = words[index]
        guard !word.hasDigit, (3...11).contains(word.range.count) else { return nil }
        let before = self[word.range.lowerBound - 1]
        let after = self[word.range.upperBound]
        let isBracketed =
            (before == "[" || before == "<") && (after == " " || after == ">") || after == "]"
        let followsKey =
            (before == "=" || before == "\"") && index > 0
            && Self.levelKeys.contains(name(of: words[index - 1]))
        let isLeading = isFirst && ": \t|".unicodeScalars.contains(after)
        // An indented line usually continues a record, and can quote source code.
        let isIndented = self[0] == " " || self[0] == "\t"
        let isMarked =
            isIndented
            ? isFirst && (word.isUppercase || isBracketed)
            : word.isUppercase || isBracketed || isLeading || followsKey
        guard isMarked else { return nil }
        let name = name(of: word)
        // PostgreSQL and MySQL have their own names for information.
        if name == "log" { return word.isUppercase && after == ":" ? .info : nil }
        if name == "note" || name == "system" { return before == "[" && after == "]" ? .info : nil }
        guard let level = LogLevel(name: name) else { return nil }
        if isBracketed || followsKey { return level }
        let isLabel = word.isUppercase && isFirst && after != "="
        return isInPath(word) || level >= .error && !isLabel && isNegated(index) ? nil : level
    }

    // MARK: - Words

    /// Returns the byte at an index, or a null character outside the text.
    private subscript(index: Int) -> Unicode.Scalar {
        Unicode.Scalar(bytes.indices.contains(index) ? bytes[index] : 0)
    }

    private func name(of word: Word) -> String {
        String(decoding: bytes[word.range], as: UTF8.self).lowercased()
    }

    private func ends(_ word: Word, with suffix: String) -> Bool {
        word.range.count >= suffix.utf8.count
            && bytes[word.range].suffix(suffix.utf8.count).elementsEqual(suffix.utf8)
    }

    /// Whether a word is a type such as `ValueError:` or `DeprecationWarning:`.
    private func names(_ word: Word, kind: String) -> Bool {
        self[word.range.upperBound] == ":" && word.range.count > kind.utf8.count
            && ends(word, with: kind)
    }

    /// Whether a word is part of a name such as `/var/log/error.log` or `--fail-fast`.
    ///
    /// Monolog's `app.ERROR:` is a level.
    private func isInPath(_ word: Word) -> Bool {
        let before = self[word.range.lowerBound - 1]
        let after = self[word.range.upperBound]
        let isJoined =
            "./-".unicodeScalars.contains(after)
            && ("a"..."z").contains(self[word.range.upperBound + 1])
        return before == "/" || !word.isUppercase && (isJoined || before == "." || before == "-")
    }

    private func isNegated(_ index: Int) -> Bool {
        let word = words[index]
        if index > 0, self[words[index - 1].range.upperBound] == " ",
            words[index - 1].range.upperBound + 1 == word.range.lowerBound,
            ["no", "without", "0"].contains(name(of: words[index - 1]))
        {
            return true
        }
        let gap = bytes[word.range.upperBound...].prefix { "\"':= <".utf8.contains($0) }
        guard gap.contains(where: ":=".utf8.contains) else { return false }
        if gap.suffix(3).starts(with: "\"\"".utf8) || gap.suffix(2).starts(with: "\"\"".utf8) {
            return true
        }
        guard index + 1 < words.count, words[index + 1].range.lowerBound == gap.endIndex else {
            return false
        }
        let value = words[index + 1]
        return Self.absences.contains(name(of: value)) && self[value.range.upperBound] != "."
    }
}

extension String {
    /// Copies the first bytes at once, which `Array(utf8.prefix(_:))` does one by one.
    func leadingBytes(_ count: Int) -> [UInt8] {
        var text = self
        return text.withUTF8 { Array(UnsafeBufferPointer(rebasing: $0.prefix(count))) }
    }
}
