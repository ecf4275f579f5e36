package import Basics
import Cells
package import ClusterSession
package import Console
import DockerCommands
import StackDeployment
package import SwarmModel

/// What the console needs of the machine it runs on, besides a cluster and a terminal.
package protocol ConsoleEnvironment: Sendable {
    /// Puts a theme in place.
    ///
    /// - Returns: why it could not be; `nil` when it is in place.
    func useTheme(_ name: String) -> SafeText?

    /// Draws the whole terminal anew.
    func repaint()

    /// Remembers that this user needs no hints any more.
    func endHints()

    /// Keeps how tables are arranged for the next start.
    ///
    /// - Returns: why it could not be; `nil` when it was.
    func remember(_ memory: ViewMemory) -> EngineError?

    /// Runs a plugin beside the screen, or on the terminal while that is not the console's.
    ///
    /// - Returns: its exit code, once it has ended; `report` gets its lines until then.
    func run(
        _ call: PluginCall,
        report: @escaping @Sendable ([SafeText]) -> Void
    ) async -> Int32

    /// Reads stack files and compares them with the cluster.
    func planStack(
        _ call: StackCall,
        operation: OperationID
    ) async -> Result<StackPlanText, EngineError>

    /// What plays a deed on a copy of the cluster where that is not the console's to know.
    ///
    /// - Throws: that the plan is gone.
    func script(of rehearsal: DryRun) throws(EngineError) -> any ForecastScript

    /// Carries out the plan of that operation; `report` gets each line as it happens.
    ///
    /// `isStopped` is asked between two steps; a cancelled task waits for no answer, either.
    func deployStack(
        _ operation: OperationID,
        isStopped: @Sendable () -> Bool,
        report: @Sendable (SafeText) -> Void
    ) async -> OperationEnd

    /// Takes back what that deployment had made when it failed.
    func takeBackStack(
        _ operation: OperationID,
        isStopped: @Sendable () -> Bool,
        report: @Sendable (SafeText) -> Void
    ) async -> OperationEnd

    /// Removes everything of a stack but its named volumes.
    func removeStack(
        _ name: String,
        isStopped: @Sendable () -> Bool,
        report: @Sendable (SafeText) -> Void
    ) async -> OperationEnd

    /// Gives a text to the user's editor, and the terminal with it.
    ///
    /// Returns what was saved, or why there is nothing.
    func edit(_ text: String, named name: String) async -> Result<String, EngineError>

    /// Gives the terminal to a command in the container of a task, until it ends.
    ///
    /// With words for its end, the user presses a key then, to have read what it wrote.
    ///
    /// Returns why it could not be started; `nil` when it was.
    func openTerminal(in task: TaskID, command: [String], end: String?) async -> EngineError?

    /// Reads a file; the reason, in words for the user, when it cannot be read.
    func read(_ path: String) -> Result<[UInt8], EngineError>

    /// The folder that relative paths begin at.
    var folder: String { get }

    /// Changes that folder.
    ///
    /// - Returns: why it could not be; `nil` when it was.
    func changeFolder(to path: String) -> EngineError?

    /// The value of an environment variable; `nil` if there is none.
    func variable(_ name: String) -> String?

    /// Writes a file as `>` does, or adds to it as `>>` does.
    ///
    /// - Returns: why it could not be written; `nil` when it was.
    func write(_ text: String, to path: String, isAppended: Bool) -> EngineError?

    /// The one file that several Compose files come to.
    func composeConfig(of files: [String]) -> Result<String, EngineError>

    /// Does something for a lesson.
    ///
    /// - Returns: why it could not be; `nil` when it was.
    func carryOut(_ wish: LessonWish) async -> EngineError?

    /// Asks nodes' own engines; `report` gets what they reply until it has ended or is cancelled.
    func ask(_ call: NodeCall, report: @escaping @Sendable (NodeReply) -> Void) async

    /// Shows an address in the user's browser, if there is one.
    func browse(_ address: String)

    /// The lessons that there are, and what was reached of them.
    func lessons() async -> [LessonEntry]

    /// The machines that are in no swarm until somebody lets them join, by name.
    var machines: [String] { get }

    /// Writes a text where the user finds it.
    func save(_ text: String, to place: SaveDestination) -> SaveOutcome
}

extension ConsoleEnvironment {
    package func carryOut(_ wish: LessonWish) async -> EngineError? {
        EngineError(status: 501, message: "lessons are learned with skep learn")
    }

