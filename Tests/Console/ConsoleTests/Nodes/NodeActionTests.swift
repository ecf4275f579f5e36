import Basics
import Cells
import ClusterSession
import SwarmModel
import SwarmStore
import Testing

@testable import Console

struct NodeActionTests {
    let demo = DemoCluster()

    /// Opens the nodes table and selects the node with the given 1-based number.
    func driver(at node: Int, _ builder: ClusterBuilder? = nil) -> ConsoleDriver {
        var driver = ConsoleDriver(builder ?? demo.builder)
        driver.command("nodes")
        driver.type(String(repeating: "j", count: node - 1))
        _ = driver.takeEffects()
        return driver
    }

    func update(_ index: Int, _ change: (inout NodeSpec) -> Void) throws -> ClusterCommand {
        let node = try #require(demo.builder.store.node(demo.nodes[index - 1]))
        var spec = node.spec
        change(&spec)
        return .updateNode(node.id, version: node.meta.version, spec: spec)
    }

    @Test(arguments: [("r<tab>", NodeAvailability.drain), ("c", .pause)])
    func `drain and pause ask for confirmation and send the node's version`(
        key: String,
        availability: NodeAvailability
    ) throws {
        var driver = driver(at: 5)
        driver.type(key)
        #expect(driver.takeEffects() == [])
        driver.type("<enter>")
        #expect(try driver.takeCommands() == [update(5) { $0.availability = availability }])
        #expect(driver.dialog == nil)
    }

    @Test func `a drain completes when no task runs on the node`() throws {
        var demo = demo
        var driver = driver(at: 4)
        driver.command("drain node4 --now")
        driver.type("<tab><enter>")
        driver.send(.outcome(OperationID(number: 1), .success(CommandOutcome())))
        #expect(driver.text.contains("Drain node node4: waiting for 5 tasks to stop"))
        demo.builder.change(demo.nodes[3]) { $0.spec.availability = .drain }
        driver.show(demo.builder)
        #expect(!driver.text.contains("Drain node node4: done"))
        for task in demo.builder.store.tasks(on: demo.nodes[3]) {
            demo.builder.change(task.id) { $0.status.state = .shutdown }
        }
        driver.show(demo.builder)
        #expect(driver.text.contains("Drain node node4: done"))
    }

    @Test func `enter on cancel changes nothing`() {
        var driver = driver(at: 5)
        driver.type("r<left><enter>")
        #expect(driver.dialog == nil)
        #expect(driver.takeEffects() == [])
    }

