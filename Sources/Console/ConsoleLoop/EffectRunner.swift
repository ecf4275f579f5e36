import Basics
import Cells
import ClusterSession
import Console
import Localization
import NodeCalls
import Operations
import Procedures
import Reports
import Stacks
import SwarmModel

/// Performs the side effects that the console model requests, running slow ones concurrently with
/// the loop.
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

    /// Cancels streams and other long-running tasks.
    ///
    /// - Returns: the tasks that need time to finish, which the caller must await.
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

    mutating func execute(_ effect: ConsoleEffect, in group: inout DiscardingTaskGroup) {
        switch effect {
        case .suspend: screen.suspend()
        case .redraw: environment.repaint()
        case .copy(let text): screen.copy(text)
        case .browse(let address): environment.browse(address)
        case .notify(let message): screen.notify(message)
        case .hintsFollowed: environment.endHints()
        case .remember(let memory): warn(of: environment.remember(memory))
        case .setTheme(let name):
            inbox.post(.themeChanged(name: name, error: environment.useTheme(name)))
        // ``ConsoleTabs`` handles tab and quit requests itself.
        case .tab, .quit: break

        case .lesson(let lessonRequest):
            beside(&group) { runner in
                let rejection = await runner.environment.execute(lessonRequest)
                runner.inbox.post(.snapshot(await runner.session.snapshot()))
                let message = rejection.map { SafeText(sanitizing: $0.message) }
                runner.inbox.post(.lesson(.executed(lessonRequest, rejection: message)))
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
        case .sampleErrors(let tasks, let id):
            beside(&group) {
                let sample = await $0.session.sampleErrors(of: tasks, within: ErrorSample.timeout)
                $0.inbox.post(.errorSample(id, sample))
            }

        case .forecast(let request, let id):
            lookAhead(as: id) { [session] () async throws(EngineError) in
                try await session.forecastRecorded(request)
            }
        case .rehearse(let rehearsal):
            lookAhead(as: rehearsal.id) { [session] () async throws(EngineError) in
                try await session.rehearse(rehearsal.script)
            }
        case .rehearseDeployment(let operation, let id):
            lookAhead(as: id) { [session, environment] () async throws(EngineError) in
                try await session.rehearse(try environment.script(of: operation))
            }
        case .cancelForecast(let id): forecasts.removeValue(forKey: id)?.cancel()

        case .runPlugin(let call, let id) where call.takesTerminal:
            beside(&group) { await $0.run(call, as: id) }
        case .runPlugin(let call, let id): plugins[id] = Task { [self] in await run(call, as: id) }
        case .stopPlugin(let id): plugins[id]?.cancel()

        case .runDocker(let call, let id): run(call, as: id)
        case .confirmDocker(let id, let agreed): dockerLines[id]?.responses.yield(agreed)
        case .stopDocker(let id): dockerLines.removeValue(forKey: id)?.task.cancel()

        case .run(let procedure, let id):
            start(id) { [session] in
                await HostingConsole(session, on: $0).run(
                    procedure.base,
                    accepting: procedure.accepted
                )
            }
        case .deployStack(let id):
            start(id) { [session, environment] in
                await environment.deploy(id, in: HostingConsole(session, on: $0))
            }
        case .runSubcommand(let call, let id): start(call, as: id)
        case .input(let input, let id): works[id]?.channel.receive(input)
        case .listPaths(let word):
            beside(&group) { $0.inbox.post(.paths(word, $0.environment.paths(startingWith: word))) }
        case .listOptions(let words):
            beside(&group) {
                $0.inbox.post(
                    .paths(words.last ?? "", await $0.environment.options(completing: words))
                )
            }
        case .loadPastEvents(let end): beside(&group) { await $0.loadPastEvents(until: end) }
        case .loadChanges: beside(&group) { $0.inbox.post(.changes(await $0.session.changes())) }
        case .saveReport(let request, let destination):
            beside(&group) { await $0.save(request, to: destination) }
        case .stopWork(let id, let awaitsStep): works[id]?.stop(awaitsStep: awaitsStep)

        case .perform(let command, let id):
            execute(.send(.command(command, RequestOptions(), rollbacks: []), id), in: &group)
        case .send(let write, let id): send(as: id, in: &group) { .success(write) }
        case .createFromFile(let kind, let name, let path, let id):
            send(as: id, in: &group) { [environment] in
                environment.read(path).map { .creation(kind, name: name, data: $0) }
            }
        case .unlock(let key, let id):
            respond(id, in: &group) { session throws(EngineError) in
                try await session.unlock(key: key)
                return CommandOutcome()
            }
        case .branch(let moment, let id):
            respond(id, in: &group) { session throws(EngineError) in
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
                let response = await Self.result { () async throws(EngineError) in
                    try await runner.session.resolve(query)
                }
                runner.inbox.post(.nameAnswer(query, response))
            }
        case .askPlacement(let question):
            beside(&group) { runner in
                let result = await Self.result { () async throws(EngineError) in
                    try await runner.session.placement(of: question)
                }
                runner.inbox.post(.placement(question, result))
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
        case .editFile(let path): beside(&group) { await $0.edit(file: path) }
        case .openTerminal(let task, let command, let end):
            beside(&group) {
                let error = await $0.environment.openTerminal(in: task, command: command, end: end)
                $0.warn(of: error, .failure)
            }
        case .savePicture(let picture, let path, let line):
            beside(&group) { runner in
                let text = runner.environment.picture(of: picture.grid, for: path)
                let outcome = text.map {
                    runner.environment.save($0, to: .chosen(path, forcedBy: line))
                }
                runner.inbox.post(
                    .saved(outcome ?? .failed("cannot load the theme for the picture"))
                )
            }
        case .save(let text, let destination):
            beside(&group) {
                $0.inbox.post(
                    .saved($0.environment.save(text.string, to: destination))
                )
            }
        }
    }

    /// Runs a closure concurrently with the loop.
    private func beside(
        _ group: inout DiscardingTaskGroup,
        _ body: @escaping @Sendable (EffectRunner) async -> Void
    ) {
        group.addTask { [self] in await body(self) }
    }

    /// Sends a write and posts the response, while its effect is still followed for the history.
    private mutating func send(
        as id: OperationID,
        in group: inout DiscardingTaskGroup,
        _ write: @escaping @Sendable () -> Result<ConfirmedWrite, EngineError>
    ) {
        let (responses, sink) = AsyncStream.makeStream(of: Result<CommandOutcome, EngineError>.self)
        start(id) { [session] _ in
            switch write() {
            case .success(let write): await write.run(in: session) { sink.yield($0) }
            case .failure(let error): sink.yield(.failure(error))
            }
            return nil
        }
        beside(&group) { runner in
            for await response in responses.prefix(1) { runner.inbox.post(.outcome(id, response)) }
        }
    }

    /// Sends a request to the cluster and posts the outcome to the waiting operation.
    private func respond(
        _ id: OperationID,
        in group: inout DiscardingTaskGroup,
        _ body:
            @escaping @Sendable (any ClusterSession) async throws(EngineError) -> CommandOutcome
    ) {
        beside(&group) { runner in
            let outcome = await Self.result { () async throws(EngineError) in
                try await body(runner.session)
            }
            runner.inbox.post(.outcome(id, outcome))
        }
    }

    /// Sends a request to the cluster and shows a notice only if it fails.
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

    /// Runs a plugin until it exits or the user stops it.
    private func run(_ call: PluginCall, as id: OperationID) async {
        let status = await environment.run(call) { [inbox] lines in
            inbox.post(.pluginOutput(id, lines, status: nil))
        }
        inbox.post(.pluginOutput(id, [], status: status))
    }

    /// Computes a forecast in the background until it is complete or canceled.
    private mutating func lookAhead(
        as id: ForecastID,
        _ body: @escaping @Sendable () async throws(EngineError) -> Forecast
    ) {
        // Forget the oldest forecast task, which has finished by now, so that the table does not
        // grow.
        if forecasts.count > 32, let oldest = forecasts.keys.min() { forecasts[oldest] = nil }
        forecasts[id] = Task { [inbox] in
            let result = await Self.result(body)
            if !Task.isCancelled { inbox.post(.forecast(id, result)) }
        }
    }

    /// Returns several objects as one JSON array, omitting any that no longer exist.
    private func json(of parts: [ObjectReference]) async -> String? {
        var objects: [String] = []
        for part in parts {
            guard let text = await session.json(of: part) else { continue }
            let lines = text.split(separator: "\n").map { "    " + $0 }
            objects.append(lines.joined(separator: "\n"))
        }
        return objects.isEmpty ? nil : "[\n" + objects.joined(separator: ",\n") + "\n]"
    }

    private static func result<Value>(
        _ body: () async throws(EngineError) -> Value
    ) async -> Result<Value, EngineError> {
        do throws(EngineError) {
            return .success(try await body())
        } catch {
            return .failure(error)
        }
    }

    private func edit(file path: String) async {
        do throws(EngineError) {
            guard let before = String(validating: try environment.read(path).get(), as: UTF8.self)
            else {
                throw EngineError(status: 400, message: "\(path) is not a text file")
            }
            let name = String(path.split(separator: "/").last ?? "file")
            let after = try await environment.edit(before, named: name).get()
            if after != before, let error = environment.write(after, to: path, isAppended: false) {
                throw error
            }
            inbox.post(.editedFile(path, isChanged: after != before))
        } catch {
            warn(of: error, .failure)
        }
    }

    /// Opens the current spec in the editor and returns the edited text.
    private func edit(_ reference: ObjectReference) async -> Result<SpecEdit, EngineError> {
        guard let text = await session.json(of: reference),
            let spec = try? JSONValue(bytes: Array(text.utf8))["Spec"],
            let before = try? OrderedJSON.indented(spec)
        else { return .failure(EngineError(status: 404, message: "the object no longer exists")) }
        return await environment.edit(before + "\n", named: "spec.json")
            .map { SpecEdit(before: before, edited: $0) }
    }
}
