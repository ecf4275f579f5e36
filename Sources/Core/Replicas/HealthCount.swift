package import SwarmModel

/// Derives a replica's health status from the results of its probes.
///
/// - Source: moby: daemon/health.go, `handleProbeResult` and `monitor`.
package struct HealthCount: Sendable {
    private let rule: HealthCheckRule
    package var arguments: [String] { rule.arguments }
    package var timeout: Duration { rule.timeout }

    /// Whether the replica is healthy, or `nil` while the status is still undecided.
    package private(set) var isHealthy: Bool?
    private var failures = 0

    /// Creates the tracker for a health check, starting from a previous status.
    ///
    /// Returns `nil` if the check has no command.
    package init?(_ check: HealthConfig?, isHealthy: Bool?) {
        guard let rule = HealthCheckRule(try? JSONValue(encoding: check)) else { return nil }
        self.rule = rule
        self.isHealthy = isHealthy
    }

    /// Returns the delay before the next probe, given the replica's age.
    package func pause(after age: Duration) -> Duration {
        isHealthy == nil ? rule.pause("starting", after: age) : rule.interval
    }

    /// Records the result of a probe that started at the given age.
    ///
    /// Returns whether the status changed.
    package mutating func take(succeeded: Bool, after age: Duration) -> Bool {
        let before = isHealthy
        if succeeded {
            failures = 0
            isHealthy = true
        } else if isHealthy != nil || age >= rule.startPeriod {
            failures += 1
            if failures >= rule.retries { isHealthy = false }
        }
        return isHealthy != before
    }

    /// Probes repeatedly until the task is canceled.
    ///
    /// - Parameters:
    ///   - age: returns how long the replica has been running.
    ///   - probe: runs one probe. It returns `nil` if the probe could not run, which does not
    ///     affect the status.
    ///   - report: receives the results after the first probe, and whenever the status changes or
    ///     a failure counts toward the retries. Each report is journaled, so probes that change
    ///     nothing are not reported.
    package func watch(
        age: () -> Duration,
        probe: () async -> HealthRecord.Probe?,
        report: (HealthRecord) async -> Void
    ) async {
        var count = self
        var log: [HealthRecord.Probe] = []
        while (try? await Task.sleep(for: count.pause(after: age()))) != nil {
            let (begun, before) = (age(), count.failures)
            guard let result = await probe(), !Task.isCancelled else { continue }
            let hasChanged = count.take(succeeded: result.exitCode == 0, after: begun)
            let isNewResult = log.isEmpty || (count.failures != before && count.isHealthy != false)
            let record = HealthRecord(
                status: count.isHealthy.map { $0 ? "healthy" : "unhealthy" } ?? "starting",
                failingStreak: count.failures,
                log: log + [result]
            )
            log = record.log
            if hasChanged || isNewResult { await report(record) }
        }
    }
}
