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

/// One of the system's clocks.
///
/// The default stops while the computer sleeps, so that a simulated cluster need not catch up after
/// a night. Real replicas need a clock that keeps running.
package struct SystemHostClock<Base: Clock<Duration>>: HostClock {
    private let clock: Base
    private let start: Base.Instant

    package init(_ clock: Base = SuspendingClock()) {
        self.clock = clock
        start = clock.now
    }

    package var now: Duration { start.duration(to: clock.now) }
    package var wallTime: WallTime { .now }

    package func sleep(until time: Duration) async {
        // The sleep throws only on cancellation, which should end it anyway.
        try? await clock.sleep(until: start.advanced(by: time), tolerance: nil)
    }
}
