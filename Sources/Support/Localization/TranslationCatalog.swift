/// The translations of the console's English messages into one language.
package struct TranslationCatalog: Sendable {
    /// The translations, keyed by the trimmed English text with `%@` for each value.
    private let templates: [String: TranslationTemplate]
    /// The keys that occur more than once.
    package let repeated: [String]

    package static let korean = TranslationCatalog(KoreanTexts.all)

    /// Returns a language's catalog, or `nil` for English, which is the source language.
    static func of(_ language: Language) -> TranslationCatalog? {
        switch language {
        case .english: nil
        case .korean: korean
        }
    }

    /// Parses entries that consist of an English line followed by its translation, indented by four
    /// spaces.
    ///
    /// Empty lines and lines that start with `#` are ignored. The translation `=` keeps the English
    /// text.
    init(_ texts: [String]) {
        var templates: [String: TranslationTemplate] = [:]
        var repeated: [String] = []
        for text in texts {
            var key: Substring?
            for line in text.split(separator: "\n") where !line.hasPrefix("# ") {
                guard line.hasPrefix("    ") else {
                    key = line
                    continue
                }
                guard let english = key.map(String.init) else { continue }
                let message = String(line.dropFirst(4))
                let template = TranslationTemplate(message == "=" ? english : message)
                if templates.updateValue(template, forKey: english) != nil {
                    repeated.append(english)
                }
                key = nil
            }
        }
        self.templates = templates
        self.repeated = repeated
    }

    package var keys: [String] { templates.keys.sorted() }

    /// Returns the zero-based indices of the values that a translation uses, in order of
    /// appearance.
    package func arguments(of key: String) -> [Int] { templates[key]?.arguments ?? [] }

    func text(_ key: String, _ arguments: [String], gaps: MissingTranslations?) -> String? {
        let key = key.trimmed
        guard let template = templates[key.text] else {
            if let gaps, Self.needsTranslation(key.text) { gaps.record(key.text) }
            return nil
        }
        return "\(key.before)\(template.text(with: arguments))\(key.after)"
    }

    /// Whether a text needs a translation because it contains more than symbols, numbers and
    /// values.
    ///
    /// Text that contains Hangul is already translated.
    private static func needsTranslation(_ key: String) -> Bool {
        var letters = 0
        for scalar in key.unicodeScalars {
            if scalar.value >= 0xAC00, scalar.value <= 0xD7A3 { return false }
            letters = scalar.properties.isAlphabetic ? letters + 1 : 0
            if letters == 2 { return true }
        }
        return false
    }
}

extension String {
    /// The text split into leading spaces, content and trailing spaces.
    fileprivate var trimmed: (before: Substring, text: String, after: Substring) {
        let before = prefix { $0 == " " }
        guard before.endIndex < endIndex else { return (before, "", "") }
        var end = endIndex
        while self[index(before: end)] == " " { end = index(before: end) }
        return (before, String(self[before.endIndex..<end]), self[end...])
    }
}