    package func lessons() async -> [LessonEntry] { [] }

    package func browse(_ address: String) {}

    package func ask(_ call: NodeCall, report: @escaping @Sendable (NodeReply) -> Void) async {}

    package var machines: [String] { [] }
}

/// Carries out what the console wants done; what takes time runs beside the loop.
struct EffectRunner {
    let session: any ClusterSession
    let screen: any Screen
    let environment: any ConsoleEnvironment
    let inbox: TabInbox
    let watcher: (any ConsoleWatcher)?
    private var streams: [LogStreamID: Task<Void, Never>] = [:]
    private var forecasts: [ForecastID: Task<Void, Never>] = [:]
    private var plugins: [OperationID: Task<Void, Never>] = [:]
    private var nodeCalls: [NodeCallID: Task<Void, Never>] = [:]
    private var dockerLines: [OperationID: DockerLineTask] = [:]
    var works: [OperationID: RunningOperation] = [:]

    init(
        session: any ClusterSession,
        screen: any Screen,
        environment: any ConsoleEnvironment,
        inbox: TabInbox,
        watcher: (any ConsoleWatcher)? = nil
    ) {
        self.session = session
        self.screen = screen
        self.environment = environment
        self.inbox = inbox
        self.watcher = watcher
    }

    /// Ends what goes on for ever.
    ///
    /// - Returns: what takes a moment to end, to be waited for.
    mutating func stop() -> [Task<Void, Never>] {
        for stream in streams.values { stream.cancel() }
        for forecast in forecasts.values { forecast.cancel() }
        for plugin in plugins.values { plugin.cancel() }
        for call in nodeCalls.values { call.cancel() }
        for work in works.values { work.stop(awaitsStep: false) }
        for line in dockerLines.values { line.task.cancel() }
        defer {
            plugins = [:]
            works = [:]
        }
        streams = [:]
        forecasts = [:]
        return Array(plugins.values) + works.values.map(\.task)
    }

