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

/// `skep port-forward`: forwards local ports to a task's container.
struct ForwardCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "port-forward",
        abstract: "Forward local ports to a task's container.",
        discussion: """
            Listens on localhost only, until you press Ctrl-C. The task can run on any node, \
            and its port does not need to be published. If the task is replaced, new \
            connections go to the replacement task.

            Examples:
              skep port-forward web 80
              skep port-forward db.1 15432:5432
            """,
        aliases: ["forward"]
    )

    @Argument(
        help: ArgumentHelp("Task, such as web.3, or service.", valueName: "task|service"),
        completion: .services
    )
    var name: String

    @Argument(
        help: ArgumentHelp(
            "Container ports, each as PORT or LOCALPORT:PORT.",
            valueName: "port"
        )
    )
    var ports: [String]

    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func validate() throws {
        if ports.isEmpty { throw ValidationError("at least one port is required") }
        for port in ports {
            do throws(PromptError) {
                _ = try PortPair(port)
            } catch {
                throw ValidationError(error.message)
            }
        }
    }

    func run(in console: HostingConsole?) async throws {
        let progress = ProgressLine(output, in: console)
        var run = ScriptRun(target: target, progress: progress)
        run.onlyReads = true
        let pairs = try ports.map { try PortPair($0) }
        try await run.run { session in
            let snapshot = await session.snapshot()
            let task = try TaskChoice(
                name,
                NameResolver(cluster: ClusterState(snapshot, receivedAt: .now))
            )
            let engines = NodeEngines.ofUser(session)
            let outcome = await withTaskGroup(of: RunError?.self) { group in
                for pair in pairs {
                    group.addTask { await follow(pair, of: task, engines, progress) }
                }
                // If one port cannot be opened, stop the others so that the error is reported.
                let first = await group.next() ?? nil
                group.cancelAll()
                return first
            }
            await engines.close()
            if let outcome { throw outcome }
            return .done
        }
    }

    /// Forwards one port, and prints its local address and any errors.
    private func follow(
        _ pair: PortPair,
        of task: TaskChoice,
        _ engines: NodeEngines,
        _ progress: ProgressLine
    ) async -> RunError? {
        let forward = PortForward(task: task.id, port: pair.port, localPort: pair.localPort)
        let (states, events) = AsyncStream<Result<ForwardedPort, EngineError>>.makeStream()
        let work = Task {
            await engines.ask(.forward(forward)) { reply in
                if case .forward(let state) = reply { events.yield(state) }
            }
            events.finish()
        }
        defer { work.cancel() }
        var last: ForwardedPort?
        for await state in states {
            do {
                let port = try state.get()
                if last == nil { try output.print(response(forward, port, task), after: progress) }
                if port.problem != last?.problem, !port.problem.isEmpty {
                    progress.warn("skep: \(task.name): \(port.problem)")
                }
                last = port
            } catch {
                return RunError("\(task.name):\(forward.port): \(error)")
            }
        }
        return nil
    }

    private func response(
        _ forward: PortForward,
        _ port: ForwardedPort,
        _ task: TaskChoice
    ) -> CommandReport {
        var response = CommandReport(schema: "skep.forward/1", list: nil, titles: [])
        response.rows = [
            CommandReport.Row(
                name: port.address,
                json: [
                    "Address": .string(port.address), "LocalPort": JSONValue(port.localPort),
                    "Task": .string(task.name), "TaskID": .string("\(forward.task)"),
                    "Port": JSONValue(forward.port), "Way": .string(port.transport),
                ],
                cells: [.init(port.address, .good), .init("→ \(task.name):\(forward.port)")]
            )
        ]
        return response
    }
}
