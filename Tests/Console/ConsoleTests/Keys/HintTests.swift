import Basics
import Cells
import ClusterSession
import Testing

@testable import Console

struct HintTests {
    private func driver(columns: Int = 120) -> ConsoleDriver {
        var settings = ConsoleSettings()
        settings.showsHints = true
        return ConsoleDriver(size: Size(columns: columns, rows: 30), settings: settings)
    }

    @Test func `dismisses each hint once followed and records when all are done`() {
        var driver = driver()
        #expect(driver.text.contains("hint: enter opens the selected item"))
        driver.type("<enter>")
        #expect(driver.text.contains("hint: esc goes back"))
        driver.type("<esc>?q:<esc>/<esc>")
        #expect(!driver.takeEffects().contains(.hintsFollowed))
        #expect(driver.text.contains("hint: m lists the available actions"))
        driver.type("m")
        #expect(driver.takeEffects().contains(.hintsFollowed))
        #expect(!driver.text.contains("hint:"))
    }

    @Test func `hints use the configured keys and are hidden on small screens`() {
        var settings = ConsoleSettings()
        settings.showsHints = true
        settings.keymap = Keymap(overrides: ["back": [.character("B")]])
        var driver = ConsoleDriver(size: Size(columns: 120, rows: 30), settings: settings)
        driver.type("<enter>")
        #expect(driver.text.contains("hint: B goes back"))
        #expect(!driver.grid(30, 20).text.contains("hint:"))
    }

    @Test func `shows no hints when they are disabled`() {
        let driver = ConsoleDriver(settings: ConsoleSettings())
        #expect(!driver.text.contains("hint:"))
    }
}
