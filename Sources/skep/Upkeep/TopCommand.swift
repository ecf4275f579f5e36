import ArgumentParser
import Basics
import ClusterSession
import Console
import ConsoleLoop
import Reach
import SwarmModel

/// `skep top`: who uses most, on all nodes.
struct TopCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "top",
        abstract: "Say what tasks, services, stacks or nodes use, the biggest first.",
        discussion: """
            As `docker stats`, for the whole swarm: each node's engine is asked. A hundred percent is one \
            processor, of a node all that it has. Where more than 1,000 tasks run, those of some \
            nodes are looked at; names choose others.
            """
    )

    @Argument(
        help: ArgumentHelp("Services, stacks, nodes or tasks; all without.", valueName: "name")
    )
    var names: [String] = []

    @Option(help: ArgumentHelp("Whose use: tasks, services, stacks, nodes.", valueName: "kind"))
    var by = UsageRanking.Kind.tasks

    @Option(
        help: ArgumentHelp("What the biggest use most of: cpu, mem, net, io.", valueName: "what")
    )
    var sort = UsageRanking.Figure.cpu

    @Option(
        name: .shortAndLong,
        help: ArgumentHelp("How many lines; 0 for all.", valueName: "number")
    )
    var lines = 0

    @Flag(name: .shortAndLong, help: "Go on, every two seconds, until Ctrl-C.")
    var follow = false

    @Option(help: ArgumentHelp("End after so long.", valueName: "time"))
    var timeout: TimeLimit?

    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    /// A node may need three seconds to be known as silent, and a container two readings.
    private static let patience = Duration.seconds(12)
    private static let pause = Duration.seconds(2)

    func validate() throws {
        if lines < 0 { throw ValidationError("--lines takes 0 for all, or how many") }
    }

    func run() async throws {
        let progress = output.progress
        var run = ScriptRun(target: target, progress: progress, timeout: timeout)
        run.onlyReads = true
        try await run.run { session in
            let call = try UsageCall(named: names, in: await session.snapshot())
            let engines = NodeEngines.ofUser(session)
            do {
                let end = try await tell(call, engines, session, progress)
                await engines.close()
                return end
            } catch {
                await engines.close()
                throw error
            }
        }
    }

    private func tell(
        _ call: UsageCall,
        _ engines: NodeEngines,
        _ session: any ClusterSession,
        _ progress: ProgressLine
    ) async throws -> CommandEnd {
        let (replies, sink) = AsyncStream<UsageReply>.makeStream()
        let asking = Task {
            await engines.ask(.usage(call)) { if case .usage(let reply) = $0 { sink.yield(reply) } }
            sink.finish()
        }
        // Nothing comes where nothing runs, and the end of the patience must be noticed all the same.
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
        var book = UsageBook()
        for await reply in replies {
            let snapshot = await session.snapshot()
            book.add(reply, in: snapshot.store, at: .current)
            guard ContinuousClock.now >= next else { continue }
            let ranking = UsageRanking(by, by: sort, of: call, book, in: snapshot)
            let isOver = ranking.missing == 0 || ContinuousClock.now - begin > Self.patience
            guard isOver else { continue }
            guard try output.print(answer(ranking), after: progress), follow else { return .done }
            next = .now + Self.pause
        }
        return .done
    }

    private func answer(_ ranking: UsageRanking) -> Answer {
        let isAboutTasks = by == .tasks
        let head = isAboutTasks ? ["NAME", "NODE"] : ["NAME"]
        var answer = Answer(
            schema: "skep.top/1",
            list: "Users",
            titles: head + ["CPU %", "MEM", "NET IN/OUT", "DISK READ/WRITTEN"]
        )
        answer.facts = [
            .init(key: "Simulated", value: .bool(ranking.isSimulated)),
            .init(
                key: "Silent",
                value: .array(
                    ranking.silent.map { ["Node": .string($0.name), "Reason": .string($0.reason)] }
                )
            ),
        ]
        let rows = lines > 0 ? Array(ranking.rows.prefix(lines)) : ranking.rows
        answer.rows = rows.map { row in
            let names = isAboutTasks ? [row.name, row.node] : [row.name]
            return Answer.Row(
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
        answer.remarks = ranking.silent.map {
            .init("\($0.name) tells nothing: \($0.reason)", .warning)
        }
        if ranking.unasked > 0 {
            let words = "\(ranking.unasked) more tasks run and were not looked at: name some"
            answer.remarks.append(.init(words, .warning))
        }
        if ranking.isSimulated { answer.remarks.append(.init("simulated", .dim)) }
        return answer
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

    /// Null where nobody tells.
    fileprivate func count(_ value: (Usage) -> Int64) -> JSONValue {
        usage.map { JSONValue(value($0)) } ?? .null
    }

    fileprivate func number(_ value: (Usage) -> Double) -> JSONValue {
        // Thousandths are enough, and no exponent is written.
        usage.map {
            let thousandths = Int((value($0) * 1_000).rounded())
            let digits = String(1_000 + thousandths % 1_000).dropFirst()
            return .number("\(thousandths / 1_000).\(digits)")
        } ?? .null
    }
}
