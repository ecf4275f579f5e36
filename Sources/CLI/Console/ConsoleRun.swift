import Agents
import ArgumentParser
import Basics
import Cells
import Classroom
import ClusterSession
import ConfigFile
import Console
import ConsoleLoop
import Curses
import EngineClient
import EngineServer
import FoundationEssentials
import Glibc
import Hosting
import Localization
import NodeAccess
import NodeCalls
import Operations
import Procedures
import Recording
import SwarmModel
import Theming

/// One run of the console, which connects a theme, a terminal and a cluster to the event loop.
struct ConsoleRun {
    var options: ConsoleOptions
    let user = UserConfig.load()
    /// Custom lessons, which are loaded only on request.
    var otherLibrary: LessonLibrary?
    /// The lessons that the user can continue with.
    var library: LessonLibrary { otherLibrary ?? .own }
    /// Serves the open lesson to the docker CLI.
    ///
    /// It is `nil` if the console has no lesson.
    var lessonServer: LessonServer?
    /// The class that the learner has joined.
    var seat: ClassSeat?
    /// The learner whose cluster a trainer views.
    var watched: (learner: String, directory: ClassDirectory)?

    init(options: ConsoleOptions) { self.options = options }

    // MARK: - Opening clusters

    /// Opens the user's simulated cluster, or shows the welcome screen if there is none.
    func openOwnCluster() async throws {
        if options.view.isPlain { return try await reportOwnCluster() }
        let theme = try loadTheme(for: "local")
        let directory = try options.cluster.stateDirectory(below: nil)
        let screen = try openScreen(theme: theme)
        do {
            var response: Welcome.Response?
            if !directory.holdsCluster {
                response = await ask(Welcome(), on: screen)
                guard let response, response != .quit else { return screen.close() }
                if response == .attach {
                    screen.close()
                    return try await AttachCommand.open(options: options)
                }
                if response == .learn {
                    screen.close()
                    guard let lesson = try await pickLesson(of: .own) else { return }
                    return try await open(
                        lesson,
                        step: LessonProgress.nextStep(of: lesson),
                        of: .own
                    )
                }
                if response == .local {
                    screen.close()
                    return try await open(
                        LocalCluster(options.cluster),
                        nodes: LocalCluster.usualNodes
                    )
                }
            }
            let isDemo = response == .demo
            let actions = ExternalOperationFile(directory).read()
            let host = try await options.cluster.openHost(
                in: directory,
                name: "local",
                age: isDemo ? DemoScript.age : .zero
            )
            let demo = isDemo ? DemoScript(host: host, in: directory) : nil
            try await demo?.prepare()
            if case .empty(let nodes) = response {
                try await ClusterSetup(session: HostSession(host)).addNodes(nodes)
                await host.skip(.seconds(5))
            }
            try await run(host, on: screen, actions: actions, demo: demo)
        } catch {
            screen.close()
            throw RunError(error)
        }
    }

    /// Opens a new demo, or resumes a demo that was killed.
    func openDemo(of own: DemoStack?) async throws {
        if options.view.isPlain { return try await reportDemo(of: own) }
        let theme = try loadTheme(for: "demo")
        let directory = try options.cluster.stateDirectory(below: "demo")
        let isDiscarded = options.cluster.statePath == nil
        let actions = isDiscarded && own != nil ? [] : ExternalOperationFile(directory).read()
        // Open the screen first, so that no state is written if the terminal is unusable.
        let screen = try openScreen(theme: theme)
        do {
            let script = try await DemoScript(options.cluster, in: directory, own: own)
            let host = script.host
            try await run(
                host,
                on: screen,
                actions: actions,
                demo: script,
                isForgotten: isDiscarded
            )
        } catch {
            screen.close()
            throw RunError(error)
        }
        // After a clean exit, the next demo starts from scratch.
        if isDiscarded { directory.discard() }
    }

