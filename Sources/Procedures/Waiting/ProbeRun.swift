import Basics
package import ClusterSession
import Localization
package import NodeAccess
package import Operations
import Reports
import SwarmModel

/// A running probe.
package struct ProbeRun: Sendable {
    /// How long the probe continues after the last old task has stopped.
    private static let aftermath = Duration.seconds(2)

    private let prober: Prober
    private let maxErrors: Int?
    private let task: Task<Void, Never>

    package init(_ prober: Prober, maxErrors: Int?) {
        self.prober = prober
        self.maxErrors = maxErrors
        task = Task { await prober.run() }
    }

    package var log: ProbeLog { prober.log }

    /// The error if more requests have failed than `--max-errors` allows.
    var excess: String? {
        guard let maxErrors, case let failed = log.failed, failed > maxErrors else { return nil }
        return "the probe lost more than \(maxErrors) requests"
    }

    var hasLimit: Bool { maxErrors != nil }
    package var isFailed: Bool { failure != nil }

    /// The error if no request has succeeded.
    var silence: String? {
        log.succeeded == 0 ? "no probe request has succeeded: \(log.lastError)" : nil
    }

    /// Why the probe does not meet `--max-errors`, or `nil` if it does.
    var failure: String? { excess ?? (hasLimit ? silence : nil) }

    /// Waits for enough requests to reach the new tasks of a step, and returns why the step must not pass.
    func failure(testing canary: Canary, now: Moment) async -> String? {
        // Only half of the requests use a new connection, and can therefore reach any task.
        let start = canary.reachedAt ?? now
        let needed = 2 * canary.sampleSize
        repeat {
            if let failure = excess ?? silence { return failure }
            let (succeeded, failed) = log.requests(since: start)
            guard succeeded + failed >= needed else { continue }
            return succeeded > 0
                ? nil : "no probe request has succeeded at this step: \(log.lastError)"
        } while (try? await Task.sleep(for: .milliseconds(100))) != nil
        return "the probe was interrupted"
    }

    package func cancel() { task.cancel() }

    package func finish() async {
        var end = ContinuousClock.now + Self.aftermath
        while !task.isCancelled, .now < end, (try? await Task.sleep(for: .milliseconds(100))) != nil
        {
            if log.expectsFailures { end = .now + Self.aftermath }
        }
        task.cancel()
        await task.value
    }

    package func report(to progress: any FrontEnd, in snapshot: ClusterSnapshot) {
        let log = log
        let mean = Self.milliseconds(log.meanLatency)
        let slowest = Self.milliseconds(log.slowest)
        let kinds = log.failed > 0 ? " (\(log.failedKeptAlive) on kept-alive connections)" : ""
        let line =
            "probe: \(log.summary.english)"
            + (log.succeeded > 0 ? "\(kinds), mean latency \(mean) ms, highest \(slowest) ms" : "")
        if log.failed > 0 || isFailed { progress.warn(line) } else { progress.note(line) }
        for burst in log.bursts.suffix(20) {
            progress.warn(
                "  \(snapshot.wallTime(of: burst.start).toTheSecond.rfc3339) \(burst.text.english)"
            )
        }
        for cause in log.causes {
            progress.warn("  fix for \(cause.rawValue): \(cause.fix.english)")
        }
        if let excess { progress.warn("skep: \(excess)") }
    }

    func json(in snapshot: ClusterSnapshot) -> JSONValue {
        let log = log
        let bursts = log.bursts.map { burst -> JSONValue in
            let causes = burst.causes.map { cause -> JSONValue in
                [
                    "Cause": .string(cause.kind.rawValue), "Task": .string(cause.task),
                    "Node": .string(cause.node), "Fix": .string(cause.kind.fix.english),
                ]
            }
            return [
                "Start": .string(snapshot.wallTime(of: burst.start).rfc3339),
                "End": .string(snapshot.wallTime(of: burst.end).rfc3339),
                "Failed": JSONValue(burst.count),
                "Cause": .string(burst.causes.first?.kind.rawValue ?? "unknown"),
                "Causes": .array(causes),
            ]
        }
        return [
            "Passed": .bool(!isFailed), "Succeeded": JSONValue(log.succeeded),
            "Failed": JSONValue(log.failed),
            "MeanMilliseconds": JSONValue(Self.milliseconds(log.meanLatency)),
            "MaxMilliseconds": JSONValue(Self.milliseconds(log.slowest)), "Bursts": .array(bursts),
        ]
    }

    private static func milliseconds(_ time: Duration) -> Int {
        Int((time / .milliseconds(1)).rounded())
    }
}
