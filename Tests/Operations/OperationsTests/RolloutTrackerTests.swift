import Operations
import SwarmModel
import SwarmStore
import Testing

struct RolloutTrackerTests {
    @Test(arguments: [false, true])
    func `the old task of a slot is the running one, even after a newer one has failed`(
        isReversed: Bool
    ) throws {
        var cluster = try TestCluster()
        try cluster.create(replicas: 1) {
            $0.update = UpdateConfig(failureAction: .rollback, order: .startFirst)
        }
        let running = try #require(cluster.store.allTasks.first)
        try cluster.docker(try cluster.update { $0.task.container.image = "plain:missing" })
        cluster.run(.seconds(60))
        try cluster.docker(try cluster.update { $0.task.container.image = "plain:2.0" })
        let service = try cluster.service()
        let tasks = cluster.store.tasks(of: service.id)
        try #require(tasks.contains { $0.state == .rejected })
        let tracker = RolloutTracker(service: service, tasks: isReversed ? tasks.reversed() : tasks)
        #expect(tracker.slot(at: running.slotKey)?.old?.id == running.id)
        #expect(tracker.runningOld == 1)
    }

    @Test func `the running task stays the old one when a newer one dies during the rollout`()
        throws
    {
        var cluster = try TestCluster()
        try cluster.create(replicas: 1)
        let running = try #require(cluster.store.allTasks.first)
        try cluster.docker(try cluster.update { $0.task.container.image = "plain:2.0" })
        cluster.run(.seconds(60))
        var starting = try #require(cluster.running().first)
        starting.status.state = .starting
        try cluster.docker(try cluster.update { $0.task.container.image = "plain:3.0" })
        var tracker = RolloutTracker(service: try cluster.service(), tasks: [running, starting])
        (starting.status.state, starting.desiredState) = (.failed, .shutdown)
        tracker.record(starting)
        #expect(tracker.slot(at: running.slotKey)?.old?.id == running.id)
        #expect(tracker.runningOld == 1)
    }
}
