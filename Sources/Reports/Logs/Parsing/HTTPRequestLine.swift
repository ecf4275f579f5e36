/// The request in a line of an access log.
struct HTTPRequestLine {
    /// The size in bytes of the longest request line that nginx and Apache accept by default.
    private static let longest = 8 << 10
    private static let space = UInt8(ascii: " ")
    private static let quote = UInt8(ascii: "\"")

    /// The UTF-8 offset at which the request starts.
    let start: Int
    let level: LogLevel
    private let method: String
    private let path: String
    private let status: Int

    /// Finds `"GET /path HTTP/1.1" 200`, which the Common Log Format and its extensions share.
    ///
    /// - Source: httpd.apache.org/docs/2.4/logs.html#accesslog
    init?(_ text: String) {
        let parts = text.leadingBytes(Self.longest).split(
            separator: Self.quote,
            maxSplits: 8,
            omittingEmptySubsequences: false
        )
        for (request, rest) in zip(parts, parts.dropFirst()) {
            let words = request.split(separator: Self.space, maxSplits: 3)
            // PHP-FPM omits the protocol.
            let isShort =
                words.count == 2 && words[1].first == UInt8(ascii: "/")
                && words[0].allSatisfy { (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains($0) }
            guard isShort || words.count == 3 && words[2].starts(with: "HTTP/".utf8) else {
                continue
            }
            let digits = rest.drop { $0 == Self.space }.prefix { $0 != Self.space }
            guard
                let status = Int(String(decoding: digits, as: UTF8.self))
                    ?? Self.status(in: parts[0]),
                let level = LogLevel(status: status)
            else { return nil }
            start = request.startIndex
            self.status = status
            self.level = level
            method = String(decoding: words[0], as: UTF8.self)
            path = String(decoding: words[1], as: UTF8.self)
            return
        }
        return nil
    }

    /// Reads the status that HAProxy writes before the request, after its five timers.
    private static func status(in header: ArraySlice<UInt8>) -> Int? {
        let words = header.split(separator: space).drop {
            $0.count { $0 == UInt8(ascii: "/") } != 4
        }
        return words.dropFirst().first.flatMap { Int(String(decoding: $0, as: UTF8.self)) }
    }

    /// The request without its query, which differs for each client.
    var message: String { method + " " + path.prefix { $0 != "?" } + " " + String(status) }

    var fields: [ParsedLine.Field] {
        [
            .init(key: "method", value: method), .init(key: "path", value: path),
            .init(key: "status", value: String(status)),
        ]
    }
}
