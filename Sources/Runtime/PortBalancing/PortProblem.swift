import NIOCore
import SwarmModel

import Glibc

/// The reason why a port on this host cannot be opened.
package enum PortProblem: Hashable, Sendable {
    case taken
    /// Only root can open ports below 1024, or below the system's configured limit.
    case forbidden
    /// This host does not have the address, such as an IPv6 address on a host without IPv6.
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

    /// Returns the message for the user.
    ///
    /// It names the process that holds the port, if that is visible.
    package func text(for port: ListeningPort) -> String {
        let name = port.transport == .tcp ? "port \(port.number)" : "port \(port)"
        switch self {
        case .taken:
            guard let holder = PortHolder.find(port) else { return "\(name) is in use" }
            return "\(name) is in use by \(holder)"
        case .forbidden: return "\(name) requires root"
        case .noSuchAddress: return "\(name) cannot be opened: this host has no such address"
        case .other(let reason): return "\(name) cannot be opened: \(reason)"
        }
    }
}
