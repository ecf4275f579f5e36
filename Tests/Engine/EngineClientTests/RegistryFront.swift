import Foundation
import Glibc
import ProgramKit
import Synchronization

/// A proxy that makes a simulated engine look like a real engine with registry access.
///
/// It responds to registry queries itself, and records the credentials sent with those queries and
/// with services.
final class RegistryFront: Sendable {
    struct Call: Sendable {
        /// Method and target.
        let line: String
        /// The credentials sent for the image's registry.
        let credentials: String?
        let body: [UInt8]
    }

    /// A registry's response for an image: a status code and JSON.
    typealias Response = (status: Int, json: String)

    /// The version string of a simulated engine, and a replacement of the same length.
    private static let names = ("skep-test-simulated", "20.10.24-for-a-test")

    private let upstream: String
    private let listener: Int32
    private let registry: @Sendable (Call) -> Response
    private let noted = Mutex<[Call]>([])

    init(
        before upstream: String,
        at path: String,
        registry: @escaping @Sendable (Call) -> Response
    ) throws {
        self.upstream = upstream
        self.registry = registry
        listener = try Self.socket(path) { bind($0, $1, $2) }
        guard listen(listener, 64) == 0 else { throw ProgramError("no socket: \(errno)") }
        Thread.detachNewThread { [self] in
            while case let client = accept(listener, nil, nil), client >= 0 {
                Thread.detachNewThread { [self] in
                    serve(client)
                    close(client)
                }
            }
        }
    }

    func stop() {
        shutdown(listener, Int32(SHUT_RDWR))
        close(listener)
    }

    /// Returns the registry and service spec requests received since the last call.
    func takeCalls() -> [Call] {
        noted.withLock { calls in
            defer { calls = [] }
            return calls
        }
    }

    /// Returns a socket that is bound or connected to a path.
    private static func socket(
        _ path: String,
        _ use: (Int32, UnsafePointer<sockaddr>, socklen_t) -> Int32
    ) throws -> Int32 {
        let kind = Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue)
        let socket = Glibc.socket(AF_UNIX, kind, 0)
        var address = sockaddr_un()
        address.sun_family = sa_family_t(AF_UNIX)
        withUnsafeMutableBytes(of: &address.sun_path) { $0.copyBytes(from: path.utf8) }
        let status = withUnsafePointer(to: &address) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                use(socket, $0, socklen_t(MemoryLayout<sockaddr_un>.size))
            }
        }
        guard status == 0 else { throw ProgramError("\(path): \(errno)") }
        return socket
    }

    // MARK: - One request

    private func serve(_ client: Int32) {
        var bytes: [UInt8] = []
        let end = Array("\r\n\r\n".utf8)
        var range = bytes.firstRange(of: end)
        while range == nil {
            guard let more = Self.read(client) else { return }
            bytes += more
            range = bytes.firstRange(of: end)
        }
        guard let range else { return }
        var head = String(decoding: bytes[..<range.lowerBound], as: UTF8.self)
            .components(separatedBy: "\r\n")
        var body = Array(bytes[range.upperBound...])
        let length = Self.value("content-length", in: head).flatMap { Int($0) } ?? 0
        while body.count < length {
            guard let more = Self.read(client) else { return }
            body += more
        }
        let call = Call(
            line: head[0],
            credentials: Self.value("x-registry-auth", in: head),
            body: body
        )
        if head[0].contains("/distribution/") {
            noted.withLock { $0.append(call) }
            let (status, json) = registry(call)
            return Self.write(
                Array(
                    ("HTTP/1.1 \(status) Told\r\nContent-Type: application/json\r\n"
                        + "Connection: close\r\nContent-Length: \(json.utf8.count)\r\n\r\n" + json)
                        .utf8
                ),
                to: client
            )
        }
        if head[0].hasPrefix("POST"), head[0].contains("/services/") {
            noted.withLock { $0.append(call) }
        }
        // Allow one request per connection, so that every request passes through this method.
        head.removeAll { $0.lowercased().hasPrefix("connection:") }
        head.insert("Connection: close", at: 1)
        pass(Array((head.joined(separator: "\r\n") + "\r\n\r\n").utf8) + body, of: call, to: client)
    }

    private func pass(_ request: [UInt8], of call: Call, to client: Int32) {
        guard let engine = try? Self.socket(upstream, { connect($0, $1, $2) }) else { return }
        defer { close(engine) }
        Self.write(request, to: engine)
        guard call.line.contains("/info") else {
            while let more = Self.read(engine) { Self.write(more, to: client) }
            return
        }
        var whole: [UInt8] = []
        while let more = Self.read(engine) { whole += more }
        let (own, other) = Self.names
        let text = String(decoding: whole, as: UTF8.self).replacingOccurrences(of: own, with: other)
        Self.write(Array(text.utf8), to: client)
    }

    private static func value(_ name: String, in head: [String]) -> String? {
        head.first { $0.lowercased().hasPrefix(name + ":") }
            .map { $0.dropFirst(name.count + 1).trimmingCharacters(in: .whitespaces) }
    }

    /// Returns the next chunk of bytes, or `nil` at the end of the stream.
    private static func read(_ socket: Int32) -> [UInt8]? {
        var chunk = [UInt8](repeating: 0, count: 65_536)
        let count = recv(socket, &chunk, chunk.count, 0)
        return count > 0 ? Array(chunk[..<count]) : nil
    }

    private static func write(_ bytes: [UInt8], to socket: Int32) {
        var rest = bytes[...]
        while !rest.isEmpty {
            let count = rest.withUnsafeBytes {
                send(socket, $0.baseAddress, $0.count, Int32(MSG_NOSIGNAL))
            }
            guard count > 0 else { return }
            rest = rest.dropFirst(count)
        }
    }
}
