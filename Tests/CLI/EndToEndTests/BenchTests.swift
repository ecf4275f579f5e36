import Foundation
import ProgramKit
import Testing

extension EndToEndTests {
    /// Runs each benchmark on small clusters, because `make bench` is too slow to run often.
    @Suite struct BenchTests {
        /// The package omits the tools when it builds only some of the tests.
        private static let isBuilt =
            (ProcessInfo.processInfo.environment["SKEP_TESTS"] ?? "").isEmpty

        @Test(.enabled(if: isBuilt, "SKIPPED: skep-bench is not built where SKEP_TESTS is set"))
        func `every benchmark in the manual runs`() async throws {
            let bench = [Installed.built("skep-bench"), "--quick", Skep.binary]
            let result = try await Command(bench, timeout: 600).run()
            #expect(result.code == 0, "\(result.errors)")
            for line in result.errors.split(separator: "\n") where line.contains("SKIPPED") {
                Issue.record("\(line)", severity: .warning)
            }
            let figures = result.output.split(separator: "\n")
            let rows = try Manual.text(of: "docs/dev/performance.md").split(separator: "\n")
                .filter { $0.hasPrefix("|") }
            let names = rows.flatMap { $0.matches(of: /`([a-z]+-[a-z0-9-]+)`/).map(\.1) }
            #expect(!names.isEmpty)
            for name in names {
                #expect(figures.contains { $0.hasPrefix(name) }, "there is no figure \(name)")
            }
        }
    }
}
