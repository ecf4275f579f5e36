import Basics
package import ClusterSession
import SwarmModel

/// Describes a manager that has no leader: which other managers are unreachable, and what to do.
///
/// Such a manager cannot list nodes, so the report uses its `/info` and ``ManagerProbe``.
package struct QuorumReport: Hashable, Sendable, CustomStringConvertible {
    package struct Member: Hashable, Sendable {
        package enum Status: String, Hashable, Sendable {
            case reachable, unreachable, unknown
        }

        package let id: String
        /// The address of the manager's Raft port.
        package let address: String
        /// The hostname, or `nil` if skep has never read it.
        package var hostname: String?
        package var status = Status.unknown
        /// The evidence for the status.
        package var reason = ""
        /// Whether the manager's Raft port accepts connections from this machine.
        package var isListening = false

        package var name: String { hostname ?? host }
        package var host: String { EngineAddress.hostAndPort(address)?.host ?? address }
    }

    /// The engine that has no leader.
    package let target: EngineTarget
    let node: NodeID?
    /// The engine's hostname.
    package let name: String
    /// All managers including the engine's own node, sorted by address.
    package let managers: [Member]

    package func managers(_ status: Member.Status) -> [Member] {
        managers.filter { $0.status == status }
    }

    /// The counts, in which a manager of unknown status is not reachable.
    package var summary: ManagersSummary {
        ManagersSummary(total: managers.count, reachable: managers(.reachable).count, leader: nil)
    }

    /// Whether too many managers are known to be unreachable for an election to succeed.
    package var isQuorumLost: Bool {
        !managers.isEmpty && managers.count - managers(.unreachable).count < summary.quorum
    }

    /// The problem and the managers that may cause it, on one line.
    package var headline: String {
        func names(_ status: Member.Status) -> String {
            managers(status).map(\.name).joined(separator: ", ")
        }
        if isQuorumLost { return "no quorum: \(name) cannot reach managers \(names(.unreachable))" }
        let lists = [("unreachable", names(.unreachable)), ("not checked", names(.unknown))]
        return "\(name) has had no leader for over 10s"
            + lists.filter { !$1.isEmpty }.map { "; managers \($0): \($1)" }.joined()
    }

    /// The recovery steps, in order.
    ///
    /// - Source: Docker's "Administer and maintain a swarm", "Recover from losing the quorum".
    package var fixes: [String] {
        let port = managers.first.flatMap { EngineAddress.hostAndPort($0.address)?.port } ?? 2_377
        return [
            "Start Docker on the other managers, and unlock them if they are locked.",
            "If they are running, check TCP port \(port) between the managers, and try skep on "
                + "one of them.",
            "Only if a majority is permanently lost, run skep recover. It checks where docker swarm "
                + "init --force-new-cluster is safe.",
        ]
    }

    package var description: String { description(adding: "") }

    func description(adding detail: String) -> String {
        ([headline + detail + "."] + fixes).joined(separator: " ")
    }
}

extension EngineError {
    /// Whether the manager has had no leader for more than ten Raft ticks, which are seconds.
    ///
    /// Before that, a request waits for an election.
    ///
    /// - Source: swarmkit: manager/state/raft/raft.go (`LeaderConn`, `lostQuorumTimeout`).
    var isLastingLossOfLeader: Bool { message.contains("does not have a leader") }

    /// Whether the manager itself, and not a proxy, reports that it cannot reach a leader.
    var isFromLeaderlessManager: Bool { isLossOfLeader && message.contains("rpc error") }
}
