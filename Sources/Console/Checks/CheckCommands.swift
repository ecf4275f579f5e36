import Basics
import Cells
import ClusterSession
import SwarmModel
import SwarmStore

/// The command that looks over the whole swarm.
enum CheckCommands {
    static let all: [Command] = [
        Command("checks", "all that stands out in the swarm, with reasons and ways out") {
            model,
            _ throws(CommandRefusal) in
            model.openText(.checks)
        }
    ]
}

/// The key that asks for trouble: rows of a table, elsewhere the whole swarm.
enum CheckActions {
    static let all: [Action] = [
        Action(
            "checks",
            "All that stands out in the swarm",
            keys: [.control("z")],
            in: [.text, .map, .events, .deckLogs, .rollout, .logs]
        ) { $0.openText(.checks) },
        Action(
            "checks.anywhere",
            "All that stands out in the swarm, from any screen",
            keys: [.function(12)],
            in: [.global]
        ) { $0.openText(.checks) },
    ]
}

/// The last look over the swarm, so that no frame costs one.
struct CheckMemory: Sendable {
    /// A thousand nodes take some hundredths of a second.
    private static let rest = Duration.seconds(2)

    /// What of a cluster the checks depend on.
    private struct Ground: Equatable {
        let version: UInt64
        let era: UInt64
        let lostContact: LostContact?
        let managers: ManagersSummary
        let caution: String?
        let unreadable: [UnreadableObject]

        init(_ cluster: ClusterState) {
            let snapshot = cluster.snapshot
            version = cluster.edition
            era = snapshot.era
            lostContact = snapshot.lostContact
            managers = snapshot.managers
            caution = snapshot.caution
            unreadable = snapshot.unreadable
        }
    }

    private var last: (checks: SwarmChecks, ground: Ground, at: WallTime)?

    /// What stands out, as it was at most two seconds ago.
    mutating func look(at cluster: ClusterState, now: WallTime) -> SwarmChecks {
        if let last, last.ground.era == cluster.snapshot.era, now - last.at < Self.rest {
            return last.checks
        }
        if let last, !isOld(in: cluster) { return last.checks }
        let checks = SwarmChecks(cluster)
        last = (checks, Ground(cluster), now)
        return checks
    }

    /// When it is worth another look; `nil` while nothing has changed.
    func next(in cluster: ClusterState) -> WallTime? {
        isOld(in: cluster) ? last.map { $0.at + Self.rest } : nil
    }

    private func isOld(in cluster: ClusterState) -> Bool {
        last?.ground != Ground(cluster)
    }
}

extension ConsoleModel {
    /// When the page of checks is to be written anew; `nil` while it is not seen.
    var nextCheck: WallTime? {
        guard case .text(let page) = pages.top.body, page.content == .checks, let cluster else {
            return nil
        }
        return checks.next(in: cluster)
    }
}
