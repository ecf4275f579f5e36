import Basics
import Cells
import ClusterSession
import DockerCommands
import Foundation
import Reports
import SwarmModel
import SwarmStore
import Testing

@testable import Console
@testable import Operations

/// Tests the remaining screens at the four sizes: descriptions, nested lists, table modes and
/// rarely used dialogs.
struct GoldenViewTests {
    typealias Route = GoldenScreenTests.Route

    static let routes: [(name: String, way: Route)] = [
        ("dashboard-logs", .keys("<tab><tab><tab><tab>")),
        ("updates", .keys("5")),
        ("stack-updates", .keys("5k")),
        ("stack-rollout", .command("rollout shop")),
        ("describe-task", .command("describe task shop_web.1")),
        ("describe-stack", .command("describe stack shop")),
        ("describe-config", .command("describe config shop_nginx")),
        ("describe-secret", .command("describe secret shop_password")),
        ("describe-volume", .command("describe volume shop_data")),
        ("describe-image", .command("describe image postgres:16")),
        ("raw-image", .keys(":images<enter>y")),
        ("raw-swarm", .keys(":swarm<enter>y")),
        ("raw-event", .keys(":events<enter>y")),
        ("raw-events", .keys(":events<enter>Y")),
        ("raw-ops", .keys(":restart shop_api<enter><enter>:ops<enter>y")),
        ("raw-aliases", .keys(":aliases<enter>y")),
        ("services-of-stack", .keys(":stacks<enter><enter>")),
        ("services-using", .keys(":secrets<enter>u")),
        ("volumes-of-node", .command("volumes node4")),
        ("commands", .keys("^a")),
        ("access", .command("access")),
        ("swarm-tokens", .keys(":swarm<enter>xG")),
        ("unlock-key", .command("unlock-key")),
        ("wide", .keys(":nodes<enter>^w")),
        ("wide-shifted", .keys(":nodes<enter>^w<right><right><right>")),
        ("columns", .keys(":services<enter>:columns image name ports<enter>")),
        ("sorted", .keys(":services<enter><shift-right><shift-right>OO")),
        ("faulty", .keys(":services<enter>^z")),
        ("marks-range", .keys(":services<enter><space>jj^@")),
        ("filter-labels", .keys(":nodes<enter>/-l zone=b,disk!=ssd<enter>")),
        ("filter-broken", .keys(":services<enter>/-r [a<enter>")),
        ("filter-nothing", .keys(":services<enter>/nothing of the kind<enter>")),
        ("dialog-image", .command("image shop_web shop/web:6")),
        ("dialog-env", .command("env shop_api LOG=debug")),
        ("dialog-labels", .keys(":nodes<enter>L")),
        ("dialog-restart", .command("restart shop_api")),
        ("dialog-kill", .command("kill shop_web.6")),
        ("dialog-promote", .command("promote node4")),
        ("dialog-pause", .command("pause node4")),
        ("dialog-remove-node", .keys(":nodes<enter>G^d")),
        ("dialog-remove-service", .command("rm service worker")),
        ("dialog-remove-used", .command("rm config shop_nginx")),
        ("dialog-rotate", .command("rotate worker")),
        ("dialog-lock", .command("lock on")),
        ("dialog-join", .command("join worker node6")),
        ("dialog-latency", .command("fault latency node1 node2 400ms")),
        ("dialog-heal", .command("heal")),
        ("dialog-hold", .command("hold shop_web")),
        ("messages", .keys(":nodes<enter>uJ<f8>:messages<enter>")),
        ("releases", .command("rollout history shop_web")),
        ("maintenance", .keys(":maintenance node4 node5<enter><enter>")),
        ("subcommand", .command("upgrade plan 29.3.0")),
        ("prompt-refused", .command("scale nothing 3")),
    ]

    @Test(arguments: routes.map(\.name))
    func `the remaining screens match their golden files`(name: String) throws {
        let route = try #require(Self.routes.first { $0.name == name }?.way)
        for (columns, rows) in Golden.sizes {
            let driver = route.driver(columns, rows)
            try Golden.check(driver.grid(), name)
        }
    }

