/// A text in each language of its lesson.
///
/// Backticks mark commands, keys and names. An empty line starts a new paragraph.
package struct LessonText: Hashable, Sendable {
    /// The translations by language code, such as `en`.
    package var texts: [String: String]

    package init(_ texts: [String: String] = [:]) { self.texts = texts }

    /// Returns the text in a language, falling back to English and then to any available language.
    package func text(in language: String) -> String {
        texts[language] ?? texts["en"] ?? texts.sorted { $0.key < $1.key }.first?.value ?? ""
    }

    package var isEmpty: Bool { texts.values.allSatisfy(\.isEmpty) }

    /// Returns the backtick-quoted spans in the translation for `language`.
    package func marked(in language: String) -> [String] {
        text(in: language).split(separator: "`", omittingEmptySubsequences: false).enumerated()
            .filter { $0.offset % 2 == 1 }.map { String($0.element) }
    }
}
