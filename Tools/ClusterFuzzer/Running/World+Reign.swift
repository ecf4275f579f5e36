import SwarmModel
import SwarmWorld

extension World {
    /// The current leader and its term.
    var reign: Leadership.LeaderTerm {
        Leadership.LeaderTerm(leader: managers.leader, term: leaderTerm ?? 0)
    }

    /// Whether the leader can reach a majority of the managers.
    ///
    /// This is computed from the topology, independently of Raft.
    var canCommitByCount: Bool {
        guard let leader = managers.leader else { return false }
        let voters = managers.voters
        let reached = voters.count { voter in
            managers.isUp(voter) && !topology.quality(between: leader, and: voter).isCut
        }
        return reached > voters.count / 2
    }
}
