import Basics
package import SwarmModel

/// Hides the values that look like credentials, by their names and their place in a URL.
package struct CredentialMask: Sendable {
    package static let symbol = "****"
    private static let endings = [
        "password", "passwd", "passphrase", "pass", "pwd", "secret", "token", "key", "credential",
        "credentials", "auth", "authorization", "salt", "dsn",
    ]

    /// The number of each hidden value, if different values must stay different.
    private var numbers: [String: Int]?

    package init(numbersValues: Bool = false) { numbers = numbersValues ? [:] : nil }

    /// Returns the values in a task template that look like credentials.
    package static func values(in task: TaskSpec) -> [String] {
        var mask = Self(numbersValues: true)
        _ = mask.json((try? JSONValue(encoding: task)) ?? .null)
        return mask.numbers.map { Array($0.keys) } ?? []
    }

    private static func isCredential(_ name: some StringProtocol) -> Bool {
        let words = name.lowercased().split { !$0.isLetter }
        return words.last != "file"
            && words.contains { word in endings.contains { word.hasSuffix($0) } }
    }

    private static func isCredentialFlag(_ word: some StringProtocol) -> Bool {
        word.hasPrefix("-") && !word.contains("=") && !word.contains(" ") && isCredential(word)
    }

    private mutating func hide(_ value: some StringProtocol) -> String {
        if value.isEmpty { return "" }
        guard let count = numbers?.count else { return Self.symbol }
        let number = numbers?[String(value)] ?? count + 1
        numbers?[String(value)] = number
        return "\(Self.symbol)\(number)"
    }

    mutating func value(_ value: String, named name: some StringProtocol) -> String {
        Self.isCredential(name) ? hide(value) : text(value)
    }

    /// Masks `NAME=value`, `--flag value` and `scheme://user:password@host`.
    package mutating func text(_ text: String) -> String {
        var result = ""
        var rest = text.split(separator: " ", omittingEmptySubsequences: false).map {
            withoutPassword($0)
        }.joined(separator: " ")[...]
        while !rest.isEmpty {
            let word = rest.prefix { !$0.isWhitespace && !"=;&".contains($0) }
            let separator = rest[word.endIndex...].prefix(1)
            rest = rest[separator.endIndex...]
            result += word + separator
            let precedesCredential =
                separator == "="
                ? Self.isCredential(word)
                : separator == " " && Self.isCredentialFlag(word) && !rest.hasPrefix("--")
            guard precedesCredential else { continue }
            let closingQuote = rest.first.flatMap {
                "\"'".contains($0) ? rest.dropFirst().firstIndex(of: $0) : nil
            }
            let value = closingQuote.map { rest[...$0] } ?? rest.prefix { !$0.isWhitespace }
            result += hide(value)
            rest = rest[value.endIndex...]
        }
        return result
    }

    private mutating func withoutPassword(_ url: Substring) -> String {
        guard let end = url.lastIndex(of: "@"), let scheme = url[..<end].firstRange(of: "://"),
            let colon = url[scheme.upperBound..<end].firstIndex(of: ":")
        else { return String(url) }
        return url[...colon] + hide(url[colon..<end].dropFirst()) + url[end...]
    }

    /// Masks the lines of a configuration file that start with the name of a credential.
    mutating func file(_ contents: String) -> String {
        contents.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline).map { line in
            let name = line.drop(while: \.isWhitespace).prefix { !" \t:=".contains($0) }
            let value = line[name.endIndex...].drop { " \t:=".contains($0) }
            return Self.isCredential(name)
                ? line[..<value.startIndex] + hide(value) : text(String(line))
        }.joined(separator: "\n")
    }

    /// Shortens a line so that it can still be masked.
    ///
    /// A URL without its `@` no longer shows which part is the password, so it is cut at its scheme.
    package static func shortened(_ line: String, to length: Int) -> String {
        line.count > length ? withoutUnfinishedURL(line.prefix(length)) + "…" : line
    }

    private static func withoutUnfinishedURL(_ text: Substring) -> String {
        let start = text.lastIndex(of: " ") ?? text.startIndex
        guard let scheme = text[start...].firstRange(of: "://") else { return String(text) }
        return String(text[..<scheme.upperBound])
    }

    /// Masks a line of a stack's history, such as `~ service web: environment TOKEN: a → b; …`.
    package mutating func change(_ stored: String) -> String {
        // A stored line can have been cut inside a password.
        let line =
            stored.hasSuffix("…") ? Self.withoutUnfinishedURL(stored.dropLast()) + "…" : stored
        let effect = line.hasSuffix(")") ? line.ranges(of: " (").last?.lowerBound : nil
        var parts: [String] = []
        var isInCredential = false
        for part in line[..<(effect ?? line.endIndex)].split(separator: "; ") {
            let field = part.firstMatch(of: #/(?:environment|labels|options) (\S+): /#)
            // A value can contain the separator.
            if isInCredential, !part.contains(": ") { continue }
            isInCredential = field.map { Self.isCredential($0.1) } ?? false
            guard let field, isInCredential else {
                parts.append(text(String(part)))
                continue
            }
            let values = part[field.range.upperBound...].split(separator: " → ")
            parts.append(
                part[..<field.range.upperBound]
                    + values.map { $0 == "–" ? "–" : hide($0) }.joined(separator: " → ")
            )
        }
        return parts.joined(separator: "; ") + line[(effect ?? line.endIndex)...]
    }

    /// Masks a spec of the Engine API, or one of skep's records.
    mutating func json(_ json: JSONValue, under key: String = "") -> JSONValue {
        switch json {
        case .object(let members):
            let hasUserKeys = ["Labels", "labels", "Options"].contains(key)
            return .object(
                members.map { member in
                    guard hasUserKeys, let text = member.value.text else {
                        return .init(
                            key: member.key,
                            value: self.json(member.value, under: member.key)
                        )
                    }
                    return .init(key: member.key, value: .string(label(text, named: member.key)))
                }
            )
        case .array(let elements):
            return .array(
                zip([JSONValue.null] + elements, elements).map { before, element in
                    guard let text = element.text, Self.isCredentialFlag(before.text ?? ""),
                        !text.hasPrefix("--")
                    else { return self.json(element, under: key) }
                    return .string(hide(text))
                }
            )
        case .string(let string):
            switch key {
            case "Changes", "changes": return .string(change(string))
            case "Args", "Command", "Test": return .string(text(string))
            case "Env":
                guard let equals = string.firstIndex(of: "=") else { return json }
                return .string(
                    string[...equals]
                        + value(String(string[equals...].dropFirst()), named: string[..<equals])
                )
            default: return json
            }
        default: return json
        }
    }

    /// skep's own labels contain specs.
    mutating func label(_ text: String, named name: String) -> String {
        guard InternalLabel.contains(name) else { return value(text, named: name) }
        return record(Array(text.utf8)) ?? text
    }

    /// Returns `nil` if the bytes are not JSON.
    mutating func record(_ bytes: [UInt8]) -> String? {
        try? OrderedJSON.compact(json(JSONValue(bytes: bytes)))
    }
}

extension SpecDifference {
    package var withoutCredentials: SpecDifference {
        var mask = CredentialMask()
        let words = field.split(separator: " ", maxSplits: 1)
        let hasUserKey = ["environment", "labels", "options"].contains {
            words.first?.hasSuffix($0) == true
        }
        let name = hasUserKey ? words.dropFirst().joined() : ""
        return SpecDifference(
            field,
            mask.value(old, named: name),
            mask.value(new, named: name),
            effect: effect
        )
    }
}
