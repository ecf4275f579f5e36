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

    @Test(arguments: [("r", NodeAvailability.drain), ("c", .pause)])
    func `drain and pause ask for confirmation and send the node's version`(
        key: String,
        availability: NodeAvailability
    ) throws {
        var driver = driver(at: 4)
        driver.type(key)
        #expect(driver.takeEffects() == [])
        driver.type("<enter>")
        #expect(try driver.takeCommands() == [update(4) { $0.availability = availability }])
        #expect(driver.dialog == nil)
    }

    @Test func `a drain completes when no task runs on the node`() throws {
        var demo = demo
        var driver = driver(at: 4)
        driver.type("r<tab><enter>")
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
        var driver = driver(at: 4)
        driver.type("r<left><enter>")
        #expect(driver.dialog == nil)
        #expect(driver.takeEffects() == [])
    }

    @Test func `activates a drained node`() throws {
        var demo = demo
        demo.builder.change(demo.nodes[3]) { $0.spec.availability = .drain }
        var driver = driver(at: 4, demo.builder)
        driver.type("u<right><enter>")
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

    @Test func `the drain dialog lists tasks that move, cannot move or are not replaced`() {
        var driver = driver(at: 4)
        driver.type("r")
        let text = driver.text
        #expect(text.contains("3 tasks move"))
        // The constraint wraps onto a second line.
        #expect(
            text.contains(
                "shop_db: 1 task cannot move because no other node satisfies node.labels.disk"
            )
        )
        #expect(text.contains("│ == ssd"))
        #expect(text.contains("single-replica services will be down until replaced: shop_db"))
        #expect(text.contains("Global tasks stop here and are not replaced: shop_proxy"))
        #expect(text.contains("volume shop_data stays behind"))
        #expect(text.contains("$ docker node update --availability drain node4"))
    }

    @Test func `a drained manager keeps its vote`() {
        var driver = driver(at: 1)
        driver.type("r")
        #expect(driver.text.contains("The node keeps its leader role and its vote"))
    }

    @Test func `the role dialog promotes a worker and shows the quorum before and after`() throws {
        var driver = driver(at: 5)
        driver.type("M")
        #expect(
            driver.text.contains(
                "3 managers · tolerates 1 failure → 4 managers · tolerates 1 failure"
            )
        )
        #expect(driver.text.contains("4 managers tolerate no more failures than 3"))
        driver.type("<tab><enter>")
        #expect(try driver.takeCommands() == [update(5) { $0.role = .manager }])
    }

    @Test func `the role dialog demotes a manager and warns if it is the leader`() throws {
        var driver = driver(at: 1)
        driver.type("M")
        #expect(
            driver.text.contains(
                "3 managers · tolerates 1 failure → 2 managers · tolerates no failures"
            )
        )
        #expect(driver.text.contains("the node is the leader"))
        driver.type("<tab><enter>")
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
        driver.type("<tab><enter><enter>")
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
        #expect(driver.text.contains("no longer meets the constraints of shop_db"))
        driver.type("<enter>")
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

    @Test func `ROL-20 a manager must be demoted before it is removed`() {
        var driver = driver(at: 2)
        driver.type("^d")
        #expect(driver.text.contains("rejected: demote the node first: a manager cannot be"))
        driver.type("node2<enter><enter>")
        #expect(driver.takeEffects() == [])
    }

    @Test func `RFT-22 the dialog for powering off a manager shows the effect on quorum`() {
        var driver = ConsoleDriver(demo.builder)
        driver.command("fault node1 off")
        #expect(driver.text.contains("before: 3 managers, 3 reachable, tolerates 1 failure"))
        #expect(driver.text.contains("after:  3 managers, 2 reachable, tolerates no failures"))
        #expect(
            driver.text.contains(
                "node1 is the leader; 2 of 3 managers remain and elect a new leader in 10-20s"
            )
        )
        driver.type("<tab><enter>")
        #expect(driver.takeCommands() == [.fault(.powerOff(demo.nodes[0]))])
        var demo = demo
        demo.builder.change(demo.nodes[1]) { $0.manager?.reachability = .unreachable }
        driver.show(demo.builder)
        driver.command("fault node3 off")
        #expect(
            driver.text.contains(
                "quorum will be lost: 2 of 3 managers are required, but only 1 remains"
            )
        )
        #expect(driver.dialog?.isReady == true)
    }

    @Test func `enter shows the node's tasks`() {
        var driver = driver(at: 4)
        driver.type("<enter>")
        #expect(driver.model.table?.kind == .tasks(.node(demo.nodes[3])))
    }
}
