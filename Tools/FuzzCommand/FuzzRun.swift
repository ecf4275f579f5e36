import Basics
import ClusterFuzzer
import Foundation
import SwarmStore

/// Runs a range of seeds and prints the progress and any violations.
struct FuzzRun {
    let steps: Int
    let flaw: Flaw?
    let isStormy: Bool
    let isShrinking: Bool

    /// Runs the scenarios of all seeds, or only those with `machines` machines if it is set.
    ///
    /// - Returns: `true` if there was no invariant violation.
    func run(_ seeds: ClosedRange<UInt64>, machines: Int?) throws -> Bool {
        let start = CPUTime.now
        var virtual = 0.0
        var instants = 0
        var failing: [UInt64] = []
        var lastReport = Date()
        for seed in seeds {
            if let machines, Scenario(seed: seed, steps: 0).nodes.count != machines { continue }
            TrapReport.begin(seed)
            let reported = ScenarioRun(seed: seed, steps: steps, flaw: flaw, isStormy: isStormy)
            virtual += reported.virtualTime / .seconds(1)
            instants += reported.instants
            if let violation = reported.violation {
                failing.append(seed)
                print("seed \(seed): \(violation.line)")
                if isShrinking { try show(reported.scenario, violation) }
            }
            if Date().timeIntervalSince(lastReport) > 10 || seed == seeds.upperBound {
                lastReport = Date()
                let used = max(CPUTime.now - start, 0.001)
                let done = Int(seed - seeds.lowerBound) + 1
                print(
                    "\(done) of \(seeds.count) seeds, \(instants) instants, "
                        + "\(Int(virtual / used)) simulated seconds per CPU second, "
                        + "\(failing.count) failing"
                )
                fflush(nil)
            }
        }
        if !failing.isEmpty {
            print("failing seeds: " + failing.map { "\($0)" }.joined(separator: " "))
        }
        return failing.isEmpty
    }

    /// Runs one scenario.
    ///
    /// - Returns: `true` if there was no invariant violation.
    func run(_ scenario: Scenario, isTracing: Bool) throws -> Bool {
        TrapReport.begin(scenario.seed)
        if isTracing {
            var simulator = Simulator(scenario, flaw: flaw, isTracing: true)
            _ = simulator.run()
            for line in simulator.trace { print(line) }
        }
        let reported = ScenarioRun(scenario, flaw: flaw)
        guard let violation = reported.violation else {
            print("no invariant was violated in \(reported.instants) instants")
            return true
        }
        print(violation.line)
        if isShrinking { try show(scenario, violation) }
        return false
    }

    /// Prints a minimized scenario that violates the same invariant.
    private func show(_ scenario: Scenario, _ violation: Violation) throws {
        var shrinker = Shrinker(rule: violation.rule, flaw: flaw)
        let short = shrinker.shrink(scenario)
        print("minimized scenario with the same violation (replay it with --script FILE):")
        print(try ScriptFile.text(of: short))
        if let again = ScenarioRun(short, flaw: flaw).violation { print(again.line) }
    }
}

enum CPUTime {
    /// The CPU time that this process has used, in seconds.
    static var now: Double { Double(clock()) / Double(CLOCKS_PER_SEC) }
}

/// Reads and writes scenario files, which are JSON with one step per line.
enum ScriptFile {
    static func text(of scenario: Scenario) throws -> String {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        func lines(_ values: [some Encodable]) throws -> String {
            try values.map { String(decoding: try encoder.encode($0), as: UTF8.self) }
                .joined(separator: ",\n")
        }
        return """
            {"seed": \(scenario.seed), "nodes": [
            \(try lines(scenario.nodes))
            ], "steps": [
            \(try lines(scenario.steps))
            ]}
            """
    }

    static func read(_ path: String) throws -> Scenario {
        let bytes = Array(try Data(contentsOf: URL(filePath: path)))
        return try JSONDecoder().decode(Scenario.self, from: Data(TextFile.text(of: bytes).utf8))
    }
}
