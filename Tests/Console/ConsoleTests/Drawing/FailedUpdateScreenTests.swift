import Basics
import Cells
import ClusterSession
import Localization
import Operations
import SwarmModel
import SwarmStore
import Testing

@testable import Console
@testable import Reports

/// Tests the screens and dialogs while an update has failed and a node is down.
struct FailedUpdateScreenTests {
    /// Returns a cluster in which `web` has lost one of five tasks to a bad release and one to a node.
    private func incident(_ size: Size = Size(columns: 80, rows: 24)) throws -> (
        live: LiveCluster, running: [String]
    ) {
        var live = try LiveCluster(size: size)
        try live.create("web", replicas: 5, image: "shop/web:v1")
        live.run(.seconds(30))
        try live.update("web") { $0.task.container.image = "shop/web:nope" }
        live.run(.seconds(30))
        let nodes = try live.store.tasks(of: live.service("web").id).filter(\.isServing)
            .compactMap { $0.nodeID.flatMap(live.store.node)?.displayName }.sorted()
        try live.lose(try #require(nodes.last))
        return (live, nodes.dropLast())
    }

    @Test func `every screen counts the three tasks that serve`() throws {
        var live = try incident().live
        let counts = [
            "dashboard": "web 3/5", "services": "web 3/5", "updates": "3/5 ready",
            "problems": "3/5 running", "scale web=8": "web 3 2 2",
        ]
        for (line, count) in counts {
            live.command(line)
            #expect(live.text.contains(count), "\(line)")
            live.type("<esc>")
        }
    }

    @Test func `the dashboard wraps a cause that its column cuts`() throws {
        var live = try LiveCluster(size: Size(columns: 80, rows: 24))
        try live.create("company_wiki_search", replicas: 2, image: "shop/web:v1") {
            $0.task.placement.constraints = ["node.labels.storage_class == ssd"]
        }
        live.run(.seconds(30))
        #expect(
            live.text.contains(
                "company_wiki_search: no available node has node.labels.storage_class"
            ),
            "\(live.text)"
        )
    }

    @Test func `a drain warns that a good task gets a release that fails late`() throws {
        var live = try LiveCluster(size: Size(columns: 120, rows: 40))
        try live.create("api", replicas: 4, image: "diamol/numbers-api:v3") {
            $0.update = UpdateConfig(parallelism: 1, failureAction: .pause)
            $0.update?.monitor = .seconds(30)
            $0.update?.delay = .seconds(60)
            $0.task.container.healthCheck = HealthConfig(test: ["CMD", "dotnet"])
            $0.task.container.healthCheck?.interval = .seconds(2)
            $0.task.container.healthCheck?.retries = 2
        }
        live.run(.seconds(20))
        try live.update("api") { $0.task.container.image = "diamol/numbers-api:v5" }
        live.run(.seconds(120))
        let good = try live.store.tasks(of: live.service("api").id).first {
            $0.isServing && $0.image.contains(":v3")
        }
        let node = try #require(good?.nodeID.flatMap(live.store.node))
        live.command("drain \(node.displayName)")
        #expect(live.text.contains("▲ api: ") && !live.text.contains("No downtime"), "\(live.text)")
        #expect(live.text.contains("Enter or Esc: cancel"), "\(live.text)")
    }

    @Test func `the lists show the whole cause, the nodes and the failing slots first`() throws {
        var live = try incident().live
        #expect(live.text.contains("✗ update paused the node could not pull the image"))
        live.command("services")
        #expect(live.text.contains("web.1 node1 ● running"))
        live.command("replicas")
        #expect(live.text.contains("▌web.4 ✗ rejected"))
    }

    @Test func `a rollout says how many slots it shows, and that a lost task does not run`() throws
    {
        var live = try incident(Size(columns: 80, rows: 23)).live
        live.command("updates")
        #expect(live.text.contains("4 of 5 slots shown"))
        #expect(live.text.contains(#/ 4 node\d ·+✗/#))
        live.type("<enter>")
        #expect(!live.text.contains("slots shown"))
    }

