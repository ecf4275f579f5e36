import Foundation
import JourneyKit
import TerminalKit

/// Attaches a console, and confirms a key's dialog without accepting any risk.
struct ConsoleUser {
    private let runner: StepRunner
    private let console: TerminalSession

    init(_ runner: StepRunner) throws {
        self.runner = runner
        let shell = runner.shell
        console = try shell.attachConsole(["unix://" + shell.relay.path], columns: 120, rows: 60)
        runner.console = console
    }

    /// Returns whether the dialog has allowed the change, and its text.
    func confirm(_ keys: ActionKeys) throws -> (isConfirmed: Bool, dialog: String) {
        runner.record("# In the console, \(keys).")
        try console.see(runner.shell.testbed.cluster.nodes[0])
        var keys = keys
        keys.input?.replace("$REGISTRY", with: runner.shell.environment["REGISTRY"] ?? "")
        try console.press(keys)
        let lines = try console.readDialog()
        runner.note(output: lines)
        let text = lines.map { $0.trimmingCharacters(in: .whitespaces) }.joined(separator: " ")
        let dialog = Prediction(dialog: lines)
        guard !dialog.isRejected, !dialog.needsConsent, text.contains("Enter"),
            let button = text.firstMatch(of: #/\[ Cancel \] +\[ (.+?) \]/#)?.1
        else { return (false, text) }
        try console.agree(to: String(button))
        return (true, text)
    }

    func leave() {
        runner.console = nil
        console.terminal.send(signal: SIGTERM)
        _ = try? console.waitForEnd()
    }
}
