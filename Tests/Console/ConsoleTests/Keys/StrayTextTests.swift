import Basics
import Cells
import Testing

@testable import Console

/// Types text that is meant for a shell, at the speed of a person.
struct StrayTextTests {
    private func driver(on screen: String) -> ConsoleDriver {
        var settings = ConsoleSettings()
        settings.typingInterval = .milliseconds(400)
        var driver = ConsoleDriver(settings: settings)
        driver.command(screen)
        driver.pass(.seconds(1))
        _ = driver.takeEffects()
        return driver
    }

    private func write(_ text: String, in driver: inout ConsoleDriver) {
        for character in text {
            driver.pass(.milliseconds(150))
            driver.send(.input(.key(character == "\n" ? .enter : .character(character))))
        }
    }

    @Test(arguments: [
        "dashboard", "nodes", "tasks", "logs shop_web", "describe shop_web", "events",
    ])
    func `a docker line opens the prompt and does nothing else`(screen: String) {
        var driver = driver(on: screen)
        let surface = driver.model.surface
        write("docker service ls", in: &driver)
        #expect(driver.prompt?.editor.text == "docker service ls")
        #expect(driver.model.surface == surface)
        #expect(!driver.takeEffects().contains { if case .copy = $0 { true } else { false } })
    }

    @Test func `a pasted docker line opens the prompt`() {
        var driver = driver(on: "nodes")
        driver.send(.input(.paste("$ sudo docker node ls")))
        #expect(driver.prompt?.editor.text == "docker node ls")
    }

    @Test(
        arguments: ["services", "nodes"],
        ["info", "restart web", "tar", "export A=b", "clear", "reboot", "uptime", "ip a"]
    )
    func `other text confirms no dialog`(screen: String, line: String) {
        var driver = driver(on: screen)
        write(line + "\n\n", in: &driver)
        #expect(driver.takeCommands() == [])
    }

    @Test(arguments: [("y", 1), ("y\n", 1), ("y:", 1), ("yarn build\n", 0)])
    func `a y confirms unless it starts a word`(text: String, commands: Int) {
        var driver = driver(on: "restart shop_web")
        write(text, in: &driver)
        driver.pass(.seconds(1))
        #expect(driver.takeCommands().count == commands)
    }

    @Test(arguments: ["jr\n", "s8\n"])
    func `quick shortcuts still work`(keys: String) {
        var driver = driver(on: "services")
        write(keys, in: &driver)
        #expect(driver.takeCommands().count == 1)
    }
}
