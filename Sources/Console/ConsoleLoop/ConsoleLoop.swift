import Basics
package import Cells
import ClusterSession
package import Console
import POSIX
import SwarmModel

/// Runs the console: reads events, draws frames and performs the side effects that the model
/// requests.
///
/// This is the only owner of ``ConsoleTabs``. It sleeps until a message is posted or a tab needs a
/// timed update. Slow work runs concurrently and posts its result.
package struct ConsoleLoop: Sendable {
    /// Posts a message to the console.
    package typealias Post = @Sendable (ConsoleMessage) -> Void

    /// The minimum interval between frames that are not triggered by a key.
    static let frameInterval = Duration.milliseconds(33)

    /// The time for interrupted operations to clean up, such as restarting a stopped database.
    package static let cleanupTime = Duration.seconds(30)

    /// Returns when the process is asked to end, or when the task is canceled.
    package var waitForSignal: (@Sendable () async -> Void)?
    /// Runs after the operations have stopped, and before the screen closes.
    package var didStopOperations: @Sendable () -> Void = {}

    private let screen: any Screen
    private let finder: any ClusterOpener

    package init(screen: any Screen, finder: any ClusterOpener = SingleClusterOpener()) {
        self.screen = screen
        self.finder = finder
    }

    /// Runs until the user quits or the terminal closes.
    ///
    /// All sessions are closed before it returns.
    ///
    /// - Parameter starts: the initial tabs (at least one). The first tab is shown.
    package func run(_ starts: [ConsoleStart]) async {
        let inbox = Inbox()
        var left = await withDiscardingTaskGroup(returning: TabSessions.self) { group in
            group.addTask {
                for await event in screen.events {
                    inbox.post(.input(event))
                }
                inbox.post(.input(.endOfInput))
            }
            if let waitForSignal {
                group.addTask {
                    await waitForSignal()
                    inbox.post(.input(.endOfInput))
                }
            }
            var sessions = TabSessions(
                screen: screen,
                finder: finder,
                inbox: inbox,
                theme: starts.first?.settings.themeName ?? ""
            )
            await follow(&sessions, from: starts, in: &group)
            await stopOperations(&sessions, in: &group)
            didStopOperations()
            inbox.close()
            screen.close()
            group.cancelAll()
            return sessions
        }
        // Runs after the group ends, so that a cluster that was still being opened is closed too.
        await left.endAll()
    }

    private func follow(
        _ sessions: inout TabSessions,
        from starts: [ConsoleStart],
        in group: inout DiscardingTaskGroup
    ) async {
        var pace = FramePace()
        var alarm = Alarm(inbox: sessions.inbox)
        var wakeup = sessions.inbox.makeIterator()
        for start in starts { await sessions.open(start, in: &group) }
        guard sessions.showFirst(in: &group) else { return }
        var drawn = RenderCache()
        show(sessions, starts.first?.watcher, &drawn)
        while true {
            alarm.set(pace.earliest(sessions.tabs.nextWake), in: &group)
            guard let items = await sessions.inbox.take(&wakeup) else { return }
            guard sessions.handle(.time(.now), of: nil, in: &group) else { return }
            let bar = sessions.tabs.barStamp
            for item in items {
                switch item {
                case .message(let message, let tab):
                    if case .input(let event) = message, let watcher = sessions.watcher,
                        let text = sessions.tabs.recordedText(of: event)
                    {
                        watcher.typed(text)
                    }
                    if sessions.tabs.isSeen(tab) { pace.record(message) }
                    guard sessions.handle(message, of: tab, in: &group) else { return }
                case .found(let found, let request):
                    await sessions.receive(found, of: request, in: &group)
                    pace.record(.input(.resumed))
                }
            }
            if bar != sessions.tabs.barStamp { pace.record(.time(.now)) }
            if pace.mayDraw(at: .now) { show(sessions, starts.first?.watcher, &drawn) }
        }
    }
}

extension ConsoleLoop {
    /// Interrupts the operations as Ctrl-C does in a shell, and shows them until they have ended.
    private func stopOperations(_ sessions: inout TabSessions, in group: inout DiscardingTaskGroup)
        async
    {
        sessions.interruptOperations()
        let deadline = ContinuousClock.now + Self.cleanupTime
        var drawn = RenderCache()
        while sessions.hasOperations, .now < deadline, !Task.isCancelled {
            _ = sessions.handle(.time(.now), of: nil, in: &group)
            show(sessions, nil, &drawn)
            try? await Task.sleep(for: Self.frameInterval)
            for item in sessions.inbox.takeWaiting() {
                switch item {
                case .message(.input, _), .found(.failure, _): break
                case .message(let message, let tab):
                    _ = sessions.handle(message, of: tab, in: &group)
                case .found(.success(let start), _): await start.end()
                }
            }
        }
    }

    private func show(
        _ sessions: TabSessions,
        _ watcher: (any ConsoleWatcher)?,
        _ drawn: inout RenderCache
    ) {
        let tabs = sessions.tabs
        if let own = sessions.watcher, let address = tabs.address { own.viewed(address) }
        if let own = sessions.watcher, let presentation = tabs.presentation {
            own.presented(presentation, dialog: tabs.recordedDialog)
        }
        let grid = view(tabs, size: screen.size, keeping: &drawn)
        screen.show(grid)
        screen.show(title: tabs.windowTitle)
        watcher?.showed(tabs.pictureWithoutSecrets ?? grid, theme: tabs.focusedTheme ?? "")
    }
}
