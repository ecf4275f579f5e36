import Basics
import ContainerShell
import Machines
import SwarmModel

// Runs the simulated processes of standalone containers, one step at a time.
extension EngineHost {
    static let killed: Int32 = 137

    /// Creates a container's main process.
    func process(of container: StandaloneContainer) -> ShellProcess {
        ShellProcess(
            arguments: container.command,
            setting: setting(
                of: container,
                [],
                user: container.config.text("User"),
                directory: container.config.text("WorkingDir"),
                isTerminal: container.isTerminal,
                isFirst: container.host["Init"]?.flag != true
            )
        )
    }

    /// Creates the process for an exec.
    func process(_ exec: EngineExec, in container: StandaloneContainer) -> ShellProcess {
        let (user, directory) = (container.config.text("User"), container.config.text("WorkingDir"))
        return ShellProcess(
            arguments: exec.arguments,
            setting: setting(
                of: container,
                exec.environment,
                user: exec.user.isEmpty ? user : exec.user,
                directory: exec.directory.isEmpty ? directory : exec.directory,
                isTerminal: exec.isTerminal,
                isFirst: false
            )
        )
    }

    private func setting(
        of container: StandaloneContainer,
        _ more: [String],
        user: String,
        directory: String,
        isTerminal: Bool,
        isFirst: Bool
    ) -> ProcessSetting {
        let names = Set(more.map { $0.prefix { $0 != "=" } })
        let own = engine.environment(of: container.id).filter {
            !names.contains($0.prefix { $0 != "=" })
        }
        var setting = ProcessSetting(
            hostname: container.config.text("Hostname"),
            environment: own + more,
            directory: directory,
            user: user,
            addresses: (engine.networkOwner(of: container.id)?.endpoints ?? [])
                .filter { !$0.address.isEmpty }.map { "\($0.address)/\($0.prefixLength)" },
            isTerminal: isTerminal,
            isFirst: isFirst,
            firstCommand: isFirst ? "" : container.command.joined(separator: " ")
        )
        setting.groups = container.host.texts("GroupAdd")
        return setting
    }

    /// Runs a process until it exits.
    ///
    /// - Returns: its exit code.
    func live(_ key: String) async -> Int32 {
        guard let id = processes.container(of: key) else { return Self.killed }
        var event = ShellProcess.Event.begin
        while !processes.isKilled(key) {
            if processes.isPaused(id) {
                await withCheckedContinuation { processes.waitForResume(id, $0) }
                continue
            }
            let now = await context.now
            guard let step = advance(key, event, in: id, at: now) else { break }
            switch step {
            case .wrote(let output):
                await deliver(output, of: key)
                event = processes.next(for: key) ?? .woke
            case .asks(let question): event = .answered(await response(question, from: id))
            case .sleeps(let time):
                guard let next = await hear(key, within: time) else { return Self.killed }
                event = next
            case .reads:
                guard let next = await hear(key, within: nil) else { return Self.killed }
                event = next
            case .ended(let code): return code
            case .notFound(let word):
                if key == id.description, let container = engine.containers[id],
                    container.command.first == word, isOwnProgram(word, of: container)
                {
                    return await actOut(id)
                }
                event = .woke
            }
        }
        return Self.killed
    }

    private func advance(
        _ key: String,
        _ event: ShellProcess.Event,
        in id: ContainerID,
        at now: WallTime
    ) -> ShellProcess.Step? {
        withEngine { engine in
            processes.step(key) { process in
                engine.withFiles(of: id) { process.step(event, &$0, now: now) }
            }
        }
    }

    /// Waits for a process's next event: input, a signal or a timeout.
    func hear(_ key: String, within time: Duration?) async -> ShellProcess.Event? {
        if let event = processes.next(for: key) { return event }
        let number = processes.nextNumber()
        let alarm = time.map { time in
            Task {
                await context.sleep(time)
                if !Task.isCancelled { self.processes.wake(key, number) }
            }
        }
        defer { alarm?.cancel() }
        return await withCheckedContinuation { processes.wait(key, number, $0) }
    }

    /// Sends a process's output to its destination.
    ///
    /// For a terminal, each newline gets a carriage return.
    func deliver(_ output: ShellOutput, of key: String, isCooked: Bool = false) async {
        var output = output
        if processes.isTerminal(key), !isCooked {
            output.out = Self.cooked(output.out + output.error)
            output.error = []
        }
        if let stream = processes.output(of: key) {
            stream.yield(output)
            return
        }
        guard let id = processes.container(of: key) else { return }
        let now = await context.now
        write(output.out, isError: false, by: id, at: now)
        write(output.error, isError: true, by: id, at: now)
    }

    private static func cooked(_ bytes: [UInt8]) -> [UInt8] {
        bytes.flatMap { $0 == 0x0A ? [0x0D, 0x0A] : [$0] }
    }

    // MARK: - Health

    /// Runs a container's health check repeatedly until the task is canceled.
    func watchHealth(of id: ContainerID) async {
        guard let check = HealthCheckRule(engine.containers[id]?.config["Healthcheck"]) else {
            return
        }
        let start = await context.now
        while !Task.isCancelled {
            let now = await context.now
            await context.sleep(
                check.pause(engine.containers[id]?.health?.status ?? "", after: now - start)
            )
            guard !Task.isCancelled, let container = engine.containers[id], container.isRunning
            else { return }
            if container.run.phase == .paused { continue }
            let probe = await probe(container, check)
            if Task.isCancelled { return }
            withEngine { $0.record(probe, of: id) }
            changed()
        }
    }

    private func probe(
        _ container: StandaloneContainer,
        _ check: HealthCheckRule
    ) async -> HealthRecord.Probe {
        let start = await context.now
        let word = check.arguments.first ?? ""
        if !ShellProcess.knows(word, container.files) {
            // The health check calls the image's own program, so take the result from skep's
            // catalog of simulated images.
            let isHealthy = await isHealthy(container)
            return HealthRecord.Probe(
                start: start,
                end: start,
                exitCode: isHealthy ? 0 : 1,
                output: "(simulated)"
            )
        }
        let key = "probe of \(container.id)"
        let (stream, continuation) = AsyncStream.makeStream(of: ShellOutput.self)
        var exec = EngineExec(id: key, container: container.id, arguments: check.arguments)
        exec.user = container.config.text("User")
        processes.add(
            key,
            process(exec, in: container),
            in: container.id,
            isTerminal: false,
            continuation
        )
        processes.send(.inputEnded, to: key)
        let alarm = Task {
            await context.sleep(check.timeout)
            if !Task.isCancelled { self.processes.kill(key) }
        }
        let code = await live(key)
        let isLate = processes.isKilled(key)
        alarm.cancel()
        processes.remove(key)
        continuation.finish()
        var bytes: [UInt8] = []
        for await output in stream { bytes += output.out + output.error }
        let text = String(decoding: bytes.prefix(4_096), as: UTF8.self)
        return HealthRecord.Probe(
            start: start,
            end: await context.now,
            exitCode: isLate ? -1 : code,
            output: isLate
                ? "Health check exceeded timeout (\(GoDuration.format(check.timeout)))" : text
        )
    }
}
