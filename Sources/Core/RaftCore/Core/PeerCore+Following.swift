/// The follower side of log replication.
extension PeerCore {
    mutating func handleAppend(_ message: RawMessage) {
        let previous = RaftPosition(index: message.index, term: message.logTerm)
        if previous.index < commit {
            // The message is stale, or the leader does not know this peer's progress yet.
            send(.appendResponse, to: message.from, index: commit)
            return
        }
        guard log.matches(previous) else {
            refuse(previous, from: message.from)
            return
        }
        take(message.entries, after: previous.index)
        let end = previous.index + UInt64(message.entries.count)
        commit(through: min(message.commit, end))
        send(.appendResponse, to: message.from, index: end)
    }

    /// Rejects entries that do not match the log.
    ///
    /// The response includes the highest index at which the two logs may match.
    private mutating func refuse(_ previous: RaftPosition, from sender: RaftID) {
        let hint = log.lastPosition(notAfter: previous.index, term: previous.term)
        var response = RawMessage(.appendResponse, from: id, to: sender, term: term)
        response.isRejected = true
        response.index = previous.index
        response.hint = hint.index
        response.logTerm = hint.term
        messages.append(response)
    }

    /// Appends the entries that follow `index`.
    ///
    /// Matching entries are kept, and conflicting entries are overwritten.
    private mutating func take(_ entries: [RawEntry], after index: UInt64) {
        var fresh = 0
        while fresh < entries.count, log.term(at: entries[fresh].index) == entries[fresh].term {
            fresh += 1
        }
        guard fresh < entries.count else { return }
        let first = entries[fresh].index
        if first <= log.last.index {
            log.truncate(from: first)
            stable = min(stable, first - 1)
        }
        for entry in entries[fresh...] {
            log.append(entry)
            if entry.kind == .membership { lastMembershipIndex = entry.index }
        }
        recentEntries = fresh == 0 ? entries : []
    }

    mutating func handleHeartbeat(_ message: RawMessage) {
        commit(through: message.commit)
        send(.heartbeatResponse, to: message.from, context: message.context)
    }

    mutating func handleSnapshot(_ message: RawMessage) {
        guard let offered = message.snapshot else { return }
        if offered.position.index > commit {
            if log.matches(offered.position) {
                commit(through: offered.position.index)
            } else {
                install(offered)
            }
        }
        send(.appendResponse, to: message.from, index: commit)
    }

    /// Replaces the whole log with a snapshot.
    private mutating func install(_ offered: RawSnapshot) {
        log = EntryLog(after: offered.position)
        recentEntries = []
        snapshot = offered
        isInstalling = true
        commit = offered.position.index
        stable = commit
        applied = commit
        lastMembershipIndex = commit
        adopt(offered.membership)
    }
}
