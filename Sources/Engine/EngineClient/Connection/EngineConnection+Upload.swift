import Basics
import NIOCore
import NIOHTTP1
import SwarmModel

extension EngineConnection {
    /// Sends a tar archive of any size as a chunked request body.
    ///
    /// - Parameters:
    ///   - request: The request, without a body.
    ///   - produce: Calls its argument with each piece. If it throws, the connection closes before
    ///     the last chunk, so that the engine does not accept the archive as complete.
    /// - Throws: The engine's error, or the error from `produce`.
    package func upload(
        _ request: EngineRequest,
        _ produce: (([UInt8]) async throws -> Void) async throws -> Void
    ) async throws {
        try await admit(request)
        use.openTerminal()
        defer { use.closeTerminal() }
        let head = directHead(
            request,
            [
                "Connection": "close", "Content-Type": "application/x-tar",
                "Transfer-Encoding": "chunked",
            ]
        )
        let engine: NIOAsyncChannel<HTTPClientResponsePart, HTTPClientRequestPart> =
            try await transport.open { try $0.pipeline.syncOperations.addHTTPClientHandlers() }
        try await engine.executeThenClose { responses, _ in
            var failure: (any Error)?
            do {
                try await engine.send(.head(head))
                try await produce { piece in
                    guard !piece.isEmpty else { return }
                    try await engine.send(.body(.byteBuffer(ByteBuffer(bytes: piece))))
                }
                try await engine.send(.end(nil))
            } catch {
                // The engine may have closed the connection after it sent the reason.
                failure = error
                engine.channel.close(promise: nil)
            }
            var status: Int?
            var body: [UInt8] = []
            do {
                for try await part in responses where body.count < 1 << 16 {
                    if case .head(let head) = part { status = Int(head.status.code) }
                    if case .body(let piece) = part { body += piece.readableBytesView }
                }
            } catch {
                failure = failure ?? error
            }
            if let status, status != 200 { throw Self.rejection(status, body) }
            if let error = failure ?? (status == nil ? HTTPError.closed : nil) {
                throw error as? EngineError ?? EngineError(status: 0, message: text(for: error))
            }
        }
    }
}
