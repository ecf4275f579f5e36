import Basics
import Cells
import ClusterSession
import Localization
import Procedures
import SwarmModel
import SwarmStore
import Testing

@testable import Console

/// Tests screens that appear only after a sequence of events.
struct GoldenScenarioTests {
    /// Runs a scenario at the four sizes and compares each final frame with its golden file.
    func play(_ name: String, _ scenario: (inout ConsoleDriver, inout DemoCluster) -> Void) throws {
        for (columns, rows) in Golden.sizes {
            var demo = DemoCluster()
            var driver = ConsoleDriver(demo.builder, size: Size(columns: columns, rows: rows))
            scenario(&driver, &demo)
            try Golden.check(driver.grid(), name)
        }
    }

    static let texts = [
        "GET / 200 12ms", "GET /cart 200 31ms", "\u{1B}[33mWARN\u{1B}[0m pool is at 90 %",
        "POST /order 201 88ms",
        "ERROR upstream timed out after 30 s while reading the answer's header",
        "日本語のログ GET /検索 200", "GET /health 200 1ms",
    ]

    /// Opens the web service's log and fills it with lines.
    func fillLog(_ driver: inout ConsoleDriver, _ demo: DemoCluster) {
        driver.command("logs shop_web")
        guard let stream = driver.model.logs.buffers.keys.max() else {
            Issue.record("no log is open")
            return
        }
        let tasks = demo.builder.store.tasks(of: demo.web)
        let lines = (0..<60).map { index in
            LogLine(
                moment: demo.builder.now - .milliseconds(Int64(60 - index) * 137),
                task: tasks[index * 5 % tasks.count].id,
                node: nil,
                stream: index % 9 == 4 ? .stderr : .stdout,
                text: Self.texts[index % Self.texts.count]
            )
        }
        driver.send(.logLines(stream, lines, ended: false))
        driver.pass(.milliseconds(500))
    }

    @Test func `renders service logs`() throws {
        try play("logs") { fillLog(&$0, $1) }
    }

    @Test func `renders wrapped logs with timestamps and a search`() throws {
        try play("logs-search") { driver, demo in
            fillLog(&driver, demo)
            driver.type("wt/error<enter>")
        }
    }

    @Test func `renders a paused rollout`() throws {
        try play("rollout-paused") { driver, demo in
            demo.beginUpdate()
            driver.show(demo.builder)
            demo.pauseUpdate()
            driver.show(demo.builder)
            driver.command("rollout shop_web")
        }
    }

    @Test func `renders an automatic rollback`() throws {
        try play("rollout-rollback") { driver, demo in
            demo.beginUpdate()
            driver.show(demo.builder)
            demo.rollBack()
            driver.show(demo.builder)
            driver.command("rollout shop_web")
        }
    }

    @Test func `renders pending tasks and tasks on an unreachable node`() throws {
        try play("waiting") { driver, demo in
            for slot in 7...9 {
                demo.builder.task(
                    demo.web,
                    slot: slot,
                    on: nil,
                    .pending,
                    ago: .seconds(4),
                    error: "no suitable node (insufficient resources on 5 nodes)"
                )
            }
            demo.builder.change(demo.nodes[4]) { $0.status.state = .down }
            driver.show(demo.builder)
            driver.type("<tab><tab>")
        }
    }

    @Test func `renders raw JSON`() throws {
        try play("json") { driver, demo in
            driver.command("services")
            driver.type("y")
            let text = "{\n  \"ID\": \"\(demo.api)\",\n  \"Version\": {\n    \"Index\": 12\n  }\n}"
            driver.send(.json(.service(demo.api), text))
        }
    }

    @Test func `renders a stack plan`() throws {
        try play("plan") { driver, _ in
            driver.command("deploy shop.yml shop")
            let plan = StackPlanText(lines: [
                .init(.heading, "services"), .init(.same, LocalizedText(named: "shop_api")),
                .init(.added, LocalizedText(named: "shop_cache  redis:7")),
                .init(
                    .changed,
                    LocalizedText(
                        named: "shop_web  image shop/web:4 → shop/web:5 (restarts 6 tasks)"
                    )
                ),
                .init(.removed, LocalizedText(named: "shop_old")),
                .init(.warning, LocalizedText(named: "shop_data: volumes are never removed")),
            ])
            driver.send(.stackPlan(OperationID(number: 1), .success(plan)))
        }
    }

