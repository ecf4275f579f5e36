package import SwarmModel

/// What the checks of a replica's health come to.
///
/// - Source: moby: daemon/health.go, `handleProbeResult` and `monitor`.
package struct HealthCount: Sendable {
    package let words: [String]
    package let timeout: Duration
    private let interval: Duration
    private let startPeriod: Duration
    private let startInterval: Duration
    private let retries: Int

    /// `nil` = nothing has been decided.
    package private(set) var isWell: Bool?
    private var failures = 0

    /// Goes on from what was decided before; `nil` for a check that asks nothing.
    package init?(_ check: HealthConfig?, isWell: Bool?) {
        guard let check, check.test.count > 1 else { return nil }
        switch check.test[0] {
        case "CMD": words = Array(check.test.dropFirst())
        case "CMD-SHELL": words = ["/bin/sh", "-c"] + check.test.dropFirst()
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

    /// How long to wait for the next check, so long after the start.
    package func pause(after age: Duration) -> Duration {
        isWell == nil && age < startPeriod ? min(startInterval, interval) : interval
    }

    /// Counts a check that began so long after the start; whether anything has changed by it.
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

    /// Checks again and again, until it is called off.
    ///
    /// - Parameters:
    ///   - age: how long the replica has run.
    ///   - probe: one check; `nil` if it could not be made, which says nothing of the replica.
    ///   - tell: gets each new verdict, with what the check has printed.
    package func watch(
        age: () -> Duration,
        probe: () async -> (isWell: Bool, output: String)?,
        tell: (Bool, String) async -> Void
    ) async {
        var count = self
        while (try? await Task.sleep(for: count.pause(after: age()))) != nil {
            let begun = age()
            guard let answer = await probe(), !Task.isCancelled,
                count.take(succeeded: answer.isWell, after: begun), let isWell = count.isWell
            else { continue }
            await tell(isWell, answer.output)
        }
    }
}
