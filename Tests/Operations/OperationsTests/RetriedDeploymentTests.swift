import Basics
import ClusterSession
import Operations
import Stacks
import SwarmModel
import SwarmStore
import Testing

/// Tests the deployments that meet an update which a failure has paused.
struct RetriedDeploymentTests {
    private var cluster: TestCluster

    init() throws {
        cluster = try TestCluster()
        try cluster.deploy(Self.web("1"))
    }

    private static func web(_ tag: String, _ settings: String = "replicas: 3") -> String {
        "web: {image: \"plain:\(tag)\", deploy: {\(settings)}}"
    }

    private var goodReplicas: Int { cluster.images("s_web").count { $0 == "plain:1" } }

    @Test(arguments: ["replicas: 3", "replicas: 4", "replicas: 3, labels: {build: b}"])
    mutating func `the same failing release is refused`(settings: String) throws {
        try cluster.deploy(Self.web("crash"))
        let request = try cluster.request([Self.web("crash", settings)])
        let message = try #require(StackPlan(request, in: cluster.store).rejection).message
        #expect(message.contains("skep rollout undo s_web"))
        #expect(message.contains("--accept release:s_web"))
        var accepted = request
        accepted.rollout.accepted = [RiskAcceptance(.release, name: "s_web")]
        let before = goodReplicas
        try cluster.deploy(accepted)
        #expect(goodReplicas < before)
    }

    @Test mutating func `a label does not spread a canary`() throws {
        try cluster.deploy(Self.web("2"), steps: "1")
        try #require(goodReplicas == 2)
        let request = try cluster.request([Self.web("2", "replicas: 3, labels: {build: b}")])
        let message = try #require(StackPlan(request, in: cluster.store).rejection).message
        #expect(message.contains("--accept release:s_web"))
    }

    @Test(arguments: ["plain", "ordered", "atomic"])
    mutating func `a paused service is skipped, unless the deployment is atomic`(mode: String)
        throws
    {
        try cluster.deploy(Self.web("crash"))
        let before = goodReplicas
        var request = try cluster.request([
            Self.web("crash", "replicas: 3, labels: {build: b}"), "db: {image: \"plain:1\"}",
            "api: {image: \"plain:1\", depends_on: [db]}",
        ])
        request.rollout.isOrdered = mode == "ordered"
        request.rollout.isAtomic = mode == "atomic"
        let plan = StackPlan(request, in: cluster.store)
        if mode == "atomic" { return #expect(plan.rejection != nil) }
        let deployment = cluster.run(try cluster.deployment(of: request))
        cluster.run(.seconds(30))
        #expect(deployment.skippedServices == plan.items.compactMap(\.skipReason))
        #expect(deployment.skippedServices.first?.hasPrefix("service s_web is skipped") == true)
        #expect(cluster.tags("api") == "1" && goodReplicas == before)
    }

    @Test mutating func `another service and a fix can be deployed`() throws {
        try cluster.deploy(Self.web("crash"))
        let before = goodReplicas
        try #require(before > 0)
        try cluster.deploy(Self.web("crash"), "db: {image: \"plain:1\"}")
        #expect(cluster.tags("db") == "1")
        #expect(goodReplicas == before)
        try cluster.deploy(Self.web("2"))
        #expect(cluster.tags() == "222")
    }

    @Test mutating func `the same release resumes once its tasks are healthy`() throws {
        let slow = Self.web("2", "replicas: 3, update_config: {delay: 100s, monitor: 90s}")
        try cluster.deploy(slow)
        let task = try #require(cluster.running("s_web").first { $0.image == "plain:2" })
        try cluster.docker(.stopContainer(task.id, grace: .zero))
        cluster.run(.seconds(30))
        let service = try cluster.service("s_web")
        #expect(ReleaseVerdict(of: service, in: cluster.store, now: cluster.now) == .failing)
        cluster.run(.seconds(120))
        try cluster.deploy(slow)
        cluster.run(.seconds(300))
        #expect(cluster.tags() == "222")
    }
}
