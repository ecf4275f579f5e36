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
        /// The line at the console's prompt.
        let console: String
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
        func node(_ index: Int, _ verb: String, _ shell: [String]?, dryRun: Bool = true) -> Commands
        {
            let name = cluster.nodes[index]
            let shell = shell.map { $0 + [name] }
            return Commands(
                target: name,
                console: "\(verb) \(name)",
                shell: shell,
                dryRun: dryRun ? shell.map { $0 + ["--dry-run"] } : nil
            )
        }
        // An earlier case can leave a failing update, and the forecast must hold for that too.
        let accepted = "--accept=release"
        switch action {
        case .deploy:
            let file = ["-c", "stack.yml", stack, "--resolve-image", "never", accepted]
            return Commands(
                target: stack,
                console: "deploy --resolve-image=never \(accepted) stack.yml \(stack)",
                shell: ["deploy"] + file,
                dryRun: ["plan"] + file
            )
        case .scale(let service):
            let name = "\(stack)_\(service.name)"
            return Commands(
                target: name,
                console: "scale \(name) \(service.replicas)",
                shell: ["scale", accepted, "\(name)=\(service.replicas)"]
            )
        case .image(let service):
            let name = "\(stack)_\(service.name)"
            return Commands(target: name, console: "image \(name) \(service.image(on: cluster))")
        case .forceUpdate(let service):
            let name = "\(stack)_\(service.name)"
            return Commands(target: name, console: "restart \(name)")
        case .rollback(let service):
            let name = "\(stack)_\(service.name)"
            let shell = ["rollout", "undo", name]
            return Commands(target: name, console: "rollback \(name)", shell: shell)
        case .drain(let index): return node(index, "drain --now", ["drain", "--now"])
        case .safeDrain(let index):
            // The quorum risk is about shutting the node down afterward, which is not tested.
            return node(index, "safe-drain", ["drain", "--safe", "--accept", "quorum"])
        case .activate(let index): return node(index, "activate", ["activate"], dryRun: false)
        case .demote(let index): return node(index, "demote", ["demote"])
        case .promote(let index): return node(index, "promote", ["promote"])
        case .removeNode(let index): return node(index, "rm node", nil)
        }
    }

    private func play(_ action: GeneratedAction, from state: inout ObservedCluster) throws
        -> CaseResult
    {
        let (before, commands) = (state, commands(for: action))
        var result = CaseResult(title: commands.console)
        var dryRuns = commands.dryRun.map { [$0] } ?? []
        if case .deploy(let services) = action {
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
        switch action {
        case .removeNode: nil
        case .activate: try commands.shell.map(cluster.skep)
        case .drain, .safeDrain, .demote, .promote:
            try commands.shell.map { try cluster.skep($0 + timeout) }
        case .deploy, .scale, .image, .forceUpdate, .rollback:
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
        try console.command(commands.console)
        if case .deploy = action {
            try console.see("press enter to confirm")
            try console.type("<enter>")
        }
        try console.see("[ Cancel ]")
        try console.type("^o")
        var lines: [String] = []
        func read() throws {
            // Read the dialog twice, because a frame can arrive in parts.
            try console.wait(for: "the dialog with its forecast") { picture in
                defer { lines = picture.dialogLines }
                return !lines.isEmpty && lines == picture.dialogLines
                    && lines.contains { $0.contains(#/Expected result(?!: calc)|No forecast|✗/#) }
                    && !lines.contains { $0.contains("calculating") }
            }
        }
        try read()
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

extension TerminalPicture {
    /// The text of the open dialog from its title to its buttons, or no lines if none is open.
    fileprivate var dialogLines: [String] {
        let rows = lines.map(Array.init)
        guard let last = row(with: ["[ Cancel ]"]),
            let button = lines[last].firstRange(of: "[ Cancel ]")
        else { return [] }
        let left = lines[last][..<button.lowerBound].count - 2
        guard left >= 0,
            let first = rows[..<last].lastIndex(where: { $0.dropFirst(left).first == "┌" }),
            let right = rows[first][left...].firstIndex(of: "┐")
        else { return [] }
        return rows[first...last].map { String($0.prefix(right).dropFirst(left + 2)) }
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
