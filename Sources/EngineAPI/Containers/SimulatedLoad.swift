import Basics

/// What a server process of some image costs, a little different for each container.
///
/// All figures are totals since its start, as a kernel counts them: they never go back.
struct SimulatedLoad: Sendable {
    /// Thousandths of one processor that it takes while nobody asks anything.
    private let idlePermille: Double
    private let memoryBytes: Int64
    /// Where its own ups and downs are when it starts, from 0 to 1.
    private let phase: Double
    private let chatter: Int64
    private let answerBytes: Int64
    let bytesRead: Int64

    /// How long it takes to be as busy again as it was.
    private static let period = 90.0
    /// How far it goes up and down while idle.
    private static let swing = 0.6
    private static let nanosecondsPerRequest: Int64 = 40_000

    /// - Parameters:
    ///   - seed: the container's id.
    ///   - imageBytes: how large its image is; 0 where nobody knows it.
    init(seed: String, imageBytes: Int64) {
        var sum: UInt64 = 0xcbf2_9ce4_8422_2325
        for byte in seed.utf8 { sum = (sum ^ UInt64(byte)) &* 0x100_0000_01b3 }
        var generator = SeededGenerator(seed: sum)
        let between = { (low: Double, high: Double) in
            low + (high - low) * Double(generator.next() % 1_000) / 1_000
        }
        let size = Double(imageBytes > 0 ? imageBytes : 80_000_000)
        // A large image mostly brings a runtime that has something to do by itself.
        idlePermille = (1 + size / 25_000_000) * between(0.6, 1.4)
        memoryBytes = Int64((4_000_000 + size * 0.35) * between(0.85, 1.15))
        phase = between(0, 1)
        chatter = Int64(between(20, 420))
        answerBytes = Int64(between(1_000, 12_000))
        bytesRead = Int64(size * between(0.05, 0.2)) / 4_096 * 4_096
    }

    /// Nanoseconds of a processor.
    func processorTime(_ age: Int64, _ requests: Int) -> Int64 {
        let seconds = Double(age) / 1_000_000_000
        let turns = seconds / Self.period + phase
        let swung = Self.swing * Self.period * (Self.area(turns) - Self.area(phase))
        let idle = (seconds + swung) * idlePermille * 1_000_000
        return Int64(max(0, idle)) + Int64(requests) * Self.nanosecondsPerRequest
    }

    /// The area under a wave of straight lines between 1 and -1 since its last whole turn.
    private static func area(_ turns: Double) -> Double {
        let part = turns - turns.rounded(.down)
        return part <= 0.5 ? part - 2 * part * part : 2 * part * part - 3 * part + 1
    }

    /// It breathes a little, and keeps some of what it was asked for.
    func memory(_ age: Int64, _ requests: Int) -> Int64 {
        let second = age / 1_000_000_000 % 60
        let kept = min(memoryBytes / 4, Int64(requests) * 2_048)
        return memoryBytes + memoryBytes / 960 * second + kept
    }

    func bytesReceived(_ age: Int64, _ requests: Int) -> Int64 {
        age / 1_000_000_000 * chatter + Int64(requests) * 600
    }

    func bytesSent(_ age: Int64, _ requests: Int) -> Int64 {
        age / 1_000_000_000 * chatter + Int64(requests) * answerBytes
    }

    /// Its log, as the disk gets it: whole pages.
    func bytesWritten(_ age: Int64, _ requests: Int) -> Int64 {
        (age / 1_000_000_000 * 40 + Int64(requests) * 120) / 4_096 * 4_096
    }
}
