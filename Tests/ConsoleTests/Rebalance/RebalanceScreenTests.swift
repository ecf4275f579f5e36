import Basics
import Cells
import ClusterSession
import Operations
import SwarmModel
import SwarmStore
import Testing

@testable import Console

/// A rebalance as the console asks about it, carries it out and shows it.
struct RebalanceScreenTests {
    /// Three services of which nothing is on the last node, as after it came back.
    private func cluster() -> ClusterBuilder {
        var builder = ClusterBuilder()
        let nodes = [
            builder.node("node1", role: .manager, leader: true), builder.node("node2"),
            builder.node("node3"),
        ]
        let web = builder.service("web", replicas: 4)
        for slot in 1...4 { builder.task(web, slot: slot, on: nodes[slot % 2]) }
        let db = builder.service("db", replicas: 1) {
            $0.task.container.mounts = [Mount(source: "data", target: "/data")]
        }
        builder.task(db, slot: 1, on: nodes[0])
        for name in ["api", "mail"] {
            let service = builder.service(name, replicas: 1)
            builder.task(service, slot: 1, on: nodes[0])
        }
        return builder
    }

    /// Accepts what was asked, and shows the cluster after it.
    private func follow(_ driver: inout ConsoleDriver, _ builder: inout ClusterBuilder) {
        builder.pass(.seconds(1))
        for case .perform(let command, let operation) in driver.takeEffects() {
            builder.apply(command)
            driver.send(.outcome(operation, .success(CommandOutcome())))
        }
        driver.show(builder)
    }

    @Test func `the box tells which tasks move where, and which stay`() throws {
        var driver = ConsoleDriver(cluster())
        driver.command("rebalance")
        #expect(driver.text.contains("2 tasks have to move, no fewer"))
        #expect(driver.text.contains("web  node1 → node3"))
        #expect(driver.text.contains("docker node update --availability pause node1;"))
        driver.type("<left><enter>")
        #expect(driver.takeCommands() == [])
        driver.command("rebalance db")
        #expect(driver.text.contains("its volume data would stay behind"))
        driver.type("<enter>")
        #expect(driver.takeCommands() == [])
    }

    @Test func `the page follows it, and x puts back what is under way`() throws {
        var builder = cluster()
        let web = try #require(builder.store.service(named: "web"))
        var driver = ConsoleDriver(builder)
        driver.command("rebalance")
        driver.type("<enter>")
        for _ in 0..<2 { follow(&driver, &builder) }
        #expect(builder.store.service(web.id)?.spec.marker?.kind == .rebalance)
        #expect(driver.text.contains("0 of 2 moved"))
        driver.type("x")
        for _ in 0..<4 { follow(&driver, &builder) }
        #expect(builder.store.service(web.id)?.spec == web.spec)
        #expect(driver.text.contains("given up: what has moved stays"))
        driver.command("ops")
        #expect(driver.text.contains("Rebalance: move a task of web"))
        #expect(driver.text.contains("docker service update --update-delay 24h0m0s"))
    }

    @Test func `one that an earlier console left half done is told of, and put back`() throws {
        var builder = cluster()
        let web = try #require(builder.store.service(named: "web"))
        var first = ConsoleDriver(builder)
        first.command("rebalance")
        first.type("<enter>")
        for _ in 0..<2 { follow(&first, &builder) }
        var driver = ConsoleDriver(builder)
        #expect(driver.text.contains("a rebalance of web was left half done"))
        driver.command("rebalance")
        driver.type("<enter>")
        for _ in 0..<2 { follow(&driver, &builder) }
        #expect(builder.store.service(web.id)?.spec == web.spec)
    }

    @Test func `it can be looked ahead of`() {
        var builder = cluster()
        builder.forecasts = .exact
        var driver = ConsoleDriver(builder)
        driver.command("whatif rebalance")
        let asked = driver.takeEffects().contains {
            if case .rehearse(.rebalance, _) = $0 { return true }
            return false
        }
        #expect(asked)
        #expect(driver.text.contains("what if: Rebalance"))
    }

    @Test func `the page of a rebalance`() throws {
        for (columns, rows) in Golden.sizes {
            var builder = cluster()
            var driver = ConsoleDriver(builder, size: Size(columns: columns, rows: rows))
            driver.command("rebalance")
            driver.type("<enter>")
            follow(&driver, &builder)
            follow(&driver, &builder)
            try Golden.check(driver.grid(), "rebalance")
        }
    }
}
