import FoundationEssentials
package import Testing

/// The tests that run together in a process of their own.
///
/// `Tests/run.sh --group` selects them.
package enum SuiteGroup: String {
    /// Waits for a socket, a terminal or a process, and would miss its timeouts next to CPU-bound tests.
    case system
    /// The part of those that `make test` runs: stored data and a few journeys.
    case quick
    /// The Makefile runs these serially, because deriving a class code in one test delays the heartbeats of the others.
    case classroom
    /// Needs about a minute of CPU time or more for each test.
    case long
    /// Starts real engines.
    case real
}

extension Trait where Self == ConditionTrait {
    /// Leaves a suite out of a plain `swift test`, which runs all tests at once in one process.
    package static func optIn(_ group: SuiteGroup) -> Self {
        .enabled(
            if: ProcessInfo.processInfo.environment["SKEP_ALL_TESTS"] == "1",
            "the group \(group.rawValue) needs SKEP_ALL_TESTS=1: see docs/dev/testing.md"
        )
    }
}
