import Foundation
import Glibc
import Synchronization

/// A replica that serves a small page, one connection at a time.
final class PageServer: Sendable {
    let port: Int
    private let handle: Int32

    init() throws {
        handle = try LoopbackSocket.listen()
        port = LoopbackSocket.port(of: handle)
        Thread.detachNewThread { [handle] in
            let page = Array(
                "HTTP/1.1 200 OK\r\nContent-Length: 3\r\nConnection: close\r\n\r\nok\n".utf8
            )
            var request = [UInt8](repeating: 0, count: 4_096)
            while case let client = accept(handle, nil, nil), client >= 0 {
                _ = recv(client, &request, request.count, 0)
                _ = send(client, page, page.count, Int32(MSG_NOSIGNAL))
                close(client)
            }
        }
    }

    /// Returns an unused port.
    static func freePort() throws -> Int {
        let handle = try LoopbackSocket.listen()
        defer { close(handle) }
        return LoopbackSocket.port(of: handle)
    }
}

/// A client that opens a new connection for each request.
enum PageClient {
    /// Returns whether a complete page was received.
    static func get(from port: Int) -> Bool {
        let handle = socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0)
        defer { close(handle) }
        guard LoopbackSocket.with(port: port, { connect(handle, $0, $1) }) == 0 else {
            return false
        }
        let request = Array("GET / HTTP/1.1\r\nHost: bench\r\n\r\n".utf8)
        guard send(handle, request, request.count, Int32(MSG_NOSIGNAL)) == request.count else {
            return false
        }
        var response = [UInt8](repeating: 0, count: 4_096)
        var total = 0
        while case let count = recv(handle, &response, response.count, 0), count > 0 {
            total += count
        }
        return total > 20
    }

    /// Requests a page from a server that is still starting, and sleeps briefly on failure.
    static func responds(at port: Int) -> Bool {
        if get(from: port) { return true }
        usleep(50_000)
        return false
    }
}

/// Clients that send requests concurrently.
struct PageCrowd {
    let clients: Int
    /// The number of requests per client.
    let requests: Int
    let port: Int

    /// Returns the latency of each request in milliseconds.
    ///
    /// - Throws: An error if any request got no response.
    func run() throws -> [Double] {
        let all = Mutex<[Double]>([])
        let failures = Mutex(0)
        DispatchQueue.concurrentPerform(iterations: clients) { _ in
            var own: [Double] = []
            for _ in 0..<requests {
                let began = nanosecondsNow()
                if PageClient.get(from: port) {
                    own.append(Double(nanosecondsNow() - began) / 1e6)
                } else {
                    failures.withLock { $0 += 1 }
                }
            }
            all.withLock { $0 += own }
        }
        let failed = failures.withLock { $0 }
        if failed > 0 { throw Unmeasurable("\(failed) requests got no response") }
        return all.withLock { $0 }
    }
}

/// Plain sockets on the loopback interface.
private enum LoopbackSocket {
    static func listen() throws -> Int32 {
        let handle = socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0)
        guard with(port: 0, { bind(handle, $0, $1) }) == 0, Glibc.listen(handle, 1_024) == 0 else {
            throw Unmeasurable("no port is free")
        }
        return handle
    }

    static func port(of handle: Int32) -> Int {
        var address = sockaddr_in()
        var length = socklen_t(MemoryLayout<sockaddr_in>.size)
        _ = withUnsafeMutablePointer(to: &address) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                getsockname(handle, $0, &length)
            }
        }
        return Int(UInt16(bigEndian: address.sin_port))
    }

    static func with(
        port: Int,
        _ body: (UnsafePointer<sockaddr>, socklen_t) -> Int32
    ) -> Int32 {
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_port = UInt16(port).bigEndian
        address.sin_addr.s_addr = UInt32(0x7F00_0001).bigEndian
        return withUnsafePointer(to: &address) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                body($0, socklen_t(MemoryLayout<sockaddr_in>.size))
            }
        }
    }
}
