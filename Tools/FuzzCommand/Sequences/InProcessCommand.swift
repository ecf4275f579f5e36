import Basics
import Cells
import ClusterSession
import Hosting
import Localization
import Operations
import POSIX
import Reports
import SwarmModel
import SwarmStore
import Sending
import Synchronization

@testable import Agreement
@testable import CLI
@testable import Console
@testable import ConsoleLoop
@testable import Procedures

/// One run of skep's own subcommand or console action in this process, on a simulated clock.
final class InProcessCommand: Sendable {
    struct Result: Sendable {
        var code: Int32 = 0
        var output: [String] = []
        /// A problem that `status` reported about the command's own temporary change.
        var ownProblem: String?
    }

    /// The user presses Ctrl-C after this long, and skep gets the same time again to end.
    private static let timeLimit = Duration.seconds(100)
    private static let step = Duration.seconds(1)

    private let session: SequenceSession
    private let pressesKeys: Bool
    private let start: SequenceSwarm
    private let result = Mutex(Result())
    private let checkedWrites = Mutex(0)

    private init(_ session: SequenceSession, pressesKeys: Bool) {
        self.session = session
        self.pressesKeys = pressesKeys
        start = session.swarm
    }

    /// Runs `skep ARGUMENTS` or `:rotate SECRET FILE`, or presses the step's keys.
    static func run(_ step: SequenceStep, in session: SequenceSession) async throws -> Result {
        let run = InProcessCommand(session, pressesKeys: step.keys != nil)
        let task = Task {
            try await StepPause.$wait.withValue(run.pause) {
                if let keys = step.keys { return try await run.press(keys) }
                return await run.perform(step.words)
            }
        }
        let clock = Task { await run.keepClockRunning(for: task) }
        defer { clock.cancel() }
        let code = try await task.value
        var result = run.result.withLock { $0 }
        result.code = code
        return result
    }

    /// Returns 0 if the keys have changed something, or did not need to.
    private func press(_ keys: ActionKeys) async throws -> Int32 {
        var console = InProcessConsole(session)
        try await console.press(keys)
        result.withLock { $0.output = console.output }
        return session.swarm.writeCount != start.writeCount || console.hasNothingToDo ? 0 : 1
    }

    private func perform(_ words: [String]) async -> Int32 {
        let channel = RunChannel { [self] event in
            switch event {
            case .line(let text, _), .rejected(let text): record(text)
            default: break
            }
        }
        let console = HostingConsole(session, on: channel)
        guard words[0] == ":rotate" else {
            let environment = SystemEnvironment(session: session, screen: nil, theme: "")
            return await environment.runSubcommand(Array(words.dropFirst()), in: console).rawValue
        }
        let store = session.snapshot().store
        let rotation = DataRotation(
            kind: .secret,
            name: words[1],
            newName: nil,
            path: words[2],
            in: store
        )
        let outcome = await console.run(RotateData(rotation))
        (outcome.lines + [outcome.error].compactMap(\.self)).forEach(console.warn)
        return outcome.code == .done ? 0 : 1
    }

    @Sendable private func record(_ line: SafeText) {
        result.withLock { $0.output.append(line.string) }
    }

    /// A copy takes no cluster time, so that the result does not depend on the speed of this machine.
    @Sendable private func pause(_ time: Duration, hasEffects: Bool) async {
        // A console only observes the change of a dialog, after its recorder has seen the writes.
        if hasEffects || pressesKeys && HistoryRecorder.current == nil {
            return await Task { try? await Task.sleep(for: .milliseconds(1)) }.value ?? ()
        }
        await Task.yield()
        lookForOwnProblem()
        session.advance(by: Self.step)
        if isOverdue || session.isKilled { withUnsafeCurrentTask { $0?.cancel() } }
        if session.now - start.now >= Self.timeLimit * 2 { session.kill() }
    }

    private var isOverdue: Bool { session.now - start.now >= Self.timeLimit }

    /// A command can also poll the cluster outside of an operation, which takes real time.
    private func keepClockRunning(for command: Task<Int32, any Error>) async {
        var last = session.now
        while (try? await Task.sleep(for: .seconds(2))) != nil {
            if session.now == last { session.advance(by: Self.step * 2) }
            last = session.now
            if isOverdue && !pressesKeys || session.isKilled { command.cancel() }
        }
    }

    /// Looks once after each write, as the console's header would.
    private func lookForOwnProblem() {
        let swarm = session.swarm
        let isNew = checkedWrites.withLock { checked in
            defer { checked = swarm.writeCount }
            return checked != swarm.writeCount
        }
        guard isNew, swarm.services.contains(where: { $0.spec.marker != nil }), start.isHealthy(),
            !isOverdue
        else { return }
        let kinds: [Finding.Kind] = [.marker, .deployment, .drain, .rebalance]
        let problem = FindingList(session.snapshot(), at: .now).problems.first {
            kinds.contains($0.kind)
        }
        result.withLock {
            $0.ownProblem = $0.ownProblem ?? problem.map { "\($0.name) \($0.message)" }
        }
        CheckTally.count(.ownOperation)
    }
}
