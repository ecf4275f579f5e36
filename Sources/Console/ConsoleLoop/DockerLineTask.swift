import Basics
package import ClusterSession
import Console
import DockerCommands
import Localization
import Procedures
import SwarmModel
import Synchronization

/// A running docker command line, and the stream that delivers the user's answers to it.
struct DockerLineTask {
    let task: Task<Void, Never>
    let responses: AsyncStream<[Int]>.Continuation
    let hasEnded = EndFlag()

    init(
        _ call: DockerCall,
        as id: OperationID,
        session: any ClusterSession,
        environment: any ConsoleEnvironment,
        inbox: TabInbox
    ) {
        let (stream, responses) = AsyncStream.makeStream(of: [Int].self)
        self.responses = responses
        let caller = ConsoleCaller(
            session: session,
            id: id,
            width: call.width,
            environment: environment,
            inbox: inbox,
            responses: stream
        )
        let runner = DockerLineRunner(session: session, caller: caller, version: call.version)
        task = Task { [hasEnded] in
            let (pieces, status) = await Wording.$language.withValue(call.language) {
                await runner.run(call.line)
            }
            inbox.post(.dockerOutput(id, pieces, status: status))
            hasEnded.raise()
        }
    }
}

/// Runs docker command lines without asking for confirmation.
package struct UnattendedDocker: Sendable {
    private let runner: DockerLineRunner

    package init(session: any ClusterSession, environment: any ConsoleEnvironment) {
        let caller = ConsoleCaller(
            session: session,
            id: OperationID(number: 0),
            width: 80,
            environment: environment,
            inbox: TabInbox(inbox: Inbox(), tab: TabID(number: 0)),
            responses: nil
        )
        runner = DockerLineRunner(session: session, caller: caller, version: "")
    }

    /// Runs a command line to completion.
    ///
    /// - Returns: the error output if the command failed.
    package func run(_ line: String) async -> String? {
        let (pieces, status) = await runner.run(line)
        if status == 0 { return nil }
        let errors = pieces.filter(\.isError).map(\.text).joined()
        return errors.isEmpty ? "the command exited with code \(status)" : errors
    }
}

/// Connects docker command lines to the console in which they are typed.
private struct ConsoleCaller: DockerCaller {
    let session: any ClusterSession
    let id: OperationID
    let width: Int
    let environment: any ConsoleEnvironment
    let inbox: TabInbox
    /// The user's answers, or `nil` to confirm everything automatically.
    let responses: AsyncStream<[Int]>?

    var machines: [String] { environment.machines }

    var directory: String { environment.directory }

    func changeDirectory(to path: String) throws(DockerCommandError) {
        if let error = environment.changeDirectory(to: path) {
            throw DockerCommandError(error.message)
        }
    }

    func paths(startingWith prefix: String) -> [String] { environment.paths(startingWith: prefix) }

    func variable(_ name: String) -> String? { environment.variable(name) }

    func contents(of path: String) throws(DockerCommandError) -> [UInt8] {
        switch environment.read(path) {
        case .success(let bytes): return bytes
        case .failure(let error): throw DockerCommandError(error.message)
        }
    }

    func write(_ text: String, to path: String, isAppended: Bool) throws(DockerCommandError) {
        if let error = environment.write(text, to: path, isAppended: isAppended) {
            throw DockerCommandError(error.message)
        }
    }

    func composeConfig(of files: [String]) throws(DockerCommandError) -> String {
        if files.contains("-") {
            throw DockerCommandError("stdin (-) is not supported here: specify a file")
        }
        switch environment.composeConfig(of: files) {
        case .success(let text): return text
        case .failure(let error): throw DockerCommandError(error.message)
        }
    }

    func agreed(of plan: CommandPlan) async -> [Int] { await response(to: .changes(plan)) }

    private func response(to question: DockerQuestion) async -> [Int] {
        guard let responses else {
            if case .changes(let plan) = question { return Array(plan.commands.indices) }
            return [0]
        }
        inbox.post(.dockerAsks(id, question))
        for await response in responses { return response }
        return []
    }

    func deployStack(
        _ line: Invocation,
        input: String?
    ) async throws(DockerCommandError) -> ShellRun.Outcome {
        let call = try StackCall(line, input: input)
        let plan: StackPlanText
        switch await environment.planStack(call, operation: id) {
        case .success(let text): plan = text
        case .failure(let error): throw DockerCommandError(error.message)
        }
        if !plan.successors.isEmpty {
            let names = plan.successors.joined(separator: ", ")
            throw DockerCommandError(
                """
                configs and secrets cannot be changed: run ':deploy --renew' to create new \
                versions (\(names))
                """
            )
        }
        // A plan without changes needs no confirmation.
        if !plan.isEmpty { try await agree(to: .deployStack(call, plan)) }
        return await output { await environment.deploy(id, in: $0) }
    }

    func removeStack(_ name: String) async throws(DockerCommandError) -> ShellRun.Outcome {
        try await agree(to: .removeStack(name))
        return await output { await $0.run(RemoveStacks(previewed: name)) }
    }

    private func agree(to question: DockerQuestion) async throws(DockerCommandError) {
        if await response(to: question).isEmpty { throw .notDone }
    }

    /// Runs a multi-step operation and collects its progress lines.
    private func output(of work: (HostingConsole) async -> Outcome) async -> ShellRun.Outcome {
        let lines = Mutex<[SafeText]>([])
        let channel = RunChannel { event in lines.withLock { $0 += event.steps } }
        let end = await work(HostingConsole(session, on: channel))
        channel.report(.ended(end))
        let text = lines.withLock { $0 }.map { $0.string + "\n" }.joined()
        switch end.code {
        case .done: return ShellRun.Outcome(output: text)
        case .interrupted: return ShellRun.Outcome(output: text, status: 130)
        default:
            return ShellRun.Outcome(output: text, errors: (end.failure ?? "") + "\n", status: 1)
        }
    }

    func show(_ text: String) {
        let piece = ShellRun.Piece(text: text, isError: false)
        inbox.post(.dockerOutput(id, [piece], status: nil))
    }

    func openTerminal(in task: TaskID, command: [String]) async throws(DockerCommandError) {
        let isShell = command.count == 1
        let end = isShell ? nil : localized("the command has exited; press any key to return")
        if let error = await environment.openTerminal(in: task, command: command, end: end) {
            throw DockerCommandError(error.message)
        }
    }
}
