import Basics
import Cells
import ClusterSession
import Localization
import SwarmModel
import SwarmStore
import Testing

@testable import Console
@testable import Reports

/// Tests viewing history and branching from a past time.
struct PastTests {
    /// Returns a cluster with one snapshot per second in which a task fails and is replaced.
    private func scenario(
        _ columns: Int = 120,
        _ rows: Int = 40,
        live: Bool = false,
        settings: ConsoleSettings = ConsoleSettings()
    ) -> (ConsoleDriver, DemoCluster) {
        var demo = DemoCluster()
        if live { demo.builder.source = .live(context: "production") }
        demo.builder.earliest = live ? nil : demo.builder.now
        var driver = ConsoleDriver(
            demo.builder,
            size: Size(columns: columns, rows: rows),
            settings: settings
        )
        let task = demo.builder.store.tasks(of: demo.db).first?.id
        for second in 1...6 {
            demo.builder.pass(.seconds(1))
            let now = demo.builder.now
            if second == 2, let task {
                demo.builder.change(task) {
                    _ = $0.observe(
                        TaskStatus(
                            state: .failed,
                            timestamp: now,
                            message: "started",
                            error: "task: non-zero exit (1)"
                        )
                    )
                    _ = $0.raiseDesired(to: .shutdown)
                }
            }
            if second == 4 {
                demo.builder.task(
                    demo.db,
                    slot: 1,
                    on: demo.nodes[3],
                    ago: .zero,
                    took: .milliseconds(100)
                )
            }
            driver.show(demo.builder)
        }
        _ = driver.takeEffects()
        return (driver, demo)
    }

    @Test func `shows history under a banner and blocks changes`() {
        var (driver, _) = scenario()
        driver.command("services")
        #expect(!driver.text.contains("REWIND"))
        driver.type("<f8>")
        #expect(driver.text.contains("REWIND"))
        driver.command("scale shop_web 9")
        #expect(driver.prompt?.error == ConsoleModel.pastReason.english)
        driver.type("<esc>")
        driver.type("^d")
        #expect(driver.dialog == nil)
        #expect(driver.text.contains(ConsoleModel.pastReason.english))
        driver.type("<f8>")
        #expect(!driver.text.contains("REWIND"))
        driver.command("scale shop_web 9")
        #expect(driver.dialog != nil)
        #expect(driver.takeCommands() == [])
    }

    @Test func `each step shows the state at that time`() {
        var (driver, demo) = scenario()
        driver.command("tasks shop_db")
        func states() -> [TaskState] {
            driver.model.cluster?.store.tasks(of: demo.db).map(\.state) ?? []
        }
        #expect(states() == [.failed, .running])
        driver.type("<lt><lt>")
        #expect(states() == [.failed, .running])
        driver.type("<lt>")
        #expect(states() == [.failed])
        driver.type("<lt><lt>")
        #expect(states() == [.running])
        driver.type(">")
        #expect(states() == [.failed])
        for _ in 0..<5 { driver.type(">") }
        #expect(driver.model.history.past == nil)
        #expect(states() == [.failed, .running])
    }

    @Test func `braces jump between events`() {
        var (driver, demo) = scenario()
        driver.type("{")
        #expect(driver.model.history.past != nil)
        let first = driver.model.history.past?.moment
        driver.type("{")
        #expect(driver.model.history.past.map { $0.moment } != first)
        #expect(driver.model.cluster?.store.tasks(of: demo.db).map(\.state) == [.failed])
        #expect(driver.model.shownEvents.count == driver.model.events.events.count - 1)
        driver.type("}")
        #expect(driver.model.history.past?.moment == first)
    }

    @Test func `keeps receiving snapshots while history is shown`() {
        var (driver, demo) = scenario()
        driver.type("<f8>")
        let shown = driver.model.history.past?.moment
        demo.builder.pass(.seconds(1))
        let task = demo.builder.task(demo.worker, slot: 9, on: demo.nodes[0], ago: .zero)
        driver.show(demo.builder)
        #expect(driver.model.history.past?.moment == shown)
        #expect(driver.model.cluster?.store.task(task) == nil)
        driver.type("<f8>")
        #expect(driver.model.cluster?.store.task(task) != nil)
    }

