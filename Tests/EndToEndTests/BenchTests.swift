import Foundation
import ProgramKit
import Testing

extension EndToEndTests {
    /// `make bench` takes too long to be run often: here each figure is tried on small clusters.
    @Suite struct BenchTests {
        /// The tools are no part of the package when only some tests are.
        private static let isBuilt =
            (ProcessInfo.processInfo.environment["SKEP_TESTS"] ?? "").isEmpty

        @Test(.enabled(if: isBuilt, "SKIPPED: skep-bench is not built where SKEP_TESTS is set"))
        func `each figure of the manual can be taken`() async throws {
            let bench = [Installed.built("skep-bench"), "--quick", Skep.binary]
            let answer = try await Command(bench, patience: 600).run()
            #expect(answer.code == 0, "\(answer.errors)")
            for line in answer.errors.split(separator: "\n") where line.contains("SKIPPED") {
                Issue.record("\(line)", severity: .warning)
            }
            let figures = answer.output.split(separator: "\n")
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
