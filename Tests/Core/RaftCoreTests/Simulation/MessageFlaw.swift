@testable import RaftCore

/// Imitates a bug of a peer by corrupting messages, to prove that the simulation detects it.
enum MessageFlaw: CaseIterable {
    case grantsEveryVote
    case votesWithoutLogCheck
    case commitsWithoutQuorum

    func corrupt(_ message: SimulatedPeer.Message) -> SimulatedPeer.Message {
        var raw = message.raw
        switch (self, raw.kind) {
        case (.grantsEveryVote, .vote): raw.isRejected = false
        case (.votesWithoutLogCheck, .requestVote): raw.logTerm = raw.term
        case (.commitsWithoutQuorum, .append): raw.commit = raw.index + UInt64(raw.entries.count)
        default: break
        }
        return SimulatedPeer.Message(raw: raw)
    }
}
