package import Basics

/// A request to forward a local port to a task's container.
///
/// The forward follows the task's slot. After the task ends, connections go to its replacement.
package struct PortForward: Hashable, Sendable {
    package var task: TaskID
    package var port: Int
    /// The requested local port, or `nil` to use any free port.
    package var localPort: Int?

    package init(task: TaskID, port: Int, localPort: Int? = nil) {
        self.task = task
        self.port = port
        self.localPort = localPort
    }

    /// The number of consecutive ports to try before falling back to any free port.
    private static let neighbors = 20

    /// The local ports to try, in order.
    ///
    /// The default avoids ports below 1024, which require root.
    package var localPorts: [Int] {
        if let localPort { return [localPort] }
        let first = port < 1_024 ? port + 8_000 : port
        return Array(first..<min(first + Self.neighbors, 65_536)) + [0]
    }
}

/// The status of a forwarded port.
package struct ForwardedPort: Hashable, Sendable {
    package var localPort: Int
    /// How the data is relayed to the container: by `perl`, by `ssh` or within the simulation.
    package var transport: String
    /// The number of open connections.
    ///
    /// `total` also counts closed connections.
    package var open: Int
    package var total: Int
    /// The most recent error, or an empty string.
    package var problem: String

    package init(localPort: Int, transport: String) {
        self.localPort = localPort
        self.transport = transport
        open = 0
        total = 0
        problem = ""
    }

    /// The local address, which is reachable only from this machine.
    package var address: String { "localhost:\(localPort)" }
}
