package import NIOCore
import SwarmModel
import Synchronization

/// Balances the replicas' published ports on this host, sending connections to the backends in
/// round-robin order.
///
/// This replaces Swarm's routing mesh, which relies on the kernel, and does not require root.
package final class PortBalancer: Sendable {
    private let rounds = BackendSelectors()
    private let ports: OpenPorts

    /// - Parameters:
    ///   - addresses: the addresses to listen on. The default is reachable only from this host.
    ///   - timeout: how long a client waits if no backend accepts connections.
    ///   - report: called when a port is opened or cannot be opened yet.
    package init(
        at addresses: [String] = OpenPorts.loopback,
        timeout: TimeAmount = .seconds(3),
        report: @escaping @Sendable (ListeningPort, OpenPorts.State) -> Void = { _, _ in }
    ) {
        ports = OpenPorts(at: addresses, report: report) { [rounds] port, channel in
            guard let round = rounds[port] else { throw ChannelError.ioOnClosedChannel }
            if port.transport == .udp {
                try channel.pipeline.syncOperations.addHandler(DatagramRelay(round))
            } else {
                try BackendSearch.begin(for: channel, in: round, timeout: timeout)
            }
        }
    }

    /// Opens new ports, closes removed ports, and routes new connections to the table's backends.
    ///
    /// Existing connections keep their backends until either side closes them.
    package func follow(_ table: PortTable) {
        let known = table.backends.filter { $0.key.transport != .sctp }
        rounds.set(known)
        ports.keep(Set(known.keys))
    }

    /// Stops accepting connections and returns when all ports are released.
    package func close() async { await ports.close() }
}

/// The round-robin state of every port.
private final class BackendSelectors: Sendable {
    private let rounds = Mutex<[ListeningPort: BackendSelector]>([:])

    subscript(port: ListeningPort) -> BackendSelector? { rounds.withLock { $0[port] } }

    func set(_ table: [ListeningPort: [PortTable.Backend]]) {
        rounds.withLock { rounds in
            rounds = rounds.filter { table[$0.key] != nil }
            for (port, backends) in table {
                let round = rounds[port] ?? BackendSelector()
                round.set(backends)
                rounds[port] = round
            }
        }
    }
}
