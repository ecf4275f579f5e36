import Basics
package import SwarmModel

/// Hides the values that look like credentials, in every output that can be shared.
package struct CredentialMask: Sendable {
    package static let symbol = "****"
    private static let switchValues: Set = [
        "", "true", "false", "yes", "no", "on", "off", "0", "1", "none",
    ]

    /// The bytes after a cut that are still searched, so that the cut leaves no half of a credential.
    private static let lookahead = 8 << 10

    /// The values to hide wherever they occur.
    private var known: [String] = []
    /// The number of each hidden value, if different values must stay different.
    private var numbers: [String: Int]?

    package init(numbersValues: Bool = false) { numbers = numbersValues ? [:] : nil }

    package init(knowing values: [String]) { known = values }

    /// Returns the values in a task template that look like credentials.
    package static func values(in task: TaskSpec) -> [String] {
        var mask = Self(numbersValues: true)
        _ = mask.json((try? JSONValue(encoding: task)) ?? .null)
        return (mask.numbers ?? [:]).keys.flatMap { value in
            // A log shows a value without its quotes, its user or the word Bearer.
            let last = value.split { ":\"'".contains($0) }.last ?? ""
            return [value, String(last.trimmingPrefix("Bearer "))].uniqued()
        }
    }

    /// Whether a value only switches a feature, or says where the credential is.
    private static func revealsNothing(_ value: String) -> Bool {
        if switchValues.contains(value.lowercased()) || value.hasPrefix("/run/secrets/") {
            return true
        }
        return value.contains("$")
            && value.wholeMatch(of: /"?\$\{?[A-Z0-9]+_[A-Z0-9_]+\}?"?/) != nil
    }

    private mutating func hide(_ value: some StringProtocol) -> String {
        if Self.revealsNothing(String(value)) { return String(value) }
        guard let count = numbers?.count else { return Self.symbol }
        let number = numbers?[String(value)] ?? count + 1
        numbers?[String(value)] = number
        return "\(Self.symbol)\(number)"
    }

    package mutating func value(
        _ value: String,
        named name: some StringProtocol,
        limit: Int? = nil
    ) -> String {
        CredentialName.matches(name) || value.contains("PRIVATE KEY-----")
            ? hide(value) : text(value, limit: limit)
    }

    /// Masks a command line, a connection string or a line of a log, and cuts it after `limit` bytes.
    ///
    /// It searches every form that decoding gives the text, and leaves the rest of the text as it is.
    package mutating func text(_ text: String, limit: Int? = nil) -> String {
        let end = limit.map { text.utf8.count(ofWholeCharactersWithin: $0) } ?? text.utf8.count
        let searched = Array(
            text.utf8.prefix(text.utf8.count(ofWholeCharactersWithin: end + Self.lookahead))
        )
        var result: [UInt8] = []
        var position = 0
        for (range, value) in credentials(in: String(decoding: searched, as: UTF8.self))
        where range.lowerBound < end {
            let symbol = hide(value)
            if range.lowerBound >= position {
                result += searched[position..<range.lowerBound] + symbol.utf8
            }
            position = max(position, range.upperBound)
        }
        result += searched[min(position, end)..<end]
        return String(decoding: result, as: UTF8.self) + (end < text.utf8.count ? "…" : "")
    }

    /// Returns the credentials by their UTF-8 offsets, in order, some of which can overlap.
    private func credentials(in text: String) -> [(range: Range<Int>, value: String)] {
        let found = DecodedText.forms(of: text).flatMap { form in
            let named = CredentialScanner.credentials(in: form.text).map {
                (range: form.originalRange(of: $0.startIndex..<$0.endIndex), value: String($0))
            }
            let repeated = known.flatMap { value in
                form.text.utf8.ranges(of: value.utf8).map {
                    (range: form.originalRange(of: $0), value: value)
                }
            }
            return named.filter { !Self.revealsNothing($0.value) } + repeated
        }
        return found.sorted { $0.range.lowerBound < $1.range.lowerBound }
    }

    package mutating func arguments(_ words: [String]) -> [String] {
        let separator = CredentialScanner.argumentSeparator
        let line = words.map { String(separator) + $0 }.joined()
        return text(line).split(separator: separator, omittingEmptySubsequences: false).dropFirst()
            .map(String.init)
    }

    /// Shortens a line so that it can still be masked.
    ///
    /// A URL without its `@` no longer shows which part is the password, so it is cut at its scheme.
    package static func shortened(_ line: String, to length: Int) -> String {
        line.count > length ? withoutUnfinishedURL(line.prefix(length)) + "…" : line
    }

    private static func withoutUnfinishedURL(_ text: Substring) -> String {
        let start = text.lastIndex(of: " ") ?? text.startIndex
        // A password follows the first colon of `scheme://user:password@` or `user:password@tcp(`.
        guard let end = text[start...].firstRange(of: "://") ?? text[start...].firstRange(of: ":")
        else { return String(text) }
        return String(text[..<end.upperBound])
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
            isInCredential =
                field.map { CredentialName.matches($0.1) || part.contains("PRIVATE KEY-----") }
                ?? false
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
    package mutating func json(_ json: JSONValue, under key: String = "") -> JSONValue {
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
        case .array(let elements) where ["Args", "Command", "Test"].contains(key):
            return .array(arguments(elements.compactMap(\.text)).map { .string($0) })
        case .array(let elements): return .array(elements.map { self.json($0, under: key) })
        case .string(let string):
            switch key {
            case "Changes", "changes": return .string(change(string))
            case "Env":
                guard let equals = string.firstIndex(of: "=") else { return json }
                return .string(
                    string[...equals]
                        + value(String(string[equals...].dropFirst()), named: string[..<equals])
                )
            case "Err": return .string(text(string))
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

extension String.UTF8View {
    fileprivate func count(ofWholeCharactersWithin limit: Int) -> Int {
        guard count > limit else { return count }
        let end = self[...index(startIndex, offsetBy: limit)].lastIndex { !UTF8.isContinuation($0) }
        return distance(from: startIndex, to: end ?? startIndex)
    }
}
