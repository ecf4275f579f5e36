/// A peer's pending output, without the generic payload and state types.
struct RawReady: Sendable {
    var hardState: RaftHardState?
    var softState: RaftSoftState?
    var snapshot: RawSnapshot?
    var entries: [RawEntry] = []
    var messages: [RawMessage] = []
    var committed: [RawEntry] = []
    var reads: [RaftRead] = []
}

extension PeerCore {
    @inline(__always) var hardState: RaftHardState {
        RaftHardState(term: term, vote: vote, commit: commit)
    }

    var softState: RaftSoftState { RaftSoftState(role: role, leader: leader) }

    // Inlined to avoid copying the whole peer on each access.
    @inline(__always) var hasReady: Bool {
        if !messages.isEmpty || log.last.index > stable || commit > applied || isInstalling {
            return true
        }
        if role != reportedSoftState.role || leader != reportedSoftState.leader { return true }
        if term != reportedHardState.term || commit != reportedHardState.commit { return true }
        if vote != reportedHardState.vote {
            return true
        }
        return answeredReads.isEmpty ? false : Self.hasDue(answeredReads, at: commit)
    }

    private static func hasDue(_ reads: [RaftRead], at commit: UInt64) -> Bool {
        reads.contains { $0.isDue(at: commit) }
    }

    /// Collects the output since the last call, reusing the arrays of `ready`.
    mutating func collect(into ready: inout RawReady) {
        if !ready.messages.isEmpty { ready.messages.removeAll(keepingCapacity: true) }
        swap(&ready.messages, &messages)

        ready.hardState = hardState == reportedHardState ? nil : hardState
        if ready.hardState != nil { reportedHardState = hardState }
        ready.softState = softState == reportedSoftState ? nil : softState
        if ready.softState != nil { reportedSoftState = softState }

        ready.snapshot = isInstalling ? snapshot : nil
        isInstalling = false

        ready.entries = entries(from: stable + 1, through: log.last.index)
        stable = log.last.index
        ready.committed = entries(from: applied + 1, through: commit)
        applied = commit

        ready.reads = []
        if !answeredReads.isEmpty {
            let commit = commit
            ready.reads = answeredReads.filter { $0.isDue(at: commit) }
            answeredReads.removeAll { $0.isDue(at: commit) }
        }
    }
}

extension RaftRead {
    /// Whether the commit index covers all the entries that this read depends on, so that its
    /// result can be delivered.
    fileprivate func isDue(at commit: UInt64) -> Bool { index ?? 0 <= commit }
}
