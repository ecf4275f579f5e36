/// A positional argument from a usage line, such as `SERVICE` or `[ARG...]`.
struct DockerArgument: Hashable, Sendable {
    let isOptional: Bool
    let isRepeated: Bool
    let choices: [WordChoice]

    /// Parses one word of a usage line.
    ///
    /// - Parameters:
    ///   - text: The word.
    ///   - isNew: Whether the command creates the named object, so that existing names must not be
    ///     suggested.
    init(_ text: Substring, isNew: Bool) {
        isOptional = text.hasPrefix("[")
        isRepeated = text.hasSuffix("...]")
        if text.contains(":TAG") {
            choices = [WordChoice(choices: [.name(.image)])]
        } else {
            let bare = text.drop { "[(".contains($0) }.prefix { !"]).".contains($0) }
            choices = bare.split(separator: "|").flatMap { Self.choices($0, isNew: isNew) }
        }
    }

    private static func choices(_ word: Substring, isNew: Bool) -> [WordChoice] {
        switch word {
        case "SERVICE=REPLICAS": return [WordChoice(choices: [.name(.service)], ending: "=")]
        case "file": return [WordChoice(choices: [.name(.file)])]
        case "NAME":
            let kinds: [NameKind] = [
                .container, .image, .service, .node, .network, .volume, .secret, .config,
            ]
            return [WordChoice(choices: kinds.map(WordChoice.Word.name))]
        default:
            if word.allSatisfy(\.isLowercase) { return [WordChoice(word)] }
            guard let kind = NameKind(rawValue: word.lowercased()), !isNew || kind == .image
            else { return [] }
            return [WordChoice(choices: [.name(kind)])]
        }
    }
}
