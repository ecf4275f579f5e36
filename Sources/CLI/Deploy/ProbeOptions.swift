import ArgumentParser
import Basics
import ClusterSession
import EngineClient
import Localization
import NodeAccess
import NodeCalls
import Operations
import Reports
import SwarmModel

/// The options of commands that can measure lost requests.
struct ProbeOptions: ParsableArguments {
    @Option(
        name: .customLong("probe"),
        help: ArgumentHelp(
            "Send GET requests to this URL during the change, and explain the failures.",
            valueName: "url"
        )
    )
    var url: String?

    @Option(
        help: ArgumentHelp(
            "Exit with 1 if more probe requests fail. (default: no limit)",
            valueName: "count"
        )
    )
    var maxErrors: Int?

    @Option(help: ArgumentHelp("Probe requests per second, from 1 to 200.", valueName: "rate"))
    var probeRate = ProbeCall.usualRate

    func validate() throws {
        guard ProbeCall.rates.contains(probeRate) else {
            throw ValidationError("--probe-rate must be from 1 to 200")
        }
        guard (maxErrors ?? 0) >= 0 else {
            throw ValidationError("--max-errors must be 0 or greater")
        }
        guard let url else {
            if maxErrors != nil { throw ValidationError("--max-errors requires --probe") }
            return
        }
        do { _ = try HTTPEndpoint(url, for: "probe") } catch {
            throw ValidationError(error.description)
        }
    }

    /// Runs `work` while probing, and then prints the failures and their causes.
    ///
    /// - Returns: The exit code of `work`, or a failure if too many requests were lost.
    func run(
        in session: any ClusterSession,
        _ progress: ProgressLine,
        _ work: (ProbeRun?) async throws -> SkepExitCode
    ) async throws -> SkepExitCode {
        guard let url else { return try await work(nil) }
        guard await session.snapshot().origin == nil else {
            throw CLIError("--probe could reach the real swarm from a copy. Use :probe PORT.")
        }
        let run = ProbeRun(
            try Prober(ProbeCall(.url(url), rate: probeRate), in: session),
            maxErrors: maxErrors
        )
        defer { run.cancel() }
        // Failures count only after a success, so the change must not begin before the first result.
        while run.log.succeeded + run.log.failedBeforeStart == 0 {
            try await Task.sleep(for: .milliseconds(50))
        }
        if run.log.succeeded == 0 {
            progress.warn(
                "probe: the URL fails before the change (\(run.log.lastError)), so failures count only after its first success"
            )
        }
        let end = try await work(run)
        await run.finish()
        run.report(to: progress, in: await session.snapshot())
        return end == .done && run.isFailed ? .failed : end
    }
}

/// A running probe.
struct ProbeRun: Sendable {
    /// How long the probe continues after the last old task has stopped.
    private static let aftermath = Duration.seconds(2)

    private let prober: Prober
    private let maxErrors: Int?
    private let task: Task<Void, Never>

    init(_ prober: Prober, maxErrors: Int?) {
        self.prober = prober
        self.maxErrors = maxErrors
        task = Task { await prober.run() }
    }

    var log: ProbeLog { prober.log }

    /// The error if more requests have failed than `--max-errors` allows.
    var excess: String? {
        guard let maxErrors, case let failed = log.failed, failed > maxErrors else { return nil }
        return "the probe lost more than \(maxErrors) requests"
    }

    var hasLimit: Bool { maxErrors != nil }
    var isFailed: Bool { failure != nil }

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

    func cancel() { task.cancel() }

    func finish() async {
        var end = ContinuousClock.now + Self.aftermath
        while !task.isCancelled, .now < end, (try? await Task.sleep(for: .milliseconds(100))) != nil
        {
            if log.expectsFailures { end = .now + Self.aftermath }
        }
        task.cancel()
        await task.value
    }

    func report(to progress: ProgressLine, in snapshot: ClusterSnapshot) {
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