    /// Opens the console on external clusters or recordings, one tab for each session.
    func open(_ sessions: [any ClusterSession], notes: [String] = [], address: String = "")
        async throws
    {
        guard let first = sessions.first else { return }
        if options.view.isPlain {
            let failure = await PlainRun(session: first).run()
            await first.close()
            if let failure { throw failure }
            return
        }
        let theme = try loadTheme(for: (await first.snapshot()).source.name)
        let screen = try openScreen(theme: theme)
        var starts: [ConsoleStart] = []
        for session in sessions { starts.append(await start(session, on: screen)) }
        starts[0].notes += notes
        starts[0] = followingLearner(starts[0], at: address)
        await run(starts, on: screen)
    }

    // MARK: - The screen

    func loadTheme(for context: String) throws -> Theme {
        let name = options.view.theme ?? user.configuration.settings(for: context).theme ?? "dark"
        do throws(ThemeError) {
            return try ThemeLibrary.ofThisProgram.theme(named: name)
        } catch {
            throw RunError(error)
        }
    }

    func openScreen(theme: Theme) throws -> CursesScreen {
        // SwiftNIO ignores SIGPIPE once, when it creates its first socket. A screen opened before
        // that would restore the default action on closing, while connections are still writing.
        signal(SIGPIPE, SIG_IGN)
        do throws(ScreenError) {
            let screen = try CursesScreen.open(theme: theme)
            screen.use(mouse: !options.view.leavesMouse && user.configuration.usesMouse ?? true)
            screen.use(user.configuration.signals)
            return screen
        } catch {
            throw RunError(error)
        }
    }

    /// Builds the console settings from the configuration and the options.
    private func settings(_ user: UserConfig, context: String, isCopy: Bool) -> ConsoleSettings {
        let own = user.configuration
        let here = own.settings(for: context)
        var settings = ConsoleSettings(
            readOnly: !isCopy && (options.view.readOnly.isSet || here.isReadOnly == true),
            themeNames: ThemeLibrary.ofThisProgram.names,
            themeName: options.view.theme ?? here.theme ?? "dark",
            startScreen: options.view.address.map { "at \($0)" } ?? own.start ?? "deck",
            version: Skep.version
        )
        settings.author = OperationOwner.currentAuthor
        settings.aliases = own.aliases
        settings.keymap = own.keymap
        settings.columns = own.columns
        settings.contexts = DockerContexts(environment: ProcessInfo.processInfo.environment).names
        settings.showsHints = own.showsHints ?? !HintProgress.isSet
        settings.language = language(of: user)
        settings.usesClipboard = own.signals.usesClipboard
        settings.showsGauges = own.showsGauges ?? true
        settings.typingInterval = .milliseconds(400)
        settings.followsRecording = options.view.address == nil
        settings.isPresenting = options.view.isPresenting
        settings.secondsFromGMT = LocalTime.secondsFromGMT
        return settings
    }

    /// Returns the configured language, or else the language of the environment.
    func language(of user: UserConfig) -> Language {
        user.configuration.language.flatMap { Language(rawValue: $0) }
            ?? .preferred(in: ProcessInfo.processInfo.environment)
    }

    /// Localizes a message in the console's initial language.
    func inUsersLanguage(_ message: LocalizedText) -> String {
        Wording.$language.withValue(language(of: user)) { localized(message) }
    }

    /// Shows a screen until the user chooses, or returns `nil` if the terminal closes.
    func ask<Choice: ChoiceScreen>(_ choice: Choice, on screen: CursesScreen) async -> Choice
        .Response?
    {
        var choice = choice
        func show() {
            screen.show(Wording.$language.withValue(language) { choice.view(size: screen.size) })
        }
        show()
        for await event in screen.events {
            switch event {
            case .key(let key):
                if let response = choice.press(key) { return response }
            case .endOfInput: return nil
            default: break
            }
            show()
        }
        return nil
    }

