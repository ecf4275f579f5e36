import Agreement
@testable import CLI
import Testing

/// Checks that the robustness test runs every command that changes a cluster, with its options.
///
/// `ReadOnlyTests` fails for a new subcommand until it is classified.
struct RobustnessCoverageTests {
    /// These commands also change a cluster, but `ReadOnlyTests` does not list them as writers.
    ///
    /// `restart` and `rollback` are only shorter names. No scenario runs `retire`, because a testbed
    /// cannot lose a node permanently. `RetireCommandTests` and the lab's `ShiftTests` interrupt it.
    private static let writers =
        ReadOnlyTests.writers.keys.filter { !["restart", "retire", "rollback"].contains($0) } + [
            "maintenance", "wait", "recover",
        ]

    /// Options that share one implementation, so that one command covers them.
    private static let shared = [
        "--accept", "--timeout", "--probe", "--probe-rate", "--max-errors", "--dry-run", "--yes",
        "--canary", "--steps", "--bake", "--gate", "--with-registry-auth", "--wait",
    ]

    private static let exempt = [
        // These change nothing in the cluster.
        "--help", "--version", "--quiet", "--message", "--rehearse", "--nodes",
        // These need a terminal or only affect the process in the container.
        "--interactive", "--tty", "--detach", "--detach-keys", "--env", "--env-file", "--user",
        "--workdir", "--privileged",
        // Simulated engines have no Docker version, and the stack has no ineligible service.
        "--expect-version", "--allow-no-eligible-node",
        // A simulated node has only one address.
        "--listen-addr", "--data-path-addr",
    ]

    @Test(arguments: writers.sorted())
    func `a scenario can run the command with each of its options`(path: String) throws {
        let command = try #require(
            CommandReference().withDescendants.first {
                $0.path.dropFirst().joined(separator: " ") == path
            }
        )
        let all = RobustnessAction.commands
        let own = all.filter { "\($0) ".contains("skep \(path) ") }
        #expect(!own.isEmpty, "Add an action for skep \(path) to RobustnessAction.")
        let options = command.optionGroups.filter { $0.title == "Options" }.flatMap(\.options)
        for option in options where !option.flags.contains(where: Self.exempt.contains) {
            let lines = option.flags.contains(where: Self.shared.contains) ? all : own
            let words = lines.flatMap { $0.split(separator: " ").map(String.init) }
            #expect(
                option.flags.contains(where: words.contains),
                "Use \(option.flags) of skep \(path) in a RobustnessAction."
            )
        }
    }
}
