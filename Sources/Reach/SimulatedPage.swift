import EngineClient
import NIOCore

/// What a client asks a simulated container for, which knows no protocol but HTTP.
struct SimulatedRequest {
    let path: String
    /// Whether the head of the answer is enough.
    let isHead: Bool

    private static let longestHead = 64 << 10

    /// - Returns: `nil` for what is no request.
    init?(head: String) {
        let words = head.prefix { $0 != "\r" && $0 != "\n" && $0 != "\r\n" }
            .split(separator: " ").map(String.init)
        guard words.count == 3, words[2].hasPrefix("HTTP/"), words[1].hasPrefix("/") else {
            return nil
        }
        path = words[1]
        isHead = words[0] == "HEAD"
    }

    /// A request's head; `nil` for a client that leaves before.
    static func head(_ input: ByteStream) async throws -> String? {
        var head: [UInt8] = []
        for try await piece in input {
            head += piece.readableBytesView
            if head.firstRange(of: Array("\r\n\r\n".utf8)) != nil || head.count > longestHead {
                return String(decoding: head, as: UTF8.self)
            }
            // What begins otherwise is another protocol, whose client may wait for us.
            if let first = head.first, !(UInt8(ascii: "A")...UInt8(ascii: "Z")).contains(first) {
                return String(decoding: head, as: UTF8.self)
            }
        }
        return head.isEmpty ? nil : String(decoding: head, as: UTF8.self)
    }
}

/// A simulated container's answer to a browser, which names the replica that gave it.
struct SimulatedPage {
    /// `HTTP/1.1 200`, and what else stands above the body.
    private var head: [String]
    private var body: String

    /// - Parameters:
    ///   - status: the one that the application answered.
    ///   - body: the page.
    ///   - replica: `web.2`; `nil` if nobody answered.
    init(status: Int, body: String, by replica: String?) {
        self.init(head: ["HTTP/1.1 \(status)"], body: body, by: replica)
    }

    /// - Parameters:
    ///   - head: the lines above the body, the status first.
    ///   - body: the page.
    ///   - replica: `web.2`; `nil` if nobody answered.
    init(head: [String], body: String, by replica: String?) {
        (self.head, self.body) = (head, body)
        // The reason may be empty, the blank before it not.
        if head[0].split(separator: " ").count < 3 { self.head[0] += " " }
        let kind = Self.kind(of: body)
        if let replica {
            // Programs read JSON, people the rest.
            if kind.hasPrefix("text/html") {
                self.body += "<p><small>simulated: answered by \(replica)</small></p>\n"
            } else if kind.hasPrefix("text/plain") {
                self.body += "simulated: answered by \(replica)\n"
            }
            self.head.append("X-Replica: \(replica)")
        }
        self.head += [
            "Content-Type: \(kind)", "Content-Length: \(self.body.utf8.count)",
            "Cache-Control: no-store", "Connection: close", "", "",
        ]
    }

    func bytes(isHead: Bool) -> ByteBuffer {
        ByteBuffer(string: head.joined(separator: "\r\n") + (isHead ? "" : body))
    }

    private static func kind(of body: String) -> String {
        switch body.first {
        case "<": "text/html; charset=utf-8"
        case "{", "[": "application/json"
        default: "text/plain; charset=utf-8"
        }
    }
}
