import Basics
import Cells
import ClusterSession
import Console
import POSIX
import SwarmModel

/// The console's tabs, each with its cluster session and background tasks.
struct TabSessions {
    private struct Location {
        let start: ConsoleStart
        var runner: EffectRunner
        /// Forwards the session's snapshots.
        let pump: Task<Void, Never>
        /// Watches resources outside the console, such as the configuration.
        let watch: Task<Void, Never>
    }

    let screen: any Screen
    let finder: any ClusterOpener
    let inbox: Inbox
    var tabs: ConsoleTabs
    private var locations: [TabID: Location] = [:]
    /// The tasks that are closing sessions.
    private var endings: [Task<Void, Never>] = []
    /// The operations that were stopped, and may still be cleaning up.
    private var stopped: [RunningOperation] = []

    init(screen: any Screen, finder: any ClusterOpener, inbox: Inbox, theme: String) {
        self.screen = screen
        self.finder = finder
        self.inbox = inbox
        tabs = ConsoleTabs(size: screen.size, theme: theme)
    }

    /// Opens and shows a tab with the current state of its cluster.
    ///
    /// - Parameters:
    ///   - start: the initial state of the tab.

    ///   - group: the group for tasks that run concurrently with the loop.
    mutating func open(
        _ start: ConsoleStart,

        in group: inout DiscardingTaskGroup
    ) async {
        let snapshot = await start.session.snapshot()
        let (id, effects) = tabs.open(start.settings)
        let own = TabInbox(inbox: inbox, tab: id)
        locations[id] = Location(
            start: start,
            runner: EffectRunner(
                session: start.session,
                screen: screen,
                environment: start.environment,
                inbox: own,
                watcher: start.watcher
            ),
            pump: Task {
                start.watcher?.saw(snapshot)
                for await snapshot in await start.session.snapshots() {
                    start.watcher?.saw(snapshot)
                    own.post(.snapshot(snapshot))
                }
            },
            watch: Task { await start.watch { own.post($0) } }
        )
        for note in start.notes { own.post(.notice(SafeText(sanitizing: note), .warning)) }
        var all = effects + tabs.update(.time(.now))
        all += tabs.update(.snapshot(snapshot), of: id)
        for effect in all { _ = execute(effect, in: &group) }
    }

    /// Opens the tab that the user is waiting for, or shows its error.
    mutating func receive(
        _ found: Result<ConsoleStart, EngineError>,
        of request: Int?,
        in group: inout DiscardingTaskGroup
    ) async {
        let isAwaited = request == tabs.awaitedRequest
        switch found {
        case .success(let start) where isAwaited: await open(start, in: &group)
        // A tab that opened now would take the keys that are meant for the visible one.
        case .success(let start): endings.append(Task { await start.end() })
        case .failure(let error): if isAwaited { tabs.failOpening(error.message) }
        }
    }

    /// Shows the first of the initial tabs.
    mutating func showFirst(in group: inout DiscardingTaskGroup) -> Bool {
        execute(tabs.showFirst(), in: &group)
    }

    /// The recorder of the focused tab, or `nil` if the tab is not recorded.
    var watcher: (any ConsoleWatcher)? {
        tabs.focusedID.flatMap { locations[$0]?.start.watcher }
    }

    /// Handles a message and performs the resulting effects.
    ///
    /// - Returns: whether the console keeps running.
    mutating func handle(
        _ message: ConsoleMessage,
        of id: TabID?,
        in group: inout DiscardingTaskGroup
    ) -> Bool {
        execute(tabs.update(message, of: id), in: &group)
    }

    /// Performs the effects and returns whether the console keeps running.
    mutating func execute(_ effects: [TabEffect], in group: inout DiscardingTaskGroup) -> Bool {
        effects.allSatisfy { execute($0, in: &group) }
    }

    private mutating func execute(
        _ effect: TabEffect,
        in group: inout DiscardingTaskGroup
    ) -> Bool {
        switch effect {
        case .quit: return false
        case .console(let effect, let id): locations[id]?.runner.execute(effect, in: &group)
        case .open(let message):
            group.addTask { [finder, inbox, request = tabs.awaitedRequest] in
                inbox.post(await finder.open(message), request: request)
            }
        case .copy(let client):
            guard let copy = locations[client]?.start.copy else {
                tabs.failOpening("this cluster cannot be copied")
                break
            }
            group.addTask { [inbox, request = tabs.awaitedRequest] in
                inbox.post(await copy(), request: request)
            }
        case .end(let id): end(id)
        case .wear(let theme):
            guard let id = tabs.focusedID, let environment = locations[id]?.start.environment else {
                break
            }
            if let error = environment.useTheme(theme) {
                inbox.post(.notice(error, .warning), to: id)
            }
        }
        return true
    }

    private mutating func end(_ id: TabID) {
        guard var location = locations.removeValue(forKey: id) else { return }
        location.pump.cancel()
        location.watch.cancel()
        stopped += location.runner.works.values
        let rest = location.runner.stop()
        endings.append(
            Task { [start = location.start] in
                for task in rest { await task.value }
                await start.end()
            }
        )
    }

    mutating func interruptOperations() {
        stopped += locations.values.flatMap(\.runner.works.values)
        for operation in stopped { operation.stop(awaitsStep: false) }
        tabs.announceExit()
    }

    /// Whether an interrupted operation is still cleaning up.
    var hasOperations: Bool { stopped.contains { !$0.hasEnded.isRaised } }

    /// Closes all sessions and waits until they are closed.
    mutating func endAll() async {
        for id in locations.keys.sorted() { end(id) }
        // Also close clusters that finished opening too late to get a tab.
        for case .found(.success(let start), _) in inbox.takeWaiting() {
            endings.append(Task { await start.end() })
        }
        for ending in endings { await ending.value }
    }
}