    @Test func `the history matches its golden files`() throws {
        var demo = DemoCluster()
        demo.beginUpdate()
        for (columns, rows) in Golden.sizes {
            var driver = ConsoleDriver(demo.builder, size: Size(columns: columns, rows: rows))
            var snapshot = try #require(driver.model.cluster).snapshot
            let now = snapshot.wallTime(of: snapshot.now)
            var patch = ChangeEntry(id: "a", author: "ops@ops1", startedAt: now)
            patch.title = "maintenance node1 node2 node3"
            patch.note = "kernel update"
            patch.updatedAt = now + .seconds(250)
            patch.result = .done
            patch.downtime = [Downtime(service: "shop_db", milliseconds: 41_000)]
            var drain = ChangeEntry(id: "b", author: "ci@runner", startedAt: now + .seconds(300))
            drain.title = "drain node4"
            let labels = try [patch, drain].map {
                ("skep.history.\($0.id)", try OrderedJSON.compact($0))
            }
            var random = SeededGenerator(seed: 1)
            var spec = ConfigSpec(name: "skep-history.1", labels: ["skep.history": ""], data: [0])
            spec.labels.merge(labels) { $1 }
            snapshot.store.mirror(configs: [Config(id: ConfigID(using: &random), spec: spec)])

            driver.command("history")
            #expect(driver.takeAllEffects().contains(.loadChanges))
            driver.send(.changes(ChangeList(ClusterState(snapshot, receivedAt: now), [])))
            try Golden.check(driver.grid(), "history")
        }
    }

    /// Returns the name of a screen's golden file, which can differ from the screen's name.
    static func picture(of surface: ScreenKind) -> String {
        switch surface {
        case .dashboardServices: "dashboard"
        case .dashboardNodes: "dashboard-nodes"
        case .dashboardMap: "dashboard-map"
        case .dashboardEvents: "dashboard-events"
        case .dashboardLogs: "dashboard-logs"
        case .operations: "ops"
        case .stackRollout: "stack-rollout"
        case .stackUpdates: "stack-updates"
        case .describe: "describe-service"
        case .secretText: "join-token"
        case .eventPage: "events"
        case .output: "plugin"
        case .whatIf: "whatif"
        case .why: "why-task"
        case .safeDrain: "safe-drain"
        case .deployed: "plan-done"
        default: "\(surface)"
        }
    }

    @Test func `every screen has golden files at the four sizes`() {
        for surface in ScreenKind.allCases {
            for (columns, rows) in Golden.sizes {
                let name = Self.picture(of: surface)
                #expect(
                    Golden.exists(name, columns, rows),
                    "\(surface): \(name) \(columns)x\(rows)"
                )
            }
        }
    }

    static let lists = [
        "nodes", "managers", "services", "tasks", "stacks", "networks", "configs", "secrets",
        "volumes", "images",
    ]
    static let objects = ViewCommands.kinds.map { $0 == "network" ? "network" : "describe-\($0)" }

    @Test func `every list and object that a command opens has golden files`() throws {
        for name in Self.lists + Self.objects {
            for (columns, rows) in Golden.sizes {
                #expect(Golden.exists(name, columns, rows), "\(name) \(columns)x\(rows)")
            }
        }
    }
}

extension GoldenScenarioTests {
    static let objects = [
        #"{"level":"info","msg":"ready","took":12}"#, "plain words between",
        #"{"level":"error","msg":"no answer","peer":{"host":"db","port":5432}}"#,
    ]

    /// Opens a log and fills it with lines from the web service's tasks.
    func fill(
        _ driver: inout ConsoleDriver,
        _ demo: DemoCluster,
        _ command: String,
        _ texts: [String]
    ) {
        driver.command(command)
        guard let stream = driver.model.logs.buffers.keys.max() else {
            Issue.record("no log is open")
            return
        }
        let tasks = demo.builder.store.tasks(of: demo.web)
        let lines = texts.enumerated().map { index, text in
            LogLine(
                moment: demo.builder.now - .milliseconds(Int64(texts.count - index) * 730),
                task: tasks[index % tasks.count].id,
                node: tasks[index % tasks.count].nodeID,
                text: text
            )
        }
        driver.send(.logLines(stream, lines, ended: false))
        driver.pass(.milliseconds(500))
    }

