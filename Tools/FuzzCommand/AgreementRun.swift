import Agreement
import Foundation

/// Runs the agreement test on simulated clusters, in process and through the Engine API.
struct AgreementRun {
    /// The path of the skep binary under test.
    let binary: String
    let isTracing: Bool

    /// Prints the agreement rates and each failure, and returns whether the test passed.
    func run(_ seeds: ClosedRange<UInt64>) -> Bool {
        var hasPassed = true
        for kind in [TestCluster.Kind.inProcess, .served] {
            // A scenario waits about half of its time.
            let reports = seeds.map(threads: 2 * ProcessInfo.processInfo.activeProcessorCount) {
                AgreementReport(seed: $0, simulated: kind, binary: binary)
            }
            var total = AgreementReport()
            for (seed, report) in zip(seeds, reports) {
                total.merge(report)
                if isTracing { print(report.transcript) }
                guard !report.failures.isEmpty else { continue }
                hasPassed = false
                for failure in report.failures { print("FAILED \(kind.rawValue): \(failure)") }
                print("  To reproduce it, run: make robustness KIND=forecasts SEED=\(seed)")
            }
            print("Agreement, \(kind.rawValue): \(total.summary)")
        }
        return hasPassed
    }
}
