import Foundation
import Synchronization

/// Forwards a Unix socket to an engine, and counts the requests.
final class CountingRelay: Sendable {
    private let listener = socket(AF_UNIX, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
    private let lines = Mutex<[String]>([])

    /// The first line of each request so far.
    var requests: [String] { lines.withLock { $0 } }

    init(at path: String, to engine: String) throws {
        guard Self.call(bind, listener, path) == 0, listen(listener, 16) == 0 else {
            throw POSIXError(.EADDRINUSE)
        }
        Thread.detachNewThread { [self] in
            while case let client = accept(listener, nil, nil), client >= 0 {
                let server = socket(AF_UNIX, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
                _ = Self.call(connect, server, engine)
                Thread.detachNewThread { self.copy(from: client, to: server, counts: true) }
                Thread.detachNewThread { self.copy(from: server, to: client, counts: false) }
            }
        }
    }

    func stop() { shutdown(listener, Int32(SHUT_RDWR)) }

    private func copy(from source: Int32, to target: Int32, counts: Bool) {
        var buffer = [UInt8](repeating: 0, count: 65_536)
        while case let count = read(source, &buffer, buffer.count), count > 0 {
            let line = String(decoding: buffer[..<count].prefix { $0 != 13 }, as: UTF8.self)
            if counts, line.hasSuffix(" HTTP/1.1") { lines.withLock { $0.append(line) } }
            _ = send(target, buffer, count, Int32(MSG_NOSIGNAL))
        }
        shutdown(target, Int32(SHUT_RDWR))
    }

    private static func call(
        _ function: (Int32, UnsafePointer<sockaddr>, socklen_t) -> Int32,
        _ socket: Int32,
        _ path: String
    ) -> Int32 {
        var address = sockaddr_un()
        address.sun_family = sa_family_t(AF_UNIX)
        withUnsafeMutableBytes(of: &address.sun_path) { $0.copyBytes(from: path.utf8) }
        return withUnsafePointer(to: &address) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                function(socket, $0, socklen_t(MemoryLayout<sockaddr_un>.size))
            }
        }
    }
}
