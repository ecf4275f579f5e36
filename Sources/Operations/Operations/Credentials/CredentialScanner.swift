/// Finds the credentials in a command line, a connection string or a line of a log, by their names.
///
/// Where the end of a value is unclear, it takes the longer value. Its time is linear in the text's
/// length, so a search that finds nothing must stop before the place where the next one starts.
struct CredentialScanner {
    /// Separates the elements of an argument list, which can contain spaces.
    static let argumentSeparator: Character = "\0"

    /// The flags that take a password only in certain programs.
    private static let programsByFlag: [String: Set<String>] = [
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
    private static let mysqlPrograms: Set = [
        "mysql", "mysqladmin", "mysqldump", "mariadb", "mariadb-admin", "mariadb-dump",
    ]
    /// Flags that start like this take no value, such as `--with-registry-auth`.
    private static let switches: [StaticString] = [
        "--no-", "--with-", "--skip-", "--show-", "--enable-", "--disable-",
    ]
    private static let headers = [
        "authorization", "proxy-authorization", "cookie", "api-key", "apikey", "private-token",
    ]
    private static let goAddresses = ["@tcp(", "@(", "@unix("].map { Array($0.utf8) }
    private static let scheme = Array("://".utf8)

    /// The answers of ``CredentialName``, because a log repeats its keys.
    private var names: [String: Bool] = [:]
    private var text: TextBytes = []
    private var position = 0
    private var hasLines = false
    private var hasGoAddress = false
    /// The byte before the current word.
    private var previous = UInt8(ascii: " ")
    /// The words of the current command up to `listedEnd`, one of which is its program.
    private var words: Set<String> = []
    private var listedEnd = 0

    private var rest: TextBytes { text[position...] }

    /// Returns the credentials in order, as slices of the text.
    mutating func credentials(in text: TextBytes) -> [TextBytes] {
        (self.text, position, previous) = (text, text.startIndex, UInt8(ascii: " "))
        startCommand()
        hasLines = text.contains(UInt8(ascii: "\n"))
        hasGoAddress = text.contains(UInt8(ascii: "@")) && Self.goAddress(in: text) != nil
        var found: [TextBytes] = []
        while let word = nextWord() {
            guard let value = credential(after: word), !value.isEmpty else { continue }
            found.append(value)
            position = value.endIndex
        }
        return found
    }

    mutating func isCredential(name: String) -> Bool {
        if let known = names[name] { return known }
        if names.count >= 10_000 { names = [:] }
        let matches = CredentialName.matches(name)
        names[name] = matches
        return matches
    }

    private static func isInWord(_ byte: UInt8) -> Bool {
        byte.isAlphanumeric || byte.isOne(of: "-_.") || byte >= 0x80
    }

    private mutating func startCommand() {
        if !words.isEmpty { words = [] }
        listedEnd = position
    }

    private mutating func nextWord() -> TextBytes? {
        while position < text.endIndex, !Self.isInWord(text[position]) {
            previous = text[position]
            position += 1
            if previous.isOne(of: "|&"), rest.hasPrefix(" ") { startCommand() }
        }
        let start = position
        while position < text.endIndex, Self.isInWord(text[position]) { position += 1 }
        return start < position ? text[start..<position] : nil
    }

    private mutating func credential(after word: TextBytes) -> TextBytes? {
        let rest = rest
        if rest.hasPrefix("://") { return passwordOfURL }
        if word.hasPrefix("-"), let value = value(ofFlag: word) { return value }
        if word.count == 6, word.hasPrefix("Bearer"), rest.hasPrefix(" ") {
            return rest.hasPrefix(" token ") ? nil : Self.shellWord(rest.dropFirst())
        }
        // Go's MySQL driver has no scheme: `user:password@tcp(host)/database`.
        if hasGoAddress, rest.hasPrefix(":"),
            let host = Self.goAddress(in: Self.shellWord(rest.prefix(256)))
        {
            return rest[..<host].dropFirst()
        }
        return value(ofKey: word)
    }

    private static func goAddress(in text: TextBytes) -> Int? {
        goAddresses.lazy.compactMap { text.firstIndex(ofText: $0) }.first
    }

    private var passwordOfURL: TextBytes? {
        let url = rest.dropFirst(Self.scheme.count).prefix(before: Self.scheme).prefix {
            !$0.isBlank
        }
        guard let end = url.lastIndex(of: UInt8(ascii: "@")) else { return nil }
        let user = url[..<end]
        if let colon = user.firstIndex(of: UInt8(ascii: ":")) { return user[colon...].dropFirst() }
        // A long user name without a password is a token.
        return user.count >= 20 && !user.contains(UInt8(ascii: "/")) ? user : nil
    }

    private func isPasswordFlag(_ flag: TextBytes) -> Bool {
        Self.programsByFlag[flag.string]?.isDisjoint(with: words) == false
    }

    private mutating func value(ofFlag flag: TextBytes) -> TextBytes? {
        words.formUnion(text[listedEnd..<position].split { !Self.isInWord($0) }.map(\.string))
        listedEnd = position
        // curl's options can be combined, as in `-fsu`.
        let isCombined =
            words.contains("curl") && flag.last == UInt8(ascii: "u") && !flag.hasPrefix("--")
        let isNamed =
            isCredential(name: flag.string) && !Self.switches.contains(where: flag.hasPrefix)
        let isMySQL = flag.hasPrefix("-p") && !Self.mysqlPrograms.isDisjoint(with: words)
        let isSeparate = rest.first?.isBlank == true
        if isMySQL || (isPasswordFlag(flag.prefix(2)) && (flag.count > 2 || !isSeparate)) {
            return restOfArgument(text[flag.startIndex...].dropFirst(2))
        }
        guard isNamed || isCombined || isPasswordFlag(flag) else { return nil }
        if rest.hasPrefix("=") { return restOfArgument(rest.dropFirst()) }
        let next = rest.drop(while: \.isBlank)
        guard isSeparate, !next.hasPrefix("--"), !next.hasPrefix("→") else { return nil }
        return rest.first == 0 ? next.prefix { $0 != 0 } : Self.shellWord(next)
    }

    private mutating func value(ofKey key: TextBytes) -> TextBytes? {
        let afterQuote = rest.drop { $0.isOne(of: "\\\"']") }
        let assignment = afterQuote.drop { $0.isOne(of: " ") }
        guard assignment.startsWithOne(of: "=:>"), isCredential(name: key.string) else {
            return nil
        }
        // Ruby and PHP assign with `=>`.
        let value = assignment.dropFirst(
            assignment.hasPrefix("=> ") || assignment.hasPrefix("=>'") ? 2 : 1
        )
        let trimmed = value.drop { $0.isOne(of: " ") }
        if assignment.hasPrefix(">") {
            return previous.isOne(of: "<") ? value.prefix { !$0.isOne(of: "<") } : nil
        }
        if afterQuote.startIndex > position {
            return trimmed.hasPrefix("{") ? nil : Self.shellWord(trimmed)
        }
        if assignment.hasPrefix("=") {
            if previous.isOne(of: ";") || ["Password", "Pwd"].contains(key.string) {
                return Self.setting(trimmed)
            }
            return restOfArgument(rest.hasPrefix(" ") ? trimmed : value)
        }
        // A colon also follows the names of hosts, images and services, such as `auth`.
        let name = key.string.lowercased()
        if Self.headers.contains(name) || name.hasPrefix("x-") {
            return trimmed.prefix { !$0.isOne(of: "\"'\n\0") }
        }
        let isYAML = value.hasPrefix(" ") && (name.hasSuffix("password") || hasLines)
        // MySQL's errors end in `(using password: YES)`.
        return isYAML && !trimmed.hasPrefix("YES)") && !trimmed.hasPrefix("NO)")
            ? Self.setting(trimmed) : nil
    }

    /// Returns a value that can contain spaces if its key starts a quoted argument.
    private func restOfArgument(_ text: TextBytes) -> TextBytes {
        if previous == 0 { return text.prefix { $0 != 0 } }
        guard previous.isOne(of: "\"'") else { return Self.shellWord(text) }
        return text[..<(Self.closingQuote(previous, in: text) ?? text.endIndex)]
    }

    /// Returns a value of a connection string, which ends at the next setting.
    private static func setting(_ text: TextBytes) -> TextBytes {
        if text.startsWithOne(of: "\"'") { return shellWord(text) }
        let end = text.indices.first { index in
            guard text[index].isOne(of: ";") else {
                return text[index].isOne(of: "\n\0") || text[index...].hasPrefix(" → ")
            }
            let name = text[index...].dropFirst().prefix { $0.isAlphanumeric || $0.isOne(of: "_ ") }
            return !name.isEmpty && text[name.endIndex...].hasPrefix("=")
        }
        return text[..<(end ?? text.endIndex)]
    }

    /// Returns the first word, with its quotes.
    private static func shellWord(_ text: TextBytes) -> TextBytes {
        if text.hasPrefix("\\\"") {
            let quoted = text.dropFirst(2).prefix(before: Array("\\\"".utf8))
            return text.prefix(quoted.count + 4)
        }
        if let quote = text.first, quote.isOne(of: "\"'") {
            return closingQuote(quote, in: text.dropFirst()).map { text[...$0] } ?? text
        }
        let end = text.indices.first { text[$0].isBlank && !isEscaped($0, in: text) }
        let word = text[..<(end ?? text.endIndex)]
        // This quote closes the command that contains the word.
        return word.last?.isOne(of: "\"'") == true ? word.dropLast() : word
    }

    private static func closingQuote(_ quote: UInt8, in text: TextBytes) -> Int? {
        text.indices.first { index in
            guard text[index] == quote, !isEscaped(index, in: text) else { return false }
            guard let next = text[index...].dropFirst().first else { return true }
            return next.isBlank || next.isOne(of: ",;)]}")
        }
    }

    private static func isEscaped(_ index: Int, in text: TextBytes) -> Bool {
        text[..<index].last == UInt8(ascii: "\\")
    }
}
