import Basics
import Cells
import ClusterSession
import Foundation
import Localization
import SwarmModel
import SwarmStore
import Testing

@testable import Console

/// Tests the view settings that persist across restarts, and reloading the configuration.
struct SavedLayoutsTests {
    private func memory(_ driver: inout ConsoleDriver) -> [SavedLayouts] {
        driver.takeEffects().compactMap {
            if case .remember(let memory) = $0 { return memory }
            return nil
        }
    }

    /// Returns a new console that starts with another console's saved view settings.
    private func next(after memory: SavedLayouts, columns: [String: [String]] = [:])
        -> ConsoleDriver
    {
        var settings = ConsoleSettings()
        settings.memory = SavedLayouts(memory.text) ?? SavedLayouts()
        settings.columns = columns
        return ConsoleDriver(size: Size(columns: 120, rows: 40), settings: settings)
    }

    @Test func `persists the sort order for each kind of table across restarts`() throws {
        var driver = ConsoleDriver(size: Size(columns: 120, rows: 40))
        driver.command("tasks")
        driver.type("NN")
        let kept = memory(&driver)
        #expect(kept.count == 2)
        var again = next(after: try #require(kept.last))
        again.command("tasks")
        #expect(again.text.contains("by name ↓"))
        again.command("services")
        #expect(!again.text.contains(" by name"))
        // The third press restores the default order, which is also saved.
        driver.type("N")
        #expect(memory(&driver).last?.text.contains("order") == false)
    }

    @Test func `restores the dashboard's sort order`() throws {
        var driver = ConsoleDriver(size: Size(columns: 120, rows: 40))
        driver.type("N")
        let again = next(after: try #require(memory(&driver).last))
        #expect(again.text.contains("services [5] by name"))
    }

    @Test func `persists selected columns unless the configuration sets others`() throws {
        var driver = ConsoleDriver(size: Size(columns: 120, rows: 40))
        driver.command("services")
        driver.command("columns name mode")
        let kept = try #require(memory(&driver).last)
        var again = next(after: kept)
        again.command("services")
        #expect(again.text.contains("MODE") && !again.text.contains("IMAGE"))
        var configured = next(after: kept, columns: ["services": ["name", "image"]])
        configured.command("services")
        #expect(configured.text.contains("IMAGE") && !configured.text.contains("MODE"))
    }

    @Test(arguments: [
        "services", "services order", "services order name sideways", "\u{0}\u{1}\u{2}",
    ])
    func `rejects corrupt saved settings`(text: String) {
        #expect(SavedLayouts(text) == nil)
    }

    @Test func `recognizes every released column`() throws {
        let names = try String(
            contentsOf: Golden.root
                .appending(path: "Tests/CLI/EndToEndTests/Released/8988094b/columns.txt"),
            encoding: .utf8
        )
        .split(separator: "\n")
        #expect(names.count > 30)
        #expect(names.filter { ColumnID(rawValue: String($0)) == nil } == [])
    }

    @Test func `ignores unknown settings from another version`() {
        let memory = SavedLayouts(
            "tasks order warmth up\ntasks shape round about\ntasks columns name warmth\n"
        )
        #expect(memory?.orders == [:])
        #expect(memory?.columns == ["tasks": [.name]])
    }
}

struct ReconfigurationTests {
    @Test func `applies a changed configuration immediately`() throws {
        var driver = ConsoleDriver(size: Size(columns: 120, rows: 40))
        driver.command("services")
        var new = ConsoleSettings()
        new.aliases = [CommandAlias(name: "w", line: "tasks shop_web")]
        new.columns = ["services": ["name", "mode"]]
        new.keymap = Keymap(overrides: ["service.scale": [.character("+")]], plugins: [])
        driver.send(.configured(new))
        #expect(driver.text.contains("MODE") && !driver.text.contains("IMAGE"))
        #expect(driver.text.contains("+ scale"))
        driver.type("j+")
        #expect(driver.dialog?.contents.title == "Scale service shop_api")
        driver.type("<esc>")
        driver.command("w")
        #expect(driver.text.contains("tasks of shop_web"))
        new.isReadOnly = true
        new.language = .korean
        driver.send(.configured(new))
        #expect(driver.text.contains("읽기 전용"))
        #expect(driver.text.contains("태스크 · shop_web"))
    }

    @Test func `keeps manual choices for settings that the configuration did not change`() {
        var driver = ConsoleDriver(size: Size(columns: 120, rows: 40))
        driver.command("language ko")
        driver.command("services")
        driver.command("columns name mode")
        driver.send(.configured(ConsoleSettings()))
        #expect(driver.text.contains("모드"))
        #expect(!driver.text.contains("shop/api:2.1"))
    }

    @Test func `reports an invalid configuration and keeps the previous one`() {
        var driver = ConsoleDriver(size: Size(columns: 120, rows: 40))
        let before = driver.model.settings
        driver.send(.misconfigured("config.yml:3: unknown key \"teme\""))
        #expect(
            driver.text.contains(
                "config.yml:3: unknown key \"teme\"; the previous configuration remains in effect"
            )
        )
        #expect(driver.model.settings == before)
    }
}