    @Test func `why and whatif are unavailable in history`() {
        var (driver, _) = scenario()
        driver.type("<f8>")
        driver.command("why shop_web")
        #expect(
            driver.text.contains(
                "placement is not available while you rewind: press F8 to return to the present"
            )
        )
        #expect(driver.takeEffects().isEmpty)
        driver.command("whatif drain node2")
        #expect(
            driver.prompt?.error
                == "forecasts are not available while you rewind: press F8 to return to the present"
        )
    }

    @Test func `branch is confirmed in the present and starts a new timeline`() throws {
        var (driver, demo) = scenario()
        driver.type("<lt><lt><lt>")
        let moment = try #require(driver.model.history.past?.moment)
        driver.type("B")
        #expect(driver.model.history.past == nil)
        #expect(driver.dialog?.contents.title.english.hasPrefix("Continue from") == true)
        // An idle cluster sends no snapshots, but its time still advances.
        driver.type("<esc>")
        driver.pass(.seconds(300))
        driver.type("<lt><lt><lt>B")
        #expect(driver.text.contains("all changes in the last 5m"))
        driver.type("<enter>")
        guard case .branch(moment, let id)? = driver.takeEffects().first else {
            Issue.record("nothing was asked for")
            return
        }
        driver.send(.outcome(id, .success(CommandOutcome(createdID: "/home/ann/other"))))
        #expect(driver.text.contains("the discarded timeline is saved in /home/ann/other"))
        demo = DemoCluster()
        demo.builder.era = 1
        demo.builder.clock.isPaused = true
        driver.show(demo.builder)
        #expect(driver.model.cluster?.store.tasks(of: demo.db).map(\.state) == [.running])
        #expect(driver.model.history.snapshots.count == 1)
    }

    @Test func `warns that a branch of a demo is deleted when the demo ends`() throws {
        var settings = ConsoleSettings()
        settings.isForgotten = true
        var (driver, _) = scenario(settings: settings)
        driver.type("<f8><lt><lt>B")
        #expect(
            driver.details.contains("Both files are deleted when this cluster's console exits.")
        )
        driver.type("<enter>")
        guard case .branch(_, let id)? = driver.takeEffects().first else {
            Issue.record("nothing was asked for")
            return
        }
        driver.send(.outcome(id, .success(CommandOutcome(createdID: "/tmp/other"))))
        #expect(
            driver.text.contains(
                "the discarded timeline is saved in /tmp/other until this console exits"
            )
        )
    }

    @Test func `a live cluster's history can be viewed but not branched`() {
        var (driver, _) = scenario(live: true)
        driver.type("<f8>")
        #expect(driver.text.contains("REWIND"))
        driver.type("B")
        #expect(driver.dialog == nil)
        #expect(driver.text.contains("the clock of a live cluster cannot be changed"))
    }

    @Test func `bounds the history and thins out older snapshots`() throws {
        var book = SnapshotHistory()
        var builder = ClusterBuilder()
        for _ in 0..<2_000 {
            builder.pass(.seconds(1))
            book.record(builder.snapshot, rollouts: RolloutTrackers())
        }
        #expect(book.count <= SnapshotHistory.limit)
        let moments = book.moments.map(\.snapshot.now)
        #expect(moments == moments.sorted())
        #expect(moments.last == builder.now)
        #expect(moments[1] - moments[0] > moments[book.count - 1] - moments[book.count - 2])
    }

    @Test func `renders history with its timeline`() throws {
        for (columns, rows) in Golden.sizes + [(100, 30)] {
            var (driver, _) = scenario(columns, rows)
            driver.type("<f8><lt>")
            try Golden.check(driver.grid(), "past")
        }
    }

    @Test func `n and s step a paused clock`() {
        var (driver, _) = scenario()
        driver.type("<f9>ns")
        #expect(driver.takeEffects() == [.step(.event), .step(.time(.seconds(1)))])
        #expect(driver.text.contains("clock paused"))
    }
}
