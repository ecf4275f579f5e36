package import Basics
package import SwarmModel

/// The results of a container's health checks.
///
/// - Source: moby daemon/health.go.
package struct HealthRecord: Codable, Hashable, Sendable {
    package struct Probe: Codable, Hashable, Sendable {
        package var start: WallTime
        package var end: WallTime
        package var exitCode: Int32
        package var output: String

        package init(start: WallTime, end: WallTime, exitCode: Int32, output: String) {
            self.start = start
            self.end = end
            self.exitCode = exitCode
            self.output = output
        }
    }

    private static let logLength = 5

    /// `starting`, `healthy` or `unhealthy`.
    package private(set) var status = "starting"
    package private(set) var failingStreak = 0
    package private(set) var log: [Probe] = []

    mutating func record(_ probe: Probe, _ check: HealthCheckRule, startedAt: WallTime) {
        log = (log + [probe]).suffix(Self.logLength)
        if probe.exitCode == 0 {
            failingStreak = 0
            status = "healthy"
            return
        }
        // Failures during the start period do not count.
        if status == "starting", probe.start - startedAt < check.startPeriod { return }
        failingStreak += 1
        if failingStreak >= check.retries { status = "unhealthy" }
    }
}

/// A container's health check configuration.
package struct HealthCheckRule: Hashable, Sendable {
    /// The command, prefixed with the shell for `CMD-SHELL`.
    package let words: [String]
    package let interval: Duration
    package let timeout: Duration
    package let startPeriod: Duration
    package let startInterval: Duration
    package let retries: Int

    /// Parses a container's `Healthcheck`.
    ///
    /// Returns `nil` if there is no check to run.
    package init?(_ form: JSONValue?) {
        let test = form?["Test"]?.words ?? []
        switch test.first {
        case "CMD" where test.count > 1: words = Array(test.dropFirst())
        case "CMD-SHELL" where test.count > 1: words = ["/bin/sh", "-c"] + test.dropFirst()
        default: return nil
        }
        func duration(_ key: String, _ usual: Duration) -> Duration {
            let nanoseconds = form?[key]?.integer ?? 0
            return nanoseconds > 0 ? .nanoseconds(nanoseconds) : usual
        }
        interval = duration("Interval", .seconds(30))
        timeout = duration("Timeout", .seconds(30))
        startPeriod = duration("StartPeriod", .zero)
        startInterval = duration("StartInterval", .seconds(5))
        let count = form?["Retries"]?.integer ?? 0
        retries = count > 0 ? Int(count) : 3
    }

    /// Returns the delay until the next probe, given the time since the container started.
    package func pause(_ status: String, after age: Duration) -> Duration {
        status == "starting" && age < startPeriod ? min(startInterval, interval) : interval
    }
}
