import Operations

/// The exit codes of non-interactive commands.
///
/// The values are a stable interface, documented in `docs/reference/commands.md`.
package enum SkepExitCode: Int32, Sendable {
    case done = 0
    /// The operation failed or was rejected.
    case failed = 1
    /// `plan` found changes.
    case changes = 2
    case usage = 64
    case timedOut = 124
    case interrupted = 130
}

/// Ends a command whose wait has made no progress.
package struct WaitTimeout: Error, CustomStringConvertible {
    package var description: String { "timed out: \(StopReason.stalled(ProgressClock.timeout))" }
}