    @Test(arguments: [
        ("logs-filter", "ferror|warn !cart<enter>"), ("logs-times", "t"), ("logs-ages", "ttt"),
        ("logs-wrap", "w"), ("logs-held", "<space>"), ("logs-shifted", "<right><right>"),
        ("logs-nothing", "fnothing of the kind<enter>"), ("logs-broken", "f-r [a GET<enter>"),
    ])
    func `renders the other log modes`(name: String, keys: String) throws {
        try play(name) { driver, demo in
            fillLog(&driver, demo)
            driver.type(keys)
        }
    }

    @Test(arguments: [("logs-json", "x"), ("logs-fields", ":fields level peer.host<enter>")])
    func `renders JSON logs`(name: String, keys: String) throws {
        try play(name) { driver, demo in
            fill(&driver, demo, "logs shop_web", Self.objects)
            driver.type(keys)
        }
    }

    @Test func `renders task logs and node logs`() throws {
        try play("logs-task") { fill(&$0, $1, "logs shop_web.1", Self.texts) }
        try play("logs-node") { fill(&$0, $1, "logs node2", Self.texts) }
    }

    @Test func `renders an ended log with late lines`() throws {
        try play("logs-late") { driver, demo in
            fillLog(&driver, demo)
            guard let stream = driver.model.logs.buffers.keys.max(),
                let task = demo.builder.store.tasks(of: demo.web).first?.id
            else {
                Issue.record("no log is open")
                return
            }
            let late = LogLine(
                moment: demo.builder.now - .seconds(5),
                task: task,
                node: nil,
                text: "this was on its way for five seconds"
            )
            driver.send(.logLines(stream, [late], ended: true))
        }
    }

    @Test func `renders a log with hostile bytes`() throws {
        try play("logs-hostile") { fill(&$0, $1, "logs shop_web.1", HostileLogTests.texts) }
    }

    @Test func `renders plugin output`() throws {
        for (columns, rows) in Golden.sizes {
            let demo = DemoCluster()
            var settings = ConsoleSettings(themeNames: ["dark"], version: "0.1")
            let plugin = Plugin(
                name: "ping",
                title: "Ping it",
                keys: [.character("p")],
                locations: ["nodes"],
                command: "ping -c 1 $SKEP_NAME"
            )
            settings.keymap = Keymap(plugins: [plugin])
            var driver = ConsoleDriver(
                demo.builder,
                size: Size(columns: columns, rows: rows),
                settings: settings
            )
            driver.command("nodes")
            driver.type("p")
            let ids = driver.takeEffects().compactMap { effect -> OperationID? in
                if case .runPlugin(_, let id) = effect { return id }
                return nil
            }
            let id = try #require(ids.first)
            driver.send(.pluginOutput(id, ["64 bytes from node1: time=0.3 ms"], status: nil))
            driver.send(.pluginOutput(id, [], status: 0))
            try Golden.check(driver.grid(), "plugin")
        }
    }

    @Test func `renders Docker command output`() throws {
        for (columns, rows) in Golden.sizes {
            var driver = ConsoleDriver(size: Size(columns: columns, rows: rows))
            let responses = [
                (
                    "docker service ls",
                    """
                    ID             NAME       MODE         REPLICAS   IMAGE        PORTS
                    3fq6v2m1k0zp   shop_web   replicated   6/6        shop/web:5   *:8080->80/tcp

                    """, Int32(0)
                ),
                ("docker service rm nothing", "Error: No such service: nothing\n", 1),
            ]
            for (line, text, status) in responses {
                driver.command(line)
                for case .runDocker(_, let id) in driver.takeEffects() {
                    let piece = ShellRun.Piece(text: text, isError: status != 0)
                    driver.send(.dockerOutput(id, [piece], status: status))
                }
            }
            try Golden.check(driver.grid(), "docker")
        }
    }
}
