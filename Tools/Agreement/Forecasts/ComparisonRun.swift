import Foundation
import JourneyKit
import ProgramKit
import TerminalKit

/// Plays a scenario on a cluster with the real binary, and compares each action's predictions with
/// its outcome.
struct ComparisonRun {
    let cluster: TestCluster
    let seed: UInt64
    /// 1 for the first run of the scenario, and higher for replays.
    let number: Int

    private var stack: String { "s\(seed)r\(number)" }
    /// The seconds to wait for a command that is not expected to finish.
    ///
    /// Each replay waits longer, in case the machine is busy.
    private var stallTimeout: Int { (cluster.kind == .real ? 3 : 0) + number * number }
    private var timeout: [String] { ["--timeout", "\(min(20 * stallTimeout, 120))s"] }

    /// An action as a user enters it.
    private struct Commands {
        let target: String
        /// The line for `what-if`, and for the console's prompt if the action has no key.
        let console: String
        var keys: ActionKeys?
        /// The subcommand, or `nil` if only the console can perform the action.
        var shell: [String]?
        /// The subcommand's own dry run.
        var dryRun: [String]?
    }

    func play(cases count: Int) throws -> [CaseResult] {
        defer { if cluster.kind == .real { try? cluster.remove(stack: stack) } }
        var state = try cluster.withEngine {
            try cluster.resetNodes(isLabeled: true)
            return try cluster.settledState(of: stack)
        }
        return try GeneratedScenario(seed: seed).actions.prefix(count).map {
            try play($0, from: &state)
        }
    }

    private func commands(for action: GeneratedAction) -> Commands {
        // An earlier case can leave a failing update, and the forecast must hold for that too.
        let accepted = "--accept=release"
        if action.kind == .deploy {
            let file = ["-c", "stack.yml", stack, "--resolve-image", "never", accepted]
            return Commands(
                target: stack,
                console: "deploy --resolve-image=never \(accepted) stack.yml \(stack)",
                shell: ["deploy"] + file,
                dryRun: ["plan"] + file
            )
        }
        let target = target(of: action)
        let name = action.node == nil ? target.service : target.node
        let line = action.kind.command(for: target) ?? "skep rm node \(name)"
        let words = line.split(separator: " ").dropFirst().map(String.init)
        var commands = Commands(
            target: name,
            console: action.kind == .safeDrain
                ? "safe-drain \(name)" : words.joined(separator: " "),
            keys: action.kind.keys(for: target),
            shell: words
        )
        switch action.kind {
        case .release, .restart, .removeNode: commands.shell = nil
        case .scale: commands.shell = words + [accepted]
        // The quorum risk is about shutting the node down afterward, which is not tested.
        case .safeDrain: commands.shell = words + ["--accept", "quorum"]
        default: break
        }
        if action.node != nil, action.kind != .activate {
            commands.dryRun = commands.shell.map { $0 + ["--dry-run"] }
        }
        return commands
    }

    private func target(of action: GeneratedAction) -> ActionTarget {
        var target = ActionTarget(stack: stack)
        if let service = action.services.first {
            target.service = "\(stack)_\(service.name)"
            target.image = service.image(on: cluster)
            target.replicas = service.replicas
        }
        if let index = action.node {
            target.node = cluster.nodes[index]
            target.isManager = index < 3
        }
        return target
    }

