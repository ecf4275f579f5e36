import ArgumentParser
import Basics
import ClusterSession
import Console
import Grammar
import Operations
import POSIX
import Procedures
import Reports
import SwarmModel
import SwarmStore

struct NodesCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "nodes",
        abstract: "List the nodes.",
        discussion: """
            Examples:
              skep nodes
            """
    )

    @OptionGroup var options: TableOptions

    func run(in console: HostingConsole?) async throws {
        try await options.print("Nodes", in: console)
    }
}

struct ServicesCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "services",
        abstract: "List the services.",
        discussion: """
            Examples:
              skep services --format json
            """
    )

    /// `skep stack ls` passes this.
    @Flag(help: .private) var stacks = false
    @OptionGroup var options: TableOptions

    func run(in console: HostingConsole?) async throws {
        try await options.print(stacks ? "Stacks" : "Services", in: console)
    }
}

struct TasksCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "ps",
        abstract: "List the tasks.",
        discussion: """
            Examples:
              skep ps web
            """
    )

    @Argument(help: "Service, stack or node. (default: all tasks)", completion: .servicesAndStacks)
    var name: String?

    @OptionGroup var options: TableOptions

    func run(in console: HostingConsole?) async throws {
        try await options.print("Tasks", of: name, in: console)
    }
}

struct TableOptions: ParsableArguments {
    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    /// Prints one of the console's tables.
    func print(_ list: String, of name: String? = nil, in console: HostingConsole?) async throws {
        let progress = ProgressLine(output, in: console)
        try await ScriptRun(target: target, progress: progress, onlyReads: true).run { session in
            let snapshot = await session.snapshot()
            let table = try PrintedTable(list.lowercased(), of: name, in: snapshot, at: .now)
            var report = CommandReport(
                schema: "skep.\(list.lowercased())/1",
                list: list,
                titles: table.titles
            )
            report.rows = table.rows.map { entry in
                var row = CommandReport.Row(
                    name: entry.name,
                    json: [:],
                    cells: entry.cells.map { .init($0) }
                )
                row.json = entry.fields.map { .init(key: $0.key, value: .string($0.value)) }
                row.json += snapshot.figures(of: entry.reference).map {
                    .init(key: $0.key, value: $0.value)
                }
                return row
            }
            try output.print(report, after: progress)
            return .done
        }
    }
}

extension ClusterSnapshot {
    /// The numbers and times that a script would otherwise have to parse from the table's text.
    fileprivate func figures(of reference: ObjectReference) -> KeyValuePairs<String, JSONValue> {
        func time(_ moment: Moment) -> JSONValue { .string(wallTime(of: moment).rfc3339) }
        if let service = reference.service.flatMap(store.service) {
            let counts = ReplicaCounts(of: service, in: store)
            return [
                "Running": JSONValue(counts.present), "Wanted": JSONValue(counts.desired),
                "Lost": JSONValue(counts.lost), "CreatedAt": time(service.meta.createdAt),
                "UpdatedAt": time(service.meta.updatedAt),
            ]
        }
        if let node = reference.node.flatMap(store.node) {
            let running =
                node.status.state == .down ? 0 : store.tasks(on: node.id).count(where: \.isServing)
            return [
                "Running": JSONValue(running), "CreatedAt": time(node.meta.createdAt),
                "UpdatedAt": time(node.meta.updatedAt),
            ]
        }
        guard case .task(let id) = reference, let task = store.task(id) else { return [:] }
        let exitCode = task.isDead ? task.status.container?.exitCode : nil
        return [
            "Slot": task.slot == 0 ? .null : .number("\(task.slot)"),
            "ExitCode": exitCode.map { .number("\($0)") } ?? .null,
            "CreatedAt": time(task.meta.createdAt), "UpdatedAt": time(task.meta.updatedAt),
        ]
    }
}
