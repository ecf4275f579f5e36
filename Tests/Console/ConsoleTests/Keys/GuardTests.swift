import Basics
import Cells
import ClusterSession
import Localization
import SwarmModel
import SwarmStore
import Testing

@testable import Console

struct GuardTests {
    let demo = DemoCluster()

    /// Keys that change services or nodes.
    static let changing = ["s", "i", "e", "r", "^l", "^d"]

    @Test func `shows a command's full error when it does not fit on the prompt line`() {
        for columns in [60, 80, 200] {
            var driver = ConsoleDriver(demo.builder, size: Size(columns: columns, rows: 24))
            driver.command("fault")
            let message = driver.text.split { " │\n".contains($0) }.joined(separator: " ")
            #expect(
                message.contains(
                    "usage: fault kill|start|isolate NODE[,NODE …], fault partition A B,"
                )
            )
            #expect(message.contains("fault loss"))
        }
    }

    @Test func `shows the frozen indicator at every width`() {
        for columns in [60, 80, 100, 120] {
            var driver = ConsoleDriver(demo.builder, size: Size(columns: columns, rows: 24))
            driver.command("services")
            driver.type("F")
            #expect(driver.text.contains("FROZEN at"), "\(columns)")
        }
    }

    @Test func `truncates a long cluster name to fit the managers' fault tolerance`() {
        var builder = demo.builder
        builder.source = .served(context: "unix:///run/user/1000/skep/docker.sock")
        let driver = ConsoleDriver(builder, size: Size(columns: 80, rows: 24))
        #expect(driver.text.contains("SIMULATED (served)  dock…   managers"))
        let wide = ConsoleDriver(builder, size: Size(columns: 140, rows: 24))
        #expect(wide.text.contains("unix:///run/user/1000/skep/docker.sock   managers"))
    }

    @Test(arguments: ["nodes", "zones"])
    func `dims fault actions where they are unavailable and explains why`(screen: String) throws {
        for (source, reason) in [
            (ClusterSource.live(context: "production"), "available only in a simulated cluster"),
            (.served(context: "x"), "available only in the skep process that runs this cluster"),
        ] {
            var builder = demo.builder
            builder.source = source
            var driver = ConsoleDriver(builder)
            driver.command(screen)
            for (id, key) in [("node.fault", "f"), ("zones.heal", "h")] {
                let action = try #require(ActionRegistry.all.first { $0.id == id })
                guard
                    driver.model.settings.keymap.actions(on: driver.model.surface)
                        .contains(where: { $0.id == id })
                else { continue }
                #expect(action.unavailableReason(in: driver.model.situation)?.english == reason)
                driver.type(key)
                #expect(driver.prompt == nil)
                #expect(driver.text.contains(reason))
            }
        }
        var driver = ConsoleDriver(demo.builder)
        driver.command(screen)
        driver.type("f")
        #expect(driver.prompt?.editor.text == "fault ")
    }

    @Test(arguments: changing)
    func `a read-only console opens no dialog`(key: String) {
        var driver = ConsoleDriver(demo.builder, settings: ConsoleSettings(readOnly: true))
        driver.command("services")
        driver.type(key)
        #expect(driver.dialog == nil)
        #expect(driver.text.contains("this console is read-only"))
        #expect(driver.text.contains("READ-ONLY"))
    }

    @Test func `a read-only console rejects commands that change the cluster inline`() {
        var driver = ConsoleDriver(demo.builder, settings: ConsoleSettings(readOnly: true))
        for line in [
            "scale shop_web 3", "drain node4", "rm service worker", "stack rm shop",
            "kill worker.1",
            "deploy a.yml x", "requests shop_web 3", "join worker", "fault node4 off",
        ] {
            driver.command(line)
            #expect(driver.prompt?.error == "this console is read-only", "\(line)")
            driver.type("<esc>")
        }
        #expect(driver.takeEffects() == [])
    }

    @Test func `blocks changes without quorum`() {
        var demo = demo
        for node in demo.nodes[1...2] {
            demo.builder.change(node) { $0.manager?.reachability = .unreachable }
        }
        var driver = ConsoleDriver(demo.builder)
        driver.command("services")
        driver.type("r")
        #expect(driver.dialog == nil)
        #expect(driver.text.contains("the managers have no quorum"))
        #expect(driver.text.contains("NO QUORUM"))
    }

    @Test func `shows the session's own reason for being read-only`() {
        var demo = demo
        demo.builder.readOnlyReason = "this is a recording"
        var driver = ConsoleDriver(demo.builder)
        driver.command("services")
        driver.type("r")
        #expect(driver.text.contains("restart: this is a recording"))
        #expect(driver.text.contains("READ-ONLY: this is a recording"))
    }

    @Test
    func `blocks changes and shows the data's age while the cluster is unreachable`() {
        var driver = ConsoleDriver(demo.builder)
        driver.send(.connection(.lost(since: driver.model.now, reason: "connection refused")))
        driver.pass(.seconds(12))
        #expect(driver.text.contains("STALE for 12s: connection refused"))
        driver.command("services")
        driver.type("r")
        #expect(driver.dialog == nil)
        #expect(driver.text.contains("the cluster is unreachable"))
        driver.send(.connection(.connected))
        driver.type("r")
        #expect(driver.dialog != nil)
    }

    @Test(arguments: ["services", "nodes"])
    func `the key that a dialog suggests applies the change from the current focus`(screen: String)
    {
        var driver = ConsoleDriver(demo.builder)
        driver.command(screen)
        // One dialog opens with a field focused, the other with its button focused.
        driver.type(screen == "services" ? "s^u7" : "r")
        let verb = screen == "services" ? "scale" : "drain"
        #expect(driver.text.contains("Enter: \(verb) · Esc: cancel"))
        driver.type("<enter>")
        #expect(driver.dialog == nil)
        #expect(
            screen == "services"
                ? driver.takeCommands().count == 1 : driver.takeProcedures().count == 1
        )
    }

    @Test func `an open dialog shows why its change is no longer possible`() {
        var demo = demo
        var driver = ConsoleDriver(demo.builder, size: Size(columns: 80, rows: 24))
        driver.command("services")
        driver.type("r")
        #expect(driver.dialog?.focus == .accept)
        for node in demo.nodes[1...2] {
            demo.builder.change(node) { $0.manager?.reachability = .unreachable }
        }
        driver.show(demo.builder)
        driver.type("<enter>")
        #expect(driver.takeCommands() == [])
        #expect(driver.dialog?.notice == ["cannot make changes: the managers have no quorum"])
    }

    @Test func `an open dialog sends no command after quorum is lost`() {
        var demo = demo
        var driver = ConsoleDriver(demo.builder)
        driver.command("force")
        driver.command("restart worker")
        for node in demo.nodes[1...2] {
            demo.builder.change(node) { $0.manager?.reachability = .unreachable }
        }
        driver.show(demo.builder)
        driver.type("<enter>")
        #expect(driver.takeCommands() == [])
    }

    @Test func `simulation commands require a simulated cluster`() {
        var builder = demo.builder
        builder.source = .live(context: "production")
        var driver = ConsoleDriver(builder)
        for line in ["fault node4 off", "join worker", "requests shop_web 2", "speed 4"] {
            driver.command(line)
            #expect(driver.prompt?.error == "available only in a simulated cluster", "\(line)")
            driver.type("<esc>")
        }
        #expect(driver.text.contains("LIVE"))
    }
}

