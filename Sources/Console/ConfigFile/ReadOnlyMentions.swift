import Basics

/// Finds the lines of a faulty configuration that were probably meant to set read-only mode.
///
/// It reads the text, because an error can keep a line from being parsed as a key at all.
struct ReadOnlyMentions {
    static let key = "read-only"

    /// The line of each setting that was loaded.
    var loaded: [Int] = []
    /// The first line of each top-level key, and of each context with its name.
    var sections: [(line: Int, context: String?)] = []

    static func isKey(_ word: some StringProtocol) -> Bool {
        let letters = word.lowercased().filter(\.isLetter)
        return letters.contains("readonly") || letters == "ro"
            || NearestWord.nearest(to: letters, among: ["readonly"]) != nil
    }

    /// The contexts whose setting was not loaded, with `nil` for one that may concern any context.
    func contextsWithLostSetting(in source: String) -> [String?] {
        let lines = source.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
        return zip(1..., lines).flatMap { number, line -> [String?] in
            guard Self.mentions(in: line) > loaded.count(where: { $0 == number }) else { return [] }
            let start = sections.map(\.line).filter { $0 <= number }.max()
            let owners = sections.filter { $0.line == start }.map(\.context)
            return owners.isEmpty ? [nil] : owners
        }
    }

    /// Counts the keys, which start a line or follow a bracket or a comma, unlike a flag in a command.
    private static func mentions(in line: Substring) -> Int {
        line.prefix { $0 != "#" }.split { "{[,".contains($0) }.count { entry in
            let words = entry.split { ":=".contains($0) }
            let isBare = words.count == 1
            // A missing colon joins the key and its value.
            return words.dropLast(isBare ? 0 : 1).contains { word in
                word.split(separator: " ").count <= 3 && !word.contains("--") && isKey(word)
            }
        }
    }
}
