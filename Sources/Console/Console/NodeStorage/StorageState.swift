import Basics
import NodeCalls
import Reports
import SwarmModel

/// The console's state for disk usage, pulls and prunes.
struct StorageState: Sendable {
    /// The nodes whose disk usage the screen shows.
    enum Request: Hashable, Sendable {
        case all
        case node(NodeID)
        /// The nodes that can run the service's tasks.
        case service(ServiceID)
    }

    /// The state of a prune, from loading disk usage to the result.
    struct Prune: Sendable {
        enum Phase: Hashable, Sendable {
            /// Disk usage is loading.
            case asking
            /// The plan is waiting for confirmation or was declined.
            case planned
            case working
            case done
        }

        /// The procedure that plans the prune, and then the one that applies it.
        var operation: OperationID
        let begunAt: WallTime
        let origin: SafeText
        var phase = Phase.asking
        var asked: [NodeID] = []
        var plan: PrunePlan?
        var outcomes: [NodeID: PruneOutcome] = [:]
    }

    /// A pull and the update that follows it.
    struct Pull: Sendable {
        let operation: OperationID
        let begunAt: WallTime
        var run: PullRun
        /// The confirmed dialog of the service update to send after the pull, if any.
        var update: Dialog?
    }

    /// The maximum number of nodes to query for one screen.
    static let mostNodes = 200
    /// The refresh interval for disk usage that is on screen.
    static let rest = Duration.seconds(30)

    var held = NodeStorageReports()
    /// The error for each node that failed to report.
    var rejections: [NodeID: SafeText] = [:]
    var request: Request?
    var call: NodeCallID?
    var askedAt = WallTime(nanoseconds: 0)
    var pull: Pull?
    var prune: Prune?
    /// The inputs of the last rendered disks page, used to avoid rendering it for every snapshot.
    var drawn: DrawnDisks?

    var isPulling: Bool { pull?.run.isOver == false }
    var isAtWork: Bool { isPulling || prune?.phase == .working || prune?.phase == .asking }
}

/// The values that the disks page was last rendered from, used as its cache key.
struct DrawnDisks: Hashable, Sendable {
    let node: NodeID?
    let version: Int
    let isAsking: Bool
    let nodes: Int
    let width: Int
}

/// A page that shows disk usage, or the progress of a pull or prune.
enum StorageView: Hashable, Sendable {
    /// The disk usage of one node, or of all nodes.
    case disks(NodeID?)
    case pull
    case prune
}
