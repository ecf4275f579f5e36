import ServerAPI
import NIOCore
import NIOHTTP1

/// Writes one response to a connection, no faster than the client reads it.
struct OutputWriter: Sendable {
    let channel: any Channel
    /// Whether the request is `HEAD`, whose response has no body.
    let isHead: Bool
    let staysOpen: Bool

    /// The headers of every engine response.
    static let commonHeaders = HTTPHeaders([
        ("Api-Version", APIVersion.newest.description),
        ("Docker-Experimental", "false"),
        ("Ostype", "linux"),
        ("Server", "skep (simulated)"),
    ])

    /// Sends a response.
    ///
    /// - Returns: whether the connection can be reused.
    func send(_ response: APIResponse) async -> Bool {
        do {
            switch response {
            case .reply(let reply):
                try await send(reply)
                return true
            case .stream(let stream):
                try await send(stream)
                return !Task.isCancelled
            case .hijack(let hijack):
                // A client that did not request an upgrade gets a stream that ends when the
                // connection closes.
                try await send(head(200, hijack.contentType, [], closes: true))
                await hijack.run(
                    RawConnection(input: AsyncStream { nil }, write: { await write($0) })
                )
                return false
            }
        } catch {
            return false
        }
    }

    private func send(_ reply: APIReply) async throws {
        channel.write(HTTPServerResponsePart.head(head(of: reply)), promise: nil)
        if !isHead, !reply.body.isEmpty {
            let body = IOData.byteBuffer(ByteBuffer(bytes: reply.body))
            channel.write(HTTPServerResponsePart.body(body), promise: nil)
        }
        try await channel.writeAndFlush(HTTPServerResponsePart.end(nil))
    }

    func head(of reply: APIReply) -> HTTPResponseHead {
        var head = head(reply.status, reply.contentType, reply.headers, closes: !staysOpen)
        if reply.status != 204 {
            head.headers.add(name: "Content-Length", value: "\(reply.body.count)")
        }
        return head
    }

    private func send(_ stream: APIStream) async throws {
        try await send(head(200, stream.contentType, stream.headers, closes: !staysOpen))
        for await piece in stream.pieces where !piece.isEmpty {
            guard await write(piece) else { return }
        }
        if !Task.isCancelled { try await channel.writeAndFlush(HTTPServerResponsePart.end(nil)) }
    }

    private func head(
        _ status: Int,
        _ contentType: String?,
        _ headers: [APIReply.Header],
        closes: Bool
    ) -> HTTPResponseHead {
        var head = HTTPResponseHead(version: .http1_1, status: .init(statusCode: status))
        head.headers = Self.commonHeaders
        for header in headers { head.headers.add(name: header.name, value: header.value) }
        if let contentType { head.headers.add(name: "Content-Type", value: contentType) }
        if closes { head.headers.add(name: "Connection", value: "close") }
        return head
    }

    /// Flushes at once, because clients wait for the headers even if there is no body yet.
    private func send(_ head: HTTPResponseHead) async throws {
        try await channel.writeAndFlush(HTTPServerResponsePart.head(head))
    }

    private func write(_ bytes: [UInt8]) async -> Bool {
        let body = IOData.byteBuffer(ByteBuffer(bytes: bytes))
        return (try? await channel.writeAndFlush(HTTPServerResponsePart.body(body))) != nil
    }
}
