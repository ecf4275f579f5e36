package import SwarmModel

/// A number under which services are published, with its protocol.
package struct ListeningPort: Hashable, Comparable, Sendable, CustomStringConvertible {
    package var number: UInt32
    package var transport: PortConfig.TransportProtocol

    package init(_ number: UInt32, _ transport: PortConfig.TransportProtocol = .tcp) {
        self.number = number
        self.transport = transport
    }

    package static func < (left: Self, right: Self) -> Bool {
        (left.number, left.transport.rawValue) < (right.number, right.transport.rawValue)
    }

    /// As `docker service ls` has it: `8080/tcp`.
    package var description: String { "\(number)/\(transport.rawValue)" }
}

/// Where connections to published ports go on this machine.
package struct PortTable: Hashable, Sendable {
    /// One who takes connections: a port of a replica, as this machine reaches it.
    package struct Backend: Hashable, Sendable {
        /// Digits, not a name.
        package var address: String
        package var port: UInt32

        package init(address: String, port: UInt32) {
            self.address = address
            self.port = port
        }
    }

    /// Who answers at each port, in the order of their turns.
    ///
    /// A port without anybody stays open: its replicas may be on their way.
    package var backends: [ListeningPort: [Backend]]

    package init(_ backends: [ListeningPort: [Backend]] = [:]) { self.backends = backends }
}
