import Basics
import ClusterSession
import Operations
import Stacks
import SwarmModel
import SwarmStore
import Testing

/// Tests that the canaries of a deployment stay small, and succeed or fail together.
struct StackCanaryTests {
    private var cluster: TestCluster

    init() throws { cluster = try TestCluster() }

    private static func service(
        _ name: String,
        _ tag: String,
        _ deploy: String = "replicas: 4",
        _ rest: String = ""
    ) -> String {
        "\(name): {image: \"plain:\(tag)\", deploy: {\(deploy)}, \(rest)}"
    }

    private static func job(_ tag: String) -> String {
        service("migrate", tag, "mode: replicated-job, restart_policy: {condition: none}")
    }

    private var specs: [ServiceSpec] {
        cluster.store.services.map(\.spec).sorted { $0.name < $1.name }
    }

    private func canary() throws -> Canary {
        try #require(Canary(of: cluster.service("s_web"), in: cluster.store, now: cluster.now))
    }

    private mutating func abort() throws {
        let canary = try canary()
        try cluster.superviseAll(90) { $0.abort(canary, because: "a test") }
    }

    private mutating func labelNodes() throws {
        for node in cluster.store.nodes {
            try cluster.docker(node.updating { $0.labels["rack"] = "a" })
        }
        cluster.run(.seconds(20))
    }

    @Test(arguments: [false, true])
    mutating func `other changes wait for the last step, and an abort reverts everything`(
        aborts: Bool
    ) throws {
        let old = [
            Self.service("web", "1", "replicas: 4", "ports: [\"80:80\"]"),
            Self.service("agent", "1", "mode: global"),
            Self.service("queue", "1", "replicas: 3"), Self.service("legacy", "1", "replicas: 1"),
        ]
        try cluster.deploy(old[0], old[1], old[2], old[3])
        let before = specs
        let new = [
            Self.service(
                "web",
                "2",
                "replicas: 8, labels: [a=b], placement: {constraints: [node.role==worker]}",
                "ports: [\"81:80\"]"
            ),
            Self.service("agent", "2", "mode: global"), Self.service("queue", "1", "replicas: 1"),
            Self.service("extra", "2", "replicas: 1"),
        ]
        for _ in 1...2 {
            try cluster.deploy(new[0], new[1], new[2], new[3], steps: "1", prune: true)
        }
        try labelNodes()
        let names = ["web", "agent", "queue", "legacy", "extra"]
        #expect(names.map(cluster.tags) == ["1112", "1111", "111", "1", "2"])
        #expect(try cluster.service("s_web").spec.endpoint?.ports.map(\.publishedPort) == [80])
        if aborts {
            try abort()
            #expect(specs == before && names.map(cluster.tags) == ["1111", "1111", "111", "1", ""])
        } else {
            for command in try canary().promotion() { try cluster.skep(command) }
            try cluster.superviseAll(120)
            #expect(names.map(cluster.tags) == ["22222222", "2222", "1", "", "2"])
            #expect(StackPlan(try cluster.request(new, prune: true), in: cluster.store).isEmpty)
            #expect(specs.allSatisfy { $0.marker == nil })
        }
    }

