import ArgumentParser
import Basics
import ClusterSession
import ConfigFile
import Console
import Reach
import SwarmModel
import SwarmStore

/// `skep reach`: tests the ways to nodes' own engines.
struct ReachCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reach",
        abstract: "Say how each node's own engine is reached, or why not and what helps.",
        discussion: """
            Tried are this machine's socket, ssh, and the way by which the manager is reached, unless \
            nodes: in config.yml says otherwise. Exits with 1 if a node cannot be reached.
            """
    )

    @Argument(help: "The nodes; all of them when none is named.")
    var names: [String] = []

    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func run() async throws {
        let progress = output.progress
        try await ScriptRun(target: target, progress: progress, onlyReads: true).run { session in
            let nodes = try await nodes(session, progress)
            let engines = NodeEngines.ofUser(session)
            let answers = await withTaskGroup(of: (NodeID, ReachReport.Answer).self) { group in
                for node in nodes { group.addTask { (node.id, await engines.test(node.id)) } }
                var answers: [NodeID: ReachReport.Answer] = [:]
                for await (node, answer) in group {
                    answers[node] = answer
                    progress.show("asked \(answers.count)/\(nodes.count) nodes", changes: [])
                }
                return answers
            }
            await engines.close()
            let found = nodes.compactMap { node in answers[node.id].map { (node, $0) } }
            let report = ReachReport(found.map { .init(name: $0.displayName, answer: $1) })
            let printing = PagePrinting(output: output, progress: progress)
            try printing.print(report.page(width: printing.width), or: Self.answer(found))
            let isWhole = found.allSatisfy { if case .success = $0.1 { true } else { false } }
            return isWhole ? .done : .failed
        }
    }

    private func nodes(
        _ session: any ClusterSession,
        _ progress: ProgressLine
    ) async throws -> [Node] {
        guard names.isEmpty else {
            let work = NodeWork(session: session, progress: progress)
            var nodes: [Node] = []
            for name in names { nodes.append(try await work.node(called: name)) }
            return nodes
        }
        let nodes = await session.snapshot().store.nodes
        return nodes.sorted { ($0.displayName, "\($0.id)") < ($1.displayName, "\($1.id)") }
    }

    private static func answer(_ found: [(Node, ReachReport.Answer)]) -> Answer {
        var answer = Answer(schema: "skep.reach/1", list: "Nodes", titles: [])
        answer.rows = found.map { node, result in
            let reached = try? result.get()
            var tried = reached?.tried ?? []
            if case .failure(let failure) = result { tried = failure.ways }
            return Answer.Row(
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
        return answer
    }
}

extension JSONValue {
    fileprivate static func milliseconds(_ duration: Duration) -> JSONValue {
        .number("\(duration.nanoseconds / 1_000_000)")
    }
}

extension NodeEngines {
    /// The engines of a cluster's nodes, reached as this user's configuration has it.
    static func ofUser(_ session: any ClusterSession) -> NodeEngines {
        NodeEngines(session: session, version: Skep.version) {
            UserConfig.load().configuration.settings(for: $0).nodes
        }
    }
}
