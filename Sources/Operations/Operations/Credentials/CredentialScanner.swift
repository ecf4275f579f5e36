/// Finds the credentials in a command line, a connection string or a line of a log.
///
/// Where the end of a value is unclear, it takes the longer value. Its time is linear in the text's
/// length, so a search that finds nothing must stop before the place where the next one starts.
struct CredentialScanner {
    /// Separates the elements of an argument list, which can contain spaces.
    static let argumentSeparator: Character = "\0"

    /// The flags that take a password only in certain programs.
    private static let programsByFlag: [Substring: Set<Substring>] = [
        "-a": ["redis-cli", "valkey-cli", "keydb-cli"],
        "-p": [
            "mongo", "mongosh", "mongodump", "mongorestore", "cqlsh", "cypher-shell",
            "rabbitmqadmin", "sshpass", "login",
        ],
        "-P": ["sqlcmd", "mosquitto_pub", "mosquitto_sub"],
        "-w": ["ldapsearch", "ldapwhoami"],
        "-u": ["curl"], "--user": ["curl", "etcdctl"], "--proxy-user": ["curl"],
    ]
    /// These take `-pPASSWORD`, and prompt if a space follows the flag.
    private static let mysqlPrograms: Set<Substring> = [
        "mysql", "mysqladmin", "mysqldump", "mariadb", "mariadb-admin", "mariadb-dump",
    ]
    /// Flags that start like this take no value, such as `--with-registry-auth`.
    private static let switches = [
        "--no-", "--with-", "--skip-", "--show-", "--enable-", "--disable-",
    ]
    private static let headers = [
        "authorization", "proxy-authorization", "cookie", "api-key", "apikey", "private-token",
    ]

    private var rest: Substring
    private let hasLines: Bool
    private let hasGoAddress: Bool
    /// The character before the current word.
    private var previous: Character = " "
    /// The earlier words of the current command, one of which is its program.
    private var words: Set<Substring> = []

    /// Returns the credentials in order, as slices of the text.
    static func credentials(in text: String) -> [Substring] {
        var scanner = Self(
            rest: text[...],
            hasLines: text.utf8.contains(UInt8(ascii: "\n")),
            hasGoAddress: text.contains("@tcp(")
        )
        var found: [Substring] = []
        while let word = scanner.nextWord() {
            guard let value = scanner.credential(after: word), !value.isEmpty else { continue }
            found.append(value)
            scanner.rest = text[value.endIndex...]
        }
        return found
    }

    private mutating func nextWord() -> Substring? {
        while !rest.isEmpty {
            let word = rest.prefix { $0.isLetter || $0.isNumber || "-_.".contains($0) }
            guard word.isEmpty else {
                rest = rest[word.endIndex...]
                words.insert(word)
                return word
            }
            previous = rest.removeFirst()
            if "|&".contains(previous), rest.first == " " { words = [] }
        }
        return nil
    }

    private func credential(after word: Substring) -> Substring? {
        if rest.hasPrefix("://") { return passwordOfURL }
        if word.hasPrefix("-"), let value = value(ofFlag: word) { return value }
        if word == "Bearer", rest.first == " " {
            return rest.hasPrefix(" token ") ? nil : Self.shellWord(rest.dropFirst())
        }
        // Go's MySQL driver has no scheme: `user:password@tcp(host)/database`.
        if hasGoAddress, rest.first == ":",
            let host = Self.shellWord(rest.prefix(256)).firstRange(of: "@tcp(")
        {
            return rest[..<host.lowerBound].dropFirst()
        }
        return value(ofKey: word)
    }

    private var passwordOfURL: Substring? {
        let tail = rest.dropFirst("://".count)
        let next = tail.indices.first { Self.isBlank(tail[$0]) || tail[$0...].hasPrefix("://") }
        let url = tail[..<(next ?? tail.endIndex)]
        guard let end = url.lastIndex(of: "@") else { return nil }
        let user = url[..<end]
        if let colon = user.firstIndex(of: ":") { return user[colon...].dropFirst() }
        // A long user name without a password is a token.
        return user.count >= 20 && !user.contains("/") ? user : nil
    }

    private func isPasswordFlag(_ flag: Substring) -> Bool {
        Self.programsByFlag[flag]?.isDisjoint(with: words) == false
    }

