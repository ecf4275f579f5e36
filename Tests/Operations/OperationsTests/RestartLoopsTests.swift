import Operations
import SwarmModel
import SwarmStore
import Testing

struct RestartLoopsTests {
    @Test func `follows a spec that the engine lists after its tasks`() throws {
        var cluster = try TestCluster()
        try cluster.create(replicas: 1) { $0.task.container.image = "plain:crash" }
        cluster.run(.seconds(60))
        var service = try cluster.service()
        service.spec.task.container.image = "plain:1.0"
        service.specVersion = nil
        service.meta.version += 1
        let crashing = cluster.store
        var repaired = crashing
        repaired.mirror(services: [service])

        var loops = RestartLoops(in: crashing)
        loops.record(repaired.differences(from: crashing), in: repaired)
        #expect(loops.count(of: service.id, at: cluster.now) == 0)
        loops.record(crashing.differences(from: repaired), in: crashing)
        #expect(loops.count(of: service.id, at: cluster.now) == 1)
    }
}
