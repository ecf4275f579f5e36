import Agents
import Basics
import ClusterSession
import NodeAccess
import Operations
import Reports
import Sending
import SwarmModel
import SwarmStore

/// Runs one command in a temporary job that has a service's image and settings.
package struct RunInService: Procedure {
    private static let stopTimeout = Duration.seconds(60)

    private let name: String
    private let command: [String]

    package init(_ command: [String], in name: String) {
        self.name = name
        self.command = command
    }

    /// An interrupted command gets its grace period to stop.
    package var shutdownTime: Duration { Self.stopTimeout + .usualShutdown }

    package var title: String? {
        var mask = CredentialMask()
        // The text that a script passes to another program can be a credential.
        let words = mask.arguments(command).map {
            $0.contains(where: "|<>".contains) ? CredentialMask.withoutInput($0) : $0
        }
        return "run \(name) -- " + words.map { QuotedCommand.quoted($0) }.joined(separator: " ")
    }

    package func run(in context: RunContext) async throws -> Outcome {
        let (session, progress) = (context.session, context.progress)
        if !context.isDryRun { try await session.writeGate.check() }
        let service = try await context.selection.one(name)
        let spec = try await admittedJob(of: service, in: context)
        let image = ImageMessages.short(spec.task.container.image)
        if context.isDryRun || progress.needsConfirmation {
            progress.note(
                "A temporary job runs the command with image \(image) and the settings of \(service.name)."
            )
        }
        if context.isDryRun { return .done }
        try await progress.confirm("Run the command?")

        // Swarm does not reveal the service's login. The user's own is deleted with the job.
        var options = RequestOptions()
        if let reference = ImageReference(spec.task.container.image) {
            options.sendsRegistryAuth = await session.isDenied(reference, withLogin: false)
        }
        try Task.checkCancellation()
        // An interruption must not lose the ID of a job that has been created.
        let creation = Task { [options] in
            try await session.submit(
                .createService(spec),
                by: Requester(accepting: context.accepted),
                options: options
            )
        }
        guard let job = try await creation.value.createdID.flatMap({ ServiceID($0) }) else {
            throw RunError("the swarm did not return the ID of job \(spec.name)")
        }
        let outcome: Outcome
        do { outcome = try await follow(job, in: context) } catch { outcome = Outcome(error) }
        await Task { await remove(job, named: spec.name, in: context) }.value
        return outcome
    }

    private func admittedJob(of service: Service, in context: RunContext) async throws
        -> ServiceSpec
    {
        let inventories = await NodeEngines.inventories(for: [service], in: context.session)
        let snapshot = await context.session.snapshot()
        let tag = String(UInt32.random(in: 0x100000...0xffffff), radix: 16)
        let job = OneOffJob(command, in: service, tag: tag, inventories: inventories, in: snapshot)
        if snapshot.simulatesPrograms, !Agents.isCommandKnown(job.spec.task.container) {
            let program = (job.spec.task.container.command + command)[0]
            throw RunError(refusing: Self.unknownProgram(program))
        }
        if let rejection = job.rejection {
            throw RunError(refusing: "\(service.name): \(rejection)")
        }
        for refusal in job.refusals
        where !context.accepted.accepts(refusal.override.kind, service: service.name, node: "") {
            throw refusal
        }
        if service.approvedRelease(in: snapshot.store, now: snapshot.now) != nil {
            context.progress.warn(
                "The command gets the newest release of \(service.name), which is unfinished."
            )
        }
        return job.spec
    }

    private static func unknownProgram(_ name: String) -> String {
        "a simulated cluster cannot run \(name). It has only a small shell, with commands such as echo, env and sleep."
    }

    /// Prints the output of the job's task until it has ended.
    private func follow(_ job: ServiceID, in context: RunContext) async throws -> Outcome {
        let started = try await task(of: job, in: context) { $0.state >= .running }
        context.progress.show("", changes: [])
        context.progress.end()
        let output = TaskOutput(of: started.id, in: context.session, to: context.progress)
        let following = Task { await output.print(follows: true) }
        defer { following.cancel() }
        let simulatesPrograms = await context.session.snapshot().simulatesPrograms
        let ended = try await task(of: job, in: context) { task in
            if simulatesPrograms, output.lastError.hasPrefix(Agents.simulatedNotePrefix) {
                throw RunError(Self.unknownProgram("a program of that command"))
            }
            return task.state > .running
        }
        following.cancel()
        await following.value
        // The last lines can arrive after the task's state.
        if ended.status.container != nil { await output.print(follows: false) }
        if ended.state == .complete { return .done }

        let status = ended.status.container?.exitCode ?? 0
        let hasExited = ended.status.error.contains("non-zero exit")
        let reason = ended.status.error.isEmpty ? "its task is \(ended.state)" : ended.status.error
        var outcome = Outcome(
            RunError(
                hasExited ? "the command exited with \(status)" : "the command failed: \(reason)"
            )
        )
        if (1...255).contains(status) { outcome.exitStatus = status }
        return outcome
    }

    /// Waits until the job's only task meets a condition.
    private func task(
        of job: ServiceID,
        in context: RunContext,
        until condition: (SwarmTask) throws -> Bool
    ) async throws -> SwarmTask {
        var clock = ProgressClock()
        var wasSeen = false
        while true {
            let snapshot = await context.session.snapshot()
            let task = snapshot.store.tasks(of: job).first
            if let task, try condition(task) { return task }
            let exists = snapshot.store.service(job) != nil
            if wasSeen, !exists { throw RunError("another client has removed the job") }
            wasSeen = exists
            if let node = task?.nodeID.flatMap({ snapshot.store.node($0) }),
                node.status.state == .down
            {
                throw RunError(
                    "\(node.displayName) went down, so the result of the command is unknown"
                )
            }
            clock.observe([task].compactMap(\.self), in: snapshot.store, now: snapshot.now)
            if task?.state == .running, snapshot.lostContact == nil {
                clock.noteProgress(at: snapshot.now)
            } else if let task {
                context.progress.show(
                    "the job is \(task.state)\(task.status.error.isEmpty ? "" : ": " + task.status.error)",
                    changes: []
                )
            }
            try context.wait.checkProgress(clock, now: snapshot.now)
            await StepPause.wait(snapshot.pollingInterval / 5, false)
            try Task.checkCancellation()
        }
    }

    private func remove(_ job: ServiceID, named name: String, in context: RunContext) async {
        // The job is this command's own, and an interruption asks to stop it.
        let isRunning = await context.session.snapshot().store.tasks(of: job).contains(
            where: \.isLive
        )
        let requester = Requester(accepting: [RiskAcceptance(.job), RiskAcceptance(.data)])
        do throws(EngineError) {
            try await context.session.submit(.removeService(job), by: requester)
            if isRunning { await waitForExit(of: job, in: context) }
        } catch {
            if error.status == 404 { return }
            context.progress.warn(
                "skep: cannot remove job \(name): \(error.message). Run skep cleanup later."
            )
        }
    }

    private func waitForExit(of job: ServiceID, in context: RunContext) async {
        context.progress.show("stopping the command")
        let deadline = ContinuousClock.now + Self.stopTimeout
        var hasExited = false
        try? await context.nodes.wait { snapshot in
            let tasks = snapshot.store.tasks(of: job)
            hasExited = !tasks.contains(where: \.isLive)
            let isUnreachable = tasks.compactMap(\.nodeID).contains {
                snapshot.store.node($0)?.status.state != .ready
            }
            return hasExited || isUnreachable || .now > deadline
        }
        context.progress.warn(
            hasExited ? "The command was stopped." : "The command may still be running."
        )
    }
}

extension ClusterSnapshot {
    fileprivate var simulatesPrograms: Bool { source.isSimulated && !hasRealReplicas }
}
