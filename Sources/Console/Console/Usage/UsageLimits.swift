import Basics
import Reports

/// Suggested resource limits: the observed peak plus headroom, rounded up.
struct UsageLimits: Hashable, Sendable {
    let nanoCPUs: Int64
    let memory: Int64

    /// The minimum observation time for a meaningful suggestion.
    static let leastTime = Duration.seconds(60)

    /// Returns `nil` until the usage has been observed for ``leastTime``.
    init?(_ most: UsageHistory.Extremes) {
        guard most.watched >= Self.leastTime else { return nil }
        // Suggest twice the CPU peak to allow for bursts. Add 50% to the memory peak, because
        // exceeding that limit kills the container.
        let requested = Int64(most.processors * 2 * 1_000_000_000)
        nanoCPUs = Self.rounded(max(requested, 1), by: 50_000_000)
        let memory = most.memory + most.memory / 2
        self.memory = Self.rounded(max(memory, 1), by: memory > 1 << 30 ? 64 << 20 : 16 << 20)
    }

    private static func rounded(_ value: Int64, by step: Int64) -> Int64 {
        (value + step - 1) / step * step
    }
}
