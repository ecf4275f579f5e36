import Basics
import Cells
import ClusterSession
import Operations
import SwarmModel
import SwarmStore
import Testing

@testable import Console

/// Tests how the console confirms, runs and displays a rebalance.
struct RebalanceScreenTests {
    /// Returns three services with no tasks on the last node, as if that node had just recovered.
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

    @Test func `the dialog lists which tasks move where and which stay`() throws {
        var driver = ConsoleDriver(cluster())
        driver.command("rebalance")
        #expect(driver.text.contains("Balancing requires moving 2 tasks"))
        #expect(driver.text.contains("web  node1 → node3"))
        #expect(driver.details.contains("docker node update --availability pause node1;"))
        driver.type("<left><enter>")
        #expect(driver.takeProcedures().isEmpty)
        driver.command("rebalance db")
        #expect(driver.text.contains("its volume data would stay behind"))
        driver.type("<enter>")
        #expect(driver.takeProcedures().isEmpty)
    }

    @Test func `the page tracks progress, and x reverts the move in progress`() throws {
        var builder = cluster()
        let web = try #require(builder.store.service(named: "web"))
        var driver = ConsoleDriver(builder)
        driver.command("rebalance")
        driver.type("<enter>")
        for _ in 0..<2 { driver.stepMoves(on: &builder) }
        #expect(builder.store.service(web.id)?.spec.marker?.kind == .rebalance)
        #expect(driver.text.contains("0 of 2 moved"))
        driver.type("x")
        for _ in 0..<4 { driver.stepMoves(on: &builder) }
        #expect(builder.store.service(web.id)?.spec == web.spec)
        #expect(driver.text.contains("canceled: moved tasks stay on their new nodes"))
        driver.command("ops")
        #expect(driver.text.contains("Rebalance: move a task of web"))
        #expect(driver.text.contains("docker service update --update-delay 24h0m0s"))
    }

    @Test func `reports and reverts a rebalance that an earlier console left unfinished`() throws {
        var builder = cluster()
        let web = try #require(builder.store.service(named: "web"))
        var first = ConsoleDriver(builder)
        first.command("rebalance")
        first.type("<enter>")
        for _ in 0..<2 { first.stepMoves(on: &builder) }
        var driver = ConsoleDriver(builder)
        #expect(driver.text.contains("a rebalance of web was interrupted"))
        driver.command("rebalance")
        driver.type("<enter>")
        for _ in 0..<2 { driver.stepMoves(on: &builder) }
        #expect(builder.store.service(web.id)?.spec == web.spec)
    }

    @Test func `whatif forecasts a rebalance`() {
        var builder = cluster()
        builder.forecasts = .exact
        var driver = ConsoleDriver(builder)
        driver.command("whatif rebalance")
        let asked = driver.takeEffects().contains {
            guard case .rehearse(let rehearsal) = $0 else { return false }
            return rehearsal.script is OperationDryRun<Rebalance>
        }
        #expect(asked)
        #expect(driver.text.contains("what if: Rebalance"))
    }

    @Test func `renders the rebalance page`() throws {
        for (columns, rows) in Golden.sizes {
            var builder = cluster()
            var driver = ConsoleDriver(builder, size: Size(columns: columns, rows: rows))
            driver.command("rebalance")
            driver.type("<enter>")
            driver.stepMoves(on: &builder)
            driver.stepMoves(on: &builder)
            try Golden.check(driver.grid(), "rebalance")
        }
    }
}
