import Basics
import Cells
import ClusterSession
import SwarmModel
import SwarmStore
import Testing

@testable import Console

/// Compares every screen at four sizes with human-readable golden files.
struct GoldenScreenTests {
    /// The keys or command that open a screen from the dashboard.
    enum Route: Sendable {
        case keys(String)
        case command(String)

        /// Returns a console that shows this screen for the demo cluster during an update.
        func driver(_ columns: Int, _ rows: Int) -> ConsoleDriver {
            var demo = DemoCluster()
            var driver = ConsoleDriver(demo.builder, size: Size(columns: columns, rows: rows))
            demo.beginUpdate()
            driver.show(demo.builder)
            driver.pass(.seconds(3))
            switch self {
            case .keys(let keys): driver.type(keys)
            case .command(let line): driver.command(line)
            }
            return driver
        }
    }

    static let routes: [(name: String, way: Route)] = [
        ("dashboard", .keys("")),
        ("dashboard-nodes", .keys("<tab>")),
        ("dashboard-map", .keys("<tab><tab>")),
        ("dashboard-events", .keys("<tab><tab><tab>")),
        ("nodes", .command("nodes")),
        ("services", .command("services")),
        ("tasks-of-service", .command("tasks worker")),
        ("tasks-of-node", .command("tasks node4")),
        ("tasks", .command("tasks")),
        ("stacks", .command("stacks")),
        ("networks", .command("networks")),
        ("configs", .command("configs")),
        ("secrets", .command("secrets")),
        ("volumes", .command("volumes")),
        ("images", .command("images")),
        ("swarm", .command("swarm")),
        ("events", .command("events")),
        ("aliases", .command("aliases")),
        ("themes", .command("theme")),
        ("frozen", .keys("F")),
        ("filter-regex", .keys("/-r <^>(web|shop)")),
        ("rollout", .command("rollout shop_web")),
        ("describe-service", .command("describe service shop_web")),
        ("describe-node", .command("describe node node1")),
        ("help", .keys("?")),
        ("menu", .keys("m")),
        ("ops", .command("ops")),
        ("dialog-drain", .command("drain node4")),
        ("dialog-scale", .command("scale shop_web 8")),
        ("dialog-rollback", .command("rollback shop_web")),
        ("dialog-demote", .command("demote node1")),
        ("dialog-remove-stack", .command("stack rm shop")),
        ("prompt", .keys(":sc<tab>")),
        ("filter", .keys("/we")),
        ("training", .keys("<f9>>")),
        ("marks", .keys("<tab><space><space>c")),
    ]

    @Test(arguments: routes.map(\.name))
    func `screens match their golden files`(name: String) throws {
        let route = try #require(Self.routes.first { $0.name == name }?.way)
        for (columns, rows) in Golden.sizes {
            let driver = route.driver(columns, rows)
            try Golden.check(driver.grid(), name)
        }
    }
}
