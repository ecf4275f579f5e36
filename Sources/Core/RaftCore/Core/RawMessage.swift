/// The types of messages between peers.
package enum RaftMessageKind: String, Hashable, Codable, Sendable {
    case requestPreVote
    case preVote
    case requestVote
    case vote
    case append
    case appendResponse
    case heartbeat
    case heartbeatResponse
    case installSnapshot
    /// The leader is transferring leadership, so the receiver must start an election immediately.
    case timeoutNow
    /// A follower forwards a linearizable read to the leader.
    case readIndex
    case readIndexResponse

    /// Whether only a leader sends this type of message.
    var isLeaders: Bool { self == .append || self == .heartbeat || self == .installSnapshot }
}

/// The protocol's internal message, with one flat layout for all types.
struct RawMessage: Sendable {
    var from: RaftID
    var to: RaftID
    /// The sender's term, or the proposed term in a pre-vote.
    var term: UInt64
    /// The index before the entries, the acknowledged or rejected index, or a candidate's last
    /// index.
    var index: UInt64 = 0
    /// The term of the entry at `index`, or at `hint` in a rejection.
    var logTerm: UInt64 = 0
    var commit: UInt64 = 0
    /// In a rejection, the highest index at which the logs may match.
    var hint: UInt64 = 0
    /// Identifies a linearizable read: the caller's token, or in a heartbeat, the sequence number
    /// of the latest pending read.
    var context: UInt64 = 0
    private var cargo: MessagePayload?
    var kind: RaftMessageKind
    var isRejected = false
    /// In a vote request, whether the election is a leadership transfer, which overrides the
    /// leader's lease.
    var isForced = false

    init(_ kind: RaftMessageKind, from: RaftID, to: RaftID, term: UInt64) {
        self.kind = kind
        self.from = from
        self.to = to
        self.term = term
    }

    /// The entries and snapshot, boxed because most messages have neither.
    private final class MessagePayload: Sendable {
        let entries: [RawEntry]
        let snapshot: RawSnapshot?

        init(entries: [RawEntry], snapshot: RawSnapshot?) {
            self.entries = entries
            self.snapshot = snapshot
        }
    }

    var entries: [RawEntry] {
        get { cargo?.entries ?? [] }
        set { load(newValue, cargo?.snapshot) }
    }

    var snapshot: RawSnapshot? {
        get { cargo?.snapshot }
        set { load(entries, newValue) }
    }

    private mutating func load(_ entries: [RawEntry], _ snapshot: RawSnapshot?) {
        let isEmpty = entries.isEmpty && snapshot == nil
        cargo = isEmpty ? nil : MessagePayload(entries: entries, snapshot: snapshot)
    }
}

/// Encoding omits the entries and the snapshot, because encoding them needs the payload types.
extension RawMessage: Codable {
    enum CodingKeys: String, CodingKey {
        case from, to, term, index, logTerm, commit, hint, context, kind, isRejected, isForced
    }
}
