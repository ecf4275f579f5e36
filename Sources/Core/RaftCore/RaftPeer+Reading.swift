/// Read-only access to a peer's state.
extension RaftPeer {
    package var id: RaftID { core.id }
    package var role: RaftRole { core.role }
    package var isLeader: Bool { core.role == .leader }
    /// The current leader, as far as this peer knows.
    package var leader: RaftID? { core.leader }
    package var term: UInt64 { core.term }
    /// The membership as of this peer's commit index.
    package var membership: RaftMembership { core.membership }
    /// The highest index that this peer knows to be committed.
    package var commitIndex: UInt64 { core.commit }
    /// The last log index that the peer has output for applying to the state machine.
    package var appliedIndex: UInt64 { core.applied }
    /// The position of the last log entry.
    package var lastPosition: RaftPosition { core.log.last }
    /// The peer that is taking over leadership, or `nil` if no transfer is in progress.
    package var transferee: RaftID? { core.transferee }

    /// Whether this leader has committed an entry in its own term, which means that its state is
    /// current.
    ///
    /// The leader's other components start only after that entry is applied.
    ///
    /// - Source: RFT-4.
    package var isEstablished: Bool {
        core.role == .leader && core.log.term(at: core.commit) == core.term
            && core.applied == core.commit
    }

    /// Whether a membership change is in progress, which blocks further changes.
    package var hasPendingMembershipChange: Bool { core.commit < core.pendingMembershipIndex }

    /// The latest snapshot, or `nil` if the peer has not created or received one.
    package var snapshot: Snapshot? { core.snapshot.map(Snapshot.init(raw:)) }

    /// The number of ticks until a tick has an effect, or `nil` if no tick will.
    ///
    /// A host may sleep until then, but must catch up with ``advance(ticks:)`` before any other
    /// call.
    package var ticksUntilWork: Int? { core.ticksUntilWork }

    /// Returns the entry at an index, or `nil` if it is not in the log.
    package func entry(at index: UInt64) -> Entry? {
        guard index > core.log.base.index, index <= core.log.last.index else { return nil }
        return Entry(raw: core.log[index])
    }
}