    @Test func `activates a drained node`() throws {
        var demo = demo
        demo.builder.change(demo.nodes[3]) { $0.spec.availability = .drain }
        var driver = driver(at: 4, demo.builder)
        driver.type("u<enter>")
        let node = try #require(demo.builder.store.node(demo.nodes[3]))
        var spec = node.spec
        spec.availability = .active
        #expect(
            driver.takeCommands() == [.updateNode(node.id, version: node.meta.version, spec: spec)]
        )
    }

    @Test func `rejects a change to the availability that the node already has`() {
        var driver = driver(at: 4)
        driver.type("u")
        #expect(driver.dialog == nil)
        #expect(driver.text.contains("the node's availability is already active"))
    }

    @Test func `the drain dialog shows the docker command`() {
        var driver = driver(at: 4)
        driver.type("r<tab><tab>")
        #expect(driver.details.contains("$ docker node update --availability drain node4"))
    }

    @Test func `a drained manager keeps its vote`() {
        var driver = driver(at: 1)
        driver.type("r")
        #expect(driver.details.contains("The node keeps its leader role and its vote"))
    }

    @Test func `the role dialog promotes a worker`() throws {
        var driver = driver(at: 5)
        driver.type("M")
        driver.type("<enter>")
        #expect(try driver.takeCommands() == [update(5) { $0.role = .manager }])
    }

    @Test func `the role dialog demotes a manager`() throws {
        var driver = driver(at: 1)
        driver.type("M")
        driver.type("<enter>")
        #expect(try driver.takeCommands() == [update(1) { $0.role = .worker }])
    }

    @Test func `ROL-3 the dialog rejects a demotion that would lose quorum`() {
        var demo = demo
        demo.builder.change(demo.nodes[2]) {
            $0.status.state = .down
            $0.manager?.reachability = .unreachable
        }
        var driver = driver(at: 2, demo.builder)
        driver.type("M")
        #expect(driver.text.contains("rejected: the swarm would lose its quorum"))
        driver.type("<enter><enter>")
        #expect(driver.takeEffects() == [])
    }

    @Test func `ROL-2 the last manager cannot be demoted`() {
        var builder = ClusterBuilder()
        builder.node("alone", role: .manager, leader: true)
        var driver = driver(at: 1, builder)
        driver.type("M")
        #expect(driver.text.contains("rejected: the node is the last manager of the swarm"))
    }

    @Test func `the label editor saves the field's final content`() throws {
        var driver = driver(at: 4)
        driver.type("L")
        #expect(driver.dialog?.field.text == "disk=ssd zone=b")
        driver.type("^uzone=c tier=front")
        #expect(driver.text.contains("label disk ssd → none"))
        // The database needs that label.
        driver.type("<enter>")
        #expect(driver.takeCommands() == [])
        driver.type("<tab><enter>")
        #expect(
            try driver.takeCommands() == [update(4) { $0.labels = ["zone": "c", "tier": "front"] }]
        )
        #expect(
            driver.model.operations.operations.last?.docker.string
                == "docker node update --label-rm disk --label-add tier=front --label-add zone=c node4"
        )
    }

    @Test func `force-removes a ready worker after its name is typed`() {
        var driver = driver(at: 5)
        driver.type("^d")
        driver.type("node<enter><enter>")
        #expect(driver.takeEffects() == [])
        driver.type("5<enter><enter>")
        #expect(driver.takeCommands() == [.removeNode(demo.nodes[4], force: true)])
    }

    @Test func `the removal of a dead node names the services whose data it has`() {
        var builder = demo.builder
        let dead = builder.node("dead", role: .worker, state: .down)
        let ledger = builder.service("ledger", image: "postgres:16") {
            $0.task.container.mounts = [Mount(source: "rows", target: "/var/lib/postgresql/data")]
        }
        builder.task(ledger, slot: 1, on: dead)
        var driver = ConsoleDriver(builder)
        driver.command("rm node dead")
        #expect(driver.text.contains("this node has the data of ledger"))
    }

    @Test func `ROL-20 a manager must be demoted before it is removed`() {
        var driver = driver(at: 2)
        driver.type("^d")
        #expect(driver.text.contains("rejected: demote the node first: a manager cannot be"))
        driver.type("node2<enter><enter>")
        #expect(driver.takeEffects() == [])
    }

    @Test func `the removal of a dead manager offers to demote it first`() {
        var builder = demo.builder
        let dead = builder.node("dead", role: .manager, state: .down)
        var driver = ConsoleDriver(builder)
        driver.command("rm node dead")
        driver.type("<tab>")
        driver.show(builder)
        driver.type("<enter>")
        #expect(driver.dialog?.change == .role(dead, .worker))
    }

    @Test func `ROL-20 a manager that a forced new cluster has lost can be demoted or removed`() {
        var builder = ClusterBuilder()
        builder.node("survivor", role: .manager, leader: true)
        let lost = builder.node("lost", role: .manager, state: .down)
        builder.change(lost) { $0.manager = nil }
        var driver = ConsoleDriver(builder)
        driver.command("demote lost")
        #expect(driver.dialog?.isReady == true)
        driver.type("<esc>")
        driver.command("rm node lost")
        driver.type("lost<enter><enter>")
        #expect(driver.takeCommands() == [.removeNode(lost, force: false)])
    }

    @Test func `RFT-22 a manager can be powered off even if the quorum depends on it`() {
        var driver = ConsoleDriver(demo.builder)
        driver.command("fault node1 off")
        driver.type("<enter>")
        #expect(driver.takeCommands() == [.fault(.powerOff(demo.nodes[0]))])
        var demo = demo
        demo.builder.change(demo.nodes[1]) { $0.manager?.reachability = .unreachable }
        driver.show(demo.builder)
        driver.command("fault node3 off")
        #expect(driver.dialog?.isReady == true)
    }

    @Test func `enter shows the node's tasks`() {
        var driver = driver(at: 4)
        driver.type("<enter>")
        #expect(driver.model.table?.kind == .tasks(.node(demo.nodes[3])))
    }
}
