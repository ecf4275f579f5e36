import ArgumentParser
import EngineClient
import Operations
import SwarmModel
import Synchronization

/// The `--gate` option.
struct GateOptions: ParsableArguments {
    @Option(
        name: .customLong("gate"),
        parsing: .singleValue,
        help: ArgumentHelp(
            "Check that each canary step must pass after its bake time. Can be repeated.",
            discussion: """
                A shell command must exit with 0, and an http:// or https:// URL must return 2xx. \
                With `manual`, the step also waits for `skep rollout promote`.
                """,
            valueName: "gate"
        )
    )
    var gates: [String] = []

    func validate() throws {
        for gate in gates where GateRunner.isURL(gate) {
            do { _ = try HTTPEndpoint(gate, for: "gate") } catch {
                throw ValidationError(error.description)
            }
        }
        if gates.contains("") { throw ValidationError("--gate needs a command, a URL or manual") }
    }
}

/// Runs the gates of canary steps in the background, so that a failing task is still noticed.
struct GateRunner {
    private static let timeout = Duration.seconds(600)
    private static let quotedLines = 10

    private final class Outcome: Sendable {
        /// The reason for the failure, an empty string for success, or `nil` while the gates run.
        let text = Mutex<String?>(nil)
    }

    private let gates: [String]
    private let progress: ProgressLine
    private var runs: [Canary.StepID: (task: Task<Void, Never>, outcome: Outcome)] = [:]

    init(_ gates: [String], _ progress: ProgressLine) {
        self.gates = gates.filter { $0 != RolloutOptions.manualGate }
        self.progress = progress
    }

    static func isURL(_ gate: String) -> Bool {
        gate.hasPrefix("http://") || gate.hasPrefix("https://")
    }

    /// Starts the gates that are due, and reports the results of those that have ended.
    mutating func update(_ supervisor: inout CanarySupervisor) {
        let due = gates.isEmpty ? [] : supervisor.dueGates
        for (step, run) in runs where !due.contains(where: { $0.id == step }) {
            run.task.cancel()
            runs[step] = nil
        }
        for canary in due {
            guard let run = runs[canary.id] else {
                let outcome = Outcome()
                let task = Task { [gates, progress] in
                    let text = await Self.failure(of: gates, canary, progress) ?? ""
                    outcome.text.withLock { $0 = text }
                }
                runs[canary.id] = (task, outcome)
                continue
            }
            guard let text = run.outcome.text.withLock({ $0 }) else { continue }
            if text.isEmpty {
                supervisor.passGates(of: canary.id)
            } else {
                supervisor.abort(canary, because: text)
            }
        }
    }

    /// Stops the gates that are running.
    func stop() async {
        for run in runs.values { run.task.cancel() }
        for run in runs.values { await run.task.value }
    }

    private static func failure(of gates: [String], _ canary: Canary, _ progress: ProgressLine)
        async -> String?
    {
        for gate in gates {
            let endpoint = isURL(gate) ? try? HTTPEndpoint(gate, for: "gate") : nil
            let name = "gate \(endpoint?.location ?? gate)"
            let failure =
                if let endpoint { await request(endpoint) } else {
                    await run(gate, canary, progress)
                }
            if let failure { return "\(name) \(failure)" }
            progress.note("\(name) passed at step \(canary.step + 1)")
        }
        return nil
    }

    private static func request(_ endpoint: HTTPEndpoint) async -> String? {
        switch await HTTPProbe(endpoint).get(keepsAlive: false) {
        case .status(let status): (200..<300).contains(status) ? nil : "returned HTTP \(status)"
        case .unreachable(let reason), .broken(let reason): "failed: \(reason)"
        case .timeout: "did not respond within \(HTTPProbe.timeout.components.seconds)s"
        }
    }

    private static func run(_ command: String, _ canary: Canary, _ progress: ProgressLine) async
        -> String?
    {
        let variables = [
            "SKEP_SERVICES": canary.members.map(\.service.name).joined(separator: " "),
            "SKEP_STEP": "\(canary.step + 1)",
        ]
        do {
            let child = ChildCommand(
                arguments: ["/bin/sh", "-c", command],
                variables: variables,
                input: [],
                limit: timeout
            )
            let (status, output) = try await child.capture()
            if status == 0 { return nil }
            for line in output.split(whereSeparator: \.isNewline).suffix(quotedLines) {
                progress.warn("  gate: \(line)")
            }
            return "exited with code \(status)"
        } catch {
            return "failed: \(error)"
        }
    }
}
