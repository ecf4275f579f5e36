import Basics
import Localization
import Operations
import SwarmModel
import SwarmStore

/// The times at which nodes were marked down, which shows the nodes that keep missing heartbeats.
///
/// Swarm stores only a node's current status, so the times come from snapshots and events.
package struct NodeOutages: Hashable, Sendable {
    package static let window = Duration.seconds(1_800)
    /// One or two outages can be reboots.
    private static let threshold = 3

    private var times: [NodeID: [Moment]] = [:]

    mutating func record(_ changes: [Difference<Node>], at now: Moment) {
        for change in changes {
            guard let before = change.before, let node = change.after,
                before.status.state != .down, node.status.state == .down
            else { continue }
            times[node.id] = recent(of: node.id, now: now) + [now]
        }
    }

    /// Adds the outages among the events from before the first snapshot.
    package mutating func add(past events: [ClusterEvent]) {
        for event in events where event.attributes["state.new"] == "down" {
            if case .node(let id) = event.subject { times[id, default: []].append(event.moment) }
        }
    }

    private func recent(of node: NodeID, now: Moment) -> [Moment] {
        (times[node] ?? []).filter { $0 <= now && now - $0 < Self.window }
    }

    func finding(for node: Node, now: Moment) -> Finding? {
        let count = recent(of: node.id, now: now).count
        guard count >= Self.threshold, node.spec.availability != .drain else { return nil }
        let fix = Fix(
            "check the load, free memory and network of \(node.displayName), and read its Docker log",
            .readDockerLog
        )
        return Finding(
            .heartbeat,
            .warning,
            .of(node),
            "keeps missing heartbeats",
            cause:
                "it was marked down \(count) times in the last \(Age.text(Self.window)), and Swarm replaces its tasks each time",
            fixes: [fix]
        )
    }
}
