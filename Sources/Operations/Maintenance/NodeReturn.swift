package import Basics
package import ClusterSession
import SwarmModel
import SwarmStore

/// Waits until a node is back for good.
///
/// The managers miss a node only after some seconds: one that was told to restart is ready until then.
/// So it is back when it has been ready without a break for longer than that.
package struct NodeReturn: Hashable, Sendable {
    /// What managers need to miss a node (DIS-2), and some time for its engine to end.
    package static let usualSteadiness = Duration.seconds(30)

    /// What changes when a node registers with the managers.
    private struct Registration: Hashable {
        let version: UInt64
        let spec: NodeSpec
        let leader: NodeID?
    }

    private let node: NodeID
    private let steadiness: Duration
    private var readySince: WallTime?
    private var registration: Registration?
    /// Whether it was seen to be away.
    package private(set) var wasAway = false
    /// Whether there is any sign that its engine has ended, or has begun anew.
    ///
    /// One that is back before the managers miss it leaves no other than that it registers again.
    package private(set) var hasRestarted = false

    package init(_ node: NodeID, steadiness: Duration = usualSteadiness) {
        self.node = node
        self.steadiness = steadiness
    }

    /// Takes in how the cluster stands; says whether the node is back.
    package mutating func read(_ snapshot: ClusterSnapshot, at now: WallTime) -> Bool {
        // What a cluster that does not answer said last is no news of the node.
        guard snapshot.lostContact == nil, snapshot.managers.hasQuorum else {
            readySince = nil
            return false
        }
        guard let node = snapshot.store.node(node), node.status.state == .ready,
            node.manager.map({ $0.reachability == .reachable }) ?? true
        else {
            wasAway = true
            hasRestarted = true
            readySince = nil
            return false
        }
        note(
            Registration(
                version: node.meta.version,
                spec: node.spec,
                leader: snapshot.managers.leader
            )
        )
        let since = readySince ?? now
        readySince = since
        // One that was seen to go and come need not be watched for long.
        return wasAway || now - since >= steadiness
    }

    /// A new leader has every node register, unless it is this one that led; and somebody else may
    /// change its spec.
    private mutating func note(_ next: Registration) {
        if let last = registration, next.version > last.version, next.spec == last.spec,
            next.leader == last.leader || last.leader == node
        {
            hasRestarted = true
        }
        registration = next
    }
}
