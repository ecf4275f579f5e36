import Basics
import Cells
import ClusterSession
import SwarmModel
import SwarmStore
import Testing

@testable import Console

/// Tests fault injection commands and their dialogs.
struct FaultCommandTests {
    let demo = ZoneDemo()

    func faults(_ line: String, _ demo: ZoneDemo? = nil) -> [Fault] {
        var driver = ConsoleDriver((demo ?? self.demo).builder)
        driver.command(line)
        driver.type("<enter>")
        return driver.takeCommands().compactMap {
            if case .fault(let fault) = $0 { return fault }
            return nil
        }
    }

    func dialog(_ line: String, _ demo: ZoneDemo? = nil) -> String {
        var driver = ConsoleDriver((demo ?? self.demo).builder)
        driver.command(line)
        return driver.dialog == nil ? "no box: \(driver.prompt?.error ?? "")" : driver.details
    }

    // MARK: - Commands

    @Test func `kills, starts and isolates one or several nodes`() {
        let nodes = demo.nodes
        #expect(faults("fault kill node1") == [.powerOff(nodes[0])])
        #expect(faults("fault kill node1,node3") == [.powerOff(nodes[0]), .powerOff(nodes[2])])
        #expect(faults("fault kill node1 node3") == [.powerOff(nodes[0]), .powerOff(nodes[2])])
        #expect(faults("fault start node4") == [.powerOn(nodes[3])])
        #expect(faults("fault isolate node3") == [.isolate(nodes[2])])
        #expect(faults("fault node4 off") == [.powerOff(nodes[3])])
        #expect(faults("fault node4 on") == [.powerOn(nodes[3])])
    }

    @Test func `partitions every pair of the given zones and nodes`() {
        let nodes = demo.nodes
        #expect(faults("fault partition dc1 dc2") == [.cut(.zone("dc1"), .zone("dc2"))])
        #expect(
            faults("fault partition dc1 dc2,node5") == [
                .cut(.zone("dc1"), .zone("dc2")), .cut(.zone("dc1"), .node(nodes[4])),
            ]
        )
    }

    @Test func `sets latency and loss independently without resetting the other`() {
        let slow = LinkQuality(latency: .milliseconds(400), jitter: .milliseconds(50))
        #expect(
            faults("fault latency dc1 dc2 400ms jitter 50ms")
                == [.link(.zone("dc1"), .zone("dc2"), slow)]
        )
        var lossy = LinkDefaults.ordinary.betweenZones
        lossy.loss = 0.2
        for word in ["20%", "0.2"] {
            #expect(
                faults("fault loss dc2 dc1 \(word)") == [.link(.zone("dc2"), .zone("dc1"), lossy)]
            )
        }
        var demo = demo
        demo.builder.topology.troubled = [.init(.zone("dc1"), .zone("dc2"), slow)]
        var both = slow
        both.loss = 0.05
        #expect(
            faults("fault loss dc2 dc1 5%", demo) == [.link(.zone("dc2"), .zone("dc1"), both)]
        )
    }

    @Test func `heal restores all links, one link or an isolated node`() {
        var demo = demo
        demo.builder.topology.troubled = [.init(.zone("dc1"), .zone("dc2"), .cut)]
        demo.builder.topology.isolated = [demo.nodes[2]]
        #expect(faults("heal", demo) == [.heal])
        #expect(faults("heal dc2 dc1", demo) == [.mend(.zone("dc2"), .zone("dc1"))])
        let node = LinkEnd.node(demo.nodes[2])
        #expect(faults("heal node3", demo) == [.mend(node, node)])
    }

    @Test(arguments: [
        ("fault", "usage: fault kill|start|isolate NODE"),
        (
            "fault explode node1",
            "the choices are gossip, isolate, kill, latency, loss, mtu"
        ),
        ("fault kill", "missing node; usage: fault kill NODE"),
        ("fault kill node9", "node node9 not found"),
        ("fault partition dc1", "two sides are required, for example: fault partition dc1 dc2"),
        ("fault partition dc1 node2", "node2 is on both sides of dc1 and node2"),
        ("fault partition dc1 dc9", "no such node or zone: dc9; the zones are dc1, dc2"),
        ("fault partition node1 node2 node3", "separate the nodes on one side with commas"),
        (
            "fault latency dc1 dc2",
            "two sides are required, for example: fault latency dc1 dc2 400ms"
        ),
        ("fault latency dc1 dc2 fast", "invalid duration fast; use up to 10m, such as 400ms"),
        ("fault latency dc1 dc2 1s jitter", "usage: fault latency"),
        ("fault loss dc1 dc2 120%", "invalid loss rate 120%; use 0% to 100%"),
        ("fault node1 sideways", "unknown fault node1; the choices are"),
        ("heal node3", "node3 is not isolated"),
        ("heal dc1", "dc1 includes a zone, so name the other side"),
        ("heal dc1 dc2", "the link between dc1 and dc2 has no fault"),
    ])
    func `rejects an invalid fault inline with the cause and a fix`(
        line: String,
        message: String
    ) {
        var driver = ConsoleDriver(demo.builder)
        driver.command(line)
        #expect(driver.prompt?.error?.contains(message) == true, "\(driver.prompt?.error ?? "-")")
        #expect(driver.dialog == nil)
    }

    @Test func `faults require a simulated cluster`() {
        var demo = demo
        demo.builder.source = .live(context: "production")
        var driver = ConsoleDriver(demo.builder)
        for line in ["fault kill node1", "heal", "leave node4"] {
            driver.command(line)
            #expect(driver.prompt?.error == "available only in a simulated cluster")
            driver.type("<esc>")
        }
    }

    @Test func `tab completes the fault type, then nodes and zones, including after a comma`() {
        var driver = ConsoleDriver(demo.builder)
        driver.type(":fault part<tab>")
        #expect(driver.prompt?.editor.text == "fault partition ")
        driver.type("dc1 dc2,node5<tab>")
        #expect(driver.prompt?.editor.text == "fault partition dc1 dc2,node5 ")
    }

    // MARK: - Dialogs

    @Test func `describes the fault and its equivalent command`() {
        #expect(dialog("fault isolate node1").contains("$ ip link set eth0 down"))
        #expect(dialog("fault latency dc1 dc2 400ms").contains("800ms round trip"))
        let text = dialog("fault partition dc1 dc2")
        #expect(text.contains("between dc1 (node1, node2 and node3)"))
        #expect(text.contains("and dc2 (node4)"))
        #expect(text.contains("Containers keep running on both sides"))
        #expect(text.contains("$ iptables -A INPUT -s dc2 -j DROP"))
    }

    @Test func `the heal dialog lists the links that it restores`() {
        var demo = demo
        demo.builder.topology.troubled = [.init(.zone("dc1"), .zone("dc2"), .cut)]
        #expect(dialog("heal", demo).contains("dc1 – dc2: restored (was cut)"))
        #expect(dialog("heal").contains("rejected: no link has a fault"))
    }

    @Test func `faults work without quorum but other changes do not`() {
        var demo = demo
        demo.lose(2, 3)
        #expect(faults("fault start node2", demo) == [.powerOn(demo.nodes[1])])
        #expect(dialog("drain node4", demo).contains("the managers have no quorum"))
        var driver = ConsoleDriver(demo.builder)
        driver.command("kill worker.1")
        #expect(driver.dialog != nil)
    }
}
