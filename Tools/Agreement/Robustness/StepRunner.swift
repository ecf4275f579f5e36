import Foundation
import ProgramKit
import TerminalKit

/// Runs shell steps on one cluster while the judge watches, and records them as a script.
final class StepRunner {
    let shell: TestShell
    let judge: GuaranteeJudge
    /// The commands so far, for a user to paste.
    private(set) var script: [String] = []
    /// The same with each command's output.
    private(set) var trace: [String] = []
    /// Each violation, with the commands that led to it.
    private(set) var violations: [(violation: GuaranteeViolation, script: [String])] = []
    /// Whether the judge observes the cluster, which blocks while there is no quorum.
    var isWatching = true
    /// The warnings of the second step of a race, whose preview must run before the first step starts.
    var racerWarnings: [TypedWarning] = []
    /// The console in which a user has pressed a key, whose frames must be read.
    var console: TerminalSession?
    private let screen: ScreenJudge
    private var processes: [RunningStep] = []
    private var suspended: RunningStep?
    private let started = ContinuousClock.now

    init(_ shell: TestShell) throws {
        self.shell = shell
        screen = try ScreenJudge(shell)
        judge = try GuaranteeJudge(shell.testbed)
        judge.report = { [unowned self] violation in
            trace.append("VIOLATION \(violation.signature): \(violation.detail)")
            violations.append((violation, script))
        }
    }

    private var isReal: Bool { shell.testbed.cluster.kind == .real }

    /// How long a command may run before the test interrupts it, as a user would.
    ///
    /// After an overlap, a command can wait forever for a good reason. On a real swarm, the limit
    /// must exceed the time of ``RoundSetting/startSlowUpdate()``.
    private var timeLimit: Duration {
        .seconds(judge.conditions.isUndisturbed ? 240 : isReal ? 180 : 20)
    }

    func killProcesses() {
        for running in processes { running.send(SIGKILL) }
    }

    /// Compares the attached console with the cluster, which must be idle.
    func checkScreens() throws {
        if violations.isEmpty { try judge.check(screen.check) }
    }

    func record(_ line: String) {
        script.append(line)
        trace.append("[\((ContinuousClock.now - started).components.seconds)s] $ \(line)")
    }

    // MARK: - Steps that the judge reviews

    @discardableResult
    func run(_ step: ShellStep) throws -> RunningStep {
        let running = try start(step)
        try finish(running)
        return running
    }

    /// Starts a step.
    ///
    /// A step with a `name` is written as a background job. It is suspended after `write` writes.
    func start(
        _ step: ShellStep,
        as name: String? = nil,
        pausingAt write: Int? = nil,
        alongside other: RunningStep? = nil
    ) throws -> RunningStep {
        if let edit = step.edit { try perform(edit) }
        let running = makeProcess(step)
        if let dryRun = step.dryRun, other == nil {
            running.dryRunCode = try perform(dryRun, isRecorded: false).exitCode
        }
        running.warnings = other == nil ? try warnings(of: step) : racerWarnings
        if let write { try perform("echo \(write) >pause-at") }
        try judge.observe()
        other?.hasRaced = true
        running.hasRaced = other != nil
        running.writeCount = -shell.relay.writeCount
        judge.begin(running, alongside: other.map { [$0] } ?? [])
        record(step.command + (name.map { " & \($0)=$!" } ?? ""))
        try running.start(in: shell)
        return running
    }

    func warnings(of step: ShellStep) throws -> [TypedWarning] {
        guard let preview = step.preview else { return [] }
        let running = try launch(preview, isRecorded: false)
        guard try watch(for: .seconds(240), until: { running.exitCode != nil }) else {
            throw ProgramError("the command did not end: \(preview)")
        }
        let warnings = TypedWarning.all(in: running.standardOutput)
        trace += warnings.map { "    \($0.kind): \($0.message)" }
        return warnings
    }

    /// Waits until the relay has suspended the step, and returns `false` if it ends first.
    func waitForSuspension(of running: RunningStep) throws -> Bool {
        _ = try watch(for: timeLimit) { shell.relay.hasPausedClient || running.exitCode != nil }
        guard shell.relay.hasPausedClient else {
            try perform("wait $first; rm pause-at")
            return false
        }
        try perform("until rm paused 2>/dev/null; do sleep 0.1; done")
        running.wasSuspended = true
        suspended = running
        return true
    }

