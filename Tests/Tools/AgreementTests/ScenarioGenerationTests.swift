@testable import Agreement
import Foundation
import Testing

struct ScenarioGenerationTests {
    @Test func `a few histories have every action, and can be parsed again`() throws {
        let scenarios = (1...20).map {
            RobustnessScenario(seed: $0, isReal: false, isHistory: true)
        }
        #expect(Set(scenarios.flatMap(\.history)) == Set(UserAction.ofHistories))
        for scenario in scenarios {
            #expect(try RobustnessScenario("\(scenario)").history == scenario.history)
        }
    }

    private static func scenarios(_ seeds: ClosedRange<UInt64>) -> [RobustnessScenario] {
        seeds.map { RobustnessScenario(seed: $0, isReal: false) }
    }

    @Test(arguments: [1, 201, 7_777] as [UInt64])
    func `any 260 seeds cover every ordered pair on five nodes`(first: UInt64) {
        let rounds = Self.scenarios(first...first + 259).filter { $0.nodeCount == 5 }.flatMap(
            \.rounds
        )
        #expect(Set(rounds.compactMap(\.pair)) == Set(OperationPair.all))
        #expect(OperationPair.all.count == 30 * 30 - 5 * 5)
    }

    @Test func `the first 1,000 seeds use every action, overlap and disturbance`() {
        let scenarios = Self.scenarios(1...1_000)
        let rounds = scenarios.flatMap(\.rounds)
        let names = rounds.flatMap { [$0.first.name, $0.second?.name] }
        #expect(Set(names) == Set(RobustnessAction.all.map(\.name)))
        #expect(Set(rounds.map(\.overlap)) == [.after, .during, .race, .term, .kill])
        #expect(Set(rounds.map(\.disturbance)) == Set(Disturbance.allCases))
        #expect(Set(scenarios.map(\.nodeCount)) == [1, 5])
    }

    @Test func `a printed scenario can be read back`() throws {
        for scenario in Self.scenarios(1...50) {
            #expect(try "\(RobustnessScenario("\(scenario)"))" == "\(scenario)")
        }
        let round = try #require(
            RobustnessScenario("real 1 7; db move.away kill@2 none slow-link cancel").rounds.first
        )
        #expect(round.first.name == "move.away" && round.second == nil)
        #expect(round.overlap == .kill && round.write == 2 && round.disturbance == .slowLink)
    }

    @Test(arguments: ["", "simulated 3 1", "simulated 5 1; db move.up after none none cancel"])
    func `an invalid scenario is rejected`(text: String) {
        #expect(throws: (any Error).self) { try RobustnessScenario(text) }
    }

    @Test func `each expected failure names a check once`() throws {
        let file = URL(filePath: #filePath).deletingLastPathComponent()
            .appending(path: "../../../Tools/Agreement/Robustness/expected-failures.txt")
        let entries = try ExpectedFailure.list(in: String(contentsOf: file, encoding: .utf8))
        #expect(Set(entries.map(\.signature)).count == entries.count)
        let checks = GuaranteeViolation.Check.allCases.map { "\($0.guarantee) \($0.rawValue) by " }
        for entry in entries { #expect(checks.contains(where: entry.signature.hasPrefix)) }
    }
}
