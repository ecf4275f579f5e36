import Basics
import POSIX

// Sends queued notices, so that one which a receiver never accepts does not block the others.
extension NoticeQueue {
    /// Sends a notice to one receiver, and returns `nil` if it was accepted.
    typealias Send = (HealthNotice, String) async throws -> NoticeFailure?

    /// Sends a notice that is due to its receivers.
    ///
    /// - Returns: A warning for each receiver that did not accept it.
    mutating func deliver(_ letter: Letter, clock: () -> WallTime = { .now }, send: Send)
        async throws -> [String]
    {
        var finished: [String] = []
        var warnings: [String] = []
        for receiver in letter.receivers {
            var failure = try await send(letter.notice, receiver)
            var isFinal = failure?.kind == .rejected
            if failure?.kind == .unclear, let later = successor(of: letter, for: receiver),
                try await send(later.notice, receiver) == nil
            {
                record(later, taken: [receiver], at: clock())
                // The receiver works, but it may have recovered only just now.
                failure = try await send(letter.notice, receiver)
                isFinal = failure?.kind != .unavailable
            }
            if let failure {
                let outcome = isFinal ? "dropped this notification" : "retrying"
                warnings.append("\(failure.message); \(outcome)")
            }
            if failure == nil || isFinal { finished.append(receiver) }
        }
        record(letter, taken: finished, at: clock())
        return warnings
    }
}
