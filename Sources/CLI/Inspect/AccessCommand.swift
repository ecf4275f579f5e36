import ArgumentParser
import Basics
import ClusterSession
import Grammar
import Localization
import NodeAccess
import NodeCalls
import POSIX
import Procedures
import Reports
import SwarmModel
import SwarmStore

/// `skep access`: tests the connection to each node's engine.
struct AccessCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "access",
        abstract: "Test the connection to each node's engine.",
        discussion: """
            Shows how skep connects to each node, or why it cannot and how to fix that. Unless \
            `nodes:` in config.yml overrides it, skep tries the local socket, ssh, and the \
            transport that it uses for the manager. It also retries a rejected SSH login, which other commands \
            do only after ten minutes. Exits with 1 if a node is unreachable.

            Examples:
              skep access
              skep access node2 node3
            """,
        aliases: ["reach"]
    )

    @Argument(
        help: ArgumentHelp("Nodes to test. (default: all nodes)", valueName: "node"),
        completion: .nodes
    )
    var names: [String] = []

    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func run(in console: HostingConsole?) async throws {
        let progress = ProgressLine(output, in: console)
        try await ScriptRun(target: target, progress: progress, onlyReads: true).run { session in
            let nodes = try await nodes(session)
            let engines = NodeEngines.ofUser(session)
            let responses = await withTaskGroup(of: (NodeID, AccessReport.Response).self) { group in
                for node in nodes { group.addTask { (node.id, await engines.test(node.id)) } }
                var responses: [NodeID: AccessReport.Response] = [:]
                for await (node, result) in group {
                    responses[node] = result
                    progress.show("tested \(responses.count)/\(nodes.count) nodes", changes: [])
                }
                return responses
            }
            await engines.close()
            for node in nodes { DiskCache().forget(node.id) }
            let found = nodes.compactMap { node in responses[node.id].map { (node, $0) } }
            let report = AccessReport(found.map { .init(name: $0.displayName, result: $1) })
            let printing = PagePrinting(output: output, progress: progress)
            try printing.print(report.page(width: printing.width), or: Self.response(found))
            let isWhole = found.allSatisfy { if case .success = $0.1 { true } else { false } }
            return isWhole ? .done : .failed
        }
    }

    private func nodes(_ session: any ClusterSession) async throws -> [Node] {
        guard names.isEmpty else {
            let cluster = ClusterState(await session.snapshot(), receivedAt: .now)
            return try names.map(NameResolver(cluster: cluster).node)
        }
        let nodes = await session.snapshot().store.nodes
        return nodes.sorted { ($0.displayName, "\($0.id)") < ($1.displayName, "\($1.id)") }
    }

    private static func response(_ found: [(Node, AccessReport.Response)]) -> CommandReport {
        var response = CommandReport(schema: "skep.reach/1", list: "Nodes", titles: [])
        response.rows = found.map { node, result in
            let reached = try? result.get()
            var tried = reached?.tried ?? []
            if case .failure(let failure) = result { tried = failure.attempts }
            return CommandReport.Row(
                name: node.displayName,
                json: [
                    "Name": .string(node.displayName), "ID": .string("\(node.id)"),
                    "Reached": .bool(reached != nil),
                    "Address": reached.map { .string($0.address) } ?? .null,
                    "Version": reached.map { .string($0.version) } ?? .null,
                    "Milliseconds": reached.map { .milliseconds($0.took) } ?? .null,
                    "ClockLeadMilliseconds": reached?.clockLead.map { .milliseconds($0) } ?? .null,
                    "Tried": .array(
                        tried.map {
                            [
                                "Address": .string($0.address), "Reason": .string($0.reason),
                                "Help": .string($0.help.english),
                            ]
                        }
                    ),
                ],
                cells: []
            )
        }
        return response
    }
}

extension JSONValue {
    fileprivate static func milliseconds(_ duration: Duration) -> JSONValue {
        .number("\(duration.nanoseconds / 1_000_000)")
    }
}
