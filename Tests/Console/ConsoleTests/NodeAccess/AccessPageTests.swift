import Basics
import Cells
import ClusterSession
import Localization
import NodeCalls
import SwarmModel
import SwarmStore
import Testing

@testable import Console
@testable import Reports

/// Tests the node connections page and detached shells.
struct AccessPageTests {
    private let demo = DemoCluster()

    private static let refused = UnreachedNode([
        FailedConnection(
            address: "ssh://10.0.0.2",
            reason: "Host key verification failed.",
            help: "\("ssh 10.0.0.2")  shows the host key and saves it when you accept"
        )
    ])

    /// Returns the console's pending request to the nodes' engines.
    private func call(_ driver: inout ConsoleDriver) -> (nodes: [NodeID], id: NodeCallID)? {
        for case .askNodes(.access(let nodes), let id) in driver.takeEffects() {
            return (nodes, id)
        }
        return nil
    }

    @Test func `queries a node and shows how it was reached`() throws {
        var driver = ConsoleDriver(demo.builder)
        driver.command("reach node2")
        let asked = try #require(call(&driver))
        #expect(asked.nodes == [demo.nodes[1]])
        #expect(driver.text.contains("connecting to node2"))
        let node = ReachedNode(
            address: "ssh://10.0.0.2",
            version: "28.2.2",
            took: .milliseconds(230),
            responseTime: .milliseconds(4),
            clockLead: .seconds(-3)
        )
        driver.send(.nodes(asked.id, .access(asked.nodes[0], .success(node))))
        for message in ["connected to node2 in 230ms", "ssh://10.0.0.2", "28.2.2", "3.0s behind"] {
            #expect(driver.text.contains(message), "\(message)")
        }
    }

    @Test func `shows why a node is unreachable and the command that fixes it`() throws {
        var driver = ConsoleDriver(demo.builder)
        driver.command("reach")
        let asked = try #require(call(&driver))
        #expect(asked.nodes.count == demo.nodes.count)
        for node in asked.nodes.dropFirst() {
            let reached = ReachedNode(address: "ssh://\(node)", version: "28.2.2")
            driver.send(.nodes(asked.id, .access(node, .success(reached))))
        }
        #expect(driver.text.contains("connecting: 4/5"))
        driver.send(.nodes(asked.id, .access(asked.nodes[0], .failure(Self.refused))))
        #expect(driver.text.contains("4/5 nodes are reachable"))
        #expect(driver.text.contains("Host key verification failed."))
        #expect(driver.text.contains("ssh 10.0.0.2  shows the host key"))
        for (columns, rows) in Golden.sizes {
            driver.send(.input(.resize(Size(columns: columns, rows: rows))))
            try Golden.check(driver.grid(), "reach")
        }
        driver.type("<esc>")
        #expect(driver.takeEffects().contains(.stopAsking(asked.id)))
    }

    @Test func `lists a detached shell and reattaches to it by number`() throws {
        var driver = ConsoleDriver(demo.builder)
        driver.command("shells")
        #expect(driver.text.contains("no detached shells"))
        driver.type("<esc>")
        let task = try #require(demo.builder.store.tasks(of: demo.worker, in: .slot(1)).last)
        let shell = DetachedExec(number: 3, task: task.id, command: ["sh"])
        driver.send(.nodes(NodeCallID(number: 0), .shells([shell], ended: nil)))
        #expect(driver.text.contains(":shells 3 to reattach"))
        driver.command("shells")
        #expect(driver.text.contains("sh in worker.1"))
        _ = driver.takeEffects()
        driver.command("shells 4")
        #expect(driver.takeEffects().isEmpty)
        driver.type("<esc>")
        driver.command("shells 3")
        guard case .askNodes(.shell(3), _)? = driver.takeEffects().first else {
            Issue.record("nobody went back")
            return
        }
        driver.send(.nodes(NodeCallID(number: 0), .shells([], ended: shell)))
        #expect(driver.text.contains("sh in worker.1 has ended"))
    }

    @Test func `a read-only console can reach nodes but not shells`() throws {
        var driver = ConsoleDriver(demo.builder, settings: ConsoleSettings(readOnly: true))
        driver.command("reach node2")
        #expect(call(&driver) != nil)
        let task = try #require(demo.builder.store.tasks(of: demo.worker, in: .slot(1)).last)
        let shell = DetachedExec(number: 3, task: task.id, command: ["sh"])
        driver.send(.nodes(NodeCallID(number: 0), .shells([shell], ended: nil)))
        driver.command("shells 3")
        #expect(driver.takeEffects().isEmpty)
    }

    @Test(arguments: [
        ("worker", true), ("worker.1", true), ("nosuch", false), ("worker.99", false),
    ])
    func `resolves a name to a running task`(word: String, isFound: Bool) throws {
        let snapshot = demo.builder.snapshot
        let found = try? TaskChoice(word, in: snapshot, at: demo.builder.wall).id
        #expect((found != nil) == isFound)
        if let found {
            #expect(snapshot.store.task(found)?.serviceID == demo.worker)
            #expect(snapshot.store.task(found)?.state == .running)
            let name = "worker.1.\(found)"
            #expect(try TaskChoice(name, in: snapshot, at: demo.builder.wall).id == found)
        }
    }

    @Test func `a rejected attempt is not listed as a login`() throws {
        var driver = ConsoleDriver(demo.builder)
        driver.command("reach node2")
        let asked = try #require(call(&driver))
        var attempt = NodeActivity(address: "ssh://10.0.0.2", count: 1, last: driver.model.now)
        attempt.isRejected = true
        driver.send(.nodes(asked.id, .activity([attempt])))
        #expect(driver.text.contains("ssh://10.0.0.2  rejected SSH login"))
    }
}