    private func run(
        _ host: ClusterHost,
        on screen: CursesScreen,
        actions: [ExternalOperation],
        demo: DemoScript?,
        isForgotten: Bool = false
    ) async throws {
        let session = HostSession(host)
        let serving = try await serve(session)
        let scenario = Task { await demo?.play() }
        let notes = host.notes + (serving?.notes ?? []) + (demo?.own?.notes ?? [])
        var start = await start(
            session,
            on: screen,
            notes: notes,
            actions: actions,
            demo: demo,
            isForgotten: isForgotten
        ) {
            scenario.cancel()
            await serving?.stop()
        }
        if !host.isNew {
            // The demo's clock starts in the past, so add that offset to get the real start time.
            let age = isForgotten ? DemoScript.age : .zero
            start.settings.resumedSince = host.identity.epoch + age
        }
        await run([start], on: screen)
    }

    /// Runs the console until the user quits.
    func run(_ starts: [ConsoleStart], on screen: CursesScreen) async {
        var starts = starts
        if !starts.isEmpty {
            starts[0].notes += user.notes
            let recorder = RunRecorder.current
            starts[0].watcher = recorder
            if let first = recorder?.firstTab {
                starts[0].announce(of: first)
                starts[0].notes.append(
                    inUsersLanguage("the recording includes the logs that you view")
                )
            }
            for index in starts.indices.dropFirst() {
                starts[index] = recorded(starts[index], by: recorder)
            }
        }
        var loop = ConsoleLoop(
            screen: screen,
            finder: SystemClusterOpener(run: self, screen: screen)
        )
        // A signal ends the process only after the operations have restored service.
        Termination.intercept()
        loop.waitForSignal = { await Termination.wait(endingAfter: ConsoleLoop.cleanupTime * 2) }
        loop.didStopOperations = { Termination.release() }
        await loop.run(starts)
    }

    /// Attaches a separate recorder to an additional tab if the run is being recorded.
    func recorded(_ start: ConsoleStart, by recorder: RunRecorder?) -> ConsoleStart {
        var start = start
        do throws(FileWriteError) {
            guard let own = try recorder?.furtherTab() else { return start }
            start.watcher = own
            start.announce(of: own)
            let path = own.path
            start.notes.append(inUsersLanguage("recording this tab's cluster to \(path)"))
        } catch {
            let reason = error.description
            start.notes.append(inUsersLanguage("cannot record this tab's cluster: \(reason)"))
        }
        return start
    }

    /// Prepares a tab for a session.
    ///
    /// `end` runs before the session is closed.
    func start(
        _ session: any ClusterSession,
        on screen: CursesScreen,
        notes: [String] = [],
        actions: [ExternalOperation] = [],
        demo: DemoScript? = nil,
        isForgotten: Bool = false,
        stage: LessonStage? = nil,
        end: @escaping @Sendable () async -> Void = {}
    ) async -> ConsoleStart {
        // Read-only mode protects the original, which a copy cannot reach.
        let isCopy = await session.snapshot().origin != nil
        let session = isCopy ? session : await options.view.readOnly.restrict(session)
        let context = (await session.snapshot()).source.name
        // Reload the configuration, so that a new tab picks up changes made since startup.
        let newest = UserConfig.load()
        let user = newest.summary == nil ? newest : self.user
        let (memory, note) = ViewFile.read()
        var first = settings(user, context: context, isCopy: isCopy)
        first.memory = memory
        first.isForgotten = isForgotten
        var notes = notes + (note.map { [$0] } ?? [])
        do {
            first.themeName = try loadTheme(for: context).name
        } catch {
            first.themeName = "dark"
            notes.append("\(error)")
        }
        let environment = SystemEnvironment(
            session: session,
            screen: screen,
            theme: first.themeName,
            stage: stage,
            library: otherLibrary
        )
        let watch = ConfigWatch(environment: environment) {
            settings($0, context: context, isCopy: isCopy)
        } apply: {
            screen.use(mouse: !options.view.leavesMouse && $0.configuration.usesMouse ?? true)
            screen.use($0.configuration.signals)
        }
        var start = ConsoleStart(
            session: session,
            environment: environment,
            settings: first,
            notes: notes
        ) {
            await end()
            await environment.shells.close()
            await environment.engines.close()
            await session.close()
        }
        start.copy = { await self.startCopy(of: environment, on: screen) }
        let source = await session.snapshot().source
        let isPublishing = options.serving.isPublishing && source.isEmbedded && !isCopy
        start.watch = { post in
            await withDiscardingTaskGroup { group in
                if isPublishing {
                    group.addTask {
                        await environment.engines.sites.openAll { _, event in
                            guard case .refused(let message) = event else { return }
                            post(.notice(SafeText(sanitizing: message), .failure))
                        }
                    }
                }
                group.addTask { await watch.run(from: user, post: post) }
                group.addTask {
                    for await change in environment.shells.changes {
                        post(.nodes(NodeCallID(number: 0), change))
                    }
                }
                for action in actions { post(.asked(action)) }
                guard let demo else { return }
                group.addTask { for await action in demo.operations { post(.asked(action)) } }
            }
        }
        return start
    }
}

