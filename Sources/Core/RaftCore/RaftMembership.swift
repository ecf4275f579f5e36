/// The current voters, and the removed peers that can never rejoin.
package struct RaftMembership: Hashable, Codable, Sendable {
    /// The voters, sorted by ID.
    package private(set) var voters: [RaftID] = []
    /// The removed peers, sorted by ID.
    ///
    /// - Source: ROL-8.
    package private(set) var removed: [RaftID] = []

    package init() {}

    /// The number of voters in a majority.
    ///
    /// - Source: RFT-22.
    package var quorum: Int { voters.count / 2 + 1 }

    package func isVoter(_ id: RaftID) -> Bool { voters.contains(id) }
    package func isRemoved(_ id: RaftID) -> Bool { !removed.isEmpty && removed.contains(id) }

    /// Returns the reason why a change is invalid for this membership, or `nil` if it is valid.
    package func rejection(of change: RaftMembershipChange) -> RaftRejection? {
        switch change {
        case .add(let id):
            if isRemoved(id) { return .idWasRemoved }
            return isVoter(id) ? .alreadyMember : nil
        case .remove(let id):
            if !isVoter(id) { return .notMember }
            return voters.count == 1 ? .lastVoter : nil
        }
    }

    /// Applies a change.
    ///
    /// An invalid change has no effect.
    ///
    /// - Returns: whether the voters changed.
    mutating func apply(_ change: RaftMembershipChange) -> Bool {
        guard rejection(of: change) == nil else { return false }
        switch change {
        case .add(let id): Self.insert(id, into: &voters)
        case .remove(let id):
            voters.removeAll { $0 == id }
            Self.insert(id, into: &removed)
        }
        return true
    }

    private static func insert(_ id: RaftID, into ids: inout [RaftID]) {
        ids.insert(id, at: ids.firstIndex { $0 > id } ?? ids.count)
    }
}

/// The addition or removal of one voter.
///
/// Larger changes are made one voter at a time.
package enum RaftMembershipChange: Hashable, Codable, Sendable {
    case add(RaftID)
    case remove(RaftID)
}
