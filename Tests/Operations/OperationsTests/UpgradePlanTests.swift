import Operations
import SwarmModel
import Testing

struct UpgradePlanTests {
    @Test(arguments: ["29.0.0", "29.1.3", "29.3.0", "29.4.1"])
    func `every 29 release warns about the services that may use an old API`(target: String) throws
    {
        var cluster = try TestCluster()
        let images = [
            "old2": "traefik:v2.11.30", "new2": "traefik:v2.11.31", "old3": "traefik:v3.1.2",
            "new3": "traefik:3.6.1", "unknown": "traefik:latest", "web": "plain:1.0",
        ]
        for (name, image) in images {
            try cluster.create(name, replicas: 0) { $0.task.container.image = image }
        }
        try cluster.create("agent", replicas: 0) {
            $0.task.container.mounts = [
                Mount(kind: .bind, source: "/var/run/docker.sock", target: "/s")
            ]
        }
        let plan = try UpgradePlan(to: try #require(DockerVersion(target)), in: cluster.store)
        let problem = try #require(plan.problems.first { $0.text.contains("Traefik") })
        #expect(problem.status != .fixed && !problem.advice.contains("29.3"))
        #expect(problem.services == ["agent", "old2", "old3", "unknown"])
    }

    @Test func `the plan for Engine 29.10 names the services from a loopback registry`() throws {
        var cluster = try TestCluster()
        let images = ["a": "127.0.0.1:5000/a", "b": "localhost:5000/b", "c": "plain:1.0"]
        for (name, image) in images {
            try cluster.create(name, replicas: 0) { $0.task.container.image = image }
        }
        let target = try #require(DockerVersion("29.10.0"))
        let plan = try UpgradePlan(to: target, in: cluster.store)
        #expect(plan.newest >= target)
        #expect(plan.problems.contains { $0.services == ["a", "b"] })
    }
}
