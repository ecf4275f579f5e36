import Basics
import Cells
import ClusterSession
import Operations
import Procedures
import Reports
import SwarmModel
import SwarmStore
import Testing

@testable import Console

struct TaskActionTests {
    let demo = DemoCluster()

    /// Opens the worker service's tasks.
    ///
    /// `row` counts the slots in their order, followed by the old tasks of slot 4.
    func driver(at row: Int) -> ConsoleDriver {
        var driver = ConsoleDriver(demo.builder)
        driver.command("tasks worker")
        let id = (try? task(slot: min(row, 4), max(0, row - 4)))?.id
        for _ in 0..<6 where driver.model.selection != id.map({ .task($0) }) { driver.type("j") }
        _ = driver.takeAllEffects()
        return driver
    }

    func task(slot: Int, _ index: Int = 0) throws -> SwarmTask {
        try #require(
            demo.builder.store.tasks(of: demo.worker, in: .slot(slot)).dropLast(index).last
        )
    }

    @Test func `kill removes the container after confirmation`() throws {
        var driver = driver(at: 1)
        driver.type("^d")
        #expect(driver.text.contains("is killed immediately"))
        driver.type("<enter>")
        #expect(try driver.takeCommands() == [.removeContainer(task(slot: 1).id)])
    }

    @Test func `rejects kill for a task that has ended`() {
        var driver = driver(at: 5)
        driver.type("^d")
        #expect(driver.text.contains("the task has no running container (state: failed)"))
    }

    @Test func `a kill sends nothing unless the attached engine runs the task`() throws {
        let task = try task(slot: 1)
        var snapshot = try #require(driver(at: 1).model.cluster).snapshot
        for node in snapshot.store.nodes {
            snapshot.attachedNode = node.id
            let sent = DirectRequest.remove(.task(task.id)).plan(in: snapshot).acceptingRefusals()
            #expect(sent.count == (node.id == task.nodeID ? 1 : 0))
        }
    }

    @Test func `opens the logs of a task and of its predecessor`() throws {
        var driver = driver(at: 4)
        driver.type("l")
        guard case .openLogs(let request, _)? = driver.takeAllEffects().last else {
            Issue.record("no stream was opened")
            return
        }
        #expect(try request.target == .task(task(slot: 4).id))
        driver.type("<esc>p")
        guard case .openLogs(let previous, _)? = driver.takeAllEffects().last else {
            Issue.record("no stream was opened")
            return
        }
        #expect(try previous.target == .task(task(slot: 4, 1).id))
    }

    @Test func `rejects p if the slot has no previous task`() {
        var driver = driver(at: 1)
        driver.type("p")
        #expect(driver.text.contains("this slot has no previous task"))
    }

    @Test func `o goes to the node, J to the service`() throws {
        var driver = driver(at: 1)
        driver.type("o")
        #expect(try driver.model.selection == .node(#require(task(slot: 1).nodeID)))
        driver.type("<esc>J")
        #expect(driver.model.selection == .service(demo.worker))
    }

    @Test func `LIF-60 lists old tasks under their slot, newest first, and can hide them`() {
        var driver = driver(at: 1)
        #expect(driver.text.contains(" \\_ worker.4  ✗ failed"))
        #expect(driver.model.table?.count == 6)
        driver.type("t")
        #expect(driver.model.table?.count == 4)
        #expect(driver.text.contains("2 finished hidden"))
    }
}

struct ObjectActionTests {
    let demo = DemoCluster()

    @Test func `removes a stack after its name is typed`() {
        var driver = ConsoleDriver(demo.builder)
        driver.command("stacks")
        driver.type("^d")
        #expect(driver.text.contains("4 services"))
        driver.type("sho<enter><enter>")
        #expect(driver.takeEffects() == [])
        driver.type("p<enter><enter>")
        let effects = driver.takeEffects()
        #expect(
            effects == [.run(AnyProcedure(RemoveStacks(previewed: "shop")), OperationID(number: 1))]
        )
    }

    @Test func `enter on a stack shows its services`() {
        var driver = ConsoleDriver(demo.builder)
        driver.command("stacks")
        driver.type("<enter>")
        #expect(driver.model.table?.kind == .services(.stack("shop")))
        #expect(driver.model.table?.count == 4)
    }

    @Test(arguments: ["networks", "configs", "secrets", "volumes"])
    func `does not remove an object that a service uses`(kind: String) {
        var driver = ConsoleDriver(demo.builder)
        driver.command(kind)
        driver.type("^d")
        #expect(driver.text.contains("rejected: in use by shop_"))
        driver.type("shop_data<tab><tab><enter><enter>")
        #expect(driver.takeEffects() == [])
    }

    @Test func `removes unused objects`() {
        var builder = ClusterBuilder()
        let node = builder.node("a", role: .manager, leader: true)
        let network = builder.network("spare")
        let config = builder.config("old", "x")
        let secret = builder.secret("key")
        builder.volume("data", on: node)
        var driver = ConsoleDriver(builder)
        for (kind, name) in [("networks", "spare"), ("configs", "old"), ("secrets", "key")] {
            driver.command(kind)
            driver.type("^d\(name)<enter>")
        }
        driver.command("volumes")
        driver.type("^ddata<enter><enter>")
        #expect(
            driver.takeCommands() == [
                .removeNetwork(network), .removeConfig(config), .removeSecret(secret),
                .removeVolume(name: "data", node: node, force: false),
            ]
        )
    }

    @Test func `u on a network shows the services that use it`() {
        var driver = ConsoleDriver(demo.builder)
        driver.command("networks")
        driver.type("u")
        #expect(driver.model.table?.count == 1)
        #expect(driver.model.selection == .service(demo.web))
    }

    @Test func `y loads the JSON and shows it when it arrives`() {
        var driver = ConsoleDriver(demo.builder)
        driver.command("services")
        driver.type("jy")
        #expect(driver.takeEffects() == [.loadJSON(.service(demo.api))])
        #expect(driver.text.contains("loading"))
        driver.send(.json(.service(demo.api), "{\n  \"ID\": \"x\"\n}"))
        #expect(driver.text.contains("\"ID\": \"x\""))
        driver.type("y")
        #expect(driver.model.surface == .describe)
    }
}
