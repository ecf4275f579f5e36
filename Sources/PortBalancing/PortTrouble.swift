import NIOCore
import SwarmModel

#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#else
import Darwin
#endif

/// Why a port of this machine cannot be opened.
package enum PortTrouble: Hashable, Sendable {
    case taken
    /// Only root may open those below 1024, or as many as the system says.
    case forbidden
    /// Such as IPv6's on a machine without that.
    case noSuchAddress
    case other(String)

    package init(_ error: any Error) {
        switch (error as? IOError)?.errnoCode {
        case EADDRINUSE: self = .taken
        case EACCES, EPERM: self = .forbidden
        case EADDRNOTAVAIL, EAFNOSUPPORT: self = .noSuchAddress
        default: self = .other("\(error)")
        }
    }

    /// What the user reads; names who holds the port, where that can be seen.
    package func words(for port: ListeningPort) -> String {
        let name = port.transport == .tcp ? "port \(port.number)" : "port \(port)"
        switch self {
        case .taken:
            guard let holder = PortHolder.find(port) else { return "\(name) is taken" }
            return "\(name) is taken by \(holder)"
        case .forbidden: return "\(name) belongs to root"
        case .noSuchAddress: return "\(name) cannot be opened: no such address here"
        case .other(let reason): return "\(name) cannot be opened: \(reason)"
        }
    }
}
