import Glibc
import ProgramKit

/// A plain TCP client for a local port.
enum TestClient {
    /// Sends text, closes the write side, and reads until the peer closes the connection.
    static func exchange(_ text: String, with port: Int) async -> String {
        let response = try? await OwnThread.run { () throws(ProgramError) -> [UInt8] in
            let socket = Glibc.socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0)
            defer { close(socket) }
            var address = sockaddr_in()
            address.sin_family = sa_family_t(AF_INET)
            address.sin_port = UInt16(port).bigEndian
            address.sin_addr.s_addr = UInt32(0x7F00_0001).bigEndian
            let length = socklen_t(MemoryLayout<sockaddr_in>.size)
            let isConnected = withUnsafePointer(to: &address) {
                $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                    connect(socket, $0, length) == 0
                }
            }
            guard isConnected else { return [] }
            _ = Array(text.utf8).withUnsafeBytes { write(socket, $0.baseAddress, $0.count) }
            shutdown(socket, Int32(SHUT_WR))
            var all: [UInt8] = []
            var piece = [UInt8](repeating: 0, count: 65_536)
            while case let count = read(socket, &piece, piece.count), count > 0 {
                all += piece.prefix(count)
            }
            return all
        }
        return String(decoding: response ?? [], as: UTF8.self)
    }
}
