import ArgumentParser
import ClusterSession
import Grammar
import Operations
import Procedures
import SwarmModel

/// `skep wait SERVICE|STACK…`: waits for the latest update to finish.
struct WaitCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "wait",
        abstract: "Wait for services to converge.",
        discussion: """
            Exits with 0 when all tasks are updated and running. Exits with 1 if an update \
            fails, is rolled back or is superseded by a later update, or if no node is eligible \
            for a global service. Exits with 1 if a task keeps crashing, and with 124 on timeout. \
            For jobs and other tasks that are expected to exit, it waits until they complete. \
            For a canary, it advances the steps that pass, and aborts if one fails.

            Examples:
              skep wait shop
              skep wait web api --timeout 5m
            """
    )

    @OptionGroup var selection: ServiceNames

    @OptionGroup var gates: GateOptions
    @OptionGroup var probe: ProbeOptions
    @OptionGroup var waiting: WaitOptions
    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func validate() throws { try gates.checkURLs() }

    func run(in console: HostingConsole?) async throws {
        let progress = ProgressLine(output, in: console)
        try await waiting.run(on: target, progress, probe) { wait in
            let known = await ServiceSelection(in: wait.session.snapshot().store, progress)
            let services = try known.services(selection.names)
            var wait = wait
            wait.gates = gates.gates
            wait.canaryStop = .never
            if gates.needCanary, services.allSatisfy({ $0.spec.canary == nil }) {
                progress.warn("no canary is in progress, so the gates do not run")
            }
            return Outcome(reporting: try await wait.wait(forUpdatesOf: services))
        }
    }
}

/// The option of commands that would fail for a global service without tasks.
struct EligibilityOption: ParsableArguments {
    @Flag(help: "Treat a global service or job that no node is eligible for as done.")
    var allowNoEligibleNode = false
}

/// The options of commands that wait.
struct WaitOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            """
            Maximum time to wait, such as 90s or 5m. Exits with 124 on timeout. (default: until \
            there is no progress for 5m)
            """,
            valueName: "duration"
        )
    )
    var timeout: TimeLimit?

    @OptionGroup var eligibility: EligibilityOption

    /// Extra time after the timeout to report why the work did not finish.
    private static let grace = Duration.seconds(20)

    func wait(in session: any ClusterSession, _ progress: ProgressLine) -> RolloutWait {
        var wait = RolloutWait(session: session, progress: progress)
        wait.timeout = timeout
        wait.endsWhenIdle = timeout == nil
        wait.allowsNoEligibleNode = eligibility.allowNoEligibleNode
        return wait
    }

    /// Runs work that enforces the timeout itself and can roll back afterward, while probing.
    func run(
        on target: TargetOptions,
        _ progress: ProgressLine,
        _ probe: ProbeOptions?,
        isStaged: Bool = false,
        _ work: @escaping @Sendable (RolloutWait) async throws -> Outcome
    ) async throws {
        let grace = Self.grace + (isStaged ? timeout?.duration ?? .zero : .zero)
        try await ScriptRun(
            target: target,
            progress: progress,
            timeout: timeout,
            grace: grace,
            reportsOutcome: true
        ).run { session in
            func finish(_ run: ProbeRun?) async throws -> SkepExitCode {
                var wait = wait(in: session, progress)
                wait.probe = run
                return try await progress.finish { try await work(wait) }
            }
            guard let probe else { return try await finish(nil) }
            return try await probe.run(in: session, progress, finish)
        }
    }
}
