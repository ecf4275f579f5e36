/// An expanded word, which may contain wildcards.
struct ShellPattern: Sendable {
    /// A pattern character.
    ///
    /// Quoted characters have no special meaning.
    struct Letter: Sendable {
        let character: Character
        var isQuoted = false

        fileprivate var isActive: Bool { !isQuoted && "*?[".contains(character) }
    }

    private static let wordsMaximum = 65_536

    private var pieces: [(text: String, isQuoted: Bool)] = []

    init() {}

    mutating func append(_ text: some StringProtocol, isQuoted: Bool) {
        pieces.append((String(text), isQuoted))
    }

    var text: String { pieces.map(\.text).joined() }

    private var hasWildcards: Bool {
        pieces.contains { !$0.isQuoted && $0.text.utf8.contains(where: "*?[".utf8.contains) }
    }

    private var letters: [Letter] {
        pieces.flatMap { text, isQuoted in text.map { Letter(character: $0, isQuoted: isQuoted) } }
    }

    /// Whether the pattern matches a string, as in `case`.
    func matches(_ text: some StringProtocol) -> Bool { Self.fits(letters[...], text) }

    /// The length of any matching string, or `nil` if the pattern contains `*`.
    private var length: Int? {
        let slots = Self.slots(letters[...])
        let hasStar = slots.contains { if case .star = $0 { true } else { false } }
        return hasStar ? nil : slots.count
    }

    private func lengths(upTo most: Int) -> [Int] {
        guard let length else { return Array(0...most) }
        return length <= most ? [length] : []
    }

    /// Matches the pattern against the start or end of a string, for `${name#pattern}` and similar
    /// forms.
    ///
    /// - Returns: the number of characters to remove, or `nil` if there is no match.
    func cut(_ text: String, fromEnd: Bool, longest: Bool) -> Int? {
        let characters = Array(text)
        let lengths = lengths(upTo: characters.count)
        return (longest ? lengths.reversed() : lengths).first { length in
            matches(String(fromEnd ? characters.suffix(length) : characters.prefix(length)))
        }
    }

    /// Returns the string with the first match or all matches replaced.
    func replacing(in text: String, by new: String, all: Bool) -> String {
        let characters = Array(text)
        var result = ""
        var start = 0
        while start < characters.count {
            let lengths = lengths(upTo: characters.count - start).reversed()
            let length = lengths.first {
                $0 > 0 && matches(String(characters[start..<start + $0]))
            }
            guard let length else {
                result.append(characters[start])
                start += 1
                continue
            }
            result += new
            start += length
            // Stop early because an overlong value is rejected when it is stored.
            if !all || result.utf8.count > ShellJob.lengthMaximum { break }
        }
        return result + String(characters[start...])
    }

    /// Expands the pattern to sorted paths.
    ///
    /// As in a shell, a pattern without matches expands to itself.
    ///
    /// - Parameter entries: returns the names in a directory.
    /// - Returns: one word per match, or the pattern itself.
    func words(_ entries: (String) -> [String]) -> [String] {
        guard hasWildcards else { return [text] }
        var found = [""]
        var isSure = true
        let parts = letters.split(omittingEmptySubsequences: false) { $0.character == "/" }
        for (index, part) in parts.enumerated() {
            if index > 0 { found = found.map { $0 + "/" } }
            let part = Array(part)
            if part.contains(where: \.isActive) {
                isSure = false
                found = found.flatMap { directory in
                    entries(directory).filter { Self.matches(part, $0) }
                        .map { directory + $0 }
                }
                // Cyclic links can produce more paths than fit in memory.
                if found.count > Self.wordsMaximum { return [text] }
            } else if isSure {
                found = found.map { $0 + String(part.map(\.character)) }
            } else {
                let name = String(part.map(\.character))
                found = found.filter {
                    let names = entries($0)
                    return name.isEmpty ? !names.isEmpty : names.contains(name)
                }
                .map { $0 + name }
            }
        }
        return found.isEmpty ? [text] : found.sorted()
    }

    /// One element of a pattern: `*`, `?`, a `[…]` set or a literal character.
    private enum SlotKey {
        /// Any number of characters.
        case star
        case any
        case set([Character])
        case exactly(Character)

        func allows(_ character: Character) -> Bool {
            switch self {
            case .star, .any: true
            case .set(let set): ShellPattern.holds(set, character)
            case .exactly(let desired): desired == character
            }
        }
    }

    private static func slots(_ letters: ArraySlice<Letter>) -> [SlotKey] {
        var slots: [SlotKey] = []
        var rest = letters
        while let letter = rest.popFirst() {
            switch letter.isActive ? letter.character : "x" {
            case "*": slots.append(.star)
            case "?": slots.append(.any)
            case "[":
                // An unclosed bracket is a literal.
                guard let end = rest.dropFirst().firstIndex(where: { $0.character == "]" }) else {
                    slots.append(.exactly("["))
                    continue
                }
                slots.append(.set(rest[..<end].map(\.character)))
                rest = rest[(end + 1)...]
            default: slots.append(.exactly(letter.character))
            }
        }
        return slots
    }

    /// Whether a pattern matches a file name.
    ///
    /// A leading dot must be matched explicitly.
    ///
    /// A mismatch backtracks only to the last star, so the time is bounded by the product of both
    /// lengths.
    private static func matches(_ letters: [Letter], _ name: String) -> Bool {
        if name.first == ".", letters.first?.isActive ?? true { return false }
        return fits(letters[...], name)
    }

    private static func fits(_ letters: ArraySlice<Letter>, _ name: some StringProtocol) -> Bool {
        let (slots, name) = (slots(letters), Array(name))
        var (position, index) = (0, 0)
        var star: (position: Int, index: Int)?
        while index < name.count {
            if position < slots.count, case .star = slots[position] {
                star = (position, index)
                position += 1
            } else if position < slots.count, slots[position].allows(name[index]) {
                position += 1
                index += 1
            } else if let last = star {
                star = (last.position, last.index + 1)
                (position, index) = (last.position + 1, last.index + 1)
            } else {
                return false
            }
        }
        return slots[position...].allSatisfy { if case .star = $0 { true } else { false } }
    }

    /// Whether a character is in a set such as `a-z_` or `!0-9`.
    private static func holds(_ set: [Character], _ character: Character) -> Bool {
        let isInverted = set.first == "!" || set.first == "^"
        var rest = set[...].dropFirst(isInverted ? 1 : 0)
        var isHeld = false
        while let first = rest.popFirst() {
            if rest.first == "-", rest.count > 1 {
                let last = rest[rest.startIndex + 1]
                rest = rest.dropFirst(2)
                isHeld = isHeld || (first <= character && character <= last)
            } else {
                isHeld = isHeld || first == character
            }
        }
        return isHeld != isInverted
    }
}
