/// A flag of a docker command.
struct DockerFlag: Hashable, Sendable {
    /// Which values a flag takes, in docker's words for them.
    enum Kind: String, Hashable, Sendable {
        case toggle = "switch"
        case string, strings, list, map, filter, command
        case int, uint, uint32, float, decimal, bytes, duration
        /// A duration that is not below zero.
        case length = "duration+"
        case config, secret, network, mount, port, ulimit
        case preference = "pref"
        case credential = "credential-spec"
        case authority = "external-ca"
        case address = "node-addr"
        case certificate = "pem-file"
        case subnets = "ipNetSlice"

        /// What help shows behind the name of the flag.
        var word: String {
            switch self {
            case .toggle: ""
            case .length: Kind.duration.rawValue
            default: rawValue
            }
        }

        /// Whether several values may stand in one, with commas in between.
        var isParted: Bool {
            switch self {
            case .strings, .config, .secret, .network, .mount, .port, .authority, .subnets: true
            default: false
            }
        }

        /// Whether each value is one more, instead of another one.
        var isRepeated: Bool {
            switch self {
            case .list, .map, .filter, .ulimit, .preference: true
            default: isParted
            }
        }
    }

    let name: String
    let letter: Character?
    let kind: Kind
    let words: [WordChoice]
    /// Whether docker takes other words, too.
    let isOpen: Bool
    /// As docker's help shows it.
    let standard: String?
    /// Empty for a flag that docker takes, but does not show.
    let summary: String

    /// Where docker's messages name a flag, they name the letter, too.
    var fullName: String { (letter.map { "-\($0), " } ?? "") + "--\(name)" }

    /// The same flag of a command that leaves alone what is not typed.
    var withoutStandard: DockerFlag {
        DockerFlag(
            name: name,
            letter: letter,
            kind: kind,
            words: words,
            isOpen: isOpen,
            standard: nil,
            summary: summary
        )
    }

    var isHidden: Bool { summary.isEmpty }
}

/// Words that may stand in one place: one word, or the names of a kind, or what begins with `key=`
/// and goes on with one of several.
struct WordChoice: Hashable, Sendable {
    /// What stands for itself, or for all names of a kind.
    enum Word: Hashable, Sendable {
        case word(String)
        case name(NameKind)

        init(_ text: some StringProtocol) {
            let kind = NameKind(rawValue: String(text.dropFirst().dropLast()))
            self = text.hasPrefix("<") ? kind.map(Self.name) ?? .word("") : .word(String(text))
        }
    }

    /// `name=`; empty for a word that stands alone.
    let key: String
    let words: [Word]
    /// What has to be typed behind each word.
    let ending: String

    init(key: String = "", words: [Word], ending: String = "") {
        self.key = key
        self.words = words
        self.ending = ending
    }

    init(_ text: some StringProtocol) {
        guard let sign = text.lastIndex(of: "=") else {
            self.init(words: [Word(text)])
            return
        }
        let rest = text[text.index(after: sign)...]
        self.init(
            key: String(text[...sign]),
            words: rest.hasPrefix("<") ? [Word(rest)] : rest.split(separator: "/").map { Word($0) }
        )
    }
}

/// What a word of a docker line may name.
package enum NameKind: String, Hashable, Sendable, CaseIterable {
    case node, service, task, stack, config, secret, network, volume, container, image
    /// A file where the console runs.
    case file
}
