import ArgumentParser
import ClusterSession
import Grammar

// The options that every command that changes a cluster spells the same way.

struct DryRunOption: ParsableArguments {
    @Flag(name: .customLong("dry-run"), help: "Show the expected result without making changes.")
    var isSet = false
}

struct DetachOption: ParsableArguments {
    @Flag(name: .shortAndLong, help: "Exit at once, instead of waiting for the result.")
    var detach = false

    @Flag(help: "Keep waiting at a canary step that needs a promotion.")
    var wait = false

    func validate() throws {
        if detach, wait { throw ValidationError("use either --detach or --wait") }
    }

    /// Rejects `--detach` together with any of these options that is set.
    func reject(with options: KeyValuePairs<String, Bool>) throws {
        guard detach, let option = options.first(where: \.value)?.key else { return }
        throw ValidationError("skep must stay for \(option), so remove --detach")
    }
}

/// The same flags for a command that skep carries out itself, and that always waits.
struct StayOption: ParsableArguments {
    @Flag(name: .shortAndLong, help: .hidden) private var detach = false
    @Flag(help: .hidden) private var wait = false

    func validate() throws {
        if detach { throw ValidationError("skep must stay for this command, so remove --detach") }
    }
}

typealias ChangeOptions = NodeOptions<StayOption>

/// The options of a command that changes nodes or their disks.
struct NodeOptions<Waiting: ParsableArguments & Sendable>: ParsableArguments {
    @OptionGroup var waiting: Waiting

    @OptionGroup private var dryRun: DryRunOption
    @OptionGroup var yes: YesOption

    @Option(help: .timeout) var timeout: TimeLimit?

    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    var isDryRun: Bool { dryRun.isSet }

    func wait(in session: any ClusterSession, _ progress: ProgressLine) -> RolloutWait {
        RolloutWait(session: session, progress: progress, endsWhenIdle: timeout == nil)
    }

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
    @OptionGroup var detaching: DetachOption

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
        try detaching.reject(with: ["--probe": probe?.url != nil])
        try await waiting.run(on: target, ProgressLine(output, in: console), probe) {
            session,
            rollout in
            let change = ChangeRunner(
                wait: rollout.following(detaching),
                output: output,
                accepted: risks.accept,
                isDryRun: dryRun.isSet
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
    static var timeout: Self { timeLimit("Time out", "no limit while there is progress") }
    static var stopAfter: Self { timeLimit("Stop", "no limit") }

    private static func timeLimit(_ verb: String, _ standard: String) -> Self {
        let text = "\(verb) after this long, such as 90s or 5m. (default: \(standard))"
        return Self(text, valueName: "duration")
    }
}
