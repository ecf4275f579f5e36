/// A text in the languages that its lesson is written in.
///
/// What stands in backquotes is typed or pressed, or is a name. An empty line begins a paragraph.
package struct LessonText: Hashable, Sendable {
    /// By the language's code, `en`.
    package var words: [String: String]

    package init(_ words: [String: String] = [:]) { self.words = words }

    /// The text in a language; in English, or whatever there is, where it has none.
    package func text(in language: String) -> String {
        words[language] ?? words["en"] ?? words.sorted { $0.key < $1.key }.first?.value ?? ""
    }

    package var isEmpty: Bool { words.values.allSatisfy(\.isEmpty) }

    /// What stands in backquotes in a language.
    package func marked(in language: String) -> [String] {
        text(in: language).split(separator: "`", omittingEmptySubsequences: false).enumerated()
            .filter { $0.offset % 2 == 1 }.map { String($0.element) }
    }
}
