import ArgumentParser
import EngineClient
import Operations
import SwarmModel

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

/// Runs the gates of a canary step.
enum GateRunner {
    private static let timeout = Duration.seconds(600)
    private static let quotedLines = 10

    static func isURL(_ gate: String) -> Bool {
        gate.hasPrefix("http://") || gate.hasPrefix("https://")
    }

    /// Returns why a gate has failed, or `nil` if all have passed.
    static func failure(of gates: [String], _ canary: Canary.StepID, _ progress: ProgressLine) async
        -> String?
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

    private static func run(_ command: String, _ canary: Canary.StepID, _ progress: ProgressLine)
        async
        -> String?
    {
        let variables = [
            "SKEP_SERVICES": canary.members.joined(separator: " "),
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
