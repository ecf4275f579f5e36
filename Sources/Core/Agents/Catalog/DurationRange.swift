import Basics

/// A closed range from which random durations are drawn.
package struct DurationRange: Hashable, Codable, Sendable {
    /// The lower bound in nanoseconds, which is never negative.
    package let low: Int64
    /// The upper bound in nanoseconds, which is never less than ``low``.
    package let high: Int64

    package init(_ low: Duration, _ high: Duration) {
        self.low = max(0, low.nanoseconds)
        self.high = max(self.low, high.nanoseconds)
    }

    /// Creates a range that always yields the same duration.
    package init(_ fixed: Duration) { self.init(fixed, fixed) }

    /// Draws a uniformly distributed duration, in nanoseconds.
    func draw(using generator: inout SeededGenerator) -> Int64 {
        low + Int64(generator.next() % (UInt64(high - low) + 1))
    }
}
