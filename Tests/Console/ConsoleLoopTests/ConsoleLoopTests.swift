import Basics
import Cells
import ClusterSession
import Console
import ConsoleLoop
import Operations
import Procedures
import Reports
import ScreenKit
import SuiteKit
import SwarmModel
import SwarmStore
import Synchronization
import Testing
import UncheckedWrites

/// Tests the event loop with a fake cluster and a fake terminal.
@Suite(.optIn(.system), .timeLimit(.minutes(5))) struct ConsoleLoopTests {
    private struct FakeCluster: ClusterSession {
        let source: AsyncStream<ClusterSnapshot>
        let commands = Recorder<ClusterCommand>()

        func snapshot() async -> ClusterSnapshot { .empty }
        func snapshots() async -> AsyncStream<ClusterSnapshot> { source }
        func perform(_ command: ClusterCommand) async throws(EngineError) -> CommandOutcome {
            commands.record(command)
            return CommandOutcome()
        }
        func logs(_ request: LogRequest) async -> AsyncStream<[LogLine]> {
            AsyncStream { $0.finish() }
        }
        func json(of reference: ObjectReference) async -> String? { nil }
        func setClock(_ clock: ClockState) async throws(EngineError) {}
        func close() async {}
    }

    private final class Recorder<Element: Sendable>: Sendable {
        private let elements = Mutex<[Element]>([])
        func record(_ element: Element) { elements.withLock { $0.append(element) } }
        var all: [Element] { elements.withLock { $0 } }
    }

    private struct NoDesk: ConsoleEnvironment {
        let themes = Recorder<String>()
        func useTheme(_ name: String) -> SafeText? {
            themes.record(name)
            return name == "nosuch" ? "there is no such theme" : nil
        }
        func repaint() {}
        func endHints() {}
        func remember(_ memory: SavedLayouts) -> EngineError? { nil }
        func run(
            _ call: PluginCall,
            report: @escaping @Sendable ([SafeText]) -> Void
        ) async -> Int32 {
            report([SafeText(sanitizing: call.command)])
            return 7
        }
        func planStack(
            _ call: StackCall,
            operation: OperationID
        ) async -> Result<StackPlanText, EngineError> { .success(StackPlanText(lines: [])) }
        func script(of operation: OperationID) throws(EngineError) -> any ForecastScript {
            throw EngineError(status: 409, message: "there is no plan")
        }
        func deployment(plannedBy operation: OperationID) -> (any Procedure)? { nil }
        var directory: String { "/" }
        func changeDirectory(to path: String) -> EngineError? { nil }
        func variable(_ name: String) -> String? { nil }
        func write(_ text: String, to path: String, isAppended: Bool) -> EngineError? { nil }
        func composeConfig(of files: [String]) -> Result<String, EngineError> { .success("") }
        func edit(_ text: String, named name: String) async -> Result<String, EngineError> {
            .success(text)
        }
        func openTerminal(
            in task: TaskID,
            command: [String],
            end: String?
        ) async -> EngineError? { nil }
        func read(_ path: String) -> Result<[UInt8], EngineError> { .success([1]) }
        func save(_ text: String, to destination: SaveDestination) -> SaveOutcome {
            .written("x")
        }
    }

    @Test func `quits on typed keys and restores the terminal`() async throws {
        let (snapshots, feed) = AsyncStream.makeStream(of: ClusterSnapshot.self)
        let screen = RecordingScreen(size: Size(columns: 80, rows: 24))
        let environment = NoDesk()
        let cluster = FakeCluster(source: snapshots)
        feed.yield(.empty)
        for key in try #require(Key.sequence(":theme nord<enter>:q<enter>")) {
            screen.send(.key(key))
        }
        let settings = ConsoleSettings(themeNames: ["nord"], themeName: "dark")
        await ConsoleLoop(screen: screen)
            .run([ConsoleStart(session: cluster, environment: environment, settings: settings)])
        #expect(environment.themes.all == ["nord"])
        #expect(!screen.frames.isEmpty)
        #expect(screen.isClosed)
        feed.finish()
    }

    private struct Finder: ClusterOpener {
        let start: ConsoleStart
        func open(_ message: String) async -> Result<ConsoleStart, EngineError> {
            message == "other"
                ? .success(start)
                : .failure(EngineError(status: 503, message: "there is no \(message)"))
        }
    }

    @Test func `closes each cluster opened in a tab exactly once`() async throws {
        let (snapshots, feed) = AsyncStream.makeStream(of: ClusterSnapshot.self)
        let ends = Recorder<String>()
        func start(_ name: String) -> ConsoleStart {
            ConsoleStart(
                session: FakeCluster(source: snapshots),
                environment: NoDesk(),
                settings: ConsoleSettings(),
                end: { ends.record(name) }
            )
        }
        let screen = RecordingScreen(size: Size(columns: 80, rows: 24))
        let loop = ConsoleLoop(screen: screen, finder: Finder(start: start("other")))
        let run = Task { await loop.run([start("one"), start("two")]) }
        func wait(until condition: () -> Bool) async throws {
            while !condition() { try await Task.sleep(for: .milliseconds(10)) }
        }
        func see(_ message: String) async throws {
            try await wait { screen.frames.last?.text.contains(message) == true }
        }
        screen.type(":attach nosuch<enter>")
        try await see("there is no nosuch")
        // The first of these is canceled, so it gets no tab.
        screen.type("<esc>:attach other<enter>^c")
        try await wait { ends.all == ["other"] }
        screen.type(":attach other<enter>")
        try await see(" 3 test")
        screen.type(":tab close<enter>")
        try await see(" 2 test")
        try await wait { ends.all == ["other", "other"] }
        screen.type("<alt-2>:q<enter>")
        await run.value
        #expect(ends.all.sorted() == ["one", "other", "other", "two"])
        feed.finish()
    }

    private final class Watcher: ConsoleWatcher {
        func viewed(_: String) {}
        func presented(_: Presentation, dialog _: Grid?) {}
        let seen = Recorder<String>()
        func saw(_ snapshot: ClusterSnapshot) { seen.record("snapshot") }
        func saw(_ lines: [LogLine]) { seen.record("lines") }
        func typed(_ text: String) { keys.record(text) }
        let keys = Recorder<String>()
        func showed(_ grid: Grid, theme: String) { seen.record("frame \(theme)") }
    }

    @Test func `notifies an observer of snapshots, keys and frames`() async {
        let (snapshots, feed) = AsyncStream.makeStream(of: ClusterSnapshot.self)
        let screen = RecordingScreen(size: Size(columns: 80, rows: 24))
        let watcher = Watcher()
        var start = ConsoleStart(
            session: FakeCluster(source: snapshots),
            environment: NoDesk(),
            settings: ConsoleSettings(themeName: "nord")
        )
        start.watcher = watcher
        screen.type(":q<enter>")
        await ConsoleLoop(screen: screen).run([start])
        #expect(watcher.seen.all.contains("frame nord"))
        #expect(watcher.keys.all == [":q<enter>"])
        feed.finish()
    }

    @Test func `sends keys to a tab's observer only while that tab has focus`() async {
        let (snapshots, feed) = AsyncStream.makeStream(of: ClusterSnapshot.self)
        let screen = RecordingScreen(size: Size(columns: 80, rows: 24))
        let watchers = [Watcher(), Watcher()]
        let starts = watchers.map { watcher in
            var start = ConsoleStart(
                session: FakeCluster(source: snapshots),
                environment: NoDesk(),
                settings: ConsoleSettings()
            )
            start.watcher = watcher
            return start
        }
        screen.type("j<alt-2>k<alt-1>:q<enter>")
        await ConsoleLoop(screen: screen).run(starts)
        #expect(watchers[0].keys.all == ["j", "<alt-2>", ":q<enter>"])
        #expect(watchers[1].keys.all == ["k", "<alt-1>"])
        feed.finish()
    }

    @Test func `exits when the terminal closes`() async {
        let (snapshots, feed) = AsyncStream.makeStream(of: ClusterSnapshot.self)
        let screen = RecordingScreen(size: Size(columns: 40, rows: 12))
        screen.send(.endOfInput)
        let cluster = FakeCluster(source: snapshots)
        let start = ConsoleStart(
            session: cluster,
            environment: NoDesk(),
            settings: ConsoleSettings()
        )
        await ConsoleLoop(screen: screen).run([start])
        #expect(screen.isClosed)
        feed.finish()
    }
}

extension ClusterSnapshot {
    fileprivate static var empty: ClusterSnapshot {
        var random = SeededGenerator(seed: 1)
        return ClusterSnapshot(
            store: Store(cluster: Cluster(id: ClusterID(using: &random))),
            now: .zero,
            epoch: WallTime(nanoseconds: 0),
            source: .simulated(name: "test"),
            managers: ManagersSummary(total: 0, reachable: 0, leader: nil)
        )
    }
}
