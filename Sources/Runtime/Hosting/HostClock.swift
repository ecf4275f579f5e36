package import Basics
import POSIX

/// The source of real time for a ``ClusterHost``.
///
/// Tests substitute a manual clock.
package protocol HostClock: Sendable {
    /// The monotonic time since a fixed point.
    var now: Duration { get }
    var wallTime: WallTime { get }
    /// Returns once ``now`` has reached `time`, or earlier if the task is canceled.
    func sleep(until time: Duration) async
}

/// The clock for clusters with real replicas.
///
/// It keeps running while the computer sleeps.
package struct ContinuousHostClock: HostClock {
    private let clock = ContinuousClock()
    private let start: ContinuousClock.Instant

    package init() { start = clock.now }

    package var now: Duration { start.duration(to: clock.now) }
    package var wallTime: WallTime { .now }

    package func sleep(until time: Duration) async {
        // The sleep throws only on cancellation, which should end it anyway.
        try? await clock.sleep(until: start + time)
    }
}

/// The system clock, which stops while the computer sleeps.
///
/// A cluster therefore does not need to catch up after a laptop was suspended overnight.
package struct SystemHostClock: HostClock {
    private let clock = SuspendingClock()
    private let start: SuspendingClock.Instant

    package init() { start = clock.now }

    package var now: Duration { start.duration(to: clock.now) }
    package var wallTime: WallTime { .now }

    package func sleep(until time: Duration) async {
        // The sleep throws only on cancellation, which should end it anyway.
        try? await clock.sleep(until: start + time)
    }
}
