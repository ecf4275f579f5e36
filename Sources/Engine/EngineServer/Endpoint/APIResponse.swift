import ServerAPI

/// The response to a request.
enum APIResponse: Sendable {
    case reply(APIReply)
    case stream(APIStream)
    case hijack(APIHijack)
}

/// A streamed response, produced as fast as the client reads it.
struct APIStream: Sendable {
    /// `nil` to omit the `Content-Type` header.
    var contentType: String?
    /// The chunks of the body.
    ///
    /// Each is requested after the previous one was sent, and the response ends with the stream.
    var pieces: AsyncStream<[UInt8]>
    var headers: [APIReply.Header] = []
}

/// A hijacked connection, which carries raw bytes in both directions.
struct APIHijack: Sendable {
    var contentType: String
    /// Serves the connection, which is closed when this returns.
    var run: @Sendable (RawConnection) async -> Void
}

/// A bidirectional connection without HTTP.
struct RawConnection: Sendable {
    /// The bytes from the client.
    ///
    /// The stream ends on a half-close, when the client may still be reading.
    var input: AsyncStream<[UInt8]>
    /// Sends bytes and waits until the OS accepts them.
    ///
    /// Returns `false` if the client has disconnected.
    var write: @Sendable ([UInt8]) async -> Bool
}
