/// A flag of a docker command.
struct DockerFlag: Hashable, Sendable {
    /// The type of a flag's value, named as in Docker.
    enum Kind: String, Hashable, Sendable {
        case toggle = "switch"
        case string, strings, list, map, filter, command
        case int, uint, uint32, float, decimal, bytes, duration
        /// A non-negative duration.
        case length = "duration+"
        case config, secret, network, mount, port, ulimit
        case preference = "pref"
        case credential = "credential-spec"
        case authority = "external-ca"
        case address = "node-addr"
        case certificate = "pem-file"
        case subnets = "ipNetSlice"

        /// The type name that help shows after the flag.
        var word: String {
            switch self {
            case .toggle: ""
            case .length: Kind.duration.rawValue
            default: rawValue
            }
        }

        /// Whether one argument can hold several comma-separated values.
        var isParted: Bool {
            switch self {
            case .strings, .config, .secret, .network, .mount, .port, .authority, .subnets: true
            default: false
            }
        }

        /// Whether repeating the flag adds a value instead of replacing the previous value.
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
    let choices: [WordChoice]
    /// Whether the flag also accepts values that are not listed in `words`.
    let isOpen: Bool
    /// The default value, as Docker's help shows it.
    let standard: String?
    /// The description that help shows; empty for a hidden flag.
    let summary: String

    /// The name as it appears in Docker's errors, including the short form.
    var fullName: String { (letter.map { "-\($0), " } ?? "") + "--\(name)" }

    /// The same flag without a default, for commands that change only the specified settings.
    var withoutStandard: DockerFlag {
        DockerFlag(
            name: name,
            letter: letter,
            kind: kind,
            choices: choices,
            isOpen: isOpen,
            standard: nil,
            summary: summary
        )
    }

    var isHidden: Bool { summary.isEmpty }
}

/// One set of completions for an argument or flag value: a literal word, the names of one object
/// type, or `key=` followed by one of several values.
struct WordChoice: Hashable, Sendable {
    /// A literal word, or a placeholder for all names of one object type.
    enum Word: Hashable, Sendable {
        case word(String)
        case name(NameKind)

        init(_ text: some StringProtocol) {
            let kind = NameKind(rawValue: String(text.dropFirst().dropLast()))
            self = text.hasPrefix("<") ? kind.map(Self.name) ?? .word("") : .word(String(text))
        }
    }

    /// A prefix such as `name=`; empty for a plain word.
    let key: String
    let choices: [Word]
    /// The text that completion appends to a name, such as the `=` of `SERVICE=REPLICAS`.
    let ending: String

    init(key: String = "", choices: [Word], ending: String = "") {
        self.key = key
        self.choices = choices
        self.ending = ending
    }

    init(_ text: some StringProtocol) {
        guard let separator = text.lastIndex(of: "=") else {
            self.init(choices: [Word(text)])
            return
        }
        let rest = text[text.index(after: separator)...]
        self.init(
            key: String(text[...separator]),
            choices: rest.hasPrefix("<")
                ? [Word(rest)] : rest.split(separator: "/").map { Word($0) }
        )
    }
}

/// The types of object that an argument can name.
package enum NameKind: String, Hashable, Sendable, CaseIterable {
    case node, service, task, stack, config, secret, network, volume, container, image
    /// A file on the host that runs the console.
    case file
}
