package import Basics
package import ClusterSession
import SwarmModel
import SwarmStore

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
    package var way: String
    /// The number of open connections.
    ///
    /// `total` also counts closed connections.
    package var open: Int
    package var total: Int
    /// The most recent error, or an empty string.
    package var trouble: String

    package init(localPort: Int, way: String) {
        self.localPort = localPort
        self.way = way
        open = 0
        total = 0
        trouble = ""
    }

    /// The local address, which is reachable only from this machine.
    package var address: String { "localhost:\(localPort)" }
}

/// A port argument: `80`, or `8080:80` with the local port first, as in `docker run -p`.
package struct PortPair: Hashable, Sendable {
    package let port: Int
    package let localPort: Int?

    /// - Throws: An error that names the invalid port.
    package init(_ text: String) throws(CommandRefusal) {
        let parts = text.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
        guard (1...2).contains(parts.count) else {
            throw CommandRefusal("invalid port \(text): use PORT or LOCALPORT:PORT")
        }
        port = try Self.number(parts[parts.count - 1])
        // With `:80`, skep chooses the local port.
        localPort = parts.count == 2 && !parts[0].isEmpty ? try Self.number(parts[0]) : nil
    }

    /// Parses a port number.
    package static func number(_ text: String) throws(CommandRefusal) -> Int {
        guard let number = Int(text), (1...65_535).contains(number) else {
            throw CommandRefusal("invalid port \(text): must be between 1 and 65535")
        }
        return number
    }
}

/// The task to forward a port to, resolved from a name.
package struct ForwardTarget: Sendable {
    package let id: TaskID
    /// The display name, such as `web.2`.
    package let name: String

    /// - Parameters:
    ///   - word: A task, or a service, which selects its first running task.
    ///   - snapshot: The cluster state.
    ///   - now: The current real time.
    /// - Throws: An error if the task does not exist or the service has no running task.
    package init(
        _ word: String,
        in snapshot: ClusterSnapshot,
        at now: WallTime
    ) throws(CommandRefusal) {
        try self.init(word, NameResolver(cluster: ClusterState(snapshot, receivedAt: now)))
    }

    init(_ word: String, _ resolver: NameResolver) throws(CommandRefusal) {
        let cluster = resolver.cluster
        let task: SwarmTask
        if let service = try? resolver.service(word), service.name == word {
            let running = cluster.store.tasks(of: service.id).first { $0.state == .running }
            guard let running else { throw CommandRefusal("service \(word) has no running task") }
            task = running
        } else {
            task = try resolver.task(word)
        }
        id = task.id
        name = cluster.placeName(of: task).string
    }
}
