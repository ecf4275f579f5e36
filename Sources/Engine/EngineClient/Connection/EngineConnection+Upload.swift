import Basics
import NIOCore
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
        let head = rawHead(
            request,
            ["Connection: close", "Content-Type: application/x-tar", "Transfer-Encoding: chunked"]
        )
        let engine = try await transport.openBytes()
        try await engine.executeThenClose { responses, _ in
            var failure: (any Error)?
            do {
                try await engine.send(ByteBuffer(bytes: head))
                try await produce { piece in
                    guard !piece.isEmpty else { return }
                    var chunk = ByteBuffer(string: String(piece.count, radix: 16) + "\r\n")
                    chunk.writeBytes(piece)
                    chunk.writeString("\r\n")
                    try await engine.send(chunk)
                }
                try await engine.send(ByteBuffer(string: "0\r\n\r\n"))
            } catch {
                // The engine may have closed the connection after it sent the reason.
                failure = error
                engine.channel.close(promise: nil)
            }
            var response = ""
            do {
                for try await piece in responses where response.utf8.count < 1 << 16 {
                    response += String(buffer: piece)
                }
            } catch {
                failure = failure ?? error
            }
            let status = response.split(separator: " ").dropFirst().first.flatMap { Int($0) }
            if let status, status != 200 {
                let body = response.firstMatch(of: #/\{.*\}/#).map { Array($0.0.utf8) }
                throw Self.rejection(status, body ?? Array(response.utf8))
            }
            if let error = failure ?? (status == nil ? HTTPError.closed : nil) {
                throw error as? EngineError ?? EngineError(status: 0, message: text(for: error))
            }
        }
    }
}
