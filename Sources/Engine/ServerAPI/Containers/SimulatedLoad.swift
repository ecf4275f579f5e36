import Basics

/// The simulated resource usage of a server process, which varies slightly between containers.
///
/// Like kernel counters, the values are totals since the start and never decrease.
struct SimulatedLoad: Sendable {
    /// The idle CPU usage in thousandths of a CPU.
    private let idlePermille: Double
    private let memoryBytes: Int64
    /// The initial phase of the load's oscillation, from 0 to 1.
    private let phase: Double
    private let chatter: Int64
    private let responseBytes: Int64
    let bytesRead: Int64

    /// The period of the idle CPU usage's oscillation, in seconds.
    private static let period = 90.0
    /// The relative amplitude of the idle load's oscillation.
    private static let swing = 0.6
    private static let nanosecondsPerRequest: Int64 = 40_000

    /// - Parameters:
    ///   - seed: the container's ID.
    ///   - imageBytes: the size of its image, or 0 if unknown.
    init(seed: String, imageBytes: Int64) {
        var generator = SeededGenerator(seed: FNV.hash(seed.utf8))
        let between = { (low: Double, high: Double) in
            low + (high - low) * Double(generator.next() % 1_000) / 1_000
        }
        let size = Double(imageBytes > 0 ? imageBytes : 80_000_000)
        // A large image usually contains a runtime that does background work.
        idlePermille = (1 + size / 25_000_000) * between(0.6, 1.4)
        memoryBytes = Int64((4_000_000 + size * 0.35) * between(0.85, 1.15))
        phase = between(0, 1)
        chatter = Int64(between(20, 420))
        responseBytes = Int64(between(1_000, 12_000))
        bytesRead = Int64(size * between(0.05, 0.2)) / 4_096 * 4_096
    }

    /// Returns the total CPU time after running for `age`, both in nanoseconds.
    func processorTime(_ age: Int64, _ requests: Int) -> Int64 {
        let seconds = Double(age) / 1_000_000_000
        let turns = seconds / Self.period + phase
        let swung = Self.swing * Self.period * (Self.area(turns) - Self.area(phase))
        let idle = (seconds + swung) * idlePermille * 1_000_000
        return Int64(max(0, idle)) + Int64(requests) * Self.nanosecondsPerRequest
    }

    /// Returns the integral of a triangle wave between 1 and -1 since its last full cycle.
    private static func area(_ turns: Double) -> Double {
        let part = turns - turns.rounded(.down)
        return part <= 0.5 ? part - 2 * part * part : 2 * part * part - 3 * part + 1
    }

    /// Returns the memory usage, which fluctuates slightly and grows with the number of requests.
    func memory(_ age: Int64, _ requests: Int) -> Int64 {
        let second = age / 1_000_000_000 % 60
        let kept = min(memoryBytes / 4, Int64(requests) * 2_048)
        return memoryBytes + memoryBytes / 960 * second + kept
    }

    func bytesReceived(_ age: Int64, _ requests: Int) -> Int64 {
        age / 1_000_000_000 * chatter + Int64(requests) * 600
    }

    func bytesSent(_ age: Int64, _ requests: Int) -> Int64 {
        age / 1_000_000_000 * chatter + Int64(requests) * responseBytes
    }

    /// Returns the number of log bytes written to disk, rounded down to whole pages.
    func bytesWritten(_ age: Int64, _ requests: Int) -> Int64 {
        (age / 1_000_000_000 * 40 + Int64(requests) * 120) / 4_096 * 4_096
    }
}
