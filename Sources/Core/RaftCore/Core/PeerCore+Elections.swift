extension PeerCore {
    /// Starts an election, with a pre-vote first if pre-vote is enabled.
    mutating func campaign() {
        guard role != .leader, isPromotable else { return }
        if configuration.usesPreVote { askBeforeCampaign() } else { stand(isForced: false) }
    }

    private mutating func askBeforeCampaign() {
        role = .preCandidate
        leader = nil
        electionElapsed = 0
        drawElectionTimeout()
        forgetVotes()
        count(vote: true, of: id)
        guard role == .preCandidate else { return }
        requestVotes(.requestPreVote, term: term + 1, isForced: false)
    }

    /// Becomes a candidate in a new term.
    private mutating func stand(isForced: Bool) {
        reset(term: term + 1)
        role = .candidate
        vote = id
        forgetVotes()
        count(vote: true, of: id)
        guard role == .candidate else { return }
        requestVotes(.requestVote, term: term, isForced: isForced)
    }

    /// Starts an election immediately for a leadership transfer.
    mutating func takeOver() {
        guard role == .follower, isPromotable else { return }
        stand(isForced: true)
    }

    private mutating func requestVotes(_ kind: RaftMessageKind, term: UInt64, isForced: Bool) {
        for voter in progress where voter.id != id {
            var message = RawMessage(kind, from: id, to: voter.id, term: term)
            message.index = log.last.index
            message.logTerm = log.last.term
            message.isForced = isForced
            messages.append(message)
        }
    }

    private mutating func forgetVotes() {
        for position in progress.indices { progress[position].vote = nil }
    }

    /// Counts a response to this peer's vote request.
    ///
    /// Only the first response from each voter counts.
    mutating func count(vote isGranted: Bool, of voter: RaftID) {
        if let position = progressIndex(of: voter), progress[position].vote == nil {
            progress[position].vote = isGranted
        }
        var granted = 0
        var refused = 0
        for one in progress {
            if let vote = one.vote { if vote { granted += 1 } else { refused += 1 } }
        }
        let quorum = progress.count / 2 + 1
        if granted >= quorum {
            if role == .preCandidate { stand(isForced: false) } else { becomeLeader() }
        } else if progress.count - refused < quorum {
            becomeFollower(term: term, leader: nil)
        }
    }

    /// Whether this peer has heard from a leader within the election timeout, in which case it
    /// ignores vote requests.
    var isInLease: Bool {
        configuration.checksQuorum && leader != nil
            && electionElapsed < configuration.electionTicks
    }

    /// Responds to a vote or pre-vote request.
    mutating func handleVoteRequest(_ message: RawMessage) {
        let isPreVote = message.kind == .requestPreVote
        let isFree =
            vote == message.from || (vote == nil && leader == nil)
            || (isPreVote && message.term > term)
        let end = RaftPosition(index: message.index, term: message.logTerm)
        let isCurrent = log.isCovered(byLogEndingAt: end)
        let isGranted = isFree && isCurrent
        let kind = isPreVote ? RaftMessageKind.preVote : .vote
        if isGranted {
            messages.append(RawMessage(kind, from: id, to: message.from, term: message.term))
        } else {
            refuseVote(kind, of: message.from)
        }
        if isGranted, !isPreVote {
            electionElapsed = 0
            vote = message.from
        }
    }

    /// Rejects a vote request, and includes this peer's commit index in the response.
    ///
    /// The commit index lets the candidate learn of a committed removal. Otherwise, if the leader
    /// of two peers removed itself, the other peer could wait forever for the removed leader's
    /// vote.
    mutating func refuseVote(_ kind: RaftMessageKind, of candidate: RaftID) {
        var response = RawMessage(kind, from: id, to: candidate, term: term)
        response.isRejected = true
        response.commit = commit
        response.logTerm = log.term(at: commit) ?? 0
        messages.append(response)
    }

    /// Counts a vote or pre-vote in the current election.
    mutating func handleVote(_ message: RawMessage) {
        switch (role, message.kind) {
        case (.candidate, .vote): break
        case (.preCandidate, .preVote):
            // A granted pre-vote carries the requested term. Ignore grants from earlier elections.
            guard message.isRejected || message.term == term + 1 else { return }
        default: return
        }
        if message.isRejected,
            log.matches(RaftPosition(index: message.commit, term: message.logTerm))
        {
            commit(through: message.commit)
            // The newly committed change may have removed this peer.
            guard role == .candidate || role == .preCandidate else { return }
        }
        count(vote: !message.isRejected, of: message.from)
    }
}
