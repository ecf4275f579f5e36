package import ClusterSession
package import SwarmModel
import SwarmStore

/// How an update goes on, as the rollout screen has it, for who has no screen.
package struct RolloutOutlook: Hashable, Sendable {
    /// How long it still takes, by the slots that are done; `nil` where nobody can tell.
    package let remaining: Duration?
    /// Whether somebody holds it by its own knobs.
    package let isHeld: Bool
    /// Whether Swarm waits though every slot is new: for a task that was lost before it ran.
    package let isStuck: Bool
    /// That it stands, why, and what helps; `nil` if it does not.
    package let standstill: String?

    package init(of service: Service, in snapshot: ClusterSnapshot) {
        let tracker = RolloutTracker(
            service: service,
            in: snapshot.store,
            nodeNames: Dictionary(
                uniqueKeysWithValues: snapshot.store.nodes.map { ($0.id, $0.displayName.safe) }
            ),
            isSampled: !snapshot.source.isEmbedded
        )
        let progress = RolloutProgress(tracker: tracker, now: snapshot.now)
        remaining = progress.estimate
        isHeld = progress.isHeld
        isStuck = progress.standstill == .lostTask
        standstill = progress.standstillWords
    }
}

extension Service {
    /// What Swarm says of its update, with the task in it as people know one.
    package func updateWords(in snapshot: ClusterSnapshot) -> String {
        let received = snapshot.wallTime(of: snapshot.now)
        return ClusterState(snapshot, receivedAt: received).updateWords(of: self)
    }
}