    private func play(_ action: GeneratedAction, from state: inout ObservedCluster) throws
        -> CaseResult
    {
        let (before, commands) = (state, commands(for: action))
        var result = CaseResult(title: commands.console)
        var dryRuns = commands.dryRun.map { [$0] } ?? []
        if action.kind == .deploy {
            let services = action.services
            let cpus = before.nodes.map(\.cpus).min() ?? 0
            let file =
                "services:\n" + services.map { $0.yaml(on: cluster, nodeCPUs: cpus) }.joined() + """
                    networks: {host: {external: true}, bridge: {external: true}}
                    volumes: {\(services.map { "\($0.name)-data: {}" }.joined(separator: ", "))}

                    """
            try Data(file.utf8).write(to: URL(filePath: cluster.directory.path + "/stack.yml"))
            result.log(file)
        } else {
            dryRuns.append(["what-if", commands.console])
        }

        var predictions = try dryRuns.map { arguments in
            let response = try cluster.skep(arguments + ["--format", "json"])
            var prediction = Prediction(dryRun: response, command: arguments[0])
            // `what-if` has no `--accept`, and a confirmed dialog accepts every risk.
            if let risk = prediction.refusedRisk,
                commands.shell?.contains("--accept=\(risk)") ?? true
            {
                prediction.isRejected = false
            }
            return prediction
        }
        predictions.append(try readDialog(commands, before: before, action: action))

        let mayStall =
            action.defectiveService != nil || predictions.contains(where: \.expectsStall)
            || !before.services.allSatisfy(before.hasAllReplicas)
        var response = try perform(action, commands, mayStall: mayStall)
        state = try cluster.withEngine { try cluster.settledState(of: stack) }
        let outcome = ObservedOutcome(
            action: action,
            before: before,
            after: state,
            target: commands.target
        )
        if mayStall, response?.code == 124, outcome.isSuccess == true {
            // The short timeout expired before the cluster converged.
            response = try cluster.skep(["wait", commands.target] + timeout)
        }

        for prediction in predictions {
            result.log("\(prediction.name):\n\(prediction.text)")
            let found = prediction.disagreements(with: outcome, isExact: cluster.kind == .inProcess)
            result.add(prediction.source, found)
        }
        if let response, let isSuccess = outcome.isSuccess {
            result.log("exit code \(response.code):\n\(response.output)\(response.errors)")
            let detail =
                "exited with \(response.code), but the action \(isSuccess ? "succeeded" : "failed")"
            let wrong = Disagreement(source: .exitCode, fact: .success, detail: detail)
            result.add(.exitCode, isSuccess == (response.code == 0) ? [] : [wrong])
        }
        result.log("observed:\n\(state.summary)")
        return result
    }

    /// Runs the action's subcommand, or waits for the change that the console made.
    private func perform(
        _ action: GeneratedAction,
        _ commands: Commands,
        mayStall: Bool
    ) throws -> Command.Output? {
        switch action.kind {
        case .removeNode: nil
        case .activate: try commands.shell.map(cluster.skep)
        case .drainNow, .safeDrain, .role: try commands.shell.map { try cluster.skep($0 + timeout) }
        default:
            try cluster.skep(
                (commands.shell ?? ["wait", commands.target])
                    + (mayStall ? ["--timeout", "\(stallTimeout)s"] : timeout)
            )
        }
    }

    /// Opens the action's dialog and reads it.
    ///
    /// Confirms it if the action has no subcommand.
    private func readDialog(
        _ commands: Commands,
        before: ObservedCluster,
        action: GeneratedAction
    ) throws -> Prediction {
        let console = try cluster.openConsole()
        try console.see(cluster.nodes[0])
        if let keys = commands.keys {
            try console.press(keys)
        } else {
            try console.command(commands.console)
        }
        if action.kind == .deploy {
            try console.see("press enter to confirm")
            try console.type("<enter>")
        }
        let lines = try console.readDialog()
        let prediction = Prediction(dialog: lines)
        let button = lines.joined().firstMatch(of: #/\[ Cancel \] +\[ (.+?) \]/#)?.1
        if commands.shell == nil, !prediction.isRejected, let button {
            try console.agree(to: String(button))
            try cluster.poll("the confirmed change") {
                console.look(within: .zero)
                let after = try? ObservedCluster(stack: stack, at: cluster.engine)
                return after.flatMap {
                    ObservedOutcome(
                        action: action,
                        before: before,
                        after: $0,
                        target: commands.target
                    )
                    .isApplied ? () : nil
                }
            }
        }
        console.terminal.send(signal: SIGTERM)
        _ = try console.waitForEnd()
        return prediction
    }
}

extension ObservedCluster {
    fileprivate var summary: String {
        services.map { service in
            let history = tasks(of: service).map { task in
                let node = nodes.first { $0.id == task.node }?.name ?? "no node"
                return
                    "\n  \(task.slot.prefix(4)) on \(node): \(task.state), desired \(task.desired)"
            }
            return "\(service.name), update \(service.update ?? "none")" + history.joined()
        }
        .joined(separator: "\n")
    }
}
