import ArgumentParser
import ClusterSession
import EngineClient
import NodeAccess
import NodeCalls
import Operations
import Procedures
import Reports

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
            throw RunError("--probe could reach the real swarm from a copy. Use :probe PORT.")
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
