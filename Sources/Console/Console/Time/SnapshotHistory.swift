import Basics
import ClusterSession
import Reports
import SwarmStore

/// A stored snapshot and the rollout progress at that time.
struct PastMoment: Sendable {
    var snapshot: ClusterSnapshot
    var rollouts: RolloutTrackers
}

/// A bounded history of snapshots, which are cheap to copy.
///
/// A large cluster keeps fewer, and ``SnapshotRetention`` spaces older snapshots further apart.
struct SnapshotHistory: Sendable {
    /// The maximum number of snapshots.
    ///
    /// Beyond this limit, ``SnapshotRetention`` chooses a snapshot to discard.
    static let limit = 96
    /// The minimum interval between snapshots, in cluster time.
    private static let spacing = Duration.milliseconds(250)
    /// The minimum interval between snapshots of a very large cluster.
    private static let hugeSpacing = Duration.seconds(1)

    private(set) var moments: [PastMoment] = []

    var first: ClusterSnapshot? { moments.first?.snapshot }
    var count: Int { moments.count }

    /// Stores a snapshot, unless it is older than the last stored snapshot or follows it too
    /// closely.
    mutating func record(_ snapshot: ClusterSnapshot, rollouts: RolloutTrackers) {
        let moment = PastMoment(snapshot: snapshot, rollouts: rollouts)
        if let last = moments.last?.snapshot {
            if last.era != snapshot.era {
                moments.removeAll { $0.snapshot.now >= snapshot.now }
            }
            if last.era == snapshot.era {
                if last.now > snapshot.now { return }
                // A paused clock gives several snapshots the same time, so keep the latest.
                if last.now == snapshot.now {
                    moments[moments.count - 1] = moment
                    return
                }
            }
            let isHuge = snapshot.store.taskCount > SnapshotRetention.hugeCount
            let spacing = isHuge ? Self.hugeSpacing : Self.spacing
            if last.era == snapshot.era, snapshot.now - last.now < spacing { return }
        }
        moments.append(moment)
        SnapshotRetention.thin(
            &moments,
            to: Self.limit,
            moment: \.snapshot.now,
            store: \.snapshot.store
        )
    }

    /// Returns the index of the last snapshot at or before the given time.
    func index(at moment: Moment) -> Int? { moments.lastIndex { $0.snapshot.now <= moment } }
}

/// The state of the history view, including the present state that keeps updating behind it.
struct PastView: Sendable {
    /// The earlier cluster time that the user is viewing.
    var moment: Moment
    /// The rollout progress at the displayed time.
    var rollouts: RolloutTrackers
    /// The current state of the cluster.
    var present: ClusterState
}