    @Test mutating func `a deployment that ends the canary applies the settings that were waiting`()
        throws
    {
        try cluster.deploy(Self.service("web", "1"), Self.service("queue", "1", "replicas: 3"))
        let queue = Self.service("queue", "1", "replicas: 1")
        try cluster.deploy(Self.service("web", "2"), queue, steps: "1")
        try cluster.deploy(Self.service("web", "3"), queue)
        #expect(
            ["web", "queue"].map(cluster.tags) == ["3333", "1"]
                && specs.allSatisfy { $0.marker == nil }
        )
    }

    @Test mutating func `refuses a new service that needs the port of a pruned one`() throws {
        func proxy(_ name: String) -> String {
            Self.service(name, "1", "replicas: 1", "ports: [\"80:80\"]")
        }
        try cluster.deploy(Self.service("web", "1"), proxy("old"))
        let request = try cluster.request(
            [Self.service("web", "2"), proxy("new")],
            steps: "1",
            prune: true
        )
        let rejection = StackPlan(request, in: cluster.store).rejection
        #expect(rejection?.message.hasPrefix("s_new needs port 80/tcp, which s_old keeps") == true)
    }

    @Test mutating func `a crash aborts the services that have other steps or none`() throws {
        func file(web: String, others: String) -> [String] {
            [
                Self.service("web", web, "replicas: 4, labels: {skep.canary.steps: \"1,50%\"}"),
                Self.service("api", others, "replicas: 4, labels: {skep.canary.steps: \"1\"}"),
                Self.service("worker", others, "replicas: 2"),
            ]
        }
        let (old, new) = (file(web: "1", others: "1"), file(web: "crash", others: "2"))
        try cluster.deploy(old[0], old[1], old[2])
        let before = specs
        try cluster.deploy(new[0], new[1], new[2])
        #expect(
            specs == before
                && ["web", "api", "worker"].map(cluster.tags) == ["1111", "1111", "11"]
        )
    }

    @Test mutating func `a failed job aborts the canary, and a retry is refused`() throws {
        try cluster.deploy(Self.service("web", "1"), Self.job("exit0"))
        let new = [Self.service("web", "2"), Self.job("exit3")]
        try cluster.deploy(new[0], new[1], steps: "1", bake: 5)
        try cluster.superviseAll(60)
        #expect(cluster.tags() == "1111")
        let rejection = StackPlan(try cluster.request(new, steps: "1"), in: cluster.store).rejection
        #expect(rejection?.message.contains("the last run of job s_migrate failed") == true)
    }

    @Test(arguments: ["variable", "image", "old image"])
    mutating func `an abort returns to the recorded release after another client's update`(
        change: String
    ) throws {
        for tag in ["0", "1"] { try cluster.deploy(Self.service("web", tag)) }
        try cluster.deploy(Self.service("web", "2"), steps: "1")
        for number in 1...3 {
            try cluster.docker(
                try cluster.update("s_web") {
                    if change == "variable" { $0.task.container.environment = ["DEBUG=\(number)"] }
                    if change == "image" { $0.task.container.image = "plain:\(number + 2)" }
                    if change == "old image" { $0.task.container.image = "plain:1" }
                }
            )
            cluster.run(.seconds(70))
        }
        try abort()
        #expect(try cluster.tags() == "1111" && cluster.service("s_web").spec.marker == nil)
    }

    @Test mutating func `a gate that is added later holds the canary in every skep`() throws {
        try cluster.deploy(Self.service("web", "1"))
        try cluster.deploy(Self.service("web", "2"), steps: "1", bake: 30)
        try cluster.superviseAll(2) { $0.conditions = [.gates] }
        try cluster.superviseAll(90)
        #expect(try cluster.tags() == "1112" && canary().conditions == [.gates])
    }

    @Test mutating func `a gated wait is superseded if another client ends the canary`() throws {
        try cluster.deploy(Self.service("web", "1"))
        try cluster.deploy(Self.service("web", "2"), steps: "1")
        let service = try cluster.service("s_web")
        var watch = RolloutWatch([
            ServiceWatch(service, after: .change, now: cluster.now, describedBy: nil)
        ])
        watch.canaries.conditions = [.gates]
        try cluster.docker(service.updating(to: service.userSpec))
        try cluster.follow(&watch)
        #expect(watch.outcome == .superseded)
        let history = ReleaseHistory(
            of: try cluster.service("s_web"),
            in: cluster.store,
            now: cluster.now
        )
        #expect(history.releaseBeforeBypassedCanary(now: cluster.now)?.number == 1)
    }

    @Test mutating func `reports a canary and a pause that have spread`() throws {
        func spread(_ name: String) throws -> Int? {
            ServiceDiagnosis(of: try cluster.service(name), in: cluster.snapshot).spread?.updated
        }
        try cluster.deploy(Self.service("web", "1"))
        try cluster.deploy(Self.service("web", "2"), steps: "1")
        try cluster.create("agent") {
            ($0.mode, $0.update) = (.global, UpdateConfig(delay: .seconds(60)))
        }
        try cluster.docker(try cluster.update("agent") { $0.task.container.image = "plain:2" })
        cluster.run(.seconds(10))
        try cluster.skep(UpdatePause.pause(try cluster.service("agent"), in: cluster.store))
        cluster.run(.seconds(10))
        #expect(try [spread("s_web"), spread("agent")] == [nil, nil])
        try cluster.docker(try cluster.update("s_web") { $0.labels["a"] = "b" })
        try labelNodes()
        #expect(try [spread("s_web"), spread("agent")] == [2, 4])
    }

    @Test(
        arguments: [("10,50,100", 10), ("1,50,100", 50), ("4", 4), ("1,4", nil), ("10%,50%", nil)]
            as [(String, Int?)]
    )
    func `finds the step that lacks a percent symbol`(steps: String, count: Int?) throws {
        #expect(try CanaryPlan(steps: steps).oversizedStep(for: 4) == count)
    }
}
