import Basics
import SwarmModel
import SwarmStore

/// Implements `stack ls`.
struct StackList {
    private static let form = ListForm(
        titles: ["Name": "NAME", "Services": "SERVICES"],
        columns: ["Name", "Services"],
        quiet: "Name"
    )

    let engine: TargetEngineState

    func output(_ line: Invocation) throws(DockerCommandError) -> ShellRun.Outcome {
        do throws(EngineError) { try engine.requireManager() } catch {
            throw DockerCommandError(fromDaemon: error)
        }
        var counts: [String: Int] = [:]
        for service in engine.store.services {
            if let stack = service.stack { counts[stack, default: 0] += 1 }
        }
        let rows = counts.sorted { NaturalOrder.isLess($0.key, $1.key) }.map { name, count in
            TemplateRow(
                "*formatter.stackContext",
                ["Name": .string(name), "Services": .string("\(count)")]
            )
        }
        return ShellRun.Outcome(output: try Self.form.text(rows, ListForm.Request(line)))
    }
}
