import Basics

/// Limits that fit what was seen: with room above the most, and round.
struct UsageLimits: Hashable, Sendable {
    let nanoCPUs: Int64
    let memory: Int64

    /// Who looked for a shorter time than this has seen too little.
    static let leastTime = Duration.seconds(60)

    /// `nil` until it was looked for long enough.
    init?(_ most: UsageBook.Extremes) {
        guard most.watched >= Self.leastTime else { return nil }
        // A burst may well be twice as high as what was seen; memory that is missing kills.
        let wish = Int64(most.processors * 2 * 1_000_000_000)
        nanoCPUs = Self.rounded(max(wish, 1), by: 50_000_000)
        let memory = most.memory + most.memory / 2
        self.memory = Self.rounded(max(memory, 1), by: memory > 1 << 30 ? 64 << 20 : 16 << 20)
    }

    private static func rounded(_ value: Int64, by step: Int64) -> Int64 {
        (value + step - 1) / step * step
    }
}
