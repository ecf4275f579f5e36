/// Recognizes a credential by its value alone: a token, a private key or a long random string.
enum CredentialForm {
    /// The starts of tokens that are not always random enough to be recognized without them.
    private static let prefixes: [StaticString] = [
        "sk_live_", "sk_test_", "rk_live_", "rk_test_", "whsec_", "ghp_", "gho_", "ghu_", "ghs_",
        "ghr_", "github_pat_", "glpat-", "glrt-", "gldt-", "xoxb-", "xoxp-", "xoxa-", "xapp-",
        "AKIA", "AIza", "GOCSPX-", "sk-ant-", "sk-proj-", "sk-or-", "dckr_pat_", "dop_v1_",
        "shpat_", "glsa_", "tskey-", "xkeysib-", "SWMTKN-", "SWMKEY-", "AGE-SECRET-KEY-", "eyJ",
    ]
    private static let shortestToken = 12
    private static let shortestRandomString = 20
    private static let keyStart = Array("PRIVATE KEY-----".utf8)
    private static let keyEnd = Array("-----END".utf8)

    /// Returns the credentials in a text, some of which can overlap.
    static func credentials(in text: TextBytes, named name: some StringProtocol) -> [TextBytes] {
        var found = privateKeys(in: text)
        var start = text.startIndex
        while start < text.endIndex {
            var end = start
            while end < text.endIndex, isInWord(text[end]) { end += 1 }
            if end - start >= shortestToken {
                let word = text[start..<end]
                if let token = token(in: word) {
                    found.append(token)
                } else if case let parts = randomParts(of: word), !parts.isEmpty {
                    let label =
                        start == text.startIndex ? String(name) : key(ending: text[..<start])
                    if !CredentialName.isIdentifier(label) { found += parts }
                }
            }
            start = end + 1
        }
        return found
    }

    /// Whether the whole value of a variable or a label is a credential.
    static func isCredential(_ value: TextBytes, named name: some StringProtocol) -> Bool {
        guard value.count >= shortestRandomString else { return false }
        if value.firstIndex(ofText: keyStart) != nil { return true }
        // A text with several parts is searched for the one that is a credential.
        guard !value.dropLast(2).contains(where: { $0.isBlank || $0.isOne(of: ":=") }) else {
            return false
        }
        let isVariable = !name.isEmpty && !name.utf8.contains(where: \.isLowercase)
        let looksGenerated = isRandom(value) || (isVariable && isHexadecimalKey(value))
        return looksGenerated && !CredentialName.isIdentifier(name)
    }

    private static func isInWord(_ byte: UInt8) -> Bool {
        byte.isAlphanumeric || byte.isOne(of: "-_./+")
    }

    private static func privateKeys(in text: TextBytes) -> [TextBytes] {
        var keys: [TextBytes] = []
        var rest = text
        while let start = rest.firstIndex(ofText: keyStart) {
            let key = rest[(start + keyStart.count)...].prefix(before: keyEnd)
            if key.contains(where: \.isAlphanumeric) { keys.append(key) }
            // The label of the last line would otherwise start another key.
            rest = rest[key.endIndex...].dropFirst(keyEnd.count).drop { $0 != UInt8(ascii: "-") }
        }
        return keys
    }

    private static func token(in word: TextBytes) -> TextBytes? {
        let start = word.indices.dropLast(shortestToken - 1).first { index in
            let startsPart = index == word.startIndex || word[index - 1].isOne(of: "/")
            return startsPart && prefixes.contains(where: word[index...].hasPrefix)
        }
        return start.map { word[$0...] }
    }

    private static func randomParts(of word: TextBytes) -> [TextBytes] {
        guard word.count >= shortestRandomString, word.contains(where: \.isUppercase) else {
            return []
        }
        return word.split(separator: UInt8(ascii: ".")).flatMap { part -> [TextBytes] in
            // A slash belongs either to Base64, or to a path whose directories can stay readable.
            let names = part.split(separator: UInt8(ascii: "/"))
            let first = names.first { !$0.allSatisfy(\.isLowercase) }
            let tail = part[(first?.startIndex ?? part.endIndex)...]
            return isRandom(tail) ? [tail] : names.filter(isRandom)
        }
    }

    /// Returns the key in a text that ends like `request_id=`, or an empty string.
    private static func key(ending text: TextBytes) -> String {
        let end = text.suffix(40)
        guard let letter = end.lastIndex(where: \.isAlphanumeric),
            end[letter...].contains(where: { $0.isOne(of: "=:") })
        else { return "" }
        return end[...letter].split { !isInWord($0) }.last?.string ?? ""
    }

    /// Random letters change their case far more often than words do, and have fewer vowels.
    ///
    /// Docker's IDs, digests and UUIDs have only one case.
    private static func isRandom(_ text: TextBytes) -> Bool {
        guard text.count >= shortestRandomString,
            text.count(where: { $0.isOne(of: "-_./") }) * 6 <= text.count
        else { return false }
        let symbols = text.filter(\.isAlphanumeric)
        let rarerCase = min(
            symbols.count(where: \.isUppercase),
            symbols.count(where: \.isLowercase)
        )
        let changes = zip(symbols, symbols.dropFirst()).count { first, second in
            first.isDigit != second.isDigit || (first.isLowercase && second.isUppercase)
        }
        let vowels = symbols.count { $0.isOne(of: "aeiou") }
        return rarerCase > 2 && rarerCase * 7 >= symbols.count
            && (changes - vowels) * 8 >= symbols.count
    }

    /// The output of `openssl rand -hex`, with an optional prefix.
    ///
    /// Git's commits have 40 digits.
    private static func isHexadecimalKey(_ value: TextBytes) -> Bool {
        let key = value.split { $0.isOne(of: "-_") }.last ?? []
        return key.count >= 32 && key.count != 40 && value.count - key.count < 8
            && key.allSatisfy(\.isAlphanumeric) && key.contains(where: \.isDigit)
    }
}
