package import Basics
import ClusterSession
package import Operations
package import SwarmModel
import SwarmStore

/// Describes rollouts for the subcommands with the same text as the rollout screen.
struct RolloutDescriber: RolloutDescribing {
    func updateMessage(of service: Service, in snapshot: ClusterSnapshot) -> String {
        ClusterState(snapshot, receivedAt: snapshot.wallTime(of: snapshot.now))
            .updateWords(of: service)
    }

    func outlook(
        of service: Service,
        in snapshot: ClusterSnapshot
    ) -> (remaining: Duration?, stall: String?) {
        let tracker = RolloutTracker(
            service: service,
            in: snapshot.store,
            nodeNames: Dictionary(
                uniqueKeysWithValues: snapshot.store.nodes.map { ($0.id, $0.displayName.safe) }
            ),
            isSampled: !snapshot.source.isEmbedded
        )
        let progress = RolloutProgress(tracker: tracker, now: snapshot.now)
        return (progress.estimate, progress.standstillWords)
    }

    func waitReason(of task: SwarmTask, in store: Store) -> String? {
        WaitReason.reason(task, in: store)
    }

    func explanation(of end: RestartEnd) -> String { end.words.english }
}

extension ServiceWatch {
    package init(_ service: Service, after occasion: Occasion, replicas: UInt64? = nil, now: Moment)
    {
        self.init(
            service,
            after: occasion,
            replicas: replicas,
            now: now,
            describedBy: RolloutDescriber()
        )
    }
}
