@testable import RaftCore

extension RaftPeer {
    var configuration: RaftConfiguration { core.configuration }

    /// The position before the first entry that is still in the log.
    var basePosition: RaftPosition { core.log.base }

    /// Whether ticks affect this peer.
    ///
    /// They do not affect a leader that is the only voter.
    var needsTicks: Bool { ticksUntilWork != nil }

    /// Returns the replication status of a voter, or `nil` if this peer is not the leader or `peer`
    /// is not a voter.
    func follower(_ peer: RaftID) -> RaftFollower? {
        guard core.role == .leader, let position = core.progressIndex(of: peer) else { return nil }
        let progress = core.progress[position]
        return RaftFollower(
            match: progress.match,
            isActive: peer == id || progress.isActive,
            isReplicating: peer == id || progress.state == .replicate
        )
    }
}

/// A voter's replication status, as seen by the leader.
struct RaftFollower: Hashable, Sendable {
    /// The highest index known to match in both logs.
    var match: UInt64
    /// Whether the voter has responded since the last quorum check.
    var isActive: Bool
    /// Whether entries are pipelined.
    ///
    /// This is false while the leader probes for the match index.
    var isReplicating: Bool
}

extension RaftPeer.Entry {
    enum Content: Sendable {
        /// The no-op entry that a new leader appends.
        case empty
        case payload(Payload)
        /// A membership change.
        ///
        /// It is already in effect on the peer that delivers it as committed.
        case membership(RaftMembershipChange)
    }

    var term: UInt64 { raw.term }

    var position: RaftPosition { RaftPosition(index: raw.index, term: raw.term) }

    var content: Content {
        if let payload { return .payload(payload) }
        return raw.membershipChange.map(Content.membership) ?? .empty
    }
}

extension RaftPeer.Message {
    var term: UInt64 { raw.term }

    /// In a response, whether the request was rejected.
    var isRejected: Bool { raw.isRejected }

    /// The index before the entries, or the acknowledged index.
    var index: UInt64 { raw.index }
}

extension RaftPeer.Disk {
    /// The term of the entry at an index, or `nil` if the entry is missing or compacted.
    func term(at index: UInt64) -> UInt64? { log.term(at: index) }
}