    @Test func `the scale dialog has one verdict, and a button for the rollback`() throws {
        var live = try incident().live
        live.command("scale web=8")
        let text = DialogText(try #require(live.driver.dialog), in: live.driver.model, width: 200)
        #expect(
            text.lines(rows: 20).map(\.text.string).prefix(4) == [
                "▲ The update of web is failing, and this change would replace another working task with the failing release.",
                "  web: No such image: shop/web:nope", "5 → 8 replicas: 3 more",
                "",
            ]
        )
        #expect(live.text.contains("[ Cancel ] [ Roll back ] [ Scale anyway ]"))
        #expect(live.text.contains("Tab: choose a button"))
        #expect(live.driver.dialog?.highlighted == .cancel)
        live.type("<tab><enter>")
        #expect(live.text.contains("Roll back service web"))
    }

    @Test func `the drain dialog highlights Cancel if a task cannot move`() throws {
        var (live, nodes) = try incident()
        live.command("drain " + nodes[1])
        live.run(.seconds(3))
        #expect(live.driver.dialog?.focus == .cancel)
        #expect(live.text.contains("[ Roll back web ]") && !live.text.contains("Already failing"))
    }

    @Test func `each view and dialog names the problem that it does not otherwise show`() throws {
        var live = try incident().live
        live.command("services")
        #expect(live.text.contains(#/✗ node\d down: heartbeat failure F12/#))
        live.command("nodes")
        #expect(live.text.contains(#/Cause heartbeat failure Fix find the cause: .*why node/#))
        #expect(live.text.contains("✗ web update paused: the node could not pull the image F12"))
        live.command("problems")
        #expect(live.text.contains("Fix enter find the cause"))
        live.command("scale web=8")
        #expect(live.text.contains("Now ✗ web update paused: the node could not pull the image"))
    }

    @Test func `an update without room for its bar counts the tasks that serve`() throws {
        var live = try incident(Size(columns: 72, rows: 24)).live
        live.command("updates")
        #expect(live.text.contains("v1 → nope 3/5 ✗ PAUSED"))
    }

    @Test func `a job's task on a node that is down does not count as running`() throws {
        var live = try LiveCluster()
        try live.create("batch") {
            $0.mode = .replicatedJob(maxConcurrent: 1, totalCompletions: 1)
            $0.task.placement.constraints = ["node.hostname==node4"]
        }
        live.run(.seconds(10))
        try live.lose("node4")
        live.command("services")
        #expect(live.text.contains("batch 0/1 (0/1 completed)"))
        live.command("problems")
        #expect(live.text.contains("batch: 0/1 running"))
    }

    @Test func `a dialog explains a pending task as the tables do, and a second writer once`()
        throws
    {
        var live = try LiveCluster()
        try live.create("db", image: "postgres:16") {
            $0.task.placement.constraints = ["node.hostname==node4"]
            $0.task.container.mounts = [Mount(source: "data", target: "/var/lib/postgresql/data")]
        }
        live.run(.seconds(30))
        try live.lose("node4")
        live.run(.seconds(10))
        live.command("set image db=postgres:17")
        #expect(live.text.contains("✗ The update of db does not complete: node4 is down"))
        live.type("<esc>")
        live.command("scale db=2")
        #expect(live.text.contains("second writer") && !live.text.contains("several tasks"))
    }