extension ConsoleStart {
    /// Shows an error in the console when the recorder can no longer write.
    fileprivate mutating func announce(of recorder: TabRecorder) {
        watch = { [watch] post in
            let reporting = Task {
                guard let problem = await recorder.problem else { return }
                post(
                    .notice(
                        SafeText(sanitizing: localized("recording stopped: \(problem)")),
                        .failure
                    )
                )
            }
            await watch(post)
            reporting.cancel()
        }
    }
}

extension ConsoleRun {
    /// Prints the events of the user's simulated cluster.
    ///
    /// The cluster must exist, because plain mode has no welcome screen.
    private func reportOwnCluster() async throws {
        let directory = try options.cluster.stateDirectory(below: nil)
        guard directory.holdsCluster else {
            throw ValidationError(
                "no cluster exists yet: run `skep` to create one, or try `skep demo --plain`"
            )
        }
        try await announce(try await options.cluster.openHost(in: directory, name: "local"))
    }

    private func reportDemo(of own: DemoStack?) async throws {
        let directory = try options.cluster.stateDirectory(below: "demo")
        let script = try await DemoScript(options.cluster, in: directory, own: own)
        let host = script.host
        let scenario = Task { await script.play() }
        defer {
            scenario.cancel()
            if options.cluster.statePath == nil { directory.discard() }
        }
        try await announce(host)
    }

    private func announce(_ host: ClusterHost) async throws {
        let session = HostSession(host)
        let serving = try await serve(session)
        let publishing = options.serving.isPublishing ? PublishedPorts(of: session) : nil
        let failure = await PlainRun(session: session).run()
        await publishing?.close()
        await serving?.stop()
        await session.close()
        if let failure { throw failure }
    }

    /// Serves the Engine API alongside the console if the options request it or a trainer needs it.
    func serve(
        _ session: HostSession,
        fresh: [String] = [],
        onlookers: EngineServer.Listener? = nil
    ) async throws -> Serving? {
        guard options.serving.listen != nil || options.serving.directory != nil || onlookers != nil
        else { return nil }
        let address = try options.serving.listen.map {
            try ServeAddress.parse($0, isSecured: options.serving.tlsverify)
        }
        return try await Serving.start(
            await options.view.readOnly.restrict(session),
            at: address.map { [$0] } ?? [],
            options: options.serving,
            fresh: fresh,
            onlookers: onlookers
        )
    }
}

/// A clock that starts a new cluster `age` in the past.
///
/// Once the simulation has skipped ahead by `age`, the cluster's time matches real time.
struct ShiftedClock: HostClock {
    var system: any HostClock = SystemHostClock()
    let age: Duration

    var now: Duration { system.now }
    var wallTime: WallTime { WallTime(nanoseconds: system.wallTime.nanoseconds) + (.zero - age) }
    func sleep(until time: Duration) async { await system.sleep(until: time) }
}
