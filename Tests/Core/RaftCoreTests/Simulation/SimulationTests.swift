import RaftCore
import Testing

/// Checks the Raft paper's five safety properties, and a few more, under all kinds of faults.
@Suite struct SimulationTests {
    private static let steps = 400
    private static let seedsOfBatch: UInt64 = 50

    /// Returns the violation that a seed produces, or `nil` if there is none.
    private static func violation(seed: UInt64, flaw: MessageFlaw? = nil) -> Violation? {
        do throws(Violation) {
            var simulation = try Simulation(seed: seed, flaw: flaw)
            try simulation.run(steps: steps)
            return nil
        } catch {
            return error
        }
    }

    @Test(arguments: 0..<6)
    func
        `Election safety, Leader append-only, Log matching, Leader completeness, State machine safety`(
            batch: UInt64
        )
    {
        for seed in batch * Self.seedsOfBatch..<(batch + 1) * Self.seedsOfBatch {
            if let violation = Self.violation(seed: seed) {
                Issue.record("seed \(seed): \(violation)")
            }
        }
    }

    @Test(arguments: MessageFlaw.allCases)
    func `the simulation detects an injected flaw`(flaw: MessageFlaw) {
        #expect((0..<2_000).contains { Self.violation(seed: $0, flaw: flaw) != nil })
    }
}
