package import Basics
package import ContainerShell
package import SwarmModel
import SwarmStore

// Runs container commands that the simulated shell supports. The command's behavior determines the
// task's status.
extension Agents {
    /// The maximum number of shell steps that a command may run without sleeping or blocking.
    ///
    /// A command that exceeds this limit is stopped.
    static let stepLimit = 20_000
    /// The minimum sleep time, because shorter sleeps would produce too many steps to simulate.
    private static let shortestPause = Duration.milliseconds(10)
    /// The maximum number of shell steps to simulate after a stop signal.
    ///
    /// A command that is still running is then treated as killed.
    private static let lastTurnsMaximum = 2_000

    /// The start of the line that says that a program is beyond the simulated shell.
    package static let simulatedNotePrefix = "(simulated) "

    /// Whether the simulated shell can run the command of a container spec.
    package static func isCommandKnown(_ spec: ContainerSpec) -> Bool {
        guard let word = (spec.command + spec.args).first else { return false }
        if ShellProcess.knows(word, FileTree.base(of: spec.image)) { return true }
        return spec.configs.contains { config in
            config.file.map { ContainerPath.absolute($0.name, from: "/") == word } ?? false
        }
    }

    /// Creates the simulated shell process and file system for a container's command, if the shell
    /// supports the command.
    mutating func prepareCommand(
        _ container: inout Container,
        _ task: SwarmTask,
        _ recipe: ContainerTemplate,
        _ store: Store
    ) {
        let spec = recipe.spec.value.container
        guard replicas == .simulation, recipe.runsCommand, store.rules >= .third,
            container.image >= 0, container.startFailure.isEmpty, runSlot(of: task.id) == nil
        else { return }
        let profile = images.profiles[Int(container.image)]
        let id = containerID(ofTaskSeed: container.seed).description
        let hostname = spec.hostname.isEmpty ? String(id.prefix(12)) : spec.hostname
        let addresses = task.networks.compactMap { $0.addresses.first }
        let files = FileTree.container(
            of: task.image,
            spec,
            hostname: hostname,
            addresses: addresses,
            at: epoch + (container.preparingAt - .zero),
            config: { store.config($0)?.spec.data }
        )
        var setting = ProcessSetting(
            hostname: hostname,
            environment: profile.environment + spec.environment,
            directory: spec.directory,
            user: spec.user,
            addresses: addresses,
            isTerminal: spec.tty,
            isFirst: !(spec.initProcess ?? false)
        )
        setting.patience = Self.stepLimit
        let run = ContainerCommandState(
            task: task.id,
            process: ShellProcess(arguments: spec.command + spec.args, setting: setting),
            files: files,
            probe: recipe.health.map { HealthProbe($0.check) },
            hasInput: spec.tty || spec.openStdin,
            successor: FileTree.isKnown(task.image)
                ? nil : .init(exit: container.exit, health: container.health)
        )
        let slot = runs.insert(run)
        runSlots.add(task.id.digits, at: Int(slot))
        container.run = slot
        container.exit = nil
        container.health = nil
    }

    func runSlot(of task: TaskID) -> Int32? {
        if runs.count == 0 { return nil }
        return runSlots.position(of: task.digits) { runs[Int32($0)]?.task == task }.map {
            Int32($0)
        }
    }

    /// Discards the command and log of a deleted task.
    mutating func forgetCommand(of task: TaskID) {
        guard let slot = runSlot(of: task) else { return }
        if let container = containerSlot(of: task) { containers[container]?.run = nil }
        runs.remove(slot)
        runSlots.remove(task.digits, at: Int(slot))
    }

    /// Ends the command of a terminated container and keeps its log.
    mutating func endCommand(_ slot: Int32, at moment: Moment) {
        guard let number = containers[slot]?.run, runs[number]?.process != nil else { return }
        runs[number]?.output.flush(at: moment)
        runs[number]?.process = nil
        runs[number]?.probe = nil
        runs[number]?.question = nil
        runs[number]?.wakeAt = nil
        runs[number]?.files = FileTree.none
    }

    // MARK: - Running

