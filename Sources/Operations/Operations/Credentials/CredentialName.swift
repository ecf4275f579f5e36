/// Decides by its name whether a variable, label, flag or key holds a credential.
enum CredentialName {
    private static let endings = [
        "password", "passwd", "passphrase", "pass", "pwd", "pw", "secret", "token", "key",
        "credential", "auth", "authorization", "salt", "pepper", "dsn", "cookie", "webhook",
    ]
    private static let ordinaryWords: Set<Substring> = [
        "bypass", "compass", "valkey", "monkey", "turkey", "hotkey",
    ]
    /// A name that ends in one of these is a setting about a credential, as in `TOKEN_TTL`.
    private static let settings: Set<Substring> = [
        "file", "path", "dir", "stdin", "url", "uri", "host", "hostname", "port", "address", "addr",
        "endpoint", "domain", "service", "enabled", "method", "mode", "type", "plugin", "provider",
        "issuer", "realm", "audience", "algorithm", "ttl", "timeout", "expiry", "expiration",
        "lifetime", "seconds", "minutes", "length", "size", "prefix", "policy", "name", "user",
        "username", "add", "rm", "mechanism",
    ]
    private static let publicEndings = [
        "publickey", "routingkey", "cachekey", "proxypass", "clientid", "maxtokens",
    ]
    /// These URLs have their credential in the path.
    private static let secretEndings = ["webhookurl", "secreturl", "dsnurl"]

    /// The value of such a name is random, but grants no access.
    private static let identifiers: Set = [
        "id", "ids", "uuid", "guid", "sha", "md", "hash", "digest", "checksum", "fingerprint",
        "etag",
        "commit", "rev", "revision", "version", "build", "release", "public",
    ]

    static func isIdentifier(_ name: some StringProtocol) -> Bool {
        let words = name.lowercased().split { !$0.isLetter }
        return name.hasSuffix("Id") || words.contains { identifiers.contains(String($0)) }
    }

    static func matches(_ name: some StringProtocol) -> Bool {
        let words = withoutTraefikObject(name.lowercased()).split { !$0.isLetter }
        let letters = words.joined()
        if secretEndings.contains(where: letters.hasSuffix) { return true }
        if publicEndings.contains(where: letters.hasSuffix) || settings.contains(words.last ?? "") {
            return false
        }
        return words.contains { word in
            !ordinaryWords.contains(word)
                && endings.contains { word.hasSuffix($0) || word.hasSuffix($0 + "s") }
        }
    }

    /// Drops the start of `traefik.http.routers.NAME.rule`, because users choose that name.
    private static func withoutTraefikObject(_ name: String) -> Substring {
        guard name.hasPrefix("traefik.") else { return name[...] }
        let parts = name.split(separator: ".", maxSplits: 4)
        return parts.count == 5 && ["http", "tcp", "udp"].contains(parts[1]) ? parts[4] : name[...]
    }
}
