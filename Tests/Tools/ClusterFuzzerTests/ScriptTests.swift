import Basics
import ClusterFuzzer
import Testing

/// Tests that a scenario can be saved to a file.
@Suite struct ScriptTests {
    @Test(arguments: 20...24 as ClosedRange<UInt64>)
    func `a scenario survives a round trip`(seed: UInt64) throws {
        let scenario = Scenario(seed: seed, steps: 60)
        let bytes = try BinaryCoder.encode(scenario)
        #expect(try BinaryCoder.decode(Scenario.self, from: bytes) == scenario, "seed \(seed)")
    }
}
