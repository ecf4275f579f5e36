import Basics
import SwarmModel

/// What the console is about with images, volumes and disks of nodes.
struct StorageMemory: Sendable {
    /// Whose disks the screen tells of.
    enum Wish: Hashable, Sendable {
        case all
        case node(NodeID)
        /// The nodes on which its tasks may run.
        case service(ServiceID)
    }

    /// A prune, from the first question to what came of it.
    struct Prune: Sendable {
        enum Phase: Hashable, Sendable {
            /// The nodes are asked what they have.
            case asking
            /// The user is asked, or has said no.
            case planned
            case working
            case done
        }

        /// The call that is under way, or was last.
        var call: NodeCallID
        let begunAt: WallTime
        let origin: SafeText
        var phase = Phase.asking
        let volumes: [String]
        var asked: [NodeID] = []
        var plan: PrunePlan?
        var outcomes: [NodeID: PruneOutcome] = [:]
        var operation: OperationID?
    }

    /// A pull, and what is to be done with the image then.
    struct Pull: Sendable {
        let call: NodeCallID
        let begunAt: WallTime
        var run: PullRun
        var operation: OperationID
        /// The update that waits for it.
        var update: Dialog?
    }

    /// More nodes than that are not asked for one screen.
    static let mostNodes = 200
    /// How old an answer may be while it is looked at.
    static let rest = Duration.seconds(30)

    var held = HeldImages()
    /// Why nodes have told nothing.
    var refusals: [NodeID: SafeText] = [:]
    var wish: Wish?
    var call: NodeCallID?
    var askedAt = WallTime(nanoseconds: 0)
    var pull: Pull?
    var prune: Prune?
    /// What the page of disks was last written from, so that a snapshot alone costs nothing.
    var drawn: DrawnDisks?

    var isAtWork: Bool {
        pull?.run.isOver == false || prune?.phase == .working || prune?.phase == .asking
    }
}

/// All that the page of disks depends on.
struct DrawnDisks: Hashable, Sendable {
    let node: NodeID?
    let edition: Int
    let isAsking: Bool
    let nodes: Int
    let width: Int
}

/// Which page about the nodes' disks is looked at.
enum StorageView: Hashable, Sendable {
    /// All nodes, or one with all that it has.
    case disks(NodeID?)
    case pull
    case prune
}