    /// Starts the command of a container that has just started.
    mutating func beginCommand(_ slot: Int32, at moment: Moment) {
        guard let container = containers[slot], let number = container.run else { return }
        if runs[number]?.probe == nil {
            containers[slot]?.runningAt = moment
        } else {
            runs[number]?.probe?.begin(at: moment)
        }
        queueReport(slot, at: moment)
        if runs[number]?.hasInput == false { stepCommand(slot, .inputEnded, at: moment) }
        stepCommand(slot, .begin, at: moment)
    }

    /// Runs the steps of a command and its health check that are due.
    mutating func continueCommand(_ slot: Int32, at moment: Moment) {
        guard let number = containers[slot]?.run else { return }
        if let wakeAt = runs[number]?.wakeAt, wakeAt <= moment {
            stepCommand(slot, .woke, at: moment)
        }
        if let probe = runs[number]?.probe, probe.due <= moment, containers[slot]?.isOver == false {
            continueProbe(slot, at: moment)
        }
    }

    /// The time of the next step of a command or its health check.
    func commandDue(_ container: Container) -> Moment? {
        guard let number = container.run, let run = runs[number], run.process != nil else {
            return nil
        }
        return [run.wakeAt, run.probe?.due].compactMap { $0 }.min()
    }

    /// Runs a command until it blocks.
    mutating func stepCommand(
        _ slot: Int32,
        _ event: ShellProcess.Event,
        at moment: Moment
    ) {
        guard let container = containers[slot], let number = container.run,
            var run = runs[number], var process = run.process
        else { return }
        runs[number]?.process = nil
        var event = event
        var ending: Int32?
        var isOver = false
        while !isOver {
            isOver = true
            switch process.step(event, &run.files, now: epoch + (moment - .zero)) {
            case .wrote(let output):
                run.output.add(output.out, isError: false, at: max(moment, writingAt))
                run.output.add(output.error, isError: true, at: max(moment, writingAt))
                event = .woke
                isOver = false
            case .asks(let question):
                run.question = question
                run.wakeAt = nil
                asked.append(slot)
            case .sleeps(let time): run.wakeAt = moment + max(time, Self.shortestPause)
            case .reads: run.wakeAt = nil
            case .ended(let code): ending = code
            case .notFound(let name):
                if run.successor != nil {
                    run.output.add(Self.note(name), isError: true, at: max(moment, writingAt))
                    run.isSucceeded = true
                } else {
                    event = .woke
                    isOver = false
                }
            }
        }
        run.output.flush(at: max(moment, writingAt))
        run.process = process
        runs[number] = run
        if let ending {
            endCommand(slot, at: moment)
            end(slot, code: ending, at: moment)
        } else if run.isSucceeded {
            succeed(slot, run, at: moment)
        }
    }

    private static func note(_ name: String) -> [UInt8] {
        Array("\(simulatedNotePrefix)\(name) now behaves as described in the image catalog\n".utf8)
    }

    /// Ends the shell command, and lets the ``ImageProfile`` determine the container's exit and
    /// health from now on.
    private mutating func succeed(_ slot: Int32, _ run: ContainerCommandState, at moment: Moment) {
        endCommand(slot, at: moment)
        containers[slot]?.run = nil
        containers[slot]?.exit = run.successor?.exit
        containers[slot]?.health = run.successor?.health
        if run.successor?.health == nil { containers[slot]?.runningAt = moment }
    }

    // MARK: - Stopping

