import Basics
import Cells
import ClusterSession
import Localization
import Testing

@testable import Console

struct PluginTests {
    private func driver(_ plugin: Plugin, readOnly: Bool = false) -> ConsoleDriver {
        var settings = ConsoleSettings(readOnly: readOnly)
        settings.keymap = Keymap(plugins: [plugin])
        return ConsoleDriver(settings: settings)
    }

    private let look = Plugin(
        name: "look",
        title: "Look at it",
        keys: [.character("!")],
        locations: ["nodes", "tasks"],
        command: "echo \"$SKEP_NAME\""
    )

    @Test func `passes the selected object to a plugin and streams its output`() throws {
        var driver = driver(look)
        driver.command("nodes")
        _ = driver.takeEffects()
        #expect(driver.text.contains("! look") || driver.grid(200, 50).text.contains("! look"))
        driver.type("!")
        guard case .runPlugin(let call, let id)? = driver.takeEffects().first else {
            Issue.record("nothing was run")
            return
        }
        #expect(call.fields.contains(PluginField(name: "SKEP_NAME", value: "node1")))
        #expect(call.fields.contains { $0.name == "SKEP_ADDRESS" })
        #expect(driver.text.contains("running"))
        driver.send(.pluginOutput(id, [SafeText(sanitizing: "node1\u{1B}[2J")], status: nil))
        driver.send(.pluginOutput(id, [], status: 3))
        #expect(driver.text.contains("node1·[2J"))
        #expect(driver.text.contains("failed with exit code 3"))
    }

    /// Returns a console that shows the page of a plugin that has just started.
    private func running() throws -> (driver: ConsoleDriver, id: OperationID) {
        var driver = driver(look)
        driver.command("nodes")
        driver.type("!")
        var id: OperationID?
        if case .runPlugin(_, let own)? = driver.takeEffects().first { id = own }
        return (driver, try #require(id, "nothing was run"))
    }

    @Test func `stops a hung plugin from its page and reports the exit on any screen`()
        throws
    {
        var (driver, id) = try running()
        #expect(driver.text.contains("^k stop"))
        driver.type("^k")
        #expect(driver.takeEffects() == [.stopPlugin(id)])
        #expect(driver.text.contains("stopping …"))
        driver.type("<esc>")
        driver.send(.pluginOutput(id, [], status: 143))
        #expect(driver.text.contains("Look at it · node1 finished"))
        driver.type("-")
        #expect(driver.text.contains("stopped"))
        driver.type("^k")
        #expect(driver.takeEffects() == [])
        #expect(driver.text.contains("stop: the plugin is not running"))
    }

    @Test func `reports a plugin that fails in the background`() throws {
        var (driver, id) = try running()
        driver.type("<esc>")
        driver.send(.pluginOutput(id, [], status: 3))
        #expect(driver.text.contains("▲ Look at it · node1 failed with exit code 3"))
    }

    @Test func `keeps the start of excessive output and notes the truncation`() throws {
        var (driver, id) = try running()
        let lines = Array(repeating: SafeText(sanitizing: "y"), count: 6_000)
        for _ in 0..<3 { driver.send(.pluginOutput(id, lines, status: nil)) }
        driver.type("G")
        #expect(driver.text.contains("output truncated to the first 10000 lines"))
        #expect(driver.text.contains("running …"))
    }

    @Test func `a plugin's key does nothing on other screens`() {
        var driver = driver(look)
        driver.command("services")
        _ = driver.takeEffects()
        driver.type("!")
        #expect(driver.takeEffects().isEmpty)
    }

    @Test func `a read-only console rejects a plugin that changes the cluster`() {
        var plugin = look
        plugin.changesCluster = true
        var driver = driver(plugin, readOnly: true)
        driver.command("nodes")
        _ = driver.takeEffects()
        driver.type("!")
        #expect(driver.takeEffects().isEmpty)
        #expect(driver.text.contains("read-only"))
    }

    @Test func `remapped keys work and appear in the hints`() {
        var settings = ConsoleSettings()
        settings.keymap = Keymap(overrides: [
            "node.drain": [.character("D")], "wide": [],
        ])
        var driver = ConsoleDriver(settings: settings)
        driver.command("nodes")
        driver.type("r")
        #expect(driver.dialog == nil)
        driver.type("D")
        #expect(driver.dialog?.contents.title.english.contains("Drain") == true)
        driver.type("<esc>?")
        #expect(driver.text.contains(" D      Drain"))
        driver.type("<esc>^w")
        #expect(driver.model.table?.isWide == false)
        #expect(driver.grid(120, 40).text.contains("D drain"))
    }
}