    /// Lets the suspended step continue, after sending it a signal if one is given.
    func release(
        _ running: RunningStep,
        with signal: Int32? = nil,
        alongside other: RunningStep? = nil
    )
        throws
    {
        try judge.observe()
        other?.hasRaced = true
        running.hasRaced = other != nil
        judge.begin(running, alongside: other.map { [$0] } ?? [])
        let first = signal.map { "kill -\($0 == SIGKILL ? "KILL" : "TERM") $first; " } ?? ""
        record(first + "kill -CONT $first; wait $first")
        if let signal { running.send(signal) }
        running.send(SIGCONT)
        suspended = nil
    }

    /// Waits for the step to end, and lets the judge review it.
    ///
    /// Unless `settles` is false, it also waits until the cluster is idle.
    func finish(_ running: RunningStep, settles: Bool = true) throws {
        for signal in [SIGTERM, SIGKILL] {
            let limit = signal == SIGTERM ? timeLimit : .seconds(45)
            if try watch(for: limit, until: { running.exitCode != nil }) { break }
            record("# The command did not end, so the test sent signal \(signal).")
            running.send(signal)
        }
        let code = try shell.testbed.cluster.poll("a killed command to end") { running.exitCode }
        running.writeCount += shell.relay.writeCount
        note(running, code)
        try judge.check { try judge.checkExit(of: running, code: code) }
        guard settles, !running.step.has(.leavesUpdateRunning) else { return }
        try settle()
        try judge.checkIdle(after: running, code: code, isFinal: suspended == nil)
    }

    // MARK: - Other commands

    /// Runs a command that does not change the cluster's objects.
    @discardableResult
    func perform(_ command: String, isRecorded: Bool = true) throws -> RunningStep {
        try wait(for: launch(command, isRecorded: isRecorded))
    }

    func wait(for running: RunningStep) throws -> RunningStep {
        guard try watch(for: .seconds(240), until: { running.exitCode != nil }) else {
            throw ProgramError("the command did not end: \(running.step.command)")
        }
        note(running, running.exitCode ?? 0)
        return running
    }

    func launch(_ command: String, isRecorded: Bool = true) throws -> RunningStep {
        if isRecorded { record(command) } else { trace.append("(\(command))") }
        let running = makeProcess(ShellStep(command))
        try running.start(in: shell)
        return running
    }

    private func makeProcess(_ step: ShellStep) -> RunningStep {
        let running = RunningStep(step, path: "\(shell.directory)/step-\(processes.count)")
        processes.append(running)
        return running
    }

    private func note(_ running: RunningStep, _ code: Int32) {
        note(output: running.output.split(separator: "\n").map(String.init))
        if code != 0 { trace.append("    exit code \(code)") }
    }

    func note(output lines: [String]) { trace += lines.map { "    \($0)" } }

    // MARK: - Waiting

    private func keepUp() {
        screen.keepUp()
        while console?.look(within: .zero) == true {}
    }

    /// Lets the judge observe the cluster until the condition holds.
    ///
    /// Returns `false` after the time limit.
    func watch(for limit: Duration, until condition: () throws -> Bool) throws -> Bool {
        let deadline = ContinuousClock.now + limit
        // A process is cheap to check, and the cluster is not.
        let checksPerObservation = isReal ? 20 : 8
        var checks = 0
        while try !condition() {
            if RunInterruption.isRequested { throw CancellationError() }
            guard .now < deadline else { return false }
            Thread.sleep(forTimeInterval: 0.025)
            keepUp()
            checks += 1
            if isWatching, checks.isMultiple(of: checksPerObservation) { try judge.observe() }
        }
        return true
    }

    /// Waits until no task has changed for longer than the stack's monitor period.
    ///
    /// A crash loop may never end, so a timeout is not an error.
    func settle() throws {
        var quietPeriod = QuietPeriod(.seconds(isReal ? 3 : 4), on: shell.testbed.cluster)
        let deadline = ContinuousClock.now + .seconds(isReal ? 90 : 20)
        while .now < deadline {
            if RunInterruption.isRequested { throw CancellationError() }
            let isSettled = try quietPeriod.hasElapsed {
                try judge.observe() ? judge.cluster.steadyState : nil
            }
            if isSettled { return }
            keepUp()
            Thread.sleep(forTimeInterval: isReal ? 0.5 : 0.21)
        }
    }
}
