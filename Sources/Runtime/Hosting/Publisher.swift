import Basics
import ClusterSession
import SwarmStore

/// Sends the latest snapshot to subscribers at a limited rate.
///
/// A very large cluster has a lower rate, because each snapshot forces the simulation to copy the
/// data that it changes next.
struct Publisher {
    /// The minimum interval between snapshots for most clusters.
    ///
    /// A snapshot shares its storage with the live cluster state, so the next changes must copy the
    /// parts that they modify. Huge clusters therefore use a longer interval.
    private static let interval = Duration.milliseconds(16)
    private static let hugeInterval = Duration.milliseconds(50)

    private var subscribers: [UInt64: AsyncStream<ClusterSnapshot>.Continuation] = [:]
    private var count: UInt64 = 0
    private var isWaiting = false
    /// The number of snapshots published so far.
    private(set) var version: UInt64 = 0
    private var lastTime: Duration?
    /// The minimum interval between snapshots for the cluster's current size.
    private(set) var interval = Publisher.interval

    /// Records that there are unpublished changes.
    mutating func record() { isWaiting = true }

    /// Returns when the next snapshot may be published.
    ///
    /// - Parameter readersWait: whether log readers are also waiting for changes.
    /// - Returns: `nil` if there are no changes or no subscribers.
    func nextTime(readersWait: Bool) -> Duration? {
        guard isWaiting, readersWait || !subscribers.isEmpty else { return nil }
        return (lastTime ?? .zero) + interval
    }

    func isDue(at time: Duration) -> Bool {
        guard isWaiting else { return false }
        return lastTime.map { time - $0 >= interval } ?? true
    }

    mutating func publish(_ snapshot: ClusterSnapshot, at time: Duration) {
        isWaiting = false
        version += 1
        lastTime = time
        interval =
            snapshot.store.taskCount > SnapshotRetention.hugeCount
            ? Self.hugeInterval : Self.interval
        for (_, continuation) in subscribers { continuation.yield(snapshot) }
    }

    /// Adds a subscriber and immediately sends it `first`.
    ///
    /// - Parameters:
    ///   - first: the current snapshot.
    ///   - onEnd: called with the subscriber's number when it stops reading.
    /// - Returns: a stream that buffers only the latest snapshot.
    mutating func subscribe(
        first: ClusterSnapshot,
        onEnd: @escaping @Sendable (UInt64) -> Void
    ) -> AsyncStream<ClusterSnapshot> {
        count += 1
        let number = count
        let (stream, continuation) = AsyncStream.makeStream(
            of: ClusterSnapshot.self,
            bufferingPolicy: .bufferingNewest(1)
        )
        continuation.onTermination = { _ in onEnd(number) }
        continuation.yield(first)
        subscribers[number] = continuation
        return stream
    }

    mutating func unsubscribe(_ number: UInt64) { subscribers[number] = nil }

    mutating func finish() {
        for (_, continuation) in subscribers { continuation.finish() }
        subscribers = [:]
    }
}
