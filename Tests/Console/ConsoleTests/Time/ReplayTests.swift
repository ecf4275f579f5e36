import Basics
import Cells
import ClusterSession
import SwarmModel
import Testing

@testable import Console
@testable import Reports

/// Tests the console while it replays a recording.
struct ReplayTests {
    private func status(position: Int64 = 65, isPlaying: Bool = true) -> ReplayStatus {
        ReplayStatus(
            name: "night.skep",
            startedAt: ClusterBuilder.epoch,
            position: .seconds(position),
            length: .seconds(600),
            speed: 2,
            isPlaying: isPlaying,
            events: [
                ReplayStatus.Event(time: .seconds(30), isBad: false),
                ReplayStatus.Event(time: .seconds(400), isBad: true),
            ],
            typed: ":scale web 6<enter>"
        )
    }

    private func driver(
        _ status: ReplayStatus,
        of source: ClusterSource = .live(context: "production"),
        size: Size = Size(columns: 120, rows: 40)
    ) -> ConsoleDriver {
        var demo = DemoCluster()
        demo.builder.source = source
        demo.builder.readOnlyReason = "this is a recording, so it is read-only"
        demo.builder.forecasts = .estimate
        var snapshot = demo.builder.snapshot
        snapshot.clock = ClockState(isPaused: !status.isPlaying, speed: 2)
        snapshot.replay = status
        var driver = ConsoleDriver(nil, size: size)
        driver.send(.time(demo.builder.wall))
        driver.send(.snapshot(snapshot))
        _ = driver.takeEffects()
        return driver
    }

    @Test func `shows a prominent replay banner with the position`() {
        let driver = driver(status())
        #expect(driver.text.contains("REPLAY ▶ ×2 1:05 of 10:00"))
        #expect(driver.text.contains("F8 pause"))
        #expect(driver.text.contains("typed :scale web 6<enter>"))
        let line = driver.text.split(separator: "\n").first { $0.contains("┃") } ?? ""
        #expect(line.contains("▲") && line.contains("·"))
        #expect(self.driver(status(isPlaying: false)).text.contains("REPLAY Ⅱ"))
    }

    @Test func `a recording of a simulated cluster has clock controls`() {
        var driver = driver(status(), of: .simulated(name: "demo"))
        driver.type("<f9> ")
        #expect(driver.takeEffects() == [.setClock(ClockState(isPaused: true, speed: 2))])
    }

    @Test func `explains that a recording has no operations log`() {
        var driver = driver(status())
        driver.command("ops")
        #expect(driver.text.contains("Recordings do not include the operation log"))
        #expect(!driver.text.contains("No operations have been started from this console yet"))
    }

    @Test(arguments: [
        ("<f8>", ConsoleEffect.setClock(ClockState(isPaused: true, speed: 2))),
        ("<lt>", .seek(.changes(-1))), (">", .seek(.changes(1))),
        ("{", .seek(.event(forward: false))), ("}", .seek(.event(forward: true))),
        (":seek 1:30<enter>", .seek(.to(.seconds(90)))),
        (":seek +10s<enter>", .seek(.by(.seconds(10)))),
        (":seek -2m<enter>", .seek(.by(.seconds(-120)))),
        (":seek 25%<enter>", .seek(.part(0.25))), (":seek start<enter>", .seek(.to(.zero))),
        (":seek end<enter>", .seek(.to(.seconds(600)))),
        (":speed 4<enter>", .setClock(ClockState(speed: 4))),
        ("<f9> ", .setClock(ClockState(isPaused: true, speed: 2))),
        ("<f9>n", .step(.event)), ("<f9>:seek 25%<enter>", .seek(.part(0.25))),
    ])
    func `the history keys seek in the recording`(keys: String, effect: ConsoleEffect) {
        var driver = driver(status())
        driver.type(keys)
        #expect(driver.takeEffects() == [effect])
    }

    @Test func `the speed bar offers no action that changes the cluster`() {
        var driver = driver(status())
        driver.type("<f9>")
        #expect(driver.text.contains("next event") && !driver.text.contains("fault"))
        driver.type("f")
        #expect(driver.prompt == nil)
    }

    @Test func `resolves a time of day to a time after the recording's start`() throws {
        let driver = driver(status())
        let start = ClusterBuilder.epoch
        let day: Int64 = 86_400_000_000_000
        let midnight = start.nanoseconds / day * day
        guard case .wall(let late) = try driver.model.readSeek("23:59:58") else {
            Issue.record("no time of the wall")
            return
        }
        #expect(late.nanoseconds == midnight + day - 2_000_000_000)
        for word in ["", "x", "1:99", "25:00:00", "+1:00:00", "-", "9999999999"] {
            #expect(throws: PromptError.self) { try driver.model.readSeek(word) }
        }
    }

    @Test func `a recording cannot be branched, and seek requires a recording`() {
        var driver = driver(status())
        driver.type("B")
        #expect(
            driver.text.contains(
                "a recording contains only snapshots, so it cannot be resumed as a cluster"
            )
        )
        driver.command("scale worker 9")
        #expect(driver.dialog == nil)
        var live = ConsoleDriver()
        live.command("seek 1:00")
        #expect(live.prompt?.error?.contains("no recording") == true)
        #expect(live.takeEffects() == [])
    }

    @Test func `forecasts from the displayed state but cannot apply the change`() {
        var driver = driver(status())
        driver.command("whatif drain node2 --now")
        let asked = driver.takeEffects().compactMap { effect -> ForecastRequest? in
            guard case .forecast(let request, _) = effect else { return nil }
            return request
        }
        #expect(asked.map(\.commands.count) == [1])
        #expect(driver.text.contains("what if: Drain node node2"))
        #expect(driver.text.contains("REPLAY"))
        driver.type("<enter>")
        #expect(driver.dialog == nil)
        #expect(driver.text.contains("this is a recording, so it is read-only"))
        driver.command("why shop_web.1")
        #expect(
            driver.takeEffects().contains { effect in
                if case .askPlacement = effect { true } else { false }
            }
        )
        driver.type("<esc>")
        driver.command("scale shop_web 9")
        #expect(driver.prompt?.error == "this is a recording, so it is read-only")
        driver.type("<esc>")
        driver.command("volumes")
        #expect(!driver.text.contains("a volume is created when"))
    }

    @Test func `seeking backward discards later events`() {
        var demo = DemoCluster()
        var driver = ConsoleDriver(nil)
        func show(_ position: Int64, era: UInt64) {
            var snapshot = demo.builder.snapshot
            snapshot.replay = status(position: position)
            snapshot.era = era
            driver.send(.time(demo.builder.wall))
            driver.send(.snapshot(snapshot))
        }
        let present = demo.builder.now
        demo.builder.now = present - .seconds(60)
        show(0, era: 0)
        let first = demo
        demo.builder.now = present
        demo.beginUpdate()
        demo.builder.pass(.seconds(5))
        show(5, era: 0)
        #expect(!driver.model.events.events.isEmpty)
        demo = first
        show(0, era: 1)
        #expect(driver.model.events.events.isEmpty)
        #expect(driver.text.contains("REPLAY"))
    }

    @Test func `a replay matches its golden files`() throws {
        for (columns, rows) in Golden.sizes {
            let driver = driver(status(), size: Size(columns: columns, rows: rows))
            try Golden.check(driver.grid(columns, rows), "replay")
        }
    }
}
