/// The error with which an engine's swarm component has stopped, from `/info`.
///
/// Such an engine reports neither its role nor its node ID. It also rejects
/// `docker swarm init --force-new-cluster`, which needs a running manager.
///
/// - Source: moby `daemon/cluster/swarm.go`, `Info` and `Init`.
struct SwarmStartFailure: CustomStringConvertible {
    let error: String

    private static let rejoin =
        "If another manager works, attach to it, then remove this node and join it again. "
        + "Do not run docker swarm leave on the only manager, because that erases the swarm's state."
    private static let readLog = "Read the Docker log on that node: journalctl -u docker"

    var description: String {
        let message = error.replacing(#/[\s.:]+$/#, with: "")
        return "\(message.isEmpty ? "it reports no error" : message). \(advice)"
    }

    private var advice: String {
        // swarmkit: node/node.go, `loadSecurityConfig`.
        if error.contains("error while loading TLS certificate"),
            error.contains("expired") || error.contains("not yet valid")
        {
            return "The node's certificate has expired, or its clock is wrong. "
                + "If the clock is wrong, correct it and restart Docker. \(Self.rejoin)"
        }
        // swarmkit: manager/state/raft/storage/walwrap.go, `ReadRepairWAL`.
        if error.contains("irreparable WAL error") || error.contains("WAL error cannot be repaired")
        {
            return "The manager's Raft log is damaged. \(Self.rejoin)"
        }
        return Self.readLog
    }
}
