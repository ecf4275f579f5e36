package import SwarmModel

/// Derives a replica's health status from the results of its probes.
///
/// - Source: moby: daemon/health.go, `handleProbeResult` and `monitor`.
package struct HealthCount: Sendable {
    package let arguments: [String]
    package let timeout: Duration
    private let interval: Duration
    private let startPeriod: Duration
    private let startInterval: Duration
    private let retries: Int

    /// Whether the replica is healthy, or `nil` while the status is still undecided.
    package private(set) var isWell: Bool?
    private var failures = 0

    /// Creates the tracker for a health check, starting from a previous status.
    ///
    /// Returns `nil` if the check has no command.
    package init?(_ check: HealthConfig?, isWell: Bool?) {
        guard let check, check.test.count > 1 else { return nil }
        switch check.test[0] {
        case "CMD": arguments = Array(check.test.dropFirst())
        case "CMD-SHELL": arguments = ["/bin/sh", "-c"] + check.test.dropFirst()
        default: return nil
        }
        func given(_ value: Duration, or usual: Duration) -> Duration {
            value > .zero ? value : usual
        }
        interval = given(check.interval, or: .seconds(30))
        timeout = given(check.timeout, or: .seconds(30))
        startPeriod = check.startPeriod
        startInterval = given(check.startInterval, or: .seconds(5))
        retries = check.retries > 0 ? check.retries : 3
        self.isWell = isWell
    }

    /// Returns the delay before the next probe, given the replica's age.
    package func pause(after age: Duration) -> Duration {
        isWell == nil && age < startPeriod ? min(startInterval, interval) : interval
    }

    /// Records the result of a probe that started at the given age.
    ///
    /// Returns whether the status changed.
    package mutating func take(succeeded: Bool, after age: Duration) -> Bool {
        let before = isWell
        if succeeded {
            failures = 0
            isWell = true
        } else if isWell != nil || age >= startPeriod {
            failures += 1
            if failures >= retries { isWell = false }
        }
        return isWell != before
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
            let isNewResult = log.isEmpty || (count.failures != before && count.isWell != false)
            let record = HealthRecord(
                status: count.isWell.map { $0 ? "healthy" : "unhealthy" } ?? "starting",
                failingStreak: count.failures,
                log: log + [result]
            )
            log = record.log
            if hasChanged || isNewResult { await report(record) }
        }
    }
}
