import Basics
import NIOCore
import NIOPosix
import SwarmModel

/// Finds out which managers are reachable while the swarm cannot report that itself.
///
/// The engine's gossip peers show whom the engine reaches, and need no leader. An engine that
/// restarted without a leader has none, so skep also connects to each manager's Raft port.
struct ManagerProbe {
    typealias Member = QuorumReport.Member

    let connection: EngineConnection
    let status: EngineStatus

    private static let timeout = Duration.seconds(1)

    func report(known: KnownManagers) async -> QuorumReport {
        let own = status.managers.first { $0.id == status.node?.description }
        async let request = Self.gossipPeers(in: "ingress", of: connection)
        let (ports, peers) = await (openPorts(own: own), request)
        // The peers are comparable only if the engine lists itself by its manager address.
        let gossip = own.flatMap { peers?.contains($0.host) == true ? peers : nil }
        let name = status.hostname
        let managers = status.managers.map { manager in
            var result = manager
            result.hostname =
                manager == own ? name : known.managers.first { $0.id == manager.id }?.hostname
            result.isListening = ports?.contains(manager.address) == true

            (result.status, result.reason) =
                switch (gossip?.contains(manager.host), ports?.contains(manager.address)) {
                case _ where manager == own: (.reachable, "")
                case (_, false?) where gossip?.contains(manager.host) != true:
                    (.unreachable, "\(manager.address) does not accept connections")
                case (false?, true?):
                    (.unreachable, "it is running, but \(name) has no contact with it")
                case (false?, _): (.unreachable, "\(name) has no contact with it")
                case (true?, _), (_, true?): (.reachable, "")
                default: (.unknown, "skep cannot check \(manager.address) from this machine")
                }
            return result
        }
        return QuorumReport(
            target: connection.target,
            node: status.node,
            name: name,
            managers: managers.sorted { $0.address < $1.address }
        )
    }

    /// Returns the hostnames of the known managers that the engine has no contact with.
    ///
    /// This works during an election. An engine of another swarm does not have the network.
    static func missing(_ known: KnownManagers, from connection: EngineConnection) async -> [String]
    {
        guard let network = known.ingress,
            let peers = await gossipPeers(in: network, of: connection)
        else { return [] }
        let missing = known.managers.filter {
            !peers.contains(Member(id: $0.id, address: $0.address).host)
        }
        return missing.count < known.managers.count ? missing.map(\.hostname).sorted() : []
    }

    /// Returns the hosts that the engine is in contact with, or `nil` if it does not report them.
    ///
    /// - Source: moby: daemon/network.go (`buildPeerInfoResources`). Every node is a member of the
    ///   ingress network.
    private static func gossipPeers(
        in network: String,
        of connection: EngineConnection
    ) async -> Set<String>? {
        var connection = connection
        connection.setTimeout(timeout)
        let request = EngineRequest(.get, "/networks/\(percentEncoded(network))")
        guard let bytes = try? await connection.send(request),
            let peers = (try? JSONValue(bytes: bytes))?["Peers"]?.elements
        else { return nil }
        return Set(peers.compactMap { $0["IP"]?.text }.map { $0.contains(":") ? "[\($0)]" : $0 })
    }

    /// Returns the manager addresses that accept a connection, or `nil` if this machine is not on
    /// the managers' network.
    ///
    /// The engine's own port is the control: unless it is open, the other addresses are not tried.
    private func openPorts(own: Member?) async -> Set<String>? {
        // Simulated machines have fake addresses.
        guard let own, !status.isSimulated else { return nil }
        if case .socket = connection.target.address, !OwnAddresses.contain(own.bareHost) {
            return nil
        }
        guard await Self.acceptsConnections(own) else { return nil }
        return await withTaskGroup(of: String?.self) { group in
            for manager in status.managers where manager != own {
                group.addTask { await Self.acceptsConnections(manager) ? manager.address : nil }
            }
            return await group.reduce(into: []) { if let address = $1 { $0.insert(address) } }
        }
    }

    private static func acceptsConnections(_ manager: Member) async -> Bool {
        guard let port = EngineAddress.hostAndPort(manager.address)?.port,
            let channel = try? await ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
                .connectTimeout(TimeAmount(timeout))
                .connect(host: manager.bareHost, port: port).get()
        else { return false }
        channel.close(promise: nil)
        return true
    }
}

extension QuorumReport.Member {
    /// The host without the brackets of an IPv6 address.
    fileprivate var bareHost: String { host.filter { $0 != "[" && $0 != "]" } }
}
