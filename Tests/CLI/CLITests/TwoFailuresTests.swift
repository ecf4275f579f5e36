import Basics
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

/// Tests a service whose update has paused on a missing image before one of its nodes went down.
struct TwoFailuresTests {
    private var swarm: TestSwarm

    init() throws {
        swarm = try TestSwarm(workers: 4)
        try swarm.create("web", replicas: 5, image: "nginx:1.27")
        try swarm.update("web") { $0.task.container.image = "nginx:nope" }
        swarm.run(.seconds(30))
        let store = swarm.world.store
        let serving = store.allTasks.filter(\.isServing).compactMap {
            $0.nodeID.flatMap(store.node)
        }
        try swarm.power(false, try #require(serving.last { $0.manager == nil }).displayName)
        swarm.run(.seconds(60))
    }

    @Test mutating func `the count leaves out the lost task in every phase of its replacement`()
        throws
    {
        for _ in 0..<100 {
            swarm.run(.milliseconds(100))
            let store = swarm.world.store
            let web = try #require(store.service(named: "web"))
            #expect(ReplicaCounts(of: web, in: store).presentText == "3/5")
        }
    }

    @Test func `the update keeps its own cause`() throws {
        let update = try #require(swarm.findings.problems.first { $0.kind == .rollout })
        #expect(update.origin == nil)
    }
}