    /// Carries out one effect.
    mutating func carryOut(_ effect: ConsoleEffect, in group: inout DiscardingTaskGroup) {
        switch effect {
        case .suspend: screen.suspend()
        case .redraw: environment.repaint()
        case .copy(let text): screen.copy(text)
        case .browse(let address): environment.browse(address)
        case .notify(let words): screen.notify(words)
        case .hintsFollowed: environment.endHints()
        case .remember(let memory): warn(of: environment.remember(memory))
        case .setTheme(let name):
            inbox.post(.themeChanged(name: name, error: environment.useTheme(name)))
        // Tabs take these themselves.
        case .tab, .quit: break

        case .lesson(let wish):
            beside(&group) { runner in
                let refusal = await runner.environment.carryOut(wish)
                runner.inbox.post(.snapshot(await runner.session.snapshot()))
                let words = refusal.map { SafeText(sanitizing: $0.message) }
                runner.inbox.post(.lesson(.carriedOut(wish, refusal: words)))
            }

        case .listLessons:
            beside(&group) { runner in
                runner.inbox.post(.lesson(.listed(await runner.environment.lessons())))
            }

        case .askNodes(let call, let id):
            nodeCalls[id] = Task { [environment, inbox] in
                await environment.ask(call) { inbox.post(.nodes(id, $0)) }
            }
        case .stopAsking(let id): nodeCalls.removeValue(forKey: id)?.cancel()

        case .openLogs(let request, let id): open(request, as: id)
        case .closeLogs(let id): streams.removeValue(forKey: id)?.cancel()

        case .forecast(let request, let id):
            lookAhead(as: id) { [session] () async throws(EngineError) in
                try await session.forecastRecorded(request)
            }
        case .rehearse(let rehearsal, let id):
            lookAhead(as: id) { [session, environment] () async throws(EngineError) in
                if let script = rehearsal.script { return try await session.rehearse(script) }
                return try await session.rehearse(try environment.script(of: rehearsal))
            }
        case .cancelForecast(let id): forecasts.removeValue(forKey: id)?.cancel()

        case .runPlugin(let call, let id) where call.takesTerminal:
            beside(&group) { await $0.run(call, as: id) }
        case .runPlugin(let call, let id): plugins[id] = Task { [self] in await run(call, as: id) }
        case .stopPlugin(let id): plugins[id]?.cancel()

        case .runDocker(let call, let id): run(call, as: id)
        case .answerDocker(let id, let agreed): dockerLines[id]?.answers.yield(agreed)
        case .stopDocker(let id): dockerLines.removeValue(forKey: id)?.task.cancel()

        case .deployStack(let id):
            start(id) { [environment] wish, report in
                await environment.deployStack(id, isStopped: { wish.isRaised }, report: report)
            }
        case .takeBackStack(let id, let deployment):
            start(id) { [environment] wish, report in
                await environment.takeBackStack(
                    deployment,
                    isStopped: { wish.isRaised },
                    report: report
                )
            }
        case .removeStack(let name, let id):
            start(id) { [environment] wish, report in
                await environment.removeStack(name, isStopped: { wish.isRaised }, report: report)
            }
        case .rotateData(let rotation, let id):
            start(id) { [environment, session] wish, report in
                await DataRotating(session: session, rotation: rotation).carryOut(
                    environment.read(rotation.path),
                    isStopped: { wish.isRaised },
                    report: report
                )
            }
        case .stopWork(let id, let awaitsStep): works[id]?.stop(awaitsStep: awaitsStep)

        case .perform(let command, let id):
            beside(&group) { $0.inbox.post(.outcome(id, await $0.perform(command))) }
        case .send(let command, let options, let id):
            answer(id, in: &group) { session throws(EngineError) in
                try await session.performRecorded(command, options: options)
            }
        case .createFromFile(let kind, let name, let path, let id):
            beside(&group) {
                $0.inbox.post(.outcome(id, await $0.create(kind, name: name, path: path)))
            }
        case .changeSpec(let reference, let version, let edit, let id):
            answer(id, in: &group) { session throws(EngineError) in
                try await session.changeSpecRecorded(of: reference, version: version, by: edit)
            }
        case .unlock(let key, let id):
            answer(id, in: &group) { session throws(EngineError) in
                try await session.unlock(key: key)
                return CommandOutcome()
            }
        case .branch(let moment, let id):
            answer(id, in: &group) { session throws(EngineError) in
                CommandOutcome(createdID: try await session.branch(at: moment))
            }

        case .refresh: beside(&group) { $0.inbox.post(.snapshot(await $0.session.snapshot())) }
        case .loadJSON(let reference):
            beside(&group) { $0.inbox.post(.json(reference, await $0.session.json(of: reference))) }
        case .loadParts(let whole, let parts):
            beside(&group) { $0.inbox.post(.json(whole, await $0.json(of: parts))) }
        case .loadSwarm:
            beside(&group) { $0.inbox.post(.swarmJSON(await $0.session.swarmJSON())) }
        case .resolve(let query):
            beside(&group) { runner in
                let answer = await runner.result { () async throws(EngineError) in
                    try await runner.session.resolve(query)
                }
                runner.inbox.post(.nameAnswer(query, answer))
            }
        case .askPlacement(let question):
            beside(&group) { runner in
                let answer = await runner.result { () async throws(EngineError) in
                    try await runner.session.placement(of: question)
                }
                runner.inbox.post(.placement(question, answer))
            }

        case .setClock(let clock):
            order(in: &group, .failure) { session throws(EngineError) in
                try await session.setClock(clock)
            }
        case .step(let step):
            order(in: &group) { session throws(EngineError) in try await session.step(step) }
        case .seek(let target):
            order(in: &group) { session throws(EngineError) in try await session.seek(target) }

        case .planStack(let call, let id):
            beside(&group) {
                $0.inbox.post(.stackPlan(id, await $0.environment.planStack(call, operation: id)))
            }
        case .editSpec(let reference):
            beside(&group) { $0.inbox.post(.editedSpec(reference, await $0.edit(reference))) }
        case .openTerminal(let task, let command, let end):
            beside(&group) {
                let error = await $0.environment.openTerminal(in: task, command: command, end: end)
                $0.warn(of: error, .failure)
            }
        case .save(let text, let place):
            beside(&group) { $0.inbox.post(.saved($0.environment.save(text.string, to: place))) }
        }
    }

    /// Lets something run beside the loop.
    private func beside(
        _ group: inout DiscardingTaskGroup,
        _ body: @escaping @Sendable (EffectRunner) async -> Void
    ) {
        group.addTask { [self] in await body(self) }
    }

    /// Asks the cluster for something that an operation waits for.
    private func answer(
        _ id: OperationID,
        in group: inout DiscardingTaskGroup,
        _ body:
            @escaping @Sendable (any ClusterSession) async throws(EngineError) -> CommandOutcome
    ) {
        beside(&group) { runner in
            let outcome = await runner.result { () async throws(EngineError) in
                try await body(runner.session)
            }
            runner.inbox.post(.outcome(id, outcome))
        }
    }

