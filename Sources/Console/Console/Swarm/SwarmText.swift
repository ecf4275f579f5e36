import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

/// Renders the join token and unlock key pages in Docker's wording.
struct SwarmText {
    let cluster: ClusterState

    private var isEmbedded: Bool { cluster.snapshot.source.isEmbedded }

    func joinToken(_ role: NodeRole) -> [Line] {
        guard let command = command(of: .joinToken(role)) else {
            return [Line("This cluster does not report its join tokens.", .dim)]
        }
        let lines: [Line] = [
            Line("To add a \(word: role.rawValue) to this swarm, run the following command:"),
            Line(),
            Line("    " + command, .accent),
            Line(),
            Line("Press c to copy it.", .dim),
            Line(
                "Anyone with this token can join as a \(word: role.rawValue). To revoke it, run :rotate \(role.rawValue).",
                .warn
            ),
        ]
        guard isEmbedded else { return lines }
        return lines + [Line("To add a simulated node, run :join \(role.rawValue).", .dim)]
    }

    /// Returns the join command or unlock key that a page offers for copying.
    func command(of content: TextPage.Content) -> String? {
        switch content {
        case .joinToken(let role):
            cluster.store.cluster.joinTokens.map {
                ("docker swarm join --token \($0[role]) \(address):2377" as QuotedCommand).text
            }
        case .unlockKey(let outdated):
            cluster.store.cluster.unlockKey.flatMap { $0 == outdated ? nil : $0 }
        default: nil
        }
    }

    /// The address that new nodes join: the leader's, or another manager's if there is no leader.
    var address: String {
        let managers = cluster.nodeOrder.compactMap { cluster.store.node($0) }
            .filter { $0.manager != nil }
        let node = managers.first { $0.manager?.isLeader == true } ?? managers.first
        return node?.status.address ?? "MANAGER"
    }

    func unlockKey(replacing outdated: String?) -> [Line] {
        guard let key = command(of: .unlockKey(outdated: outdated)) else {
            if outdated == "" || cluster.store.cluster.spec.locksManagers {
                return [
                    Line(
                        "Waiting for the key. If it does not appear, run docker swarm unlock-key on a manager.",
                        .warn
                    )
                ]
            }
            return [
                Line("No unlock key is set because autolock is disabled."),
                Line("To enable autolock, run :lock on.", .dim),
            ]
        }
        return [
            Line("To unlock a swarm manager after it restarts, run the `docker swarm unlock`"),
            Line("command and provide the following key:"), Line(), Line("    " + key, .accent),
            Line(), Line("Press c to copy it.", .dim),
            Line("Please remember to store this key in a password manager, since without it you"),
            Line("will not be able to restart the manager."), Line(),
            Line(
                isEmbedded
                    ? "In this console, run :unlock NODE KEY."
                    : "With skep, connect to the manager with skep attach, then run :unlock KEY.",
                .dim
            ),
        ]
    }
}
