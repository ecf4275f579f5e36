import SwarmModel

/// A private socket whose connections `ssh` forwards to an address that the remote host can reach.
///
/// - Source: `ssh -W` (OpenSSH, ssh(1)). A server with `AllowTcpForwarding no` rejects it.
package final class SSHPortForward: Sendable {
    private let relay: SSHRelay

    /// The tunnel's local socket, as a destination for forwarded traffic.
    package var end: PortDestination { .socket(path: relay.socket) }
    /// The last error message from `ssh`, or `nil`.
    package var complaint: String? { relay.failure?.message }

    /// Returns `nil` if the engine is not connected over SSH.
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
