import Basics
import Cells
import ClusterSession
import Reports
import SwarmModel
import SwarmStore

/// The cluster state at the time the display was frozen.
struct FrozenScreen: Sendable {
    let cluster: ClusterState
    var rollouts: RolloutTrackers
    let wall: WallTime
    /// The number of object changes since the display was frozen.
    var unseen = 0
}
