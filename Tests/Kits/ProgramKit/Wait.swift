import Foundation

/// Polls for a condition in a test.
package enum Wait {
    /// The time after which a test assumes that a program hangs.
    ///
    /// It must be several times as long as any wait that succeeds, because a busy machine is that
    /// much slower.
    package static let timeout = Duration.seconds(300)

    /// Repeats a check until it passes, and blocks the caller's thread.
    ///
    /// - Throws: a ``ProgramError`` after the timeout.
    package static func blocking(for subject: String, until isMet: () throws -> Bool) throws {
        let deadline = ContinuousClock.now + timeout
        while try !isMet() {
            guard .now < deadline else { throw ProgramError("timed out waiting for \(subject)") }
            Thread.sleep(forTimeInterval: 0.05)
        }
    }

    /// Repeats a check until it passes.
    ///
    /// - Throws: a ``ProgramError`` after the timeout.
    nonisolated(nonsending) package static func polling(
        for subject: String,
        every interval: Duration = .milliseconds(5),
        until isMet: () async throws -> Bool
    ) async throws {
        let deadline = ContinuousClock.now + timeout
        while try await !isMet() {
            guard .now < deadline else { throw ProgramError("timed out waiting for \(subject)") }
            try await Task.sleep(for: interval)
        }
    }
}
