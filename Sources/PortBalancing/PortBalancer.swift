package import NIOCore
import SwarmModel
import Synchronization

/// Published ports of replicas on this machine: each connection goes to the next backend in turn.
///
/// It does what Swarm's routing mesh does with the kernel's help, without asking for root.
package final class PortBalancer: Sendable {
    private let rounds = RoundTable()
    private let ports: OpenPorts

    /// - Parameters:
    ///   - addresses: where it listens; nobody but this machine gets there if none are given.
    ///   - patience: how long a client waits while no backend takes connections.
    ///   - report: is told of each port when it is opened, or cannot be yet.
    package init(
        at addresses: [String] = OpenPorts.loopback,
        patience: TimeAmount = .seconds(3),
        report: @escaping @Sendable (ListeningPort, OpenPorts.State) -> Void = { _, _ in }
    ) {
        ports = OpenPorts(at: addresses, report: report) { [rounds] port, channel in
            guard let round = rounds[port] else { throw ChannelError.ioOnClosedChannel }
            if port.transport == .udp {
                try channel.pipeline.syncOperations.addHandler(DatagramRelay(round))
            } else {
                try BackendSearch.begin(for: channel, in: round, patience: patience)
            }
        }
    }

    /// Opens what is new, closes what is gone, and gives new connections to the backends named now.
    ///
    /// Connections that there are go on, to whomever they go, until one side ends them.
    package func follow(_ table: PortTable) {
        let known = table.backends.filter { $0.key.transport != .sctp }
        rounds.set(known)
        ports.keep(Set(known.keys))
    }

    /// Lets nobody in any more; returns when all ports are free again.
    package func close() async { await ports.close() }
}

/// The rounds of all ports.
private final class RoundTable: Sendable {
    private let rounds = Mutex<[ListeningPort: BackendRound]>([:])

    subscript(port: ListeningPort) -> BackendRound? { rounds.withLock { $0[port] } }

    func set(_ table: [ListeningPort: [PortTable.Backend]]) {
        rounds.withLock { rounds in
            rounds = rounds.filter { table[$0.key] != nil }
            for (port, backends) in table {
                let round = rounds[port] ?? BackendRound()
                round.set(backends)
                rounds[port] = round
            }
        }
    }
}
