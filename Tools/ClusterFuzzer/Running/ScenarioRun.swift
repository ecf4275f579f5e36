import Basics
import SwarmStore
import SwarmWorld

/// The result of running one scenario and checking its invariants.
package struct ScenarioRun: Sendable {
    /// One in this many scenarios runs twice, to check that the simulation is deterministic.
    private static let repeatInterval: UInt64 = 8

    package let scenario: Scenario
    package let violation: Violation?
    /// The cluster time that the scenario took, including the second run.
    package let virtualTime: Duration
    /// The number of points in simulated time at which a request arrived or a timer fired.
    package let instants: Int

    /// Runs the scenario of a seed.
    package init(seed: UInt64, steps: Int, flaw: Flaw? = nil, isStormy: Bool = false) {
        self.init(
            Scenario(seed: seed, steps: steps, isStormy: isStormy),
            flaw: flaw,
            isRepeated: seed.isMultiple(of: Self.repeatInterval)
        )
    }

    /// Runs a scenario.
    ///
    /// If `isRepeated` is true, it runs again with a `World` that is saved and restored halfway.
    /// Both runs must end in the same state, byte for byte.
    package init(_ scenario: Scenario, flaw: Flaw? = nil, isRepeated: Bool = true) {
        self.scenario = scenario
        var first = Simulator(scenario, flaw: flaw)
        let found = first.run()
        let time = first.world.now - Moment.zero
        guard found == nil, isRepeated else {
            violation = found
            virtualTime = time
            instants = first.instants
            return
        }
        var second = Simulator(scenario, flaw: flaw)
        let again = second.run(restoredAfter: scenario.steps.count / 2)
        virtualTime = time + (second.world.now - Moment.zero)
        instants = first.instants + second.instants
        let isSame = again == nil && first.bytes == second.bytes
        violation = isSame ? nil : again ?? Self.otherwise(second, scenario)
    }

    private static func otherwise(_ second: Simulator, _ scenario: Scenario) -> Violation {
        Violation(
            rule: .sameSeedSameRun,
            moment: second.world.now,
            step: scenario.steps.count,
            text: "the World that was restored halfway ended in a different state"
        )
    }
}
