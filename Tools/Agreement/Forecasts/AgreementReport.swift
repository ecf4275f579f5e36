import Basics
import Foundation

/// The comparison of one action.
struct CaseResult: Sendable {
    let title: String
    private(set) var sources: Set<Disagreement.Source> = []
    private(set) var disagreements: [Disagreement] = []
    /// The output of skep and the observed state.
    private(set) var transcript = ""

    init(title: String) { self.title = title }

    /// The disagreements that no known limit explains.
    var unexplained: [Disagreement] { disagreements.filter { $0.limit == nil } }

    mutating func add(_ source: Disagreement.Source, _ found: [Disagreement]) {
        sources.insert(source)
        disagreements += found
    }

    mutating func log(_ text: String) { transcript += text + "\n" }
}

/// The agreement rates of one kind of cluster, and the disagreements that fail the test.
package struct AgreementReport: Sendable {
    private var cases: [CaseResult] = []
    /// The number of disagreeing cases for each reason.
    private var reasons: [String: Int] = [:]
    /// A description of each run that ended early, and was repeated or ignored.
    private var aborted: [String] = []
    /// A description of each failure, with its seed.
    package private(set) var failures: [String] = []
    /// The output of every case.
    package private(set) var transcript = ""

    package init() {}

    package var caseCount: Int { cases.count }

    /// Plays the scenario of a seed, and replays it up to three times if a disagreement is
    /// unexplained.
    ///
    /// The rates count the first run. Only a disagreement that occurs in every run is a failure,
    /// because the others depend on timing or on the scheduler's choice between equal nodes.
    ///
    /// - Parameters:
    ///   - seed: selects the scenario.
    ///   - makeCluster: returns a cluster in which all five nodes are members.
    package init(seed: UInt64, on makeCluster: () throws -> TestCluster) {
        var runs = 0
        func play(cases count: Int = .max) throws -> [CaseResult] {
            runs += 1
            do {
                return try ComparisonRun(cluster: makeCluster(), seed: seed, number: runs)
                    .play(cases: count)
            } catch {
                aborted.append("seed \(seed), run \(runs) was aborted: \(error)")
                throw error
            }
        }
        do {
            cases = try (try? play()) ?? play()
        } catch {
            failures.append("seed \(seed) could not be played: \(error)")
        }
        var repeated = cases.map { Set($0.unexplained) }
        for _ in 1...3 {
            guard let last = repeated.lastIndex(where: { !$0.isEmpty }) else { break }
            for (index, again) in ((try? play(cases: last + 1)) ?? []).enumerated() {
                repeated[index].formIntersection(again.unexplained)
            }
        }
        for (index, result) in cases.enumerated() {
            let description =
                "seed \(seed), case \(index + 1) (\(result.title))"
                + result.disagreements.map { "\n  \($0.fact): \($0.detail)" }.joined()
            transcript += "=== \(description)\n\(result.transcript)"
            if !repeated[index].isEmpty {
                failures.append(description)
                reasons["unexplained", default: 0] += 1
            } else if let other = result.unexplained.first {
                reasons["not in every run (\(other.fact), seed \(seed))", default: 0] += 1
            } else if let limit = result.disagreements.first?.limit {
                reasons[limit.rawValue, default: 0] += 1
            }
        }
    }

    /// Plays the scenario of a seed on a new simulated cluster.
    package init(seed: UInt64, simulated kind: TestCluster.Kind, binary: String) {
        // Each run gets a cluster that makes different random choices.
        var random = SeededGenerator(seed: seed)
        self.init(seed: seed) { try TestCluster(kind, seed: random.next() >> 32, binary: binary) }
    }

    package mutating func merge(_ other: AgreementReport) {
        cases += other.cases
        reasons.merge(other.reasons, uniquingKeysWith: +)
        aborted += other.aborted
        failures += other.failures
        transcript += other.transcript
    }

    /// The rates, followed by the number of cases for each kind of disagreement.
    package var summary: String {
        func rate(_ cases: [CaseResult], _ agrees: (CaseResult) -> Bool) -> String {
            let count = cases.count(where: agrees)
            let percent = 100 * Double(count) / Double(max(1, cases.count))
            return "\(count) of \(cases.count) (\(String(format: "%.1f", percent)) %)"
        }
        let sources = Disagreement.Source.allCases.map { source in
            let compared = cases.filter { $0.sources.contains(source) }
            return "  \(source.rawValue): "
                + rate(compared) { !$0.disagreements.contains { $0.source == source } }
        }
        let kinds = reasons.sorted { $0.key < $1.key }.map { "  \($1) disagree: \($0)" }
        return ([rate(cases, \.disagreements.isEmpty) + " cases agree"] + sources + kinds + aborted)
            .joined(separator: "\n")
    }
}
