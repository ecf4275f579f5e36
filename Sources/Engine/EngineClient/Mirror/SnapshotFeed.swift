import ClusterSession

/// Publishes snapshots to subscribers.
///
/// Only the latest is buffered, so a slow subscriber skips some.
struct SnapshotFeed: Sendable {
    private var listeners: [AsyncStream<ClusterSnapshot>.Continuation] = []

    mutating func join(_ first: ClusterSnapshot) -> AsyncStream<ClusterSnapshot> {
        let (stream, listener) = AsyncStream<ClusterSnapshot>.makeStream(
            bufferingPolicy: .bufferingNewest(1)
        )
        listener.yield(first)
        listeners.append(listener)
        return stream
    }

    /// Sends the snapshot to all subscribers and removes those that have terminated.
    mutating func publish(_ snapshot: ClusterSnapshot) {
        listeners.removeAll { listener in
            if case .terminated = listener.yield(snapshot) { return true }
            return false
        }
    }

    mutating func finish() {
        for listener in listeners { listener.finish() }
        listeners = []
    }
}
