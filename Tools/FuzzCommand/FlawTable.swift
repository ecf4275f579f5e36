import ClusterFuzzer
import Foundation
import SwarmStore

/// Reports the number of seeds that the fuzzer needs to find each deliberately injected bug.
struct FlawTable {
    let steps: Int
    let seeds: ClosedRange<UInt64>
    /// The bug to inject, or `nil` to inject each bug in turn.
    let only: Flaw?

    /// Prints one table row for each bug.
    func print() throws {
        Swift.print("| planted bug | violated invariant | seeds until found |")
        Swift.print("|---|---|---|")
        for flaw in only.map({ [$0] }) ?? Flaw.allCases {
            Swift.print(row(for: flaw))
            fflush(nil)
        }
    }

    private func row(for flaw: Flaw) -> String {
        for seed in seeds {
            let reported = ScenarioRun(seed: seed, steps: steps, flaw: flaw)
            guard let violation = reported.violation else { continue }
            let count = seed - seeds.lowerBound + 1
            return "| `\(flaw.rawValue)` | `\(violation.rule.rawValue)` | \(count) |"
        }
        return "| `\(flaw.rawValue)` | none | not found in \(seeds.count) |"
    }
}
