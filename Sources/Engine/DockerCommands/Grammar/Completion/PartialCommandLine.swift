/// A best-effort parse of a partially typed line.
struct PartialCommandLine {
    /// The words of the current command, excluding the last word.
    private(set) var arguments: [String] = []
    /// The last word so far; empty after a space.
    private(set) var typed = ""
    /// Whether the last word is the file name after `>`.
    private(set) var isFile = false
    /// Whether a quote is still open, so that the end of the word is unknown.
    private(set) var isQuoted = false

    init(_ line: String) {
        var outer: [[String]] = []
        var word: String?
        var rest = line[...]
        func isOpen(_ quote: Character) -> Bool {
            guard let end = rest.firstIndex(of: quote) else { return true }
            word = (word ?? "") + rest[..<end]
            rest = rest[rest.index(after: end)...]
            return false
        }
        while let character = rest.popFirst() {
            switch character {
            case "'", "\"":
                if isOpen(character) {
                    isQuoted = true
                    return
                }
            case "$" where rest.first == "(":
                rest.removeFirst()
                outer.append(arguments)
                (arguments, word, isFile) = ([], nil, false)
            case ")" where !outer.isEmpty:
                // The substitution's value is not known yet, but it counts as a word.
                (arguments, word) = (outer.removeLast(), "$()")
            case "|", ";", "&": (arguments, word, isFile) = ([], nil, false)
            case ">": (word, isFile) = (nil, true)
            case _ where character.isWhitespace:
                if let word, isFile {
                    isFile = word.isEmpty
                } else if let word {
                    arguments.append(word)
                }
                word = nil
            default: word = (word ?? "") + String(character)
            }
        }
        typed = word ?? ""
    }
}
