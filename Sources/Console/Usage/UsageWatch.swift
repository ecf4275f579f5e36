import Basics
import SwarmModel

/// Which figures of use the screen wants, and which nodes are asked for.
struct UsageWatch: Sendable {
    /// Who scrolls past a hundred nodes wants to hear of none of them.
    static let rest = Duration.milliseconds(300)
    /// How many figures a line of them goes back.
    private static let trailLength = 60

    /// How long a part of a large swarm is looked at.
    static let turnTime = Duration.seconds(10)

    var asked: (id: NodeCallID, call: UsageCall, since: WallTime)?
    /// What the screen has wanted since when, while others are asked for.
    var next: (call: UsageCall, since: WallTime)?
    /// What the described object has used, the newest last.
    private(set) var trail: (of: ObjectReference, usages: [Usage])?
    /// Nodes whose silence the user has been told of.
    var told: Set<NodeID> = []

    mutating func follow(_ reference: ObjectReference, _ usage: Usage?) {
        if trail?.of != reference { trail = (reference, []) }
        guard let usage else { return }
        trail?.usages.append(usage)
        if let count = trail?.usages.count, count > Self.trailLength {
            trail?.usages.removeFirst(count - Self.trailLength)
        }
    }
}
