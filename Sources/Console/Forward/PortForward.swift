package import Basics
package import ClusterSession
import SwarmModel
import SwarmStore

/// A port of a task's container that is wanted on this machine.
///
/// It belongs to the task's place: once the task has ended, connections go to the one that came after it.
package struct PortForward: Hashable, Sendable {
    package var task: TaskID
    package var port: Int
    /// `nil` for one that is free.
    package var localPort: Int?

    package init(task: TaskID, port: Int, localPort: Int? = nil) {
        self.task = task
        self.port = port
        self.localPort = localPort
    }

    /// How many ports in a row are tried before any other one does.
    private static let neighbors = 20

    /// Which local ports are tried, where none is wished for: those below 1024 belong to root.
    package var localPorts: [Int] {
        if let localPort { return [localPort] }
        let first = port < 1_024 ? port + 8_000 : port
        return Array(first..<min(first + Self.neighbors, 65_536)) + [0]
    }
}

/// How it goes with a port that is open on this machine.
package struct ForwardedPort: Hashable, Sendable {
    package var localPort: Int
    /// What hands the bytes on: `perl`, `ssh`, or that they are simulated.
    package var way: String
    /// Connections that are open, and all that there were.
    package var open: Int
    package var total: Int
    /// What went wrong last; empty when nothing did.
    package var trouble: String

    package init(localPort: Int, way: String) {
        self.localPort = localPort
        self.way = way
        open = 0
        total = 0
        trouble = ""
    }

    /// Only this machine gets there.
    package var address: String { "localhost:\(localPort)" }
}

/// The ports of a command line: `80`, `8080:80` with the local one first, as docker's `-p` has them.
package struct PortPair: Hashable, Sendable {
    package let port: Int
    package let localPort: Int?

    /// - Throws: which port is none.
    package init(_ text: String) throws(CommandRefusal) {
        let parts = text.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
        guard (1...2).contains(parts.count) else {
            throw CommandRefusal("\(text) is no port: it must be PORT or LOCALPORT:PORT")
        }
        port = try Self.number(parts[parts.count - 1])
        // `:80` leaves the choice to skep.
        localPort = parts.count == 2 && !parts[0].isEmpty ? try Self.number(parts[0]) : nil
    }

    /// Reads a number of a port.
    package static func number(_ text: String) throws(CommandRefusal) -> Int {
        guard let number = Int(text), (1...65_535).contains(number) else {
            throw CommandRefusal("\(text) is no port: it must be from 1 to 65535")
        }
        return number
    }
}

/// The task whose port is wanted, by what people call it.
package struct ForwardTarget: Sendable {
    package let id: TaskID
    /// `web.2`.
    package let name: String

    /// - Parameters:
    ///   - word: a task, or a service, of which the first task that runs is taken.
    ///   - snapshot: the cluster.
    ///   - now: the wall time.
    /// - Throws: that there is none, or that none runs.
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
            guard let running else { throw CommandRefusal("no task of \(word) runs") }
            task = running
        } else {
            task = try resolver.task(word)
        }
        id = task.id
        name = cluster.placeName(of: task).string
    }
}