    /// Runs a command until it exits after a stop request.
    ///
    /// The command's network requests fail from this point, because the container has left its
    /// networks.
    ///
    /// - Parameters:
    ///   - slot: the index of the command's container in `containers`.
    ///   - signal: the signal to send.
    ///   - moment: the time at which the signal is sent.
    /// - Returns: the time until the exit and the exit code, or `nil` if the image profile
    ///   determines them.
    mutating func stopCommand(
        _ slot: Int32,
        by signal: UInt8,
        at moment: Moment
    ) -> (time: Duration, code: Int32)? {
        guard let container = containers[slot], let number = container.run,
            container.phase == .started, var run = runs[number], var process = run.process
        else { return nil }
        runs[number]?.process = nil
        let last = moment + .nanoseconds(min(container.stopGrace, 1 << 60))
        var time = run.wakeAt.map { min($0, moment) } ?? moment
        var event = run.question == nil ? ShellProcess.Event.woke : .answered(ShellOutput(code: 1))
        var isReported = false
        var stop: (time: Duration, code: Int32) = (last - moment, Self.killed)
        turns: for _ in 0..<Self.lastTurnsMaximum {
            if !isReported, time >= moment {
                isReported = true
                time = moment
                event = .signal(signal)
            }
            switch process.step(event, &run.files, now: epoch + (time - .zero)) {
            case .wrote(let output):
                run.output.add(output.out, isError: false, at: time)
                run.output.add(output.error, isError: true, at: time)
                event = .woke
            case .asks: event = .answered(ShellOutput(code: 1))
            case .notFound: event = .woke
            case .sleeps(let pause):
                event = .woke
                time = isReported ? time + pause : min(time + pause, moment)
                if time > last { break turns }
            case .reads:
                if isReported { break turns }
                time = moment
            case .ended(let code):
                stop = (time - moment, code)
                break turns
            }
        }
        run.process = process
        runs[number] = run
        endCommand(slot, at: moment + stop.time)
        return stop
    }

    // MARK: - Queries to the cluster

    /// A request, such as a DNS lookup, that a container's command or health check sends to the
    /// cluster.
    package struct CommandQuestion: Sendable {
        package let task: TaskID
        package let question: ShellQuestion
        let slot: Int32
        let isProbe: Bool
    }

    /// Removes and returns the requests that container commands have sent to the cluster, in order.
    package mutating func takeQuestions() -> [CommandQuestion] {
        if asked.isEmpty { return [] }
        var seen: Set<Int32> = []
        let slots = asked.filter { seen.insert($0).inserted }
        asked = []
        return slots.flatMap { slot -> [CommandQuestion] in
            guard let container = containers[slot], let number = container.run,
                let run = runs[number]
            else { return [] }
            func made(_ question: ShellQuestion?, isProbe: Bool) -> CommandQuestion? {
                question.map {
                    CommandQuestion(
                        task: container.task,
                        question: $0,
                        slot: slot,
                        isProbe: isProbe
                    )
                }
            }
            return [
                made(run.question, isProbe: false), made(run.probe?.question, isProbe: true),
            ]
            .compactMap { $0 }
        }
    }

    /// Passes the cluster's response to a command.
    package mutating func respond(
        _ question: CommandQuestion,
        with output: ShellOutput,
        now: Moment
    ) {
        guard let container = containers[question.slot], container.task == question.task,
            let number = container.run
        else { return }
        if question.isProbe {
            guard runs[number]?.probe?.question != nil else { return }
            runs[number]?.probe?.question = nil
            stepProbe(question.slot, .answered(output), at: now)
        } else {
            guard runs[number]?.question != nil else { return }
            runs[number]?.question = nil
            stepCommand(question.slot, .answered(output), at: now)
        }
        awaitNextChange(question.slot, at: now)
    }

    // MARK: - Files

    /// The files of a container that runs a simulated command, or `nil` for any other container.
    package func files(of task: TaskID) -> FileTree? {
        guard let slot = runSlot(of: task), let run = runs[slot], run.process != nil else {
            return nil
        }
        return run.files
    }

    /// Applies file changes to a container's simulated file system, after a command other than its
    /// main command made them.
    ///
    /// - Returns: whether the container is running a simulated command.
    package mutating func changeFiles(of task: TaskID, _ edits: FileTree.Edits) -> Bool {
        guard let slot = runSlot(of: task), runs[slot]?.process != nil else { return false }
        runs[slot]?.files.apply(edits)
        return true
    }

    /// Whether a container's command accepts connections, or `nil` if the image profile determines
    /// this.
    package func listens(_ task: TaskID) -> Bool? {
        guard let slot = runSlot(of: task), let process = runs[slot]?.process else { return nil }
        return process.listens
    }
}