    /// Asks the cluster for something that needs words only if it fails.
    private func order(
        in group: inout DiscardingTaskGroup,
        _ severity: Severity = .warning,
        _ body: @escaping @Sendable (any ClusterSession) async throws(EngineError) -> Void
    ) {
        beside(&group) { runner in
            do throws(EngineError) {
                try await body(runner.session)
            } catch {
                runner.warn(of: error, severity)
            }
        }
    }

    private func warn(of error: EngineError?, _ severity: Severity = .warning) {
        guard let error else { return }
        inbox.post(.notice(SafeText(sanitizing: error.message), severity))
    }

    private mutating func run(_ call: DockerCall, as id: OperationID) {
        dockerLines = dockerLines.filter { !$0.value.hasEnded.isRaised }
        dockerLines[id] = DockerLineTask(
            call,
            as: id,
            session: session,
            environment: environment,
            inbox: inbox
        )
    }

    private mutating func open(_ request: LogRequest, as id: LogStreamID) {
        streams[id]?.cancel()
        streams[id] = Task { [session, inbox, watcher] in
            for await lines in await session.logs(request) {
                if Task.isCancelled { return }
                watcher?.saw(lines)
                inbox.post(.logLines(id, lines, ended: false))
            }
            if !Task.isCancelled { inbox.post(.logLines(id, [], ended: true)) }
        }
    }

    /// Runs a plugin until it has ended or the user ends it.
    private func run(_ call: PluginCall, as id: OperationID) async {
        let status = await environment.run(call) { [inbox] lines in
            inbox.post(.pluginOutput(id, lines, status: nil))
        }
        inbox.post(.pluginOutput(id, [], status: status))
    }

    /// Works a forecast out beside everything else, until it is there or nobody wants it any more.
    private mutating func lookAhead(
        as id: ForecastID,
        _ body: @escaping @Sendable () async throws(EngineError) -> Forecast
    ) {
        // What is known to have ended needs no handle any more.
        if forecasts.count > 32, let oldest = forecasts.keys.min() { forecasts[oldest] = nil }
        forecasts[id] = Task { [inbox] in
            let answer: Result<Forecast, EngineError>
            do throws(EngineError) {
                answer = .success(try await body())
            } catch {
                answer = .failure(error)
            }
            if !Task.isCancelled { inbox.post(.forecast(id, answer)) }
        }
    }

    /// The JSON of several objects as one array; those that are gone are left out.
    private func json(of parts: [ObjectReference]) async -> String? {
        var objects: [String] = []
        for part in parts {
            guard let text = await session.json(of: part) else { continue }
            let lines = text.split(separator: "\n").map { "    " + $0 }
            objects.append(lines.joined(separator: "\n"))
        }
        return objects.isEmpty ? nil : "[\n" + objects.joined(separator: ",\n") + "\n]"
    }

    private func perform(_ command: ClusterCommand) async -> Result<CommandOutcome, EngineError> {
        await result { () async throws(EngineError) in try await session.performRecorded(command) }
    }

    private func result<Value>(
        _ body: () async throws(EngineError) -> Value
    ) async -> Result<Value, EngineError> {
        do throws(EngineError) {
            return .success(try await body())
        } catch {
            return .failure(error)
        }
    }

    /// The spec as it is now goes to the editor, and comes back as the user left it.
    private func edit(_ reference: ObjectReference) async -> Result<SpecEdit, EngineError> {
        guard let text = await session.json(of: reference),
            let spec = try? JSONValue(bytes: Array(text.utf8))["Spec"],
            let before = try? OrderedJSON.indented(spec)
        else { return .failure(EngineError(status: 404, message: "the object is gone")) }
        return await environment.edit(before + "\n", named: "spec.json")
            .map { SpecEdit(before: before, edited: $0) }
    }

    private func create(
        _ kind: FileObjectKind,
        name: String,
        path: String
    ) async -> Result<CommandOutcome, EngineError> {
        switch (environment.read(path), kind) {
        case (.failure(let error), _): .failure(error)
        case (.success(let bytes), .config):
            await perform(.createConfig(ConfigSpec(name: name, data: bytes)))
        case (.success(let bytes), .secret):
            await perform(.createSecret(SecretSpec(name: name, data: .plain(bytes))))
        }
    }
}
