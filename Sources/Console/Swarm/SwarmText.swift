import Basics
import Cells
import ClusterSession
import SwarmModel
import SwarmStore

/// What machines join with and managers are unlocked with, as the engine words it.
struct SwarmText {
    let cluster: ClusterState

    private var isEmbedded: Bool { cluster.snapshot.source.isEmbedded }

    func joinToken(_ role: NodeRole) -> [Line] {
        guard let command = command(of: .joinToken(role)) else {
            return [Line("This cluster does not tell its join tokens.", .dim)]
        }
        let lines: [Line] = [
            Line("To add a \(word: role.rawValue) to this swarm, run the following command:"),
            Line(),
            Line("    " + command, .accent),
            Line(),
            Line("c copies it.", .dim),
            Line(
                "Whoever has it can join as a \(word: role.rawValue); :rotate \(role.rawValue) makes it void.",
                .warn
            ),
        ]
        guard isEmbedded else { return lines }
        return lines + [Line("Here a simulated machine joins with :join \(role.rawValue).", .dim)]
    }

    /// What a page about joining or unlocking gives to be typed elsewhere.
    func command(of content: TextPage.Content) -> String? {
        switch content {
        case .joinToken(let role):
            cluster.store.cluster.joinTokens.map {
                ("docker swarm join --token \($0[role]) \(address):2377" as QuotedCommand).text
            }
        case .unlockKey: cluster.store.cluster.unlockKey
        default: nil
        }
    }

    /// Where new machines are sent: the leader's address, or another manager's.
    var address: String {
        let managers = cluster.nodeOrder.compactMap { cluster.store.node($0) }
            .filter { $0.manager != nil }
        let node = managers.first { $0.manager?.isLeader == true } ?? managers.first
        return node?.status.address ?? "MANAGER"
    }

    func unlockKey() -> [Line] {
        guard let key = cluster.store.cluster.unlockKey else {
            return [
                Line("No unlock key is set: managers are not locked."),
                Line(":lock on makes one.", .dim),
            ]
        }
        return [
            Line("To unlock a swarm manager after it restarts, run the `docker swarm unlock`"),
            Line("command and provide the following key:"), Line(), Line("    " + key, .accent),
            Line(), Line("c copies it.", .dim),
            Line("Please remember to store this key in a password manager, since without it you"),
            Line("will not be able to restart the manager."), Line(),
            Line(
                isEmbedded
                    ? "Here that is :unlock NODE KEY."
                    : "Here that is skep attach to its engine, and then :unlock KEY.",
                .dim
            ),
        ]
    }
}
