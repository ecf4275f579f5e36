/// The CPU time and real time that a closure took to run.
struct Cost: Sendable {
    /// CPU seconds of all threads.
    var cpu: Double
    /// Elapsed real time in seconds.
    var wall: Double

    /// Runs `body` and records its CPU time and real time.
    init(of body: () throws -> Void) rethrows {
        let began = nanosecondsNow()
        let start = ProcessUsage.cpu
        try body()
        cpu = ProcessUsage.cpu - start
        wall = Double(nanosecondsNow() - began) / 1e9
    }

    /// Returns both times, the rate at which `count` items were processed, and the peak memory so
    /// far.
    func figures(_ name: String, count: Int, of unit: String = "tasks") -> [Figure] {
        [
            Figure("\(name)-rate", Double(count) / cpu, "\(unit)/cpu-s"),
            Figure("\(name)-cpu", cpu, "s"),
            Figure("\(name)-wall", wall, "s"),
            Figure("\(name)-wall-rate", Double(count) / wall, "\(unit)/s"),
            Figure("\(name)-peak", ProcessUsage.peakMegabytes, "MB"),
        ]
    }
}

/// Formats a number for a measurement name: `500`, `10k`, `1m`.
func short(_ count: Int) -> String {
    if count >= 1_000_000, count.isMultiple(of: 1_000_000) { return "\(count / 1_000_000)m" }
    if count >= 1_000, count.isMultiple(of: 1_000) { return "\(count / 1_000)k" }
    return String(count)
}
