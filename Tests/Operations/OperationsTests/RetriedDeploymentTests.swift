import Basics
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
        #expect(message.contains("skep rollout resume s_web"))
    }

    @Test(arguments: ["replicas: 4", "replicas: 3, labels: {build: b}"])
    mutating func `other settings do not spread a canary`(settings: String) throws {
        try cluster.deploy(Self.web("2"), steps: "1")
        try #require(goodReplicas == 2)
        let request = try cluster.request([Self.web("2", settings)])
        let message = try #require(StackPlan(request, in: cluster.store).rejection).message
        #expect(message.contains("--accept release:s_web"))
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
        #expect(UpdatePause.isStillFailing(service, in: cluster.store, now: cluster.now))
        cluster.run(.seconds(120))
        try cluster.deploy(slow)
        cluster.run(.seconds(300))
        #expect(cluster.tags() == "222")
    }
}
