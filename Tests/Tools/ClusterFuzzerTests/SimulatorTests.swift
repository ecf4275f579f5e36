import ClusterFuzzer
import SuiteKit
import SwarmStore
import Testing

/// Tests random scenarios on whole clusters.
///
/// `make simulate` runs many more.
@Suite struct SimulatorTests {
    @Test(arguments: 1...10 as ClosedRange<UInt64>)
    func `a random scenario violates no invariant`(seed: UInt64) {
        let reported = ScenarioRun(seed: seed, steps: 20)
        #expect(reported.violation?.line == nil, "seed \(seed)")
        #expect(reported.instants > 20)
    }

    @Test func `equal seeds give the same scenario and different seeds do not`() {
        var worlds: [[UInt8]?] = []
        for seed in [3, 3, 4] as [UInt64] {
            var simulator = Simulator(Scenario(seed: seed, steps: 10))
            _ = simulator.run()
            worlds.append(simulator.bytes)
        }
        #expect(worlds[0] != nil)
        #expect(worlds[0] == worlds[1])
        #expect(worlds[0] != worlds[2])
    }

    @Test func `a shorter scenario is a prefix of a longer one`() {
        let short = Scenario(seed: 11, steps: 7)
        let long = Scenario(seed: 11, steps: 30)
        #expect(short.nodes == long.nodes)
        #expect(short.steps == Array(long.steps.prefix(7)))
    }

    @Suite(.optIn(.long)) struct Long {
        @Test(arguments: [
            (Flaw.ignoresConstraints, Invariant.placementFits), (.reapsLiveTasks, .liveTaskKept),
            (.noRestartDelay, .restartDelay), (.lowersDesiredState, .statesOnlyGrow),
            (.movesTasks, .identityIsFixed),
            (.givesAddressTwice, .addressesAreUnique), (.acceptsStaleVersion, .versionIsCompared),
            (.readsOwnState, .readsAreCurrent),
        ])
        func `detects an injected bug`(flaw: Flaw, rule: Invariant) {
            let found = (1...20 as ClosedRange<UInt64>).contains { seed in
                ScenarioRun(seed: seed, steps: 40, flaw: flaw).violation?.rule == rule
            }
            #expect(found, "\(flaw.rawValue)")
        }
    }

    @Test func `shrinks a scenario that fails a custom predicate to a few steps`() {
        let scenario = Scenario(seed: 5, steps: 40)
        let isMending: (ScenarioStep) -> Bool = { step in
            if case .healLinks = step.action { true } else { false }
        }
        #expect(scenario.steps.contains(where: isMending), "another seed is needed")
        var shrinker = Shrinker { $0.steps.contains(where: isMending) }
        let short = shrinker.shrink(scenario)
        #expect(short.steps.count == 1)
        #expect(short.steps.allSatisfy(isMending))
        #expect(short.nodes.count == 1)
    }

    @Test func `shrinks a scenario that violates an invariant to a few steps`() throws {
        let flaw = Flaw.ignoresConstraints
        let long = try #require(
            (1...20 as ClosedRange<UInt64>).lazy
                .map { ScenarioRun(seed: $0, steps: 30, flaw: flaw) }
                .first { $0.violation?.rule == .placementFits }
        )
        var shrinker = Shrinker(rule: .placementFits, flaw: flaw)
        let short = shrinker.shrink(long.scenario)
        #expect(short.steps.count <= 6)
        #expect(ScenarioRun(short, flaw: flaw).violation?.rule == .placementFits)
        #expect(ScenarioRun(short).violation == nil)
    }
}
