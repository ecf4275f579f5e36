import Basics
import Cells
import ClusterSession
import Console
import SwarmModel
import SwarmStore
import Testing

@testable import ConsoleLoop

/// Tests keys that are handled while the event loop sleeps.
@Suite struct RestingConsoleTests {
    private let screen = RecordingScreen(size: Size(columns: 80, rows: 24))
    private let now = WallTime(nanoseconds: 1_000)
    private let down = Key.character("j")

    /// Returns an idle console that lists three services and handles keys under `terms`.
    private func resting(on terms: RestingConsole.Terms?) -> RestingConsole {
        var random = SeededGenerator(seed: 1)
        var store = Store(cluster: Cluster(id: ClusterID(using: &random)))
        for name in ["a", "b", "c"] {
            store.put(Service(id: ServiceID(using: &random), spec: ServiceSpec(name: name)))
        }
        let snapshot = ClusterSnapshot(
            store: store,
            now: .zero,
            epoch: now,
            source: .simulated(name: "test"),
            managers: ManagersSummary(total: 0, reachable: 0, leader: nil)
        )
        var tabs = ConsoleTabs(size: screen.size, theme: "")
        let (id, _) = tabs.open(ConsoleSettings())
        _ = tabs.update(.snapshot(snapshot), of: id)
        for key in Key.sequence(":services<enter>") ?? [] { _ = tabs.update(.input(.key(key))) }
        var drawn = DrawingMemory()
        _ = view(tabs, size: screen.size, keeping: &drawn)
        let resting = RestingConsole(screen: screen, inbox: Inbox())
        resting.takeOver(&tabs, &drawn, on: terms)
        return resting
    }

    @Test func `draws a cursor move immediately and returns the updated state to the loop`() {
        let resting = resting(on: RestingConsole.Terms(handled: 4, wake: nil))
        #expect(resting.press(down, after: 4, at: now))
        #expect(screen.frames.last?.text.contains("services 2/3") == true)
        var (tabs, drawn) = (ConsoleTabs(size: screen.size, theme: ""), DrawingMemory())
        #expect(resting.giveBack(&tabs, &drawn).isEmpty)
        #expect(view(tabs, size: screen.size) == screen.frames.last)
        #expect(!resting.press(down, after: 4, at: now), "the loop has it now")
    }

    @Test func `does not handle a key ahead of a pending event, timer or frame`() {
        let terms = RestingConsole.Terms(handled: 4, wake: now + .seconds(1))
        #expect(!resting(on: terms).press(down, after: 5, at: now))
        #expect(!resting(on: terms).press(down, after: 4, at: now + .seconds(1)))
        #expect(!resting(on: nil).press(down, after: 4, at: now))
        #expect(!resting(on: terms).press(.enter, after: 4, at: now))
        #expect(screen.frames.isEmpty)
    }
}