    @Test func `a dialog spells a shell command as the prompt's`() {
        #expect(
            Subcommands.atPrompt("skep cannot. Run skep scale db=1.")
                == "skep cannot. Run :scale db=1."
        )
    }

    @Test(arguments: ["", " --node-timeout 1m", " --plain-drain"])
    func `the maintenance of a node has a forecast`(options: String) throws {
        var live = try LiveCluster()
        try live.create("web", replicas: 5)
        live.run(.seconds(30))
        live.command("maintenance node4" + options)
        #expect(live.text.contains("SERVICE NOW LOWEST AFTER TASKS web 5"))
    }

    @Test func `the details wrap a long value into empty room`() throws {
        var live = try LiveCluster(workers: 1, size: Size(columns: 60, rows: 24))
        let names = ["accounting_ledger_database", "warehouse_inventory_database"]
        for name in names {
            try live.create(name) { $0.task.placement.constraints = ["node.hostname==node2"] }
        }
        live.run(.seconds(10))
        live.command("nodes")
        live.type("j")
        live.run(.seconds(3))
        let outcomes = FireDrillFeature.outcomes(
            ofLosing: try live.node("node2").id,
            in: live.driver.model
        )
        #expect(outcomes.count == 2)
        for outcome in outcomes {
            #expect(outcome.english.count > 50 && live.text.contains(outcome.english))
        }
    }

    @Test(arguments: ["promote", "pause"])
    func `a node's command with a service's name points to rollout`(verb: String) {
        var driver = ConsoleDriver()
        driver.command(verb + " shop_web")
        #expect(driver.prompt?.error?.hasSuffix("use rollout \(verb) shop_web") == true)
    }

    @Test func `the help of a live cluster omits the commands that it rejects`() throws {
        var live = try LiveCluster()
        func listed() -> Set<String> {
            live.type("<esc>")
            live.command("help")
            live.type("^a")
            guard case .text(let page) = live.driver.model.pages.top.body else { return [] }
            let commands = CommandRegistry.all.filter { command in
                page.lines.contains { $0.text.string.hasPrefix("  " + command.usage) }
            }
            let actions = ActionRegistry.all.filter { action in
                page.lines.contains { $0.text.string.contains(action.title.english) }
            }
            return Set(commands.map(\.name) + actions.map(\.id))
        }
        let simulated = listed()
        live.distortion = { $0.source = .live(context: "prod") }
        let hidden = simulated.subtracting(listed())
        #expect(hidden.subtracting(ActionRegistry.simulationOnly) == CommandRegistry.simulationOnly)
        #expect(hidden.isSuperset(of: ["training", "past.branch"]))
        for line in [
            "fault kill node2", "force-new-cluster node1", "heal", "join worker", "leave node2",
            "lookup web",
            "open 80", "request node1:80", "requests web 1", "speed 2",
        ] {
            live.type("<esc>")
            live.command(line)
            #expect(live.driver.prompt?.error == "available only in a simulated cluster", "\(line)")
        }
    }

    @Test func `an automatic rollback keeps its cause, and counts no more than the desired tasks`()
        throws
    {
        var live = try LiveCluster(size: Size(columns: 80, rows: 24))
        try live.create("api", replicas: 6, image: "diamol/numbers-api:v3") {
            $0.update = UpdateConfig(parallelism: 2, failureAction: .rollback)
            $0.update?.monitor = .seconds(30)
            $0.rollback = UpdateConfig(parallelism: 6)
            $0.rollback?.order = .startFirst
            $0.task.container.healthCheck = HealthConfig(test: ["CMD", "dotnet"])
            $0.task.container.healthCheck?.interval = .seconds(2)
            $0.task.container.healthCheck?.retries = 2
        }
        live.run(.seconds(20))
        try live.update("api") { $0.task.container.image = "diamol/numbers-api:v5" }
        live.command("rollout api")
        live.run(.seconds(10))
        for _ in 0..<60 {
            live.run(.milliseconds(250))
            let text = live.text
            #expect(!text.contains(#/[7-9]/6 ready/#))
            #expect(
                !text.contains("Cause")
                    || text.contains(#/possibly (after )?a failed health check/#)
            )
        }
        #expect(live.text.contains("ROLLED BACK v5 → v3 6/6 ready"))
    }
}
