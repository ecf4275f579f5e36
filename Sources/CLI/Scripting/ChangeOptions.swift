import ArgumentParser
import Grammar
import Operations
import Procedures
import Recording

// The options that every command that changes a cluster spells the same way.

struct DryRunOption: ParsableArguments {
    @Flag(name: .customLong("dry-run"), help: "Show the expected result without making changes.")
    var isSet = false
}

protocol WaitingOption: ParsableArguments, Sendable {
    var detach: Bool { get }
    var wait: Bool { get }
}

extension RolloutWait {
    func following(_ option: some WaitingOption) -> RolloutWait {
        var wait = self
        wait.isDetached = option.detach
        if option.wait { wait.canaryStop = .never }
        return wait
    }
}

struct DetachOption: WaitingOption {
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
struct StayOption: WaitingOption {
    @Flag(name: .shortAndLong, help: .hidden) var detach = false
    @Flag(help: .hidden) var wait = false

    func validate() throws {
        if detach { throw ValidationError("skep must stay for this command, so remove --detach") }
    }
}

typealias ChangeOptions = NodeOptions<StayOption>

/// The options of a command that changes nodes or their disks.
struct NodeOptions<Waiting: WaitingOption>: ParsableArguments {
    @OptionGroup var waiting: Waiting

    @OptionGroup private var dryRun: DryRunOption
    @OptionGroup var yes: YesOption
    @OptionGroup var note: NoteOption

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
        _ procedure: some Procedure,
        in console: HostingConsole?,
        probing probe: ProbeOptions? = nil,
        accepting accepted: [RiskAcceptance] = [],
        sendsLogin: Bool = false
    ) async throws {
        var script = script(in: console)
        script.shutdownTime = procedure.shutdownTime
        try await script.run { [progress = script.progress] session in
            var context = RunContext(
                RolloutWait(session: session, progress: progress).following(waiting)
            )
            context.accepted = accepted
            context.isDryRun = isDryRun
            context.note = note.message
            context.wait.endsWhenIdle = timeout == nil
            context.wait.sendsRegistryAuth = sendsLogin
            func finish(_: ProbeRun?) async throws -> SkepExitCode {
                try await progress.finish { try await context.run(procedure) }
            }
            guard let probe else { return try await finish(nil) }
            return try await probe.run(in: session, progress, finish)
        }
    }
}

/// The options of a command that updates services.
struct UpdateOptions: ParsableArguments {
    @OptionGroup var detaching: DetachOption

    @OptionGroup var dryRun: DryRunOption
    @OptionGroup var yes: YesOption
    @OptionGroup var note: NoteOption
    @OptionGroup var risks: AcceptOption
    @OptionGroup var waiting: WaitOptions
    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func run(
        _ procedure: some Procedure,
        in console: HostingConsole?,
        probing probe: ProbeOptions? = nil,
        sendsLogin: Bool = false
    ) async throws {
        try detaching.reject(with: ["--probe": probe?.url != nil])
        try await waiting.run(on: target, ProgressLine(output, in: console), probe) { wait in
            var context = RunContext(wait.following(detaching))
            context.accepted = risks.accept
            context.isDryRun = dryRun.isSet
            context.note = note.message
            context.wait.sendsRegistryAuth = sendsLogin
            return try await context.run(procedure)
        }
    }
}

struct NoteOption: ParsableArguments {
    @Option(name: .shortAndLong, help: ArgumentHelp("Note for the history.", valueName: "text"))
    var message = ""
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
