import EngineClient
import NIOCore

/// A request to a simulated container, which supports only HTTP.
struct SimulatedRequest {
    let path: String
    let isHead: Bool

    private static let longestHead = 64 << 10

    /// - Returns: `nil` if the text is not an HTTP request.
    init?(head: String) {
        let fields = head.prefix { $0 != "\r" && $0 != "\n" && $0 != "\r\n" }
            .split(separator: " ").map(String.init)
        guard fields.count == 3, fields[2].hasPrefix("HTTP/"), fields[1].hasPrefix("/") else {
            return nil
        }
        path = fields[1]
        isHead = fields[0] == "HEAD"
    }

    /// Reads a request head, or returns `nil` if the client disconnects without sending anything.
    static func head(_ input: ByteStream) async throws -> String? {
        var head: [UInt8] = []
        for try await piece in input {
            head += piece.readableBytesView
            if head.firstRange(of: Array("\r\n\r\n".utf8)) != nil || head.count > longestHead {
                return String(decoding: head, as: UTF8.self)
            }
            // Any other first byte indicates another protocol, whose client may be waiting for a
            // reply.
            if let first = head.first, !(UInt8(ascii: "A")...UInt8(ascii: "Z")).contains(first) {
                return String(decoding: head, as: UTF8.self)
            }
        }
        return head.isEmpty ? nil : String(decoding: head, as: UTF8.self)
    }
}

/// A simulated container's HTTP response, which names the replica that served it.
struct SimulatedPage {
    /// The status line, such as `HTTP/1.1 200`, and the headers.
    private var head: [String]
    private var body: String

    /// - Parameters:
    ///   - status: the application's HTTP status.
    ///   - body: the page.
    ///   - replica: the replica name, such as `web.2`, or `nil` if no replica responded.
    init(status: Int, body: String, by replica: String?) {
        self.init(head: ["HTTP/1.1 \(status)"], body: body, by: replica)
    }

    /// - Parameters:
    ///   - head: the status line and the headers.
    ///   - body: the page.
    ///   - replica: the replica name, such as `web.2`, or `nil` if no replica responded.
    init(head: [String], body: String, by replica: String?) {
        self.head = head
        self.body = body
        // The reason phrase may be empty, but the space before it is required.
        if head[0].split(separator: " ").count < 3 { self.head[0] += " " }
        let kind = Self.kind(of: body)
        if let replica {
            // Add the note only to pages that people read, so that JSON stays valid.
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

    var status: Int { head[0].split(separator: " ").dropFirst().first.flatMap { Int($0) } ?? 0 }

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
