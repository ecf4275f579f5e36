import Foundation
import ProgramKit

/// A stream socket that is closed when it is released.
final class BlockingSocket: Sendable {
    private let descriptor: Int32

    private init(family: Int32) {
        descriptor = socket(family, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
    }

    private init(descriptor: Int32) { self.descriptor = descriptor }

    /// Connects to a Unix socket.
    ///
    /// A read ends after `timeout` seconds without data, or never if it is 0.
    convenience init(connectingTo path: String, timeout: Int = 0) throws {
        self.init(family: AF_UNIX)
        var limit = timeval(tv_sec: timeout, tv_usec: 0)
        let size = socklen_t(MemoryLayout<timeval>.size)
        setsockopt(descriptor, SOL_SOCKET, SO_RCVTIMEO, &limit, size)
        guard call(connect, with: Self.address(path)) else {
            throw ProgramError("cannot connect to \(path)")
        }
    }

    convenience init(listeningAt path: String) throws {
        self.init(family: AF_UNIX)
        guard call(bind, with: Self.address(path)), listen(descriptor, 128) == 0 else {
            throw ProgramError("cannot listen at \(path)")
        }
    }

    /// Listens on a free TCP port of the loopback interface.
    static func onLoopback() throws -> (listener: BlockingSocket, port: UInt16) {
        let listener = BlockingSocket(family: AF_INET)
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_addr.s_addr = INADDR_LOOPBACK.bigEndian
        guard listener.call(bind, with: address), listen(listener.descriptor, 128) == 0 else {
            throw ProgramError("cannot listen on the loopback interface")
        }
        var size = socklen_t(MemoryLayout<sockaddr_in>.size)
        withUnsafeMutablePointer(to: &address) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                _ = getsockname(listener.descriptor, $0, &size)
            }
        }
        return (listener, UInt16(bigEndian: address.sin_port))
    }

    deinit { close(descriptor) }

    /// The process at the other end of a Unix socket.
    var peer: pid_t? {
        // This is `struct ucred`, which Swift does not import. See unix(7).
        var credentials: [Int32] = [0, 0, 0]
        var size = socklen_t(3 * MemoryLayout<Int32>.size)
        getsockopt(descriptor, SOL_SOCKET, SO_PEERCRED, &credentials, &size)
        return credentials[0] > 0 ? credentials[0] : nil
    }

    /// Handles each connection on its own thread, until ``shutDown()``.
    func serve(_ handle: @escaping @Sendable (BlockingSocket) -> Void) {
        Thread.detachNewThread { [self] in
            while true {
                let accepted = accept(descriptor, nil, nil)
                if accepted < 0, errno == EINTR || errno == ECONNABORTED { continue }
                guard accepted >= 0 else { return }
                _ = fcntl(accepted, F_SETFD, FD_CLOEXEC)
                let connection = BlockingSocket(descriptor: accepted)
                Thread.detachNewThread { handle(connection) }
            }
        }
    }

    /// Returns the next bytes, or `nil` at the end of the stream.
    func receive() -> Data? {
        withUnsafeTemporaryAllocation(byteCount: 65_536, alignment: 1) { buffer in
            var count: Int
            repeat {
                count = recv(descriptor, buffer.baseAddress, buffer.count, 0)
            } while count < 0 && errno == EINTR
            return count > 0 ? Data(buffer[..<count]) : nil
        }
    }

    /// Sends the bytes, unless the other end has closed the connection.
    func send(_ data: Data) {
        var rest = data
        while !rest.isEmpty {
            let count = rest.withUnsafeBytes {
                Glibc.send(descriptor, $0.baseAddress, $0.count, Int32(MSG_NOSIGNAL))
            }
            if count < 0, errno != EINTR { return }
            rest = rest.dropFirst(max(0, count))
        }
    }

    func finishSending() { shutdown(descriptor, Int32(SHUT_WR)) }
    func shutDown() { shutdown(descriptor, Int32(SHUT_RDWR)) }

    private static func address(_ path: String) -> sockaddr_un {
        var address = sockaddr_un()
        address.sun_family = sa_family_t(AF_UNIX)
        withUnsafeMutableBytes(of: &address.sun_path) { $0.copyBytes(from: path.utf8) }
        return address
    }

    private func call<Address>(
        _ function: (Int32, UnsafePointer<sockaddr>?, socklen_t) -> Int32,
        with address: Address
    ) -> Bool {
        withUnsafePointer(to: address) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                function(descriptor, $0, socklen_t(MemoryLayout<Address>.size)) == 0
            }
        }
    }
}
