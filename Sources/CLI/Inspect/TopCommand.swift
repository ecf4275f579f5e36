import ArgumentParser
import Basics
import ClusterSession
import Grammar
import NodeAccess
import NodeCalls
import POSIX
import Procedures
import Reports
import SwarmModel

/// `skep top`: ranks resource usage across all nodes.
struct TopCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "top",
        abstract: "Show resource usage across the swarm.",
        discussion: """
            Works like `docker stats`, but queries every node's engine and lists the highest \
            usage first. 100% CPU is one core, or all cores for a node. If more than 1,000 \
            tasks are running, only some nodes are sampled. Pass names to choose which tasks to \
            include.

            Examples:
              skep top
              skep top --by services --sort mem --lines 10
              skep top node2 --follow
            """
    )

    @Argument(
        help: ArgumentHelp(
            "Services, stacks, nodes or tasks to include. (default: all)",
            valueName: "name"
        ),
        completion: .servicesAndStacks
    )
    var names: [String] = []

    @Option(help: ArgumentHelp("Group usage by this kind of object.", valueName: "kind"))
    var by = UsageRanking.Kind.tasks

    @Option(
        help: ArgumentHelp("Metric to sort by.", valueName: "metric")
    )
    var sort = UsageRanking.Figure.cpu

    @Option(
        name: .shortAndLong,
        help: ArgumentHelp("Maximum number of rows, or 0 for all.", valueName: "count")
    )
    var lines = 0

    @Flag(name: .shortAndLong, help: "Refresh every two seconds until you press Ctrl-C.")
    var follow = false

    @Option(help: .stopAfter) var timeout: TimeLimit?

    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    /// The maximum wait for complete data.
    ///
    /// An unreachable node can take three seconds to detect, and each container needs two samples.
    private static let timeLimit = Duration.seconds(12)
    private static let pause = Duration.seconds(2)

    func validate() throws {
        if lines < 0 { throw ValidationError("--lines must be 0 (all rows) or greater") }
    }

    func run(in console: HostingConsole?) async throws {
        let progress = ProgressLine(output, in: console)
        var run = ScriptRun(target: target, progress: progress, timeout: timeout)
        run.onlyReads = true
        try await run.run { session in
            let call = try UsageCall(named: names, in: await session.snapshot())
            return try await NodeEngines.using(session) {
                try await report(call, $0, session, progress)
            }
        }
    }

    private func report(
        _ call: UsageCall,
        _ engines: NodeEngines,
        _ session: any ClusterSession,
        _ progress: ProgressLine
    ) async throws -> SkepExitCode {
        let (replies, sink) = AsyncStream<UsageReply>.makeStream()
        let asking = Task {
            await engines.ask(.usage(call)) { if case .usage(let reply) = $0 { sink.yield(reply) } }
            sink.finish()
        }
        // No replies arrive if no tasks are running, so a timer is needed to detect the timeout.
        let ticking = Task {
            while (try? await Task.sleep(for: .milliseconds(500))) != nil {
                sink.yield(UsageReply())
            }
        }
        defer {
            asking.cancel()
            ticking.cancel()
        }
        let begin = ContinuousClock.now
        var next = begin
        var history = UsageHistory()
        for await reply in replies {
            let snapshot = await session.snapshot()
            history.add(reply, in: snapshot.store, at: .now)
            guard ContinuousClock.now >= next else { continue }
            let ranking = UsageRanking(by, by: sort, of: call, history, in: snapshot)
            let isOver = ranking.missing == 0 || ContinuousClock.now - begin > Self.timeLimit
            guard isOver else { continue }
            guard try output.print(response(ranking), after: progress), follow else { return .done }
            next = .now + Self.pause
        }
        return .done
    }

    private func response(_ ranking: UsageRanking) -> CommandReport {
        let isAboutTasks = by == .tasks
        let head = isAboutTasks ? ["NAME", "NODE"] : ["NAME"]
        var response = CommandReport(
            schema: "skep.top/1",
            list: "Users",
            titles: head + ["CPU %", "MEM", "NET IN/OUT", "DISK READ/WRITE"]
        )
        response.facts = [
            .init(key: "Simulated", value: .bool(ranking.isSimulated)),
            .init(
                key: "Silent",
                value: .array(
                    ranking.silent.map { ["Node": .string($0.name), "Reason": .string($0.reason)] }
                )
            ),
        ]
        let rows = lines > 0 ? Array(ranking.rows.prefix(lines)) : ranking.rows
        response.rows = rows.map { row in
            let names = isAboutTasks ? [row.name, row.node] : [row.name]
            return CommandReport.Row(
                name: row.name,
                json: [
                    "Name": .string(row.name), "ID": .string(row.id), "Node": .string(row.node),
                    "CPU": row.number { $0.processors },
                    "Memory": row.count { $0.memory }, "MemoryLimit": row.count { $0.memoryLimit },
                    "Received": row.count { Int64($0.received) },
                    "Sent": row.count { Int64($0.sent) },
                    "Read": row.count { Int64($0.read) },
                    "Written": row.count { Int64($0.written) },
                    "Containers": row.count { Int64($0.containers) },
                ],
                cells: (names + row.cells).map { .init($0) }
            )
        }
        response.remarks = ranking.silent.map {
            .init("no usage data from \($0.name): \($0.reason)", .warning)
        }
        if ranking.unasked > 0 {
            let message = """
                \(ranking.unasked) more running tasks were not sampled: pass names to include \
                them
                """
            response.remarks.append(.init(message, .warning))
        }
        if ranking.isSimulated { response.remarks.append(.init("simulated", .dim)) }
        return response
    }
}

extension UsageRanking.Kind: ExpressibleByArgument {}
extension UsageRanking.Figure: ExpressibleByArgument {}

extension UsageRanking.Row {
    fileprivate var id: String {
        switch reference {
        case .task(let id): id.description
        case .service(let id): id.description
        case .node(let id): id.description
        default: name
        }
    }

    /// Returns the value, or null if there is no usage data.
    fileprivate func count(_ value: (Usage) -> Int64) -> JSONValue {
        usage.map { JSONValue(value($0)) } ?? .null
    }

    fileprivate func number(_ value: (Usage) -> Double) -> JSONValue {
        // Round to three decimals and avoid exponent notation.
        usage.map {
            let thousandths = Int((value($0) * 1_000).rounded())
            let digits = String(1_000 + thousandths % 1_000).dropFirst()
            return .number("\(thousandths / 1_000).\(digits)")
        } ?? .null
    }
}
