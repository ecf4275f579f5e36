import ArgumentParser
import ClusterSession
import Grammar

// The options that every command that changes a cluster spells the same way.

struct DryRunOption: ParsableArguments {
    @Flag(name: .customLong("dry-run"), help: "Show the expected result without making changes.")
    var isSet = false
}

/// The options of a command that changes nodes or their disks.
struct ChangeOptions: ParsableArguments {
    @Flag(help: "Wait until the affected tasks have started or stopped.")
    var wait = false

    @OptionGroup private var dryRun: DryRunOption
    @OptionGroup var yes: YesOption

    @Option(help: .timeout) var timeout: TimeLimit?

    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    var isDryRun: Bool { dryRun.isSet }

    func script(in console: HostingConsole?) -> ScriptRun {
        ScriptRun(
            target: target,
            progress: ProgressLine(output, in: console),
            timeout: timeout,
            onlyReads: isDryRun,
            reportsOutcome: true
        )
    }

    func run(
        in console: HostingConsole?,
        probing probe: ProbeOptions? = nil,
        _ work: @escaping @Sendable (any ClusterSession, ProgressLine) async throws -> SkepExitCode
    ) async throws {
        let script = script(in: console)
        try await script.run { [progress = script.progress] session in
            guard let probe else { return try await work(session, progress) }
            return try await probe.run(in: session, progress) { _ in
                try await work(session, progress)
            }
        }
    }
}

/// The options of a command that updates services.
struct UpdateOptions: ParsableArguments {
    @Flag(help: "Wait until all tasks are updated and running.")
    var wait = false

    @OptionGroup var dryRun: DryRunOption
    @OptionGroup var yes: YesOption
    @OptionGroup var risks: AcceptOption
    @OptionGroup var waiting: WaitOptions
    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func run(
        in console: HostingConsole?,
        probing probe: ProbeOptions? = nil,
        _ work: @escaping @Sendable (ChangeRunner, ClusterSnapshot) async throws -> SkepExitCode
    ) async throws {
        try await waiting.run(on: target, ProgressLine(output, in: console), probe) {
            session,
            rollout in
            let change = ChangeRunner(
                wait: rollout,
                output: output,
                accepted: risks.accept,
                isDryRun: dryRun.isSet,
                waits: wait
            )
            return try await work(change, await session.snapshot())
        }
    }
}

struct YesOption: ParsableArguments {
    @Flag(name: [.customShort("y"), .customLong("yes")], help: "Do not prompt for confirmation.")
    var isSet = false
}

extension ArgumentHelp {
    static var timeout: Self { timeLimit("Time out") }
    static var stopAfter: Self { timeLimit("Stop") }

    private static func timeLimit(_ verb: String) -> Self {
        let text = "\(verb) after this long, such as 90s or 5m. (default: no limit)"
        return Self(text, valueName: "duration")
    }
}
