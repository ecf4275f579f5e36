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

/// Tests the findings about nodes and ports, and acting on the list of problems.
struct ProblemListTests {
    @Test func `Enter opens the dialog of the selected fix`() throws {
        var live = try LiveCluster()
        try live.create("api") { $0.task.placement.constraints = ["node.hostname==node2"] }
        try live.create("web", replicas: 2)
        live.run(.seconds(30))
        try live.set(.drain, of: "node2")
        try live.update("web") { $0.task.container.image = "plain:crash" }
        live.run(.seconds(30))
        live.type("6")
        #expect(
            live.driver.model.selectedProblem?.fix?.command == "skep activate node2"
        )
        live.type("j<enter>")
        #expect(live.driver.dialog?.contents.title == "Roll back service web")
        live.type("<enter>")
        live.run(.seconds(60))
        #expect(try live.service("web").spec.task.container.image == "plain:1.0")
    }

    @Test(arguments: ["<enter>", "w"])
    func `a node that is down is explained, and not removed`(key: String) throws {
        var live = try LiveCluster()
        try live.perform(.leaveSwarm(try live.node("node2").id, force: false))
        live.run(.seconds(60))
        live.type("6" + key)
        #expect(live.driver.dialog == nil)
        #expect(live.driver.model.shownSubcommand?.run.call.arguments == ["why", "node2"])
    }

    @Test func `Enter shows the details if the fix needs a choice`() throws {
        var live = try LiveCluster()
        try live.create("db") { $0.task.placement.constraints = ["node.labels.disk==ssd"] }
        live.run(.seconds(10))
        live.type("6<enter>")
        #expect(live.driver.dialog == nil)
        #expect(live.driver.model.surface == .why)
    }

    @Test func `the list and the header count the same problems`() throws {
        var live = try LiveCluster(managers: 4)
        try live.create("web", image: "plain:crash")
        live.run(.seconds(30))
        live.type("6")
        #expect(live.text.ranges(of: "✗ 1 problem").count == 2)
        #expect(live.text.contains("+ Risks and notes (2) Even number of managers"))
        live.type("G<enter>")
        #expect(live.text.contains("- Risks and notes (2) ▲ Even number of managers"))
    }

    @Test(arguments: MainView.allCases)
    func `each view has a command with its name`(view: MainView) {
        var driver = ConsoleDriver()
        driver.command(view.rawValue)
        #expect(MainView(showing: driver.model.pages.top.body) == view)
        #expect(view == .dashboard || driver.text.contains("┌─ " + view.rawValue))
    }

    @Test func `a scale-up is a problem only if a new task cannot start`() throws {
        var live = try LiveCluster()
        try live.create("web", replicas: 2) { $0.task.placement.maxReplicas = 1 }
        live.run(.seconds(30))
        try live.update("web") { $0.mode = .replicated(replicas: 4) }
        live.run(.milliseconds(200))
        #expect(live.findings.map(\.message) == ["2/4 running, scaling up"])
        #expect(live.driver.model.findings.problems.isEmpty)
        live.run(.seconds(10))
        try live.update("web") { $0.mode = .replicated(replicas: 6) }
        live.run(.seconds(10))
        #expect(live.driver.model.findings.problems.map(\.message) == ["5/6 running, 1 missing"])
    }

    @Test(arguments: KnownTaskError.all.map(\.name))
    func `a node rejects tasks with an injected error until it is healed`(name: String) throws {
        var live = try LiveCluster(workers: 0)
        live.command("fault reject node1 \(name)")
        live.type("<enter>")
        try live.create("web")
        live.run(.seconds(8))
        let entry = try #require(KnownTaskError.all.first { $0.name == name })
        #expect(live.findings.first?.reason.contains(entry.cause.filter { $0 != "`" }) == true)
        live.command("heal node1")
        live.type("<enter>")
        live.run(.seconds(15))
        #expect(live.store.taskTally.running == 1)
    }

    @Test(arguments: [
        (330, "clock is about 5m ahead of the leader's"),
        (-330, "clock is about 5m behind the leader's"),
    ])
    func `reports a skewed clock until a new task shows the correction`(
        seconds: Int,
        message: String
    ) throws {
        var live = try LiveCluster()
        let node = try live.node("node3").id
        try live.perform(.fault(.skewClock(node, permille: 0, offset: .seconds(seconds))))
        try live.create("agent", replicas: nil)
        live.run(.seconds(10))
        live.attachToEngine()
        #expect(live.findings.map { "\($0.name): \($0.message)" } == ["node3: " + message])
        try live.perform(.fault(.skewClock(node, permille: 0, offset: .zero)))
        try live.create("other", replicas: nil)
        live.run(.seconds(10))
        #expect(live.driver.model.findings.all == [])
    }

    @Test func `the third outage of a node is reported for half an hour`() throws {
        var live = try LiveCluster()
        for _ in 1...3 {
            #expect(live.driver.model.findings.all == [])
            try live.lose("node2")
            try live.perform(.fault(.powerOn(try live.node("node2").id)))
            live.run(.seconds(20))
        }
        #expect(live.driver.model.findings.all.map(\.message) == ["keeps missing heartbeats"])
        live.driver.pass(.seconds(1_800))
        #expect(live.driver.model.findings.all == [])
    }

    @Test(
        arguments: [(22, .note), (2_377, .warning), (2_222, nil)]
            as [(UInt32, Finding.Severity?)]
    )
    func `reports a published port that the nodes need`(
        port: UInt32,
        severity: Finding.Severity?
    ) throws {
        var live = try LiveCluster()
        try live.create("git") {
            $0.endpoint = EndpointSpec(ports: [PortConfig(targetPort: 22, publishedPort: port)])
        }
        live.run(.seconds(10))
        #expect(live.findings.first?.severity == severity)
    }
}
