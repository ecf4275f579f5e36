import Foundation
import Synchronization

/// An HTTP server that loses requests in a chosen way: `FlawedServer MODE`.
///
/// It listens on `$HOST:$PORT`, and returns 503 for its first two seconds.
@main
enum FlawedServer {
    private enum Mode: String {
        /// Finishes its requests on SIGTERM.
        case graceful
        /// Exits at once on SIGTERM.
        case abrupt
        /// Ignores SIGTERM.
        case stubborn
        /// Forwards to the server that `$REGISTRY` names, and needs two seconds to notice a new one.
        case proxy
        /// Exits with 0 if the server is ready.
        case check
    }

    private static let environment = ProcessInfo.processInfo.environment
    private static let address =
        "\(environment["HOST"] ?? "0.0.0.0"):\(environment["PORT"] ?? "80")"
    private static let started = Date()
    private static let isStopping = Atomic(false)
    private static let backend = Mutex((address: "", lastSuccess: Date.distantPast))

    static func main() {
        guard let mode = CommandLine.arguments.dropFirst().first.flatMap(Mode.init) else {
            exit(64)
        }
        signal(SIGPIPE, SIG_IGN)
        if mode == .check { exit(status(of: address, path: "/ready") == 200 ? 0 : 1) }
        _ = started
        switch mode {
        case .graceful:
            signal(SIGTERM) { _ in FlawedServer.isStopping.store(true, ordering: .relaxed) }
        case .stubborn: signal(SIGTERM, SIG_IGN)
        default: signal(SIGTERM) { _ in _exit(143) }
        }
        let listener = open(address) { bind($0, $1, $2) }
        guard listener >= 0, listen(listener, 64) == 0 else { exit(1) }
        if mode != .proxy, let path = environment["REGISTRY"] {
            try? address.write(toFile: path, atomically: true, encoding: .utf8)
        }
        while !isStopping.load(ordering: .relaxed) {
            var waiting = pollfd(fd: listener, events: Int16(POLLIN), revents: 0)
            guard poll(&waiting, 1, 50) > 0, case let client = accept(listener, nil, nil),
                client >= 0
            else { continue }
            Thread.detachNewThread { serve(client, mode) }
        }
        close(listener)
        // By then, each connection that is in use has had a response that closes it.
        Thread.sleep(forTimeInterval: 1.5)
    }

    private static func serve(_ client: Int32, _ mode: Mode) {
        defer { close(client) }
        while case let request = receive(from: client), !request.isEmpty {
            var status =
                mode == .proxy ? forward() : Date().timeIntervalSince(started) < 2 ? 503 : 200
            if status == 0 { status = 502 }
            if mode != .proxy, status == 200, !request.contains("/ready") {
                Thread.sleep(forTimeInterval: 0.3)
            }
            let isLast =
                isStopping.load(ordering: .relaxed) || request.contains("Connection: close")
            let response =
                "HTTP/1.1 \(status) \r\nContent-Length: 0\r\n\(isLast ? "Connection: close\r\n" : "")\r\n"
            guard write(client, response, response.utf8.count) > 0, !isLast else { return }
        }
    }

    private static func forward() -> Int {
        let target = backend.withLock { backend in
            if Date().timeIntervalSince(backend.lastSuccess) > 2 {
                backend.address =
                    (try? String(contentsOfFile: environment["REGISTRY"] ?? "", encoding: .utf8))
                    ?? ""
            }
            return backend.address
        }
        let status = status(of: target, path: "/ready")
        if status == 200 { backend.withLock { $0.lastSuccess = Date() } }
        return status
    }

    /// Returns the status of a GET request, or 0 if there is no response.
    private static func status(of address: String, path: String) -> Int {
        let socket = open(address) { connect($0, $1, $2) }
        defer { close(socket) }
        let request = "GET \(path) HTTP/1.1\r\nConnection: close\r\n\r\n"
        guard write(socket, request, request.utf8.count) > 0 else { return 0 }
        return receive(from: socket).split(separator: " ").dropFirst().first.flatMap { Int($0) }
            ?? 0
    }

    private static func receive(from socket: Int32) -> String {
        var bytes = [UInt8](repeating: 0, count: 4_096)
        let count = read(socket, &bytes, bytes.count)
        return String(decoding: bytes.prefix(max(0, count)), as: UTF8.self)
    }

    /// Returns a socket that is bound or connected to `HOST:PORT`, or -1.
    private static func open(
        _ address: String,
        _ attach: (Int32, UnsafePointer<sockaddr>, socklen_t) -> Int32
    ) -> Int32 {
        let parts = address.split(separator: ":").map(String.init)
        guard parts.count == 2, let port = UInt16(parts[1]) else { return -1 }
        var target = sockaddr_in()
        (target.sin_family, target.sin_port, target.sin_addr.s_addr) = (
            sa_family_t(AF_INET), port.bigEndian, inet_addr(parts[0])
        )
        let socket = socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0)
        let result = withUnsafePointer(to: target) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                attach(socket, $0, socklen_t(MemoryLayout<sockaddr_in>.size))
            }
        }
        if result != 0 { close(socket) }
        return result == 0 ? socket : -1
    }
}
