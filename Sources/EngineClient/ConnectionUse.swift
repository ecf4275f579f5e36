import Synchronization

/// What a way to an engine is in use for, so that it can be given up when nobody needs it.
final class ConnectionUse: Sendable {
    private struct State {
        var last = ContinuousClock.now
        /// Commands in containers, each on a connection of its own.
        var terminals = 0
        var hasFailed = false
    }

    private let state = Mutex(State())

    /// Since when nobody has used it; `nil` while a terminal is open.
    var idleSince: ContinuousClock.Instant? {
        state.withLock { $0.terminals > 0 ? nil : $0.last }
    }

    var hasFailed: Bool { state.withLock { $0.hasFailed } }

    /// A call has ended.
    func note(hasFailed: Bool) {
        state.withLock { state in
            state.last = .now
            state.hasFailed = hasFailed
        }
    }

    func openTerminal() { state.withLock { $0.terminals += 1 } }

    func closeTerminal() {
        state.withLock { state in
            state.terminals -= 1
            state.last = .now
        }
    }
}
