/// Requests to a peer from its host, which is the code that provides its clock, disk and network.
extension PeerCore {
    /// Appends an entry to the leader's log and replicates it.
    mutating func propose(_ kind: RawEntry.Kind, body: SharedBody?) throws(RaftRejection)
        -> RaftPosition
    {
        guard role == .leader else { throw .notLeader(leader: leader) }
        guard transferee == nil else { throw .transferring }
        let position = RaftPosition(index: log.last.index + 1, term: term)
        append(
            RawEntry(index: position.index, term: position.term, body: body, kind: kind)
        )
        if isSoleVoter { advanceCommit() }
        if role == .leader, progress.count > 1 { broadcastAppend() }
        return position
    }

    mutating func propose(_ change: RaftMembershipChange) throws(RaftRejection) -> RaftPosition {
        guard role == .leader else { throw .notLeader(leader: leader) }
        guard commit >= pendingMembershipIndex else { throw .membershipPending }
        if let rejection = membership.rejection(of: change) { throw rejection }
        let pending = pendingMembershipIndex
        // Set the pending index before proposing, because a sole voter commits the entry during the
        // proposal.
        pendingMembershipIndex = log.last.index + 1
        do throws(RaftRejection) {
            return try propose(.membership, body: MembershipBox(change))
        } catch {
            pendingMembershipIndex = pending
            throw error
        }
    }

    /// Applies a committed membership change.
    mutating func makeChange(_ change: RaftMembershipChange) {
        if role == .leader, case .remove(let peer) = change {
            notifyRemoval(to: peer)
        }
        guard membership.apply(change) else { return }
        matchProgress()
        guard role == .leader else {
            if change == .remove(id) { becomeFollower(term: term, leader: nil) }
            return
        }
        switch change {
        case .add(let peer):
            if let position = progressIndex(of: peer) {
                sendAppend(to: position, evenIfEmpty: true)
            }
        case .remove(id): becomeFollower(term: term, leader: nil)
        case .remove(let peer): if transferee == peer { transferee = nil }
        }
    }

    /// Notifies a peer of its removal, or notifies all other peers if the leader is removed.
    private mutating func notifyRemoval(to peer: RaftID) {
        if peer == id {
            broadcastAppend()
        } else if let position = progressIndex(of: peer) {
            progress[position].isPaused = false
            sendAppend(to: position, evenIfEmpty: true)
        }
    }

    /// Replaces the whole membership.
    mutating func adopt(_ newMembership: RaftMembership) {
        membership = newMembership
        matchProgress()
    }

    /// Keeps one `Progress` per voter, in voter order.
    private mutating func matchProgress() {
        let known = progress
        progress = membership.voters.map { voter in
            // Mark a new voter as active, so that it does not fail the next quorum check.
            known.first { $0.id == voter }
                ?? Progress(voter, next: max(log.last.index, 1), isActive: true)
        }
    }

    /// Starts a leadership transfer.
    ///
    /// The transfer is aborted if it does not finish within an election timeout.
    mutating func transferLeadership(to peer: RaftID) throws(RaftRejection) {
        guard role == .leader else { throw .notLeader(leader: leader) }
        guard let position = progressIndex(of: peer) else { throw .notMember }
        guard peer != id, transferee != peer else { return }
        transferee = peer
        transferElapsed = 0
        if progress[position].match == log.last.index {
            send(.timeoutNow, to: peer)
        } else {
            progress[position].isPaused = progress[position].state == .snapshot
            sendAppend(to: position, evenIfEmpty: true)
        }
    }

    // MARK: Reads

    mutating func readIndex(token: UInt64) throws(RaftRejection) {
        if role == .leader {
            admitRead(token: token, client: id)
        } else if let leader {
            send(.readIndex, to: leader, context: token)
        } else {
            throw .notLeader(leader: nil)
        }
    }

    private var hasCommittedInTerm: Bool { log.term(at: commit) == term }

    /// Queues a read, and confirms with a quorum that this peer is still the leader.
    mutating func admitRead(token: UInt64, client: RaftID) {
        readSequence += 1
        let index = hasCommittedInTerm ? commit : 0
        pendingReads.append(
            PendingRead(sequence: readSequence, token: token, asker: client, index: index)
        )
        if isSoleVoter { respondToReads() } else { broadcastHeartbeat() }
    }

    /// Completes the reads that a quorum has confirmed.
    ///
    /// A leader does not know the commit index until it has committed an entry in its own term.
    mutating func respondToReads() {
        guard role == .leader, hasCommittedInTerm else { return }
        let own = id
        let confirmed = quorumValue { $0.id == own ? .max : $0.confirmedRead }
        while let read = pendingReads.first, read.sequence <= confirmed {
            pendingReads.removeFirst()
            let index = read.index == 0 ? commit : read.index
            if read.asker == id {
                answeredReads.append(RaftRead(token: read.token, index: index))
            } else {
                send(.readIndexResponse, to: read.asker, index: index, context: read.token)
            }
        }
    }

    /// Fails this peer's own pending reads after it loses leadership.
    mutating func dropReads() {
        for read in pendingReads where read.asker == id {
            answeredReads.append(RaftRead(token: read.token, index: nil))
        }
        pendingReads = []
    }

    // MARK: Reports from the host

    /// Records that a message to a peer could not be sent, and stops pipelining entries to it.
    mutating func reportUnreachable(_ peer: RaftID) {
        guard role == .leader, let position = progressIndex(of: peer),
            progress[position].state == .replicate
        else { return }
        progress[position].becomeProbe()
    }

    /// Records whether a snapshot was delivered.
    ///
    /// Without this report, a lost snapshot is detected later.
    mutating func reportSnapshot(to peer: RaftID, isDelivered: Bool) {
        guard role == .leader, let position = progressIndex(of: peer),
            progress[position].state == .snapshot
        else { return }
        if !isDelivered { progress[position].pendingSnapshot = 0 }
        progress[position].becomeProbe()
        // The follower's next append or heartbeat response resumes replication.
        progress[position].isPaused = true
    }

    /// Takes a snapshot, and discards the applied entries except for the last `kept`.
    ///
    /// - Returns: the snapshot, or `nil` if there are no new entries or some committed entries have
    ///   not been delivered for applying.
    mutating func compact(body: SharedBody, keeping kept: UInt64) -> RawSnapshot? {
        guard applied == commit, applied > snapshot?.position.index ?? 0,
            let term = log.term(at: applied)
        else { return nil }
        let taken = RawSnapshot(
            position: RaftPosition(index: applied, term: term),
            membership: membership,
            body: body
        )
        snapshot = taken
        if applied > kept { log.compact(through: min(applied - kept, stable)) }
        return taken
    }
}
