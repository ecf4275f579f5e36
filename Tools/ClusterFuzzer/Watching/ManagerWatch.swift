import Basics
import SwarmModel
import SwarmStore

/// Checks that each term has one leader and that nothing is written without a quorum.
///
/// - Source: RFT-1, RFT-22.
struct ManagerWatch {
    /// An upper bound on message delivery time, including retransmissions.
    private static let longestDelay = Duration.seconds(15)

    private var leaders: [UInt64: NodeID] = [:]
    private var lastMajority = Moment.zero

    mutating func check(_ sight: StepChanges, _ findings: inout Findings) {
        if let leader = sight.leadership.after.leader {
            let known = leaders.updateValue(leader, forKey: sight.leadership.after.term)
            // A leadership transfer also starts a new term, so it needs no exception here.
            findings.expect(
                known == nil || known == leader,
                .oneLeaderPerTerm,
                "term \(sight.leadership.after.term) has two leaders"
            )
        }
        if sight.leadership.mayHaveCommitted { lastMajority = sight.now }
        // Acknowledgments from an earlier majority may still be on their way to the leader.
        guard sight.now - lastMajority > Self.longestDelay, sight.leadership.before.term > 0 else {
            return
        }
        let wrote =
            !sight.differences.tasks.isEmpty || !sight.differences.services.isEmpty
            || !sight.differences.networks.isEmpty || !sight.differences.secrets.isEmpty
            || !sight.differences.configs.isEmpty
        findings.expect(!wrote, .quorumCommits, "a write was committed without a quorum")
    }
}
