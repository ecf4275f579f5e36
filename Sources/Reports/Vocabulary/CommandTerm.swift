package import Localization

/// skep's name for an action, with the words that users of other tools try for it.
package struct CommandTerm: Sendable {
    /// What to type at the prompt, or the ID of an action that has only a key.
    package let name: String
    /// The command in a shell, or `nil` if there is none.
    package let shell: String?
    package let synonyms: [String]

    /// - Parameters:
    ///   - name: The name at the prompt.
    ///   - shell: The command in a shell, if it differs. It is empty if there is none.
    ///   - synonyms: Words and phrases, separated by commas.
    init(_ name: String, shell: String? = nil, _ synonyms: String = "") {
        self.name = name
        self.shell = shell == "" ? nil : shell ?? "skep " + name
        self.synonyms = synonyms.split(separator: ",").map {
            $0.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        }
    }

    /// The terms of one task, which share a heading in the help.
    package struct Topic: Sendable {
        package let title: LocalizedText
        package let terms: [CommandTerm]
    }

    package static let all = topics.flatMap(\.terms)

    /// Returns the terms that have a word or a phrase as a synonym, and then those with that name.
    package static func matching(_ phrase: String) -> [CommandTerm] {
        let phrase = phrase.lowercased()
        return all.filter { $0.synonyms.contains(phrase) } + all.filter { $0.name == phrase }
    }
}
