import RaftCore

/// A violation of a Raft invariant.
struct Violation: Error, CustomStringConvertible {
    var description: String
    init(_ description: String) { self.description = description }
}

/// Observes all peers and records the facts that no peer may contradict later.
struct Witness {
    /// An entry that at least one peer applied.
    private struct Decision {
        var term: UInt64
        var payload: Int
        /// The digest of the state after the entry.
        var digest: UInt64
        /// The term of the peer that applied it first.
        var decidedIn: UInt64
    }

    private var decisions: [Decision] = []
    private var leaders: [UInt64: RaftID] = [:]
    /// The entries ever seen at each index.
    private var entries: [[(term: UInt64, before: UInt64, payload: Int)]] = []
    /// The number of applied entries at the time each read was requested.
    private var reads: [UInt64: UInt64] = [:]

    /// The number of entries that any peer has applied.
    var decided: UInt64 { UInt64(decisions.count) }

    /// Checks Election Safety and Leader Completeness.
    mutating func elected(_ peer: SimulatedPeer) throws(Violation) {
        if let other = leaders[peer.term], other != peer.id {
            throw Violation("Election safety: \(other) and \(peer.id) lead in term \(peer.term)")
        }
        leaders[peer.term] = peer.id
        guard let index = decisions.lastIndex(where: { $0.decidedIn < peer.term }) else { return }
        let position = RaftPosition(index: UInt64(index) + 1, term: decisions[index].term)
        guard position.index > peer.basePosition.index else { return }
        if peer.entry(at: position.index)?.term != position.term {
            throw Violation(
                "Leader completeness: \(peer.id) leads in term \(peer.term) without \(position)"
            )
        }
    }

    /// Checks Log Matching: in all logs, an index and term identify the same entry and predecessor.
    ///
    /// By induction, the logs are identical up to that index.
    mutating func saw(_ entry: SimulatedPeer.Entry, after before: UInt64) throws(Violation) {
        while entries.count <= entry.index { entries.append([]) }
        let payload = entry.fingerprint
        if let known = entries[Int(entry.index)].first(where: { $0.term == entry.term }) {
            if known.before != before || known.payload != payload {
                throw Violation("Log matching: two entries at \(entry.position)")
            }
        } else {
            entries[Int(entry.index)].append((entry.term, before, payload))
        }
    }

    /// Checks State Machine Safety: all peers apply the same entry at an index.
    ///
    /// - Returns: The state after the entry, and whether this peer was the first to apply that
    ///   index.
    mutating func applied(
        _ entry: SimulatedPeer.Entry,
        on state: SimulatedState,
        by peer: SimulatedPeer
    ) throws(Violation) -> (state: SimulatedState, isFirst: Bool) {
        guard entry.index == state.index + 1 else {
            throw Violation("\(peer.id) applies \(entry.index) after \(state.index)")
        }
        let after = state.applying(entry)
        guard entry.index <= decided else {
            decisions.append(
                Decision(
                    term: entry.term,
                    payload: entry.fingerprint,
                    digest: after.digest,
                    decidedIn: peer.term
                )
            )
            return (after, true)
        }
        let known = decisions[Int(entry.index) - 1]
        if known.term != entry.term || known.payload != entry.fingerprint {
            throw Violation("State machine safety: two entries applied at \(entry.index)")
        }
        try check(after, of: peer.id)
        return (after, false)
    }

    /// Checks that a state matches the result of all applied entries up to its index.
    func check(_ state: SimulatedState, of peer: RaftID) throws(Violation) {
        guard state.index > 0, state.index <= decided else { return }
        if decisions[Int(state.index) - 1].digest != state.digest {
            throw Violation("State machine safety: \(peer) has another state at \(state.index)")
        }
    }

    mutating func asked(_ token: UInt64) { reads[token] = decided }

    /// Checks that a read is linearizable: it sees every entry applied before it was requested.
    func answered(_ read: RaftRead) throws(Violation) {
        guard let index = read.index, let known = reads[read.token] else { return }
        if index < known {
            throw Violation("Read \(read.token) sees \(index), but \(known) was decided before")
        }
    }
}

/// The state machine, which is a digest of all applied entries.
struct SimulatedState: Hashable, Sendable {
    var index: UInt64 = 0
    var digest: UInt64 = 0

    func applying(_ entry: SimulatedPeer.Entry) -> SimulatedState {
        let mixed = (digest ^ UInt64(bitPattern: Int64(entry.fingerprint)) ^ (entry.term << 40))
        return SimulatedState(index: entry.index, digest: mixed &* 0x9E37_79B9_7F4A_7C15 &+ 1)
    }
}

typealias SimulatedPeer = RaftPeer<Int, SimulatedState>

extension SimulatedPeer.Entry {
    /// The entry's content as a number.
    ///
    /// Payloads are positive.
    var fingerprint: Int {
        switch content {
        case .empty: 0
        case .payload(let payload): payload
        case .membership(.add(let id)): -2 * Int(id.rawValue)
        case .membership(.remove(let id)): -2 * Int(id.rawValue) - 1
        }
    }
}

extension RaftMessageKind {
    var isAboutVotes: Bool {
        [.requestPreVote, .preVote, .requestVote, .vote].contains(self)
    }
}
