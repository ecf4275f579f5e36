import Basics
import ClusterSession
import SwarmModel
import SwarmStore

/// Implements `service ps`, `node ps` and `stack ps`.
struct TaskList {
    private static let form = ListForm(
        titles: [
            "ID": "ID", "Name": "NAME", "Image": "IMAGE", "Node": "NODE",
            "DesiredState": "DESIRED STATE", "CurrentState": "CURRENT STATE", "Error": "ERROR",
            "Ports": "PORTS",
        ],
        columns: [
            "ID", "Name", "Image", "Node", "DesiredState", "CurrentState", "Error", "Ports",
        ],
        raw: [
            ("id:", "ID"), ("name:", "Name"), ("image:", "Image"), ("node:", "Node"),
            ("desired_state:", "DesiredState"), ("current_state:", "CurrentState"),
            ("error:", "Error"), ("ports:", "Ports"),
        ]
    )

    let engine: TargetEngineState
    private var finder: ObjectFinder { ObjectFinder(engine: engine) }

    // MARK: - Task selection

    func respondToServices(_ line: Invocation) throws(DockerCommandError) -> ShellRun.Outcome {
        let filters = try line.filters()
        do throws(EngineError) { try engine.requireManager() } catch {
            throw DockerCommandError(fromDaemon: error)
        }
        var services: [ServiceID] = []
        var missing: [String] = []
        for name in line.arguments {
            if let service = try service(name) {
                services.append(service.id)
            } else {
                missing.append("no such service: \(name)")
            }
        }
        let failure = DockerCommandError(missing.joined(separator: "\n"))
        if services.isEmpty { throw failure }
        let tasks = try tasks(filters, services: services)
        let text = try text(tasks, line, isCut: !line.isOn("no-trunc") && !line.isOn("quiet"))
        return missing.isEmpty
            ? ShellRun.Outcome(output: text) : ShellRun.Outcome(failure, after: text)
    }

    /// Looks up a service on the client side, as the Docker CLI does here, with the CLI's own error
    /// message.
    private func service(_ name: String) throws(DockerCommandError) -> Service? {
        let all = engine.store.services
        let exact = all.first { $0.id.description == name } ?? all.first { $0.name == name }
        if let exact { return exact }
        let found = all.filter { $0.id.description.hasPrefix(name) }
        if found.count > 1 {
            throw DockerCommandError("multiple services found with provided prefix: \(name)")
        }
        return found.first
    }

    func respondToNodes(_ line: Invocation) throws(DockerCommandError) -> ShellRun.Outcome {
        let filters = try line.filters()
        var nodes: [NodeID] = []
        var tasks: [SwarmTask] = []
        var failures: [String] = []
        for name in line.arguments.isEmpty ? ["self"] : line.arguments {
            do throws(EngineError) {
                nodes.append(try finder.node(name).id)
            } catch {
                failures.append(DockerCommandError(fromDaemon: error).message)
                continue
            }
            do throws(DockerCommandError) {
                // Docker queries the nodes one at a time but accumulates the node filter, so the
                // tasks of earlier nodes are listed again.
                tasks += try self.tasks(filters, nodes: nodes)
            } catch {
                failures.append(error.message)
            }
        }
        var output = ""
        if failures.isEmpty || !tasks.isEmpty {
            output = try text(tasks, line, isCut: !line.isOn("no-trunc"))
        }
        if failures.isEmpty { return ShellRun.Outcome(output: output) }
        return ShellRun.Outcome(DockerCommandError(failures.joined(separator: "\n")), after: output)
    }

    /// Lists the tasks of a stack's services.
    ///
    /// The engine filters by the labels that a service had when the task was created. If a task has
    /// no record of those labels, the service's current labels are used.
    func output(_ line: Invocation, stack: String) throws(DockerCommandError) -> ShellRun.Outcome {
        let tasks = try tasks(line.filters()).filter { task in
            let label = task.serviceLabels[StackLabel.namespace]
            return (label ?? engine.store.service(task.serviceID)?.stack) == stack
        }
        if tasks.isEmpty { throw DockerCommandError("nothing found in stack: \(stack)") }
        return ShellRun.Outcome(output: try text(tasks, line, isCut: !line.isOn("no-trunc")))
    }

    private func tasks(
        _ filters: EngineFilters,
        services: [ServiceID] = [],
        nodes: [NodeID] = []
    ) throws(DockerCommandError) -> [SwarmTask] {
        do throws(EngineError) {
            try engine.requireManager()
            var (services, nodes) = (services, nodes)
            for name in filters["service"] { services.append(try finder.lookup.service(name).id) }
            for name in filters["node"] { nodes.append(try finder.node(name).id) }
            return engine.store.tasks(
                keptBy: try TaskFilters(engine: filters, services: services, nodes: nodes)
            )
        } catch {
            throw DockerCommandError(fromDaemon: error)
        }
    }

    // MARK: - Rows

    private func text(
        _ tasks: [SwarmTask],
        _ line: Invocation,
        isCut: Bool
    ) throws(DockerCommandError) -> String {
        let request = ListForm.Request(line)
        let resolves = !line.isOn("no-resolve")
        // Sort by name in natural order, then newest first, then by original order.
        let named = tasks.enumerated().map { index, task in
            (position: index, task: task, name: name(of: task, resolves: resolves))
        }.sorted { one, other in
            if one.name != other.name { return NaturalOrder.isLess(one.name, other.name) }
            let (created, before) = (one.task.meta.createdAt, other.task.meta.createdAt)
            return created == before ? one.position < other.position : created > before
        }
        // Keyed by task ID, so a task that is listed twice is indented as history in both rows.
        var names: [TaskID: String] = [:]
        var last: String?
        for entry in named {
            let isHistory = entry.name == last && request.isTable
            names[entry.task.id] = isHistory ? " \\_ \(entry.name)" : entry.name
            last = entry.name
        }
        let rows = named.map { entry in
            row(
                entry.task,
                name: names[entry.task.id] ?? entry.name,
                isCut: isCut,
                resolves: resolves
            )
        }
        return try Self.form.text(rows, request)
    }

    private func name(of task: SwarmTask, resolves: Bool) -> String {
        let service = resolves ? engine.store.service(task.serviceID)?.name : nil
        return "\(service ?? task.serviceID.description).\(task.slotText)"
    }

    private func row(
        _ task: SwarmTask,
        name: String,
        isCut: Bool,
        resolves: Bool
    ) -> TemplateRow {
        let node = task.nodeID.flatMap { engine.store.node($0) }
        let nodeName = node.map { $0.spec.name.isEmpty ? $0.displayName : $0.spec.name }
        let nodeID = task.nodeID?.description ?? ""
        // The engine lists each port twice, for IPv4 and IPv6.
        let ports = task.status.hostPorts.flatMap { [$0, $0] }
        return TemplateRow(
            "*task.taskContext",
            [
                "ID": .string(isCut ? task.id.short : task.id.description),
                "Name": .string(name),
                "Image": .string(isCut ? task.image.asShownImage : task.image),
                "Node": .string(resolves ? nodeName ?? nodeID : nodeID),
                "DesiredState": .string(task.desiredState.word.asDockerWord),
                "CurrentState": .string(
                    CommandLineText.currentState(
                        task.state,
                        since: engine.snapshot.now - task.status.timestamp
                    )
                ),
                "Error": .string(CommandLineText.error(task.status.error, isCut: isCut)),
                "Ports": .string(CommandLineText.ports(ports)),
            ]
        )
    }
}
