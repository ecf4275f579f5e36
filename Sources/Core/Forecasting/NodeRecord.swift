import Agents
import Basics
import ClusterSession
import SwarmModel
import SwarmStore
import SwarmWorld

/// Tracks the nodes during a forecast, including faults that the managers have yet to detect.
struct NodeRecord {
    /// How long to wait for the managers to detect a fault.
    ///
    /// This covers an election and the heartbeat timeouts after it. Some nodes never return, such
    /// as a locked manager.
    private static let detectionTimeout = Duration.seconds(120)

    private var deadline: Moment?
    /// The nodes that could not reach the managers before the fault.
    private var absent: Set<NodeID> = []
    /// For each node that changed, the time of the last change of its state.
    private var times: [NodeID: Duration] = [:]

    /// Keeps the forecast running until the store reflects a fault that is about to be injected.
    mutating func awaitDetection(in world: World) {
        deadline = world.now + Self.detectionTimeout
        absent.formUnion(world.store.nodes.map(\.id).filter { !world.isConnected($0) })
    }

    mutating func record(_ change: Difference<Node>, after time: Duration) {
        guard let before = change.before else { return }
        if before.status.state != change.after?.status.state || times[before.id] == nil {
            times[before.id] = time
        }
    }

    func isInProgress(in world: World) -> Bool {
        guard let deadline, world.now < deadline, world.nextDeadline.map({ $0 < deadline }) == true
        else { return false }
        return !world.canCommit
            || world.store.nodes.contains { node in
                world.isConnected(node.id)
                    ? absent.contains(node.id) && node.status.state != .ready
                    : node.status.state != .down
            }
    }

    func changes(from first: Store, to last: Store) -> [Forecast.NodeChange] {
        first.nodes.compactMap { before -> Forecast.NodeChange? in
            let after = last.node(before.id)
            guard let time = times[before.id],
                after?.status.state != before.status.state || after?.spec != before.spec
            else { return nil }
            return Forecast.NodeChange(before: before, after: after, time: time)
        }.sorted { ($0.before.displayName, $0.before.id) < ($1.before.displayName, $1.before.id) }
    }
}

extension World {
    fileprivate func isConnected(_ node: NodeID) -> Bool {
        agents.isPoweredOn(node) && agents.isLinked(node)
    }
}