    @Test func `renders a completed stack plan`() throws {
        try play("plan-done") { driver, _ in
            driver.command("deploy shop.yml shop")
            let id = OperationID(number: 1)
            let plan = StackPlanText(lines: [
                .init(.added, LocalizedText(named: "service shop_cache"))
            ])
            driver.send(.stackPlan(id, .success(plan)))
            driver.type("<enter><enter>")
            driver.send(.run(id, .line("Creating service shop_cache", isWarning: false)))
            driver.send(.run(id, .ended(.done)))
            driver.pass(.seconds(30))
        }
    }

    /// Runs a scenario on a cluster with network addresses and DNS names.
    func playNetworks(_ name: String, _ scenario: (inout ConsoleDriver, NetworkDemo) -> Void) throws
    {
        for (columns, rows) in Golden.sizes {
            let demo = NetworkDemo()
            var driver = ConsoleDriver(demo.builder, size: Size(columns: columns, rows: rows))
            scenario(&driver, demo)
            try Golden.check(driver.grid(), name)
        }
    }

    @Test func `renders the tasks of a network`() throws {
        try playNetworks("network-tasks") { driver, _ in
            driver.command("networks")
            driver.type("/shop<enter><enter>")
        }
    }

    @Test func `renders a network description`() throws {
        try playNetworks("network") { driver, _ in driver.command("describe network shop_default") }
    }

    @Test func `renders a DNS lookup`() throws {
        try playNetworks("lookup") { driver, demo in
            driver.command("lookup tasks.web from shop_api")
            let client = demo.builder.store.tasks(of: demo.shop.api, in: .slot(1)).last?.id
            guard let client else {
                Issue.record("no task asks")
                return
            }
            driver.send(.nameAnswer(NameQuery("tasks.web", from: client), demo.tasksAnswer))
        }
    }

    @Test func `renders the routes of requests`() throws {
        try playNetworks("requests") { driver, demo in
            driver.command("request node2:8010 6")
            driver.send(
                .outcome(OperationID(number: 1), .success(CommandOutcome(requests: demo.report)))
            )
        }
    }

    /// Runs a scenario on a cluster that spans three data centers.
    func playZones(_ name: String, _ scenario: (inout ConsoleDriver, inout ZoneDemo) -> Void) throws
    {
        for (columns, rows) in Golden.sizes {
            var demo = ZoneDemo()
            var driver = ConsoleDriver(demo.builder, size: Size(columns: columns, rows: rows))
            scenario(&driver, &demo)
            try Golden.check(driver.grid(), name)
        }
    }

    @Test func `renders the managers with one manager down`() throws {
        try playZones("managers") { driver, demo in
            demo.lose(1)
            demo.lead(2)
            demo.change(demo.nodes[2]) { $0.appliedIndex = 4_198 }
            driver.show(demo.builder)
            driver.command("managers")
        }
    }

    @Test func `renders zones with one cut link and one slow link`() throws {
        try playZones("zones") { driver, demo in
            demo.builder.topology.troubled = [
                .init(.zone("dc1"), .zone("dc2"), .cut),
                .init(
                    .zone("dc1"),
                    .zone("dc3"),
                    LinkQuality(latency: .milliseconds(400), jitter: .milliseconds(50), loss: 0.2)
                ),
            ]
            demo.builder.topology.strayed = [demo.nodes[3]]
            demo.builder.change(demo.nodes[3]) { $0.status.state = .down }
            driver.show(demo.builder)
            driver.command("zones")
        }
    }