struct BoxTests {
    var demo = DemoCluster()

    @Test mutating func `a dialog shows concurrent changes and requires another confirmation`()
        throws
    {
        var driver = ConsoleDriver(demo.builder)
        driver.command("scale worker 6")
        demo.builder.update(demo.worker) { $0.task.container.image = "acme/worker:10" }
        driver.show(demo.builder)
        #expect(driver.text.contains("Changed since this dialog opened:"))
        #expect(driver.text.contains("image acme/worker:9 → acme/worker:10"))
        driver.type("<enter>")
        #expect(driver.takeCommands() == [])
        driver.type("<enter>")
        let service = try #require(demo.builder.store.service(demo.worker))
        var spec = service.spec
        spec.mode = .replicated(replicas: 6)
        #expect(
            driver.takeCommands() == [
                .updateService(service.id, version: service.meta.version, spec: spec)
            ]
        )
    }

    @Test mutating func `a dialog stays open and captures keys after its object is removed`() {
        var driver = ConsoleDriver(demo.builder)
        driver.command("services")
        driver.command("scale worker 6")
        demo.builder.remove(demo.worker)
        driver.show(demo.builder)
        #expect(driver.text.contains("Scale service worker"))
        #expect(driver.text.contains("rejected: the service no longer exists"))
        #expect(driver.dialog?.focus == .cancel)
        driver.type("rd8<tab>")
        #expect(driver.dialog?.focus == .cancel)
        #expect(driver.takeCommands().isEmpty)
        driver.type("<enter>")
        #expect(driver.dialog == nil)
        #expect(driver.model.surface == .services)
    }

    @Test mutating func `a dialog reports each object when all of them are removed`() {
        var driver = ConsoleDriver(demo.builder)
        driver.command("services")
        driver.type("/shop_api<enter><space><esc>/worker<enter>r")
        driver.type("<esc><esc>")
        driver.type("G<space>g<space>r")
        #expect(driver.text.contains("Restart 2 services"))
        demo.builder.remove(demo.worker)
        demo.builder.remove(demo.web)
        driver.show(demo.builder)
        #expect(driver.text.contains("none of these changes can be applied"))
        driver.type("<enter>")
        #expect(driver.takeCommands().isEmpty && driver.dialog == nil)
    }

    @Test mutating func `other objects may change while a dialog is open`() {
        var driver = ConsoleDriver(demo.builder)
        driver.command("scale worker 6")
        demo.builder.update(demo.api) { $0.task.container.image = "x:1" }
        driver.show(demo.builder)
        driver.type("<enter>")
        #expect(driver.takeCommands().count == 1)
    }

    @Test mutating func `a dialog keeps its object when the rows behind it move`() {
        var driver = ConsoleDriver(demo.builder)
        driver.command("services")
        driver.type("jkr")
        demo.builder.service("aaa")
        driver.show(demo.builder)
        driver.type("<enter>")
        guard case .updateService(let id, _, _)? = driver.takeCommands().first else {
            Issue.record("nothing was asked for")
            return
        }
        #expect(id == demo.worker)
    }

    @Test func `OBJ-4 reopens the dialog after an update out of sequence error`() throws {
        var driver = ConsoleDriver(demo.builder)
        driver.command("scale worker 6")
        driver.type("<enter><enter>")
        driver.send(.outcome(OperationID(number: 1), .failure(.outOfSequence)))
        #expect(driver.text.contains("the object changed before the request arrived"))
        #expect(driver.text.contains("another client changed this object"))
        #expect(driver.dialog?.field.text == "6")
    }

    @Test func `shows and logs the engine's error message verbatim`() {
        var driver = ConsoleDriver(demo.builder)
        driver.command("restart worker")
        driver.type("<enter>")
        driver.send(
            .outcome(OperationID(number: 1), .failure(.rpc(.failedPrecondition, "no way")))
        )
        let message = "rpc error: code = FailedPrecondition desc = no way"
        #expect(driver.text.contains(message))
        driver.command("ops")
        let text = driver.text
        #expect(text.contains("Restart service worker"))
        #expect(text.contains("by :restart worker"))
        #expect(text.contains("$ docker service update --force worker"))
        #expect(text.contains(message))
    }

    @Test func `logs an operation's key, ID, version and result`() throws {
        var driver = ConsoleDriver(demo.builder, size: Size(columns: 200, rows: 50))
        driver.command("services")
        driver.type("jr<enter>")
        driver.pass(.milliseconds(300))
        driver.send(.outcome(OperationID(number: 1), .success(CommandOutcome(warnings: ["w1"]))))
        driver.command("ops")
        let service = try #require(demo.builder.store.service(demo.api))
        #expect(
            driver.text.contains("i accepted in 0.3 s  Restart service shop_api  by r")
        )
        let line = "service shop_api · \(service.id.short) · v\(service.meta.version)"
        #expect(driver.text.contains(line))
        #expect(driver.text.contains("w1"))
    }

    @Test func `keys do not reach the page behind a dialog`() {
        var driver = ConsoleDriver(demo.builder)
        driver.command("restart worker")
        driver.type("jqd:z")
        #expect(driver.dialog != nil)
        #expect(driver.model.pages.path.count == 1)
    }

    @Test func `a dialog scrolls on a small screen`() {
        var driver = ConsoleDriver(demo.builder, size: Size(columns: 40, rows: 12))
        driver.command("drain node1")
        driver.type("^o")
        #expect(!driver.text.contains("Expected result"))
        driver.type(String(repeating: "<down>", count: 12))
        #expect(driver.text.contains("Expected result"))
        #expect(driver.text.contains("[ Cancel ]"))
    }

    @Test func `ctrl-c asks for confirmation while an operation is in progress`() {
        var driver = ConsoleDriver(demo.builder)
        driver.command("restart worker")
        driver.type("<enter>")
        _ = driver.takeEffects()
        driver.type("^c")
        #expect(driver.takeEffects() == [])
        #expect(driver.text.contains("1 operation in progress"))
        driver.type("^c")
        #expect(driver.takeEffects() == [.quit])
    }
}
