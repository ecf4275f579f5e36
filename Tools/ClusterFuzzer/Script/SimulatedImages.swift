package import Agents
import Basics

/// The images used in scenarios.
///
/// Each has one kind of good or bad behavior.
package enum SimulatedImages {
    /// Starts and keeps running.
    static let steady = "steady"
    /// Starts slowly and keeps running.
    static let slow = "slow"
    /// Ignores the stop signal.
    static let stubborn = "stubborn"
    /// Exits successfully after a few seconds.
    static let brief = "brief"
    /// Exits with an error after a few seconds.
    static let crash = "crash"
    /// Exits with an error immediately.
    static let broken = "broken"
    /// Becomes unhealthy after a while.
    static let sick = "sick"
    /// Never becomes healthy.
    static let hopeless = "hopeless"
    /// Never becomes healthy, and exits with code 0 when it is stopped.
    static let polite = "polite"
    /// A tag that does not exist in any registry.
    static let missing = "steady:gone"

    /// Returns whether a service with this image converges with all tasks running.
    static func isSteady(_ image: String) -> Bool {
        if image == missing { return false }
        return [steady, slow, stubborn].contains { image.hasPrefix($0 + ":") }
    }

    package static let catalog = ImageCatalog(
        entries: [
            entry(steady),
            entry(slow) { $0.start = DurationRange(.seconds(5), .seconds(20)) },
            entry(stubborn) { $0.stop = DurationRange(.seconds(20), .seconds(40)) },
            entry(brief) { $0.exits = [exit(after: .seconds(2), .seconds(15), code: 0)] },
            entry(crash) { $0.exits = [exit(after: .seconds(1), .seconds(12), code: 1)] },
            entry(broken) { $0.exits = [exit(after: .zero, .milliseconds(300), code: 3)] },
            entry(sick) {
                $0.healthCheck = check
                $0.health.failure = .afterTime(.seconds(12))
            },
            entry(polite) {
                $0.healthCheck = check
                $0.health.isNeverHealthy = true
                $0.stopExitCode = 0
            },
            entry(hopeless) {
                $0.healthCheck = check
                $0.health.isNeverHealthy = true
            },
        ]
    )

    private static var check: ImageHealthCheck {
        var check = ImageHealthCheck(test: ["CMD", "true"])
        check.interval = .seconds(2)
        check.timeout = .seconds(1)
        check.retries = 2
        return check
    }

    private static func exit(after low: Duration, _ high: Duration, code: Int32) -> ExitRule {
        ExitRule(after: DurationRange(low, high), code: code)
    }

    private static func entry(
        _ name: String,
        _ change: (inout ImageProfile) -> Void = { _ in }
    ) -> ImageEntry {
        var profile = ImageProfile()
        change(&profile)
        return ImageEntry(
            repository: name,
            tags: [TaggedImage(pattern: "v*", profile: profile)]
        )
    }
}
