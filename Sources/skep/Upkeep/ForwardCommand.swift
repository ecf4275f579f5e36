import ArgumentParser
import Basics
import ClusterSession
import Console
import ConsoleLoop
import Reach
import SwarmModel

/// `skep forward`: ports of a task's container on this machine.
struct ForwardCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "forward",
        abstract: "Open ports of a task's container on this machine, until Ctrl-C.",
        discussion: """
            Only this machine gets there, at localhost. The port need not be published, on whatever node the \
            task runs. Once the task is replaced, connections go to the one that came after it.
            """
    )

    @Argument(help: ArgumentHelp("A task such as web.3, or a service.", valueName: "task|service"))
    var name: String

    @Argument(
        help: ArgumentHelp(
            "Ports of the container, each as PORT or LOCALPORT:PORT.",
            valueName: "port"
        )
    )
    var ports: [String]

    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func validate() throws {
        if ports.isEmpty { throw ValidationError("a port is missing") }
        for port in ports {
            do throws(CommandRefusal) {
                _ = try PortPair(port)
            } catch {
                throw ValidationError(error.words)
            }
        }
    }

    func run() async throws {
        let progress = output.progress
        var run = ScriptRun(target: target, progress: progress)
        run.onlyReads = true
        let pairs = try ports.map { try PortPair($0) }
        try await run.run { session in
            let snapshot = await session.snapshot()
            let task = try ForwardTarget(name, in: snapshot, at: .current)
            let engines = NodeEngines.ofUser(session)
            let outcome = await withTaskGroup(of: Failure?.self) { group in
                for pair in pairs {
                    group.addTask { await follow(pair, of: task, engines, progress) }
                }
                // One that cannot be opened ends the others, or nobody would learn of it.
                let first = await group.next() ?? nil
                group.cancelAll()
                return first
            }
            await engines.close()
            if let outcome { throw outcome }
            return .done
        }
    }

    /// Says where it is open, and what goes wrong, until it ends.
    private func follow(
        _ pair: PortPair,
        of task: ForwardTarget,
        _ engines: NodeEngines,
        _ progress: ProgressLine
    ) async -> Failure? {
        let forward = PortForward(task: task.id, port: pair.port, localPort: pair.localPort)
        let (states, news) = AsyncStream<Result<ForwardedPort, EngineError>>.makeStream()
        let work = Task {
            await engines.ask(.forward(forward)) { reply in
                if case .forward(let state) = reply { news.yield(state) }
            }
            news.finish()
        }
        defer { work.cancel() }
        var last: ForwardedPort?
        for await state in states {
            do {
                let port = try state.get()
                if last == nil { try output.print(answer(forward, port, task), after: progress) }
                if port.trouble != last?.trouble, !port.trouble.isEmpty {
                    progress.warn("skep: \(task.name): \(port.trouble)")
                }
                last = port
            } catch {
                return Failure("\(task.name):\(forward.port): \(error)")
            }
        }
        return nil
    }

    private func answer(
        _ forward: PortForward,
        _ port: ForwardedPort,
        _ task: ForwardTarget
    ) -> Answer {
        var answer = Answer(schema: "skep.forward/1", list: nil, titles: [])
        answer.rows = [
            Answer.Row(
                name: port.address,
                json: [
                    "Address": .string(port.address), "LocalPort": JSONValue(port.localPort),
                    "Task": .string(task.name), "TaskID": .string("\(forward.task)"),
                    "Port": JSONValue(forward.port), "Way": .string(port.way),
                ],
                cells: [.init(port.address, .good), .init("→ \(task.name):\(forward.port)")]
            )
        ]
        return answer
    }
}
