import Basics

/// The Raft protocol for one peer, without the generic payload and state types.
///
/// It follows the Raft paper. Where the paper leaves a choice, it follows etcd's implementation,
/// which SwarmKit uses: pre-vote, check-quorum with leases, per-follower progress, and one
/// membership change at a time.
///
/// A membership change takes effect when a peer learns that it is committed, and the leader
/// proposes the next change only after that. The entry for a second change is therefore always sent
/// with a commit index that covers the first, so no peer that holds the second change still uses
/// the membership from before the first. If two peers use different memberships, either they are
/// one change apart and their quorums overlap, or one peer lacks a committed entry and the log
/// check keeps it from winning an election.
struct PeerCore: Codable, Sendable {
    let id: RaftID
    var configuration: RaftConfiguration
    var random: SeededGenerator

    // Persistent state.
    var term: UInt64 = 0
    var vote: RaftID?
    var commit: UInt64 = 0
    var log = EntryLog()
    /// The latest snapshot, for followers that need compacted entries.
    var snapshot: RawSnapshot?

    // Volatile state.
    var role = RaftRole.follower
    var leader: RaftID?
    /// The membership as of the commit index.
    var membership = RaftMembership()
    /// The progress of each voter, in voter order.
    var progress: [Progress] = []
    /// The index of the latest membership change.
    ///
    /// The entry may have been truncated since.
    var lastMembershipIndex: UInt64 = 0
    /// The leader proposes no membership change until this index is committed.
    var pendingMembershipIndex: UInt64 = 0
    /// The target of the current leadership transfer.
    var transferee: RaftID?
    /// The ticks since the leadership transfer started.
    var transferElapsed = 0

    // Timers.
    /// The ticks since the last message from the leader.
    ///
    /// On a leader, the ticks since the last quorum check.
    var electionElapsed = 0
    var heartbeatElapsed = 0
    /// The current randomized election timeout, in ticks.
    var electionTimeout = 0

    // Reads.
    var readSequence: UInt64 = 0
    var pendingReads: [PendingRead] = []
    /// Confirmed reads whose index may not have been delivered for applying yet.
    var answeredReads: [RaftRead] = []

    // Pending output.
    var messages: [RawMessage] = []
    /// The last log index that the peer has output for writing to disk.
    var stable: UInt64 = 0
    /// The last log index that the peer has output for applying to the state machine.
    var applied: UInt64 = 0
    /// Whether the snapshot came from a leader and has not been delivered to the host yet.
    var isInstalling = false
    var reportedHardState = RaftHardState()
    var reportedSoftState = RaftSoftState(role: .follower, leader: nil)
    /// A cache of the last entries copied, because the same entries go to the disk, to each
    /// follower and to the state machine.
    var recentEntries: [RawEntry] = []

    /// The encoded properties.
    ///
    /// The log, the snapshot and the messages are excluded, because encoding them needs the payload
    /// types.
    enum CodingKeys: String, CodingKey {
        case id, configuration, random, term, vote, commit, role, leader, membership, progress
        case lastMembershipIndex, pendingMembershipIndex, transferee, transferElapsed
        case electionElapsed, heartbeatElapsed, electionTimeout
        case readSequence, pendingReads, answeredReads
        case stable, applied, isInstalling, reportedHardState, reportedSoftState
    }

    init(id: RaftID, configuration: RaftConfiguration, random: SeededGenerator) {
        self.id = id
        self.configuration = configuration
        self.random = random
        drawElectionTimeout()
    }

    // MARK: Roles

    /// Whether this peer can be elected, according to its own membership.
    var isPromotable: Bool { membership.isVoter(id) }

    /// Whether this peer is the only voter.
    var isSoleVoter: Bool { progress.count == 1 && progress[0].id == id }

    mutating func drawElectionTimeout() {
        let span = UInt64(configuration.electionTicks)
        electionTimeout = configuration.electionTicks + Int(random.next() % span)
    }

    /// Resets the state of the previous term and role.
    mutating func reset(term newTerm: UInt64) {
        if newTerm != term {
            term = newTerm
            vote = nil
        }
        leader = nil
        transferee = nil
        electionElapsed = 0
        heartbeatElapsed = 0
        drawElectionTimeout()
        if !pendingReads.isEmpty { dropReads() }
    }

    mutating func becomeFollower(term newTerm: UInt64, leader newLeader: RaftID?) {
        reset(term: newTerm)
        role = .follower
        leader = newLeader
    }

    mutating func becomeLeader() {
        reset(term: term)
        role = .leader
        leader = id
        let next = log.last.index + 1
        for position in progress.indices {
            progress[position] = Progress(progress[position].id, next: next)
        }
        // The uncommitted part of the log may contain a membership change.
        pendingMembershipIndex = log.last.index
        append(.empty(index: next, term: term))
        advanceCommit()
        if role == .leader { broadcastAppend() }
    }

    // MARK: The log

    func progressIndex(of peer: RaftID) -> Int? {
        for position in progress.indices where progress[position].id == peer { return position }
        return nil
    }

    /// Appends an entry to the leader's own log.
    mutating func append(_ entry: RawEntry) {
        log.append(entry)
        recentEntries = [entry]
        if entry.kind == .membership { lastMembershipIndex = entry.index }
        if let own = progressIndex(of: id) { _ = progress[own].acknowledge(entry.index) }
    }

    /// Returns the entries in a range of indexes, reusing the cached array if it covers the same
    /// range.
    mutating func entries(from first: UInt64, through end: UInt64) -> [RawEntry] {
        guard first <= end else { return [] }
        if let known = recentEntries.first, known.index == first,
            recentEntries.count == Int(end - first) + 1
        {
            return recentEntries
        }
        let copy = log.entries(from: first, through: end)
        if copy.count <= configuration.entriesPerMessage { recentEntries = copy }
        return copy
    }

    /// Commits the entries through an index and applies their membership changes.
    mutating func commit(through index: UInt64) {
        let end = min(index, log.last.index)
        guard end > commit else { return }
        let start = commit
        commit = end
        guard lastMembershipIndex > start else { return }
        for index in max(start, log.base.index) + 1..<end + 1 {
            if let change = log[index].membershipChange { makeChange(change) }
        }
    }

    /// The highest value that a quorum of voters has reached.
    func quorumValue(_ value: (Progress) -> UInt64) -> UInt64 {
        let quorum = progress.count / 2 + 1
        var best: UInt64 = 0
        for one in progress {
            let candidate = value(one)
            if candidate > best, progress.count(where: { value($0) >= candidate }) >= quorum {
                best = candidate
            }
        }
        return best
    }

    /// Commits the entries that a quorum has replicated, if the latest of them is from the current
    /// term.
    ///
    /// Entries from earlier terms are committed only indirectly, by a later entry (figure 8 in the
    /// Raft paper).
    ///
    /// - Returns: whether the commit index advanced.
    @discardableResult mutating func advanceCommit() -> Bool {
        var hasAdvanced = false
        while role == .leader {
            let index = quorumValue(\.match)
            guard index > commit else { break }
            guard
                log.term(at: index) == term
            else { break }
            commit(through: index)
            hasAdvanced = true
        }
        if hasAdvanced, !pendingReads.isEmpty { respondToReads() }
        return hasAdvanced
    }
}

/// A read that is waiting for a quorum to confirm the leader.
struct PendingRead: Codable, Sendable {
    var sequence: UInt64
    var token: UInt64
    /// The peer that requested the read.
    var asker: RaftID
    /// The commit index at the time of the request, or 0 if it was not known yet.
    var index: UInt64
}