    @Test(arguments: [
        ("dialog-kill-leader", "fault kill node1"),
        ("dialog-partition", "fault partition node1,node2,node3 node4"),
        ("dialog-no-quorum", "fault kill node2,node3"), ("dialog-drain-warnings", "drain node4"),
        ("dialog-demote-warnings", "demote node1"),
    ])
    func `renders the warnings of a forecast`(name: String, line: String) throws {
        var live = try LiveCluster(managers: 3, workers: 1)
        try live.create("db") {
            $0.task.placement.constraints = ["node.role==worker"]
            $0.task.container.mounts = [Mount(source: "data", target: "/data")]
        }
        try live.create("web", replicas: 4)
        live.run(.seconds(20))
        live.command(line)
        for (columns, rows) in Golden.sizes {
            live.send(.input(.resize(Size(columns: columns, rows: rows))))
            try Golden.check(live.driver.grid(), name)
        }
    }

    @Test func `renders a join token`() throws {
        try playZones("join-token") { driver, demo in
            var cluster = demo.builder.store.cluster
            cluster.joinTokens = JoinTokens(
                worker: "SWMTKN-1-0123456789abcdefghijklmnopqrstuvwxyz0123456789abcd-worker",
                manager: "SWMTKN-1-m"
            )
            demo.builder.store.update(cluster)
            driver.show(demo.builder)
            driver.command("join-token worker")
        }
    }

    @Test func `renders operations and messages`() throws {
        try play("ops-filled") { driver, _ in
            driver.command("scale worker 6")
            driver.type("<enter><enter>")
            driver.pass(.milliseconds(250))
            driver.send(.outcome(OperationID(number: 1), .success(CommandOutcome())))
            driver.command("drain node4 --now")
            driver.type("<tab><enter>")
            driver.send(.outcome(OperationID(number: 2), .failure(.noLeader)))
            driver.command("ops")
        }
    }

    @Test func `renders a dialog whose object has changed`() throws {
        try play("dialog-moved") { driver, demo in
            driver.command("image worker acme/worker:10")
            demo.builder.update(demo.worker) { $0.mode = .replicated(replicas: 7) }
            driver.show(demo.builder)
        }
    }

    @Test func `renders lost quorum, stale data and a fast clock`() throws {
        try play("problems") { driver, demo in
            for node in demo.nodes[1...2] {
                demo.builder.change(node) {
                    $0.manager?.reachability = .unreachable
                    $0.status = NodeStatus(state: .down, message: "heartbeat failure")
                }
            }
            demo.builder.clock.speed = 4
            driver.show(demo.builder)
            driver.send(.connection(.lost(since: driver.model.now, reason: "connection refused")))
            driver.pass(.seconds(9))
            driver.type("<tab>r")
        }
    }

    @Test func `renders the badge of a live cluster`() throws {
        try play("live") { driver, demo in
            demo.builder.source = .live(context: "production")
            demo.builder.readOnlyReason = nil
            driver.show(demo.builder)
            driver.command("services")
        }
    }

    @Test func `marks a cluster served by another skep as simulated`() throws {
        try play("served") { driver, demo in
            demo.builder.source = .served(context: "unix:///run/user/1000/skep/docker.sock")
            driver.show(demo.builder)
            driver.command("services")
        }
    }

    @Test func `renders an empty cluster`() throws {
        for (columns, rows) in Golden.sizes {
            var builder = ClusterBuilder()
            builder.node("node1", role: .manager, leader: true)
            let driver = ConsoleDriver(builder, size: Size(columns: columns, rows: rows))
            try Golden.check(driver.grid(), "empty")
        }
    }

    @Test(arguments: [(30, 40, "strips"), (400, 4, "nodes")])
    func `condenses the map for large clusters`(nodes: Int, tasks: Int, name: String) throws {
        for (columns, rows) in Golden.sizes {
            var builder = hugeCluster(nodes: nodes, tasksPerNode: tasks)
            for index in [3, 17] {
                builder.change(builder.store.nodes[index].id) { $0.status.state = .down }
            }
            builder.change(builder.store.nodes[9].id) { $0.spec.availability = .drain }
            var driver = ConsoleDriver(builder, size: Size(columns: columns, rows: rows))
            driver.type("<tab><tab>")
            try Golden.check(driver.grid(), "map-\(name)")
        }
    }
}
