import Agreement
import Foundation

/// Plays robustness scenarios, and compares their violations with the expected failures.
struct RobustnessRun {
    let binary: String
    let expected: [ExpectedFailure]
    let isReal: Bool
    let isHistory: Bool
    let isShrinking: Bool

    /// A simulated scenario mostly waits, and there is only one lab.
    private var threads: Int { isReal ? 1 : 4 * ProcessInfo.processInfo.activeProcessorCount }

    func scenario(seed: UInt64) -> RobustnessScenario {
        RobustnessScenario(seed: seed, isReal: isReal, isHistory: isHistory)
    }

    /// Prints everything that one scenario does, and returns whether it passed.
    func trace(_ scenario: RobustnessScenario) -> Bool {
        let result = ScenarioResult(of: scenario, binary: binary)
        for line in result.trace { print(line) }
        for finding in result.findings {
            print("\(isExpected(finding) ? "Expected failure" : "FAILED") \(finding.report)")
        }
        for error in result.errors { print("FAILED to run: \(error)") }
        print(CheckTally.report)
        return result.errors.isEmpty && result.findings.allSatisfy(isExpected)
    }

    /// Prints the violations and the coverage of the seeds, and returns whether they passed.
    func run(_ seeds: ClosedRange<UInt64>) -> Bool {
        let results = seeds.map(threads: threads) { seed in
            let result = ScenarioResult(of: scenario(seed: seed), binary: binary)
            if RunInterruption.isRequested { return result }
            var lines = result.findings.map(\.summary) + result.errors
            // Timing can differ in a second run, so the trace of this one is kept.
            let file = FileManager.default.temporaryDirectory.appending(
                path: "skep-robustness-\(seed).txt"
            )
            if !lines.isEmpty,
                (try? result.trace.joined(separator: "\n").write(
                    to: file,
                    atomically: true,
                    encoding: .utf8
                )) != nil
            {
                lines.append("Trace: \(file.path)")
            }
            print(
                "Seed \(seed): \(lines.isEmpty ? "no violation" : lines.joined(separator: "\n  "))"
            )
            fflush(nil)
            return result
        }
        if RunInterruption.isRequested { return false }
        // The replays below would add to the counts.
        print(CheckTally.report)
        let findings = zip(seeds, results).flatMap { seed, result in
            result.findings.map { (seed: seed, finding: $0) }
        }
        var signatures: Set<String> = []
        let unexpected = findings.map(\.finding)
            .filter { !isExpected($0) && signatures.insert($0.signature).inserted }
            .map(threads: threads) { isShrinking ? $0.simplified(binary: binary) : $0 }
        let stale = expected.filter { $0.scenario.isReal == isReal }
            .map(threads: threads) { $0.stillFails(binary: binary) ? nil : $0 }.compactMap(\.self)
        if RunInterruption.isRequested { return false }
        let errors = results.flatMap(\.errors)

        for finding in unexpected { print("FAILED \(finding.report)") }
        for entry in stale {
            print(
                "FAILED: \"\(entry.signature)\" no longer fails. Remove it from the expected failures."
            )
        }
        for error in errors { print("FAILED to run: \(error)") }
        for (guarantee, found) in Dictionary(grouping: findings, by: \.finding.guarantee)
            .sorted(by: { $0.key < $1.key })
        {
            print("\(guarantee): violations: \(found.count), first with seed \(found[0].seed)")
        }
        let pairs = Set(results.flatMap(\.pairs))
        let coverage =
            isHistory
            ? "played long histories"
            : "covered \(pairs.count) of \(OperationPair.all.count) ordered pairs of operations"
        print(
            "Robustness: \(seeds.count) seeds \(coverage). "
                + "Kinds of violation: \(Set(findings.map(\.finding.signature)).count), "
                + "unexpected: \(unexpected.count)."
        )
        return unexpected.isEmpty && stale.isEmpty && errors.isEmpty
    }

    private func isExpected(_ finding: RobustnessFinding) -> Bool {
        expected.contains { $0.signature == finding.signature }
    }
}
