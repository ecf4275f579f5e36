import CMemory

/// Gives memory back that the program has done with, whenever it rests after it has grown.
///
/// What is freed stays with the process else: after a cluster of 100,000 tasks was made, that is more
/// than what is in use. And of the program's code, which the system brings into memory in large
/// pieces, the start needs most.
enum MemoryRelease {
    /// How long after the start the first look is taken.
    private static let start = Duration.milliseconds(700)
    private static let interval = Duration.seconds(5)
    /// By how much it must have grown since the last time, and what share of a processor it may use:
    /// nobody is to wait for it, but what never rests must not keep everything either.
    private static let occasions: [(growth: Int64, share: Double)] = [
        (6 << 20, 0.02), (64 << 20, 0.5),
    ]

    /// To be called before anything else: looks after memory as long as the program runs.
    static func begin() {
        cmem_use_few_pools()
        Task.detached(priority: .background) {
            guard (try? await Task.sleep(for: start)) != nil else { return }
            var least = release()
            var used = cmem_processor_time()
            while (try? await Task.sleep(for: interval, tolerance: .seconds(1))) != nil {
                let now = cmem_processor_time()
                let share = Double(now - used) / 1e9 / (interval / .seconds(1))
                used = now
                let resident = cmem_resident()
                least = min(least, resident)
                if occasions.contains(where: { resident - least > $0.growth && share < $0.share }) {
                    least = release()
                }
            }
        }
    }

    /// Returns what is left.
    private static func release() -> Int64 {
        cmem_release()
        return cmem_resident()
    }
}
