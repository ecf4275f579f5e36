import Agreement
import Foundation
import Testing

/// Runs the generated cases of `make agreement` on real engines.
///
/// Set `SKEP_AGREEMENT_SEED` to run one seed and print all of its output.
extension LabTests {
    @Test func `dialogs, dry runs and exit codes agree with real engines`() throws {
        let chosen = ProcessInfo.processInfo.environment["SKEP_AGREEMENT_SEED"].flatMap(UInt64.init)
        defer {
            let stacks = lab.lines("m3", "config", "ls", "--format", "{{.Name}}")
                .compactMap { $0.prefixMatch(of: #/(s\d+r\d)_/#).map { String($0.1) } }
            _ = lab.lines("m3", ["stack", "rm"] + Set(stacks))
            try? completeSwarm().resetNodes(isLabeled: false)
        }
        var total = AgreementReport()
        for seed in chosen.map({ $0...$0 }) ?? 1...7 {
            let report = AgreementReport(seed: seed, on: completeSwarm)
            #expect(
                report.failures == [],
                "To reproduce it, run: SKEP_AGREEMENT_SEED=\(seed) swift test --filter 'agree with real'"
            )
            if chosen != nil || !report.failures.isEmpty { print(report.transcript) }
            total.merge(report)
        }
        print("Agreement, real engines: \(total.summary)")
        #expect(total.caseCount >= 50 || chosen != nil)
    }

    /// Returns the lab's swarm, after rejoining the worker if a scenario has removed it.
    private func completeSwarm() throws -> TestCluster {
        if !lab.lines("m3", "node", "ls", "--format", "{{.Hostname}}").contains("w2") {
            try lab.docker("w2", "swarm", "leave", "--force")
            try lab.script("up", "--tls")
        }
        return try TestCluster(
            realNodes: ["m1", "m2", "m3", "w1", "w2"],
            socket: "\(lab.directory)/m3/docker.sock",
            binary: Console.binary
        )
    }
}