    private func value(ofFlag flag: Substring) -> Substring? {
        // curl's options can be combined, as in `-fsu`.
        let isCombined = words.contains("curl") && flag.hasSuffix("u") && !flag.hasPrefix("--")
        let isNamed = CredentialName.matches(flag) && !Self.switches.contains { flag.hasPrefix($0) }
        let isMySQL = flag.hasPrefix("-p") && !words.isDisjoint(with: Self.mysqlPrograms)
        let isSeparate = rest.first.map(Self.isBlank) == true
        if isMySQL || (isPasswordFlag(flag.prefix(2)) && (flag.count > 2 || !isSeparate)) {
            return restOfArgument(flag.base[flag.startIndex...].dropFirst(2))
        }
        guard isNamed || isCombined || isPasswordFlag(flag) else { return nil }
        if rest.first == "=" { return restOfArgument(rest.dropFirst()) }
        let next = rest.drop(while: Self.isBlank)
        guard isSeparate, !next.hasPrefix("--"), !next.hasPrefix("→") else { return nil }
        return rest.first == Self.argumentSeparator
            ? next.prefix { $0 != Self.argumentSeparator } : Self.shellWord(next)
    }

    private func value(ofKey key: Substring) -> Substring? {
        let afterQuote = rest.drop { "\\\"']".contains($0) }
        let assignment = afterQuote.drop { $0 == " " }
        guard let sign = assignment.first, "=:>".contains(sign), CredentialName.matches(key) else {
            return nil
        }
        // Ruby and PHP assign with `=>`.
        let value = assignment.dropFirst(
            assignment.hasPrefix("=> ") || assignment.hasPrefix("=>'") ? 2 : 1
        )
        let trimmed = value.drop { $0 == " " }
        if sign == ">" { return previous == "<" ? value.prefix { $0 != "<" } : nil }
        if afterQuote.startIndex > rest.startIndex {
            return trimmed.first == "{" ? nil : Self.shellWord(trimmed)
        }
        if sign == "=" {
            if previous == ";" || ["Password", "Pwd"].contains(key) {
                return Self.setting(trimmed)
            }
            return restOfArgument(rest.first == " " ? trimmed : value)
        }
        // A colon also follows the names of hosts, images and services, such as `auth`.
        let name = key.lowercased()
        if Self.headers.contains(name) || name.hasPrefix("x-") {
            return trimmed.prefix { !"\"'\n\0".contains($0) }
        }
        let isYAML = value.first == " " && (name.hasSuffix("password") || hasLines)
        // MySQL's errors end in `(using password: YES)`.
        return isYAML && !trimmed.hasPrefix("YES)") && !trimmed.hasPrefix("NO)")
            ? Self.setting(trimmed) : nil
    }

    /// Returns a value that can contain spaces if its key starts a quoted argument.
    private func restOfArgument(_ text: Substring) -> Substring {
        if previous == Self.argumentSeparator {
            return text.prefix { $0 != Self.argumentSeparator }
        }
        guard "\"'".contains(previous) else { return Self.shellWord(text) }
        return text[..<(Self.closingQuote(previous, in: text) ?? text.endIndex)]
    }

    /// Returns a value of a connection string, which ends at the next setting.
    private static func setting(_ text: Substring) -> Substring {
        if text.first.map("\"'".contains) == true { return shellWord(text) }
        return text[
            ..<(text.firstMatch(of: /;[\w ]+=| → |[\n\x00]/)?.range.lowerBound ?? text.endIndex)
        ]
    }

    /// Returns the first word, with its quotes.
    private static func shellWord(_ text: Substring) -> Substring {
        if text.hasPrefix("\\\"") {
            return text[..<(text.dropFirst(2).firstRange(of: "\\\"")?.upperBound ?? text.endIndex)]
        }
        if let quote = text.first, "\"'".contains(quote) {
            return closingQuote(quote, in: text.dropFirst()).map { text[...$0] } ?? text
        }
        let end = text.indices.first { isBlank(text[$0]) && text[..<$0].last != "\\" }
        let word = text[..<(end ?? text.endIndex)]
        // This quote closes the command that contains the word.
        return word.last.map("\"'".contains) == true ? word.dropLast() : word
    }

    private static func closingQuote(_ quote: Character, in text: Substring) -> String.Index? {
        text.indices.first { index in
            guard text[index] == quote, text[..<index].last != "\\" else { return false }
            let next = text[index...].dropFirst().first ?? " "
            return isBlank(next) || ",;)]}".contains(next)
        }
    }

    private static func isBlank(_ character: Character) -> Bool {
        character.isWhitespace || character == argumentSeparator
    }
}
