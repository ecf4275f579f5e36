import Foundation
import ProgramKit

/// A kind of violation that skep is known to have, with a scenario that shows it.
package struct ExpectedFailure: Sendable {
    /// Which node Swarm chooses can hide a violation, so an entry gets this many stacks.
    private static let stackCount: UInt64 = 4

    package let signature: String
    package let scenario: RobustnessScenario

    /// Reads lines such as `G1 missing-data by deploy: SCENARIO`, and skips comments.
    package static func list(in text: String) throws -> [ExpectedFailure] {
        try text.split(whereSeparator: \.isNewline).filter { !$0.hasPrefix("#") }.map { line in
            guard let parts = line.wholeMatch(of: #/(G\d \S+ by [a-z ]+): (.+)/#) else {
                throw ProgramError("expected \"GUARANTEE CHECK by COMMAND: SCENARIO\": \(line)")
            }
            let scenario = try RobustnessScenario(String(parts.2))
            return ExpectedFailure(signature: String(parts.1), scenario: scenario)
        }
    }

    package func stillFails(binary: String) -> Bool {
        (0..<Self.stackCount).contains { offset in
            var variant = scenario
            variant.stackSeed += offset
            return ScenarioResult(of: variant, binary: binary).findings
                .contains { $0.signature == signature }
        }
    }
}
