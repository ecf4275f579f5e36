import SwarmModel

/// Limits the number of concurrent operations.
///
/// Waiting operations run in FIFO order.
actor ConcurrencyLimiter {
    private var free: Int
    private var waiting: [CheckedContinuation<Void, Never>] = []

    init(atOnce count: Int) { free = count }

    func take(_ work: @Sendable () async throws(EngineError) -> Void) async throws(EngineError) {
        if free > 0 { free -= 1 } else { await withCheckedContinuation { waiting.append($0) } }
        defer { if waiting.isEmpty { free += 1 } else { waiting.removeFirst().resume() } }
        try await work()
    }
}
