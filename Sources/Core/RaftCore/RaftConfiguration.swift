/// A peer's settings, which are the same for all peers in a group.
///
/// - Source: RFT-1, RFT-2.
package struct RaftConfiguration: Hashable, Codable, Sendable {
    /// The election timeout, in ticks without a message from the leader.
    ///
    /// Each follower waits a random time between this value and twice this value. A leader steps
    /// down if a quorum has not responded for this long.
    package var electionTicks: Int
    /// The heartbeat interval in ticks.
    package var heartbeatTicks: Int
    /// The maximum number of entries per message.
    package var entriesPerMessage: Int
    /// The maximum number of unacknowledged entries per follower.
    package var entriesInFlight: Int
    /// Whether a peer runs a pre-vote first, so that a partitioned peer cannot disrupt the group.
    package var usesPreVote: Bool
    /// Whether a leader without a quorum steps down, and followers of a live leader ignore vote
    /// requests.
    package var checksQuorum: Bool

    package init(
        electionTicks: Int = 10,
        heartbeatTicks: Int = 1,
        entriesPerMessage: Int = 64,
        entriesInFlight: Int = 256,
        usesPreVote: Bool = true,
        checksQuorum: Bool = true
    ) {
        self.electionTicks = max(1, electionTicks)
        self.heartbeatTicks = max(1, heartbeatTicks)
        self.entriesPerMessage = max(1, entriesPerMessage)
        self.entriesInFlight = max(1, entriesInFlight)
        self.usesPreVote = usesPreVote
        self.checksQuorum = checksQuorum
    }
}
