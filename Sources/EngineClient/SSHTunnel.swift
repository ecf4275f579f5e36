import SwarmModel

/// A socket of our own behind which each connection is carried on by ssh to an address that the other
/// machine reaches.
///
/// - Source: `ssh -W` (OpenSSH, ssh(1)); a server with `AllowTcpForwarding no` refuses it.
package final class SSHTunnel: Sendable {
    private let relay: SSHRelay

    /// Where to connect.
    package var end: ContainerEnd { .socket(path: relay.socket) }
    /// What the last `ssh` complained about; `nil` when it did not.
    package var complaint: String? { relay.complaint }

    /// `nil` for an engine that is not reached by ssh.
    package init?(by engine: EngineConnection, to address: String, port: Int) {
        guard case .ssh(let destination) = engine.target.address,
            let relay = try? SSHRelay.start(
                to: destination,
                environment: engine.target.environment,
                toward: "\(address):\(port)"
            )
        else { return nil }
        self.relay = relay
    }

    package func close() { relay.close() }
}
