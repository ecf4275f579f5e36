package import Basics
package import ClusterSession
import Localization
import SwarmModel
import SwarmStore

/// A port argument: `80`, or `8080:80` with the local port first, as in `docker run -p`.
package struct PortPair: Hashable, Sendable {
    package let port: Int
    package let localPort: Int?

    /// - Throws: An error that names the invalid port.
    package init(_ text: String) throws(CommandRejection) {
        let parts = text.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
        guard (1...2).contains(parts.count) else {
            throw CommandRejection("invalid port \(text): use PORT or LOCALPORT:PORT")
        }
        port = try Self.number(parts[parts.count - 1])
        // With `:80`, skep chooses the local port.
        localPort = parts.count == 2 && !parts[0].isEmpty ? try Self.number(parts[0]) : nil
    }

    /// Parses a port number.
    package static func number(_ text: String) throws(CommandRejection) -> Int {
        guard let number = Int(text), (1...65_535).contains(number) else {
            throw CommandRejection("invalid port \(text): must be between 1 and 65535")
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
    ) throws(CommandRejection) {
        try self.init(word, NameResolver(cluster: ClusterState(snapshot, receivedAt: now)))
    }

    package init(_ word: String, _ resolver: NameResolver) throws(CommandRejection) {
        let cluster = resolver.cluster
        let task: SwarmTask
        if let service = try? resolver.service(word), service.name == word {
            let running = cluster.store.tasks(of: service.id).first { $0.state == .running }
            guard let running else { throw CommandRejection("service \(word) has no running task") }
            task = running
        } else {
            task = try resolver.task(word)
        }
        id = task.id
        name = cluster.slotName(of: task).string
    }
}
