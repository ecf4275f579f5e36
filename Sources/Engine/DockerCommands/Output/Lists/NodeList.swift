import Basics
import ClusterSession
import SwarmModel
import SwarmStore

/// Implements `node ls`.
struct NodeList {
    private static let form = ListForm(
        titles: [
            "ID": "ID", "Self": "", "Hostname": "HOSTNAME", "Status": "STATUS",
            "Availability": "AVAILABILITY", "ManagerStatus": "MANAGER STATUS",
            "EngineVersion": "ENGINE VERSION", "TLSStatus": "TLS STATUS",
        ],
        columns: [
            "{{.ID}} {{if .Self}}*{{else}} {{end}}", "Hostname", "Status", "Availability",
            "ManagerStatus", "EngineVersion",
        ],
        raw: [
            ("node_id:", "ID"), ("hostname:", "Hostname"), ("status:", "Status"),
            ("availability:", "Availability"), ("manager_status:", "ManagerStatus"),
        ]
    )

    let engine: TargetEngineState

    func output(_ line: Invocation) throws(DockerCommandError) -> ShellRun.Outcome {
        let filters = try line.filters()
        let nodes: [Node]
        do throws(EngineError) {
            try engine.requireManager()
            nodes = engine.store.nodes(keptBy: try NodeFilters(engine: filters))
        } catch {
            throw DockerCommandError(fromDaemon: error)
        }
        let rows = nodes.sorted {
            NaturalOrder.isLess($0.description.hostname, $1.description.hostname)
        }.map(row)
        return ShellRun.Outcome(output: try Self.form.text(rows, ListForm.Request(line)))
    }

    private func row(_ node: Node) -> TemplateRow {
        TemplateRow(
            "*node.nodeContext",
            [
                "ID": .string(node.id.description),
                "Self": .bool(node.id == engine.node),
                "Hostname": .string(node.description.hostname),
                "Status": .string(node.status.state.rawValue.asDockerWord),
                "Availability": .string(node.spec.availability.rawValue.asDockerWord),
                "ManagerStatus": .string(CommandLineText.managerStatus(of: node)),
                "EngineVersion": .string(node.description.engineVersion),
                "TLSStatus": "Ready",
            ]
        )
    }
}
