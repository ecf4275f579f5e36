/// The words that one word becomes: what stood for text without quotes is taken apart at blanks.
struct WordFields {
    private(set) var done: [ShellPattern] = []
    private var open: ShellPattern?
    private let separators: Set<Character>

    init(separators: String) { self.separators = Set(separators) }

    /// Text that was written, or stands between quotes.
    mutating func append(_ text: some StringProtocol, isQuoted: Bool) {
        var pattern = open ?? ShellPattern()
        pattern.append(text, isQuoted: isQuoted)
        open = pattern
    }

    /// Text that came of a variable or a command without quotes.
    ///
    /// A separator that is no blank ends a word, also an empty one.
    mutating func appendApart(_ text: String) {
        var rest = text[...]
        var isAfterWord = false
        while let first = rest.first {
            guard separators.contains(first) else {
                let word = rest.prefix { !separators.contains($0) }
                append(word, isQuoted: false)
                rest = rest[word.endIndex...]
                isAfterWord = false
                continue
            }
            rest = rest.dropFirst()
            if first.isWhitespace {
                isAfterWord = isAfterWord || open != nil
                close()
            } else {
                if open == nil, !isAfterWord { done.append(ShellPattern()) }
                close()
                isAfterWord = false
            }
        }
    }

    /// Begins another word.
    mutating func close() {
        if let open { done.append(open) }
        open = nil
    }

    consuming func finished() -> [ShellPattern] {
        close()
        return done
    }
}
