import Synchronization

/// Tracks the use of an engine connection so that it can be closed when idle.
final class ConnectionUse: Sendable {
    private struct State {
        var last = ContinuousClock.now
        /// The number of commands running in containers.
        ///
        /// Each command has its own connection.
        var terminals = 0
        var hasFailed = false
        var latency: Duration?
    }

    private let state = Mutex(State())

    /// The time of the last use, or `nil` while a terminal is open.
    var idleSince: ContinuousClock.Instant? {
        state.withLock { $0.terminals > 0 ? nil : $0.last }
    }

    var hasFailed: Bool { state.withLock { $0.hasFailed } }

    /// Records that a request has finished, and whether it failed without a response.
    func note(hasFailed: Bool) {
        state.withLock { state in
            state.last = .now
            state.hasFailed = hasFailed
        }
    }

    /// The shortest time that a response has taken.
    var latency: Duration { state.withLock { $0.latency } ?? .zero }

    func note(responseTime: Duration) {
        state.withLock { $0.latency = min($0.latency ?? responseTime, responseTime) }
    }

    func openTerminal() { state.withLock { $0.terminals += 1 } }

    func closeTerminal() {
        state.withLock { state in
            state.terminals -= 1
            state.last = .now
        }
    }
}
