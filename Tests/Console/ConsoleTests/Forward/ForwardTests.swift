import Basics
import Cells
import ClusterSession
import NodeCalls
import SwarmModel
import Testing

@testable import Console

/// Tests forwarding container ports to this machine, and the page that lists forwards.
struct ForwardTests {
    private func call(_ driver: inout ConsoleDriver) throws -> (PortForward, NodeCallID) {
        for case .askNodes(.forward(let forward), let id) in driver.takeEffects() {
            return (forward, id)
        }
        return try #require(nil)
    }

    @Test func `opens, lists, copies and closes a forwarded port`() throws {
        var driver = ConsoleDriver()
        driver.command("forward shop_web.1 80")
        let (forward, id) = try call(&driver)
        #expect(forward.port == 80)
        #expect(forward.localPort == nil)
        #expect(driver.text.contains("connecting …"))
        driver.send(
            .nodes(id, .forward(.success(ForwardedPort(localPort: 8_080, transport: "perl"))))
        )
        #expect(driver.text.contains("localhost:8080"))
        #expect(driver.text.contains("→ shop_web.1:80"))
        driver.type("<enter>")
        #expect(driver.takeEffects().contains(.copy("http://localhost:8080")))
        driver.type("^d")
        #expect(driver.takeEffects() == [.stopAsking(id)])
        #expect(driver.text.contains("no forwarded ports"))
    }

    @Test func `keys act on the selected forward, and forwards stay open on other pages`() throws {
        var driver = ConsoleDriver()
        driver.command("forward shop_web.1 8081:80")
        let first = try call(&driver)
        #expect(first.0.localPort == 8_081)
        driver.command("forward shop_web.2 80 8082")
        let second = try call(&driver)
        #expect(second.0.localPort == 8_082)
        driver.type("<esc>")
        #expect(driver.takeEffects().isEmpty)
        driver.command("forwards")
        driver.type("j^d")
        #expect(driver.takeEffects() == [.stopAsking(second.1)])
        #expect(driver.text.contains("shop_web.1:80"))
    }

    @Test func `shows why a port cannot be opened`() throws {
        var driver = ConsoleDriver()
        driver.command("forward shop_web.1 80 8080")
        let error = EngineError(status: 409, message: "port 8080 of this machine is taken")
        driver.send(.nodes(try call(&driver).1, .forward(.failure(error))))
        #expect(driver.text.contains("port 8080 of this machine is taken"))
    }

    @Test(arguments: [
        ("forward shop_web.1", "missing port: use forward shop_web.1 PORT"),
        ("forward shop_web.1 http", "invalid port http: must be between 1 and 65535"),
        ("forward shop_web.1 1:2:3", "invalid port 1:2:3: use PORT or LOCALPORT:PORT"),
        ("forward shop_web.1 80 70000", "invalid port 70000: must be between 1 and 65535"),
        ("forward nobody 80", "task nobody not found"),
    ])
    func `rejects an invalid port or task`(line: String, message: String) {
        var driver = ConsoleDriver()
        driver.command(line)
        #expect(driver.prompt?.error == message)
        #expect(driver.takeEffects().isEmpty)
    }

    @Test func `f prefills the forward command for the selected task`() {
        var driver = ConsoleDriver()
        driver.command("tasks shop_web")
        driver.type("f")
        #expect(driver.prompt?.editor.text.hasPrefix("forward shop_web.") == true)
    }

    @Test func `a read-only console can forward ports`() throws {
        var settings = ConsoleSettings(themeNames: ["dark"], version: "0.1")
        settings.isReadOnly = true
        var driver = ConsoleDriver(settings: settings)
        driver.command("forward shop_web.1 80")
        _ = try call(&driver)
    }

    @Test func `renders the forwarded ports page`() throws {
        for (columns, rows) in Golden.sizes {
            var driver = ConsoleDriver(size: Size(columns: columns, rows: rows))
            driver.command("forward shop_web.1 80")
            let first = try call(&driver).1
            driver.command("forward shop_web.2 5432")
            let second = try call(&driver).1
            driver.command("forward shop_api.1 8080")
            var port = ForwardedPort(localPort: 8_080, transport: "perl")
            port.open = 2
            port.total = 17
            driver.send(.nodes(first, .forward(.success(port))))
            let error = EngineError(status: 409, message: "the task's container is not running")
            driver.send(.nodes(second, .forward(.failure(error))))
            driver.pass(.seconds(60))
            try Golden.check(driver.grid(), "forwards")
        }
    }
}
