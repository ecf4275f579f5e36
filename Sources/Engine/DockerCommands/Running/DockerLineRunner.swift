import UncheckedWrites
import Basics
package import ClusterSession
import SwarmModel
import SwarmStore

/// Runs a shell line of docker commands against a session's cluster.
///
/// Every change requires the caller's confirmation.
package struct DockerLineRunner: Sendable {
    private let session: any ClusterSession
    private let caller: any DockerCaller
    /// The version of skep, for `docker version`.
    private let version: String

    package init(session: any ClusterSession, caller: any DockerCaller, version: String) {
        self.session = session
        self.caller = caller
        self.version = version
    }

    /// Runs a line to completion.
    ///
    /// - Parameter line: The line as typed.
    /// - Returns: The output that was not already displayed, and the exit code of the last command.
    package func run(_ line: String) async -> (pieces: [ShellRun.Piece], status: Int32) {
        var shell: ShellRun
        do throws(DockerCommandError) {
            shell = ShellRun(try ShellScript.read(line))
        } catch {
            return ([ShellRun.Piece(text: error.message + "\n", isError: true)], error.status)
        }
        var catchingUp: WriteVisibility?
        while true {
            switch shell.next() {
            case .finished(let pieces, let status): return (pieces, status)
            case .write(let text, let file, let isAppended):
                do throws(DockerCommandError) {
                    try caller.write(text, to: file, isAppended: isAppended)
                    shell.respond(ShellRun.Outcome())
                } catch {
                    shell.respond(ShellRun.Outcome(error))
                }
            case .run(let call):
                await catchingUp?.wait()
                catchingUp = Self.changes(call) ? await WriteVisibility(session) : nil
                var result = await outcome(of: call)
                if result.errors.contains("is ambiguous") {
                    let store = await session.snapshot().store
                    result.errors += LineAdvice.namesakes(in: result.errors, store: store)
                }
                shell.respond(result)
            }
        }
    }

    private static func changes(_ call: ShellRun.Call) -> Bool {
        guard case .call(let line)? = try? DockerGrammar.read(call.arguments) else { return false }
        return CommandPlan.isFor(line)
            || [["stack", "deploy"], ["stack", "rm"]].contains(line.command)
    }

    private func outcome(of call: ShellRun.Call) async -> ShellRun.Outcome {
        var line: Invocation?
        do throws(DockerCommandError) {
            if let output = try output(ofFileCommand: call.arguments) {
                return ShellRun.Outcome(output: output)
            }
            switch try DockerGrammar.read(call.arguments, width: caller.width) {
            case .help(let text): return ShellRun.Outcome(output: text)
            case .call(let read):
                line = read
                return try await outcome(of: read, in: call)
            }
        } catch {
            var outcome = ShellRun.Outcome(error)
            if let advice = LineAdvice.text(after: error, of: line, in: caller.directory) {
                outcome.errors += "\n\(advice)\n"
            }
            return outcome
        }
    }

    /// Implements `cd`, `pwd`, `ls` and `cat`, and returns `nil` for any other program.
    private func output(ofFileCommand arguments: [String]) throws(DockerCommandError) -> String? {
        let paths = arguments.dropFirst().filter { !$0.hasPrefix("-") }
        switch arguments.first {
        case "ls":
            var names: [String] = []
            for path in paths.isEmpty ? ["."] : paths {
                let prefix = path.hasSuffix("/") ? path : path + "/"
                let inside = caller.paths(startingWith: prefix).map {
                    String($0.dropFirst(prefix.count))
                }
                let siblings = caller.paths(startingWith: String(prefix.dropLast()))
                guard
                    !inside.isEmpty || path == "."
                        || siblings.contains(where: [path, prefix].contains)
                else {
                    throw DockerCommandError("ls: \(path): no such file or directory")
                }
                names += siblings.contains(path) ? [path] : inside
            }
            return names.map { $0 + "\n" }.joined()
        case "cat":
            if paths.isEmpty { throw DockerCommandError("cat: specify a file") }
            var bytes: [UInt8] = []
            for path in paths { bytes += try caller.contents(of: path) }
            guard let text = String(validating: bytes, as: UTF8.self) else {
                throw DockerCommandError("cat: only text files are supported")
            }
            return text
        case "pwd": return caller.directory + "\n"
        case "cd":
            if arguments.count > 2 { throw DockerCommandError("cd: too many arguments") }
            try caller.changeDirectory(to: arguments.count > 1 ? arguments[1] : "~")
            return ""
        default: return nil
        }
    }

    private func outcome(
        of line: Invocation,
        in call: ShellRun.Call
    ) async throws(DockerCommandError) -> ShellRun.Outcome {
        if DockerOutput.covers(line) { return await output(to: line) }
        if CommandPlan.isFor(line) { return try await change(by: line, input: call.input) }
        switch line.command {
        case ["service", "logs"], ["container", "logs"]:
            return try await logs(of: line, isShown: call.isShown)
        case ["stack", "config"]:
            let text = try caller.composeConfig(of: line.values("compose-file"))
            return ShellRun.Outcome(output: text)
        case ["stack", "deploy"]: return try await caller.deployStack(line, input: call.input)
        case ["stack", "rm"]:
            var all = ShellRun.Outcome()
            for name in line.arguments {
                do throws(DockerCommandError) {
                    let outcome = try await caller.removeStack(name)
                    all.output += outcome.output
                    all.errors += outcome.errors
                    all.status = max(all.status, outcome.status)
                } catch {
                    // Keep the output for the stacks that were already removed.
                    all.errors += error.message + "\n"
                    all.status = error.status
                    break
                }
            }
            return all
        case ["container", "exec"]:
            let container = try await container(line.arguments.first ?? "")
            try await caller.openTerminal(
                in: container.id,
                command: Array(line.arguments.dropFirst())
            )
            return ShellRun.Outcome()
        default:
            let name = line.command.joined(separator: " ")
            throw DockerCommandError(
                "docker \(name) is not supported in skep: it applies to a single node's engine"
            )
        }
    }

    // MARK: - Read-only commands

    private func output(to line: Invocation) async -> ShellRun.Outcome {
        let snapshot = await session.snapshot()
        var engine = TargetEngineState(snapshot, version: version)
        if let machines = session as? any MachineSession, let node = engine.node {
            engine.machine = await machines.machine(of: node)
            engine.rejection = await machines.readingRejection(by: node)
        }
        var texts: [ObjectReference: String] = [:]
        for object in DockerOutput.objects(for: line, by: engine) {
            texts[object] = await session.json(of: object)
        }
        return DockerOutput.output(line, by: engine, texts: texts) ?? ShellRun.Outcome()
    }

    private func container(_ reference: String) async throws(DockerCommandError) -> SwarmTask {
        let store = await session.snapshot().store
        do throws(EngineError) {
            return try StoreLookup(store: store).container(reference).task
        } catch {
            throw DockerCommandError(fromDaemon: error)
        }
    }

    private func logs(
        of line: Invocation,
        isShown: Bool
    ) async throws(DockerCommandError) -> ShellRun.Outcome {
        let query = try DockerLogs(line, in: await session.snapshot())
        var request = query.request
        // Piped or captured output must end, so it cannot follow the logs.
        request.follow = request.follow && isShown
        var output = ""
        for await lines in await session.logs(request) {
            let text = lines.filter(query.wants).map(query.text(of:)).joined()
            if isShown { caller.show(text) } else { output += text }
            if Task.isCancelled { break }
        }
        return ShellRun.Outcome(output: output)
    }

    // MARK: - Commands that make changes

    private func change(
        by line: Invocation,
        input: String?
    ) async throws(DockerCommandError) -> ShellRun.Outcome {
        let snapshot = await session.snapshot()
        let store = snapshot.store
        var networks: [String: NetworkID] = [:]
        for name in CommandPlan.unlistedNetworks(of: line, in: store) {
            networks[name] = try? await session.network(called: name)?.id
        }
        var environment = CallerEnvironment(
            store: store,
            volumeNode: TargetEngineState(snapshot).volumeNode,
            directory: caller.directory,
            unlistedNetworks: networks,
            file: { [caller] path throws(DockerCommandError) in
                if path == "-" { return Array((input ?? "").utf8) }
                return try caller.contents(of: path)
            },
            variable: { [caller] in caller.variable($0) }
        )
        environment.machines = caller.machines
        var plan = try CommandPlan(line, in: environment)
        if !plan.commands.isEmpty {
            let agreed = await caller.agreed(of: plan)
            if agreed.isEmpty { throw .notDone }
            plan.keep(agreed)
        }
        var run = CommandRun(plan, for: store)
        while let step = run.next(in: await session.snapshot().store) {
            await execute(step, of: &run) { [environment] store in
                var now = environment
                now.store = store
                return try? CommandPlan(line, in: now)
            }
        }
        let isAwaited = plan.awaitsServices && run.status == 0 && !line.isOn("quiet")
        return ShellRun.Outcome(
            output: run.output,
            errors: run.errors + (isAwaited ? Self.background(plan) : ""),
            status: run.status
        )
    }

    /// Sends a step's request and records the result; `plan` rebuilds the plan for a retry.
    private func execute(
        _ step: CommandStep,
        of run: inout CommandRun,
        plan: (Store) -> CommandPlan?
    ) async {
        var next: CommandStep? = step
        while let step = next, let command = step.command {
            next = nil
            do throws(EngineError) {
                let before = await session.snapshot().store.cluster
                let outcome = try await session.perform(command, options: step.options)
                run.accept(outcome, in: await store(reporting: step.reply, unlike: before))
            } catch {
                next = await again(after: error, &run, plan)
                if next == nil { run.refuse(error) }
            }
        }
    }

    /// Returns the cluster state once it contains the new keys that the reply prints.
    private func store(reporting reply: CommandReply, unlike before: Cluster) async -> Store {
        var store = await session.snapshot().store
        guard reply.printsNewKey else { return store }
        // skep reloads the state of a real engine only after a short delay, so poll until the keys
        // change.
        for _ in 0..<100
        where store.cluster.joinTokens == before.joinTokens
            && store.cluster.unlockKey == before.unlockKey
        {
            guard (try? await Task.sleep(for: .milliseconds(100))) != nil else { break }
            store = await session.snapshot().store
        }
        return store
    }

    /// Returns the step updated for a retry, if it was rejected only because of an outdated
    /// version.
    private func again(
        after error: EngineError,
        _ run: inout CommandRun,
        _ plan: (Store) -> CommandPlan?
    ) async -> CommandStep? {
        guard error.isOutOfSequence else { return nil }
        // The queried manager may briefly lag behind the leader.
        for _ in 0..<10 {
            let store = await session.snapshot().store
            let now = plan(store)
            if let step = run.again(in: store, planned: now) { return step }
            if now?.changes != run.plan.changes { return nil }
            guard (try? await Task.sleep(for: .milliseconds(100))) != nil else { return nil }
        }
        return nil
    }

    /// Returns the message that Docker prints when the user stops waiting for a service.
    ///
    /// - Source: docker/cli `cli/command/service/progress/progress.go`.
    private static func background(_ plan: CommandPlan) -> String {
        let names = plan.changes.map(\.name).joined(separator: " ")
        return """
            Operation continuing in background.
            Use `docker service ps \(names)` to check progress.

            """
    }
}

extension EngineError {
    /// Whether the object was modified after it was read.
    fileprivate var isOutOfSequence: Bool { message.contains("update out of sequence") }
}
