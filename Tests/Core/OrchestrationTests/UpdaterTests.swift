import Basics
import SwarmModel
import SwarmStore
import Testing

@testable import Orchestration

/// Tests the updater rule by rule.
struct UpdaterTests {
    private func runningSwarm(
        _ update: UpdateConfig? = nil,
        replicas: UInt64 = 3,
        rollback: UpdateConfig? = nil
    ) -> (TestSwarm, ServiceID) {
        var swarm = TestSwarm()
        swarm.agents.behaviours["stuck"] = .stuck
        let id = swarm.create(spec(replicas: replicas, update: update, rollback: rollback))
        swarm.advance(by: .seconds(10))
        swarm.forgetEvents()
        return (swarm, id)
    }

    private func updater(_ swarm: TestSwarm, _ id: ServiceID) -> Updater? {
        swarm.orchestrator.updates.updaters[id]
    }

    // MARK: - Supervision

    @Test func `UPD-7 a slot with two clean tasks is dirty, and one task is shut down`() {
        var (swarm, id) = runningSwarm()
        swarm.addTask(of: swarm.service(id), slot: 2, on: "node1", state: .starting)
        let kept = swarm.tasks(id, slot: 2).first?.id
        swarm.settle()
        #expect(swarm.desired(id).count == 4)
        swarm.update(id) { $0.labels["a"] = "b" }
        swarm.advance(by: .seconds(20))
        #expect(swarm.desired(id).map(\.slot) == [1, 2, 3])
        #expect(swarm.desired(id).contains { $0.id == kept })
        #expect(swarm.moments(of: .new).isEmpty)
        #expect(swarm.status(id)?.state == .completed)
    }

    @Test func `UPD-10 resubmitting the same spec does not restart an update in progress`() throws {
        var (swarm, id) = runningSwarm()
        swarm.setImage("v2", of: id)
        let before = try #require(updater(swarm, id))
        swarm.update(id) { _ in }
        let after = try #require(updater(swarm, id))
        #expect(after.service.specVersion == before.service.specVersion)
        #expect(swarm.status(id) == nil)
        swarm.advance(by: .seconds(60))
        #expect(swarm.running(id).map(\.image) == ["v2", "v2", "v2"])
    }

    @Test func `UPD-10 UPD-11 scaling during an update restarts the update`() {
        var (swarm, id) = runningSwarm()
        swarm.setImage("v2", of: id)
        swarm.advance(by: .seconds(2))
        let start = swarm.now
        swarm.scale(id, to: 5)
        #expect(swarm.status(id)?.state == .updating)
        #expect(swarm.status(id)?.startedAt == start)
        swarm.advance(by: .seconds(60))
        #expect(swarm.running(id).map(\.image) == Array(repeating: "v2", count: 5))
        #expect(swarm.status(id)?.state == .completed)
        #expect(swarm.updates.map(\.status?.state) == [.updating, nil, .updating, .completed])
    }

    @Test func `UPD-12 starts a held replacement task even if its update was superseded`() throws {
        var (swarm, id) = runningSwarm(replicas: 1)
        swarm.setImage("v2", of: id)
        let new = try #require(swarm.desired(id).first)
        #expect(new.desiredState == .ready)
        swarm.update(id) { $0.labels["a"] = "b" }
        swarm.advance(by: .seconds(20))
        #expect(swarm.running(id).map(\.id) == [new.id])
    }

    @Test func `UPD-13 task events alone do not start an update`() throws {
        var (swarm, id) = runningSwarm()
        swarm.fail(try #require(swarm.running(id).first))
        swarm.advance(by: .seconds(20))
        #expect(swarm.updates.isEmpty)
    }

    @Test func `removing a service silently cancels its update`() {
        var (swarm, id) = runningSwarm()
        swarm.setImage("v2", of: id)
        swarm.remove(id)
        #expect(updater(swarm, id) == nil)
        swarm.advance(by: .seconds(60))
        #expect(swarm.store.taskCount == 0)
        #expect(swarm.orchestrator.nextDeadline == nil)
    }

    // MARK: - Run

    @Test(arguments: [UpdateStatus.State.paused, .rollbackPaused])
    func `UPD-14 reconciliation does not advance a paused update`(
        state: UpdateStatus.State
    ) {
        var (swarm, id) = runningSwarm()
        var service = swarm.service(id)
        service.spec.task.container.image = "v2"
        service.specVersion = 99
        service.updateStatus = UpdateStatus(state: state, message: "paused")
        swarm.store.put(service)
        swarm.settle()
        swarm.advance(by: .seconds(20))
        #expect(swarm.running(id).map(\.image) == ["v1", "v1", "v1"])
        #expect(swarm.status(id)?.state == state)
    }

    @Test(arguments: [
        (UpdateStatus.State.updating, UpdateStatus.State.completed, "update completed"),
        (.rollbackStarted, .rollbackCompleted, "rollback completed"),
    ])
    func `UPD-15 an update in progress completes immediately if no task is dirty`(
        before: UpdateStatus.State,
        after: UpdateStatus.State,
        message: String
    ) {
        var (swarm, id) = runningSwarm()
        var service = swarm.service(id)
        service.updateStatus = UpdateStatus(state: before, message: "")
        swarm.store.put(service)
        swarm.settle()
        #expect(swarm.status(id)?.state == after)
        #expect(swarm.status(id)?.message == message)
        #expect(swarm.status(id)?.completedAt == swarm.now)
    }

    @Test func `UPD-16 parallelism is 1 without an update config and unlimited with an empty one`()
    {
        for (update, count) in [
            (nil, 1), (UpdateConfig(parallelism: 0), 3), (UpdateConfig(parallelism: 2), 2),
        ] {
            var (swarm, id) = runningSwarm(update)
            swarm.setImage("v2", of: id)
            #expect(swarm.moments(of: .new).count == count)
        }
    }

    @Test
    func `UPD-19 a delay as long as the monitor period extends it to the delay plus 1s`() {
        var (swarm, id) = runningSwarm(
            UpdateConfig(delay: .seconds(7), monitor: .seconds(7)),
            replicas: 1
        )
        swarm.setImage("v2", of: id)
        swarm.advance(by: .seconds(60))
        let ran = swarm.moments(of: .running).last
        #expect(swarm.status(id)?.completedAt == ran.map { $0 + .seconds(7 + 8) })
    }

    @Test func `UPD-20 decides at the start whether a run is an update or a rollback`() throws {
        let rollback = UpdateConfig(parallelism: 3)
        var (swarm, id) = runningSwarm(replicas: 3, rollback: rollback)
        swarm.setImage("v2", of: id)
        #expect(try #require(updater(swarm, id)).plan.isRollback == false)
        swarm.advance(by: .seconds(60))
        swarm.rollBack(id)
        let plan = try #require(updater(swarm, id)).plan
        #expect(plan.isRollback)
        #expect(plan.parallelism == 3)
    }

    // MARK: - Single slot

    @Test func `UPD-21 starts a held clean task after the old task has stopped`()
        throws
    {
        var (swarm, id) = runningSwarm(replicas: 1)
        let old = try #require(swarm.running(id).first)
        swarm.setImage("v2", of: id)
        let new = try #require(swarm.desired(id).first { $0.image == "v2" })
        swarm.scale(id, to: 2)
        swarm.advance(by: .seconds(30))
        #expect(swarm.running(id).count { $0.id == new.id } == 1)
        #expect(swarm.store.task(old.id)?.state == .shutdown)
        #expect(swarm.moments(of: .new, image: "v2").count == 2)
    }

    @Test(arguments: [[TaskState.running, .starting], [.starting, .running]])
    func `UPD-21 keeps the running task of two clean tasks`(states: [TaskState]) throws {
        var swarm = TestSwarm()
        swarm.agents.areIdle = true
        let service = Service(id: ServiceID(using: &swarm.random), spec: spec(replicas: 1))
        let tasks = states.map { swarm.addTask(of: service, on: "node1", state: $0) }
        swarm.store.put(service)
        swarm.settle()
        let kept = try #require(swarm.desired(service.id).first)
        #expect(kept.id == tasks.first { $0.state == .running }?.id)
    }

    @Test(arguments: UInt64(1)...6)
    func `UPD-21 the worker waits until the kept task is started`(seed: UInt64) throws {
        var swarm = TestSwarm(seed: seed)
        swarm.agents.areIdle = true
        var service = Service(id: ServiceID(using: &swarm.random), spec: spec(replicas: 2))
        let old = (1...2).map { swarm.addTask(of: service, slot: $0, on: "node1") }
        service.spec.task.container.image = "v2"
        service.specVersion = 1
        for slot in 1...2 {
            swarm.addTask(of: service, slot: slot, on: "node2", state: .ready, desired: .ready)
        }
        swarm.store.put(service)
        swarm.settle()
        let first = try #require(old.first { swarm.store.task($0.id)?.desiredState == .shutdown })
        let second = try #require(old.first { $0.id != first.id })
        #expect(swarm.store.task(second.id)?.desiredState == .running)
        swarm.report(.shutdown, of: first)
        let kept = swarm.tasks(service.id, slot: first.slot).first { $0.image == "v2" }
        #expect(kept?.desiredState == .running)
        #expect(swarm.store.task(second.id)?.desiredState == .shutdown)
    }

    @Test func `UPD-22 stop-first creates the new task and stops the old task in one pass`() throws
    {
        var (swarm, id) = runningSwarm(replicas: 1)
        let old = try #require(swarm.running(id).first)
        swarm.setImage("v2", of: id)
        #expect(swarm.store.task(old.id)?.desiredState == .shutdown)
        let made = swarm.taskEvents.first { $0.before == nil }?.after
        #expect(made?.desiredState == .ready)
        #expect(made?.slot == 1)
    }

    @Test func `UPD-22 waits one minute for an old task that never stops`() {
        var (swarm, id) = runningSwarm(replicas: 1)
        swarm.agents.stopping = .seconds(3_000)
        let start = swarm.now
        swarm.setImage("v2", of: id)
        swarm.advance(by: .seconds(100))
        #expect(swarm.moments(ofDesired: .running) == [start + .seconds(60)])
        #expect(swarm.status(id)?.state == .completed)
    }

    @Test func `UPD-23 start-first stops the old task after the new task is running`() throws {
        var (swarm, id) = runningSwarm(UpdateConfig(order: .startFirst), replicas: 1)
        let old = try #require(swarm.running(id).first)
        swarm.setImage("v2", of: id)
        #expect(swarm.desired(id).map(\.desiredState) == [.running, .running])
        swarm.advance(by: .milliseconds(400))
        #expect(swarm.store.task(old.id)?.desiredState == .running)
        swarm.advance(by: .milliseconds(200))
        #expect(swarm.store.task(old.id)?.desiredState == .shutdown)
        #expect(swarm.moments(ofDesired: .shutdown) == swarm.moments(of: .running))
    }

    @Test func `UPD-23 start-first keeps the old task if the new task fails`() throws {
        var (swarm, id) = runningSwarm(UpdateConfig(order: .startFirst), replicas: 1)
        let old = try #require(swarm.running(id).first)
        swarm.agents.behaviours["v2"] = .rejected("no")
        swarm.setImage("v2", of: id)
        swarm.advance(by: .seconds(30))
        #expect(swarm.store.task(old.id)?.desiredState == .running)
        #expect(swarm.status(id)?.state == .paused)
    }

    @Test func `UPD-24 does not replace a slot that was already replaced during the update`() throws
    {
        var (swarm, id) = runningSwarm(replicas: 2)
        swarm.setImage("v2", of: id)
        let waiting = try #require(swarm.running(id).first { $0.image == "v1" })
        swarm.fail(waiting)
        #expect(swarm.desired(id).count { $0.slot == waiting.slot } == 1)
        swarm.advance(by: .seconds(60))
        #expect(swarm.moments(of: .new).count == 2)
        #expect(swarm.running(id).map(\.image) == ["v2", "v2"])
        #expect(swarm.status(id)?.state == .completed)
    }

    @Test func `UPD-25 an unschedulable task blocks its worker indefinitely`() {
        var (swarm, id) = runningSwarm(UpdateConfig(parallelism: 2))
        for node in swarm.store.nodes { swarm.set(.pause, on: node.displayName) }
        swarm.setImage("v2", of: id)
        swarm.advance(by: .seconds(100_000))
        #expect(swarm.status(id)?.state == .updating)
        #expect(swarm.moments(of: .new).count == 2)
        #expect(swarm.running(id).map(\.image) == ["v1"])
        swarm.set(.active, on: "node1")
        swarm.advance(by: .seconds(60))
        #expect(swarm.status(id)?.state == .completed)
    }

    @Test func `UPD-25 a new update supersedes a blocked update`() {
        var (swarm, id) = runningSwarm()
        swarm.setImage("stuck", of: id)
        swarm.advance(by: .seconds(1_000))
        #expect(swarm.status(id)?.state == .updating)
        swarm.setImage("v2", of: id)
        swarm.advance(by: .seconds(100))
        #expect(swarm.status(id)?.state == .completed)
        #expect(swarm.running(id).map(\.image) == ["v2", "v2", "v2"])
    }

    @Test func `UPD-25 a manually deleted task does not block its worker`() throws {
        var (swarm, id) = runningSwarm()
        swarm.setImage("stuck", of: id)
        swarm.advance(by: .seconds(5))
        let stuck = try #require(swarm.desired(id).first { $0.image == "stuck" })
        swarm.agents.behaviours["stuck"] = .good
        swarm.store.remove(stuck.id)
        swarm.settle()
        swarm.advance(by: .seconds(60))
        #expect(swarm.status(id)?.state == .completed)
        #expect(swarm.running(id).map(\.image) == ["stuck", "stuck", "stuck"])
    }

    @Test func `UPD-27 the delay also applies after the last slot`() {
        var (swarm, id) = runningSwarm(UpdateConfig(delay: .seconds(3)), replicas: 1)
        swarm.setImage("v2", of: id)
        swarm.advance(by: .seconds(60))
        let ran = swarm.moments(of: .running).last
        #expect(swarm.status(id)?.completedAt == ran.map { $0 + .seconds(8) })
    }

    @Test func `UPD-29 creates tasks from the service as it was when the update started`() throws {
        var (swarm, id) = runningSwarm()
        swarm.setImage("v2", of: id)
        let version = swarm.service(id).specVersion
        swarm.update(id) { _ in }
        #expect(swarm.service(id).specVersion != version)
        swarm.advance(by: .seconds(60))
        #expect(Set(swarm.running(id).map(\.specVersion)) == [version])
    }

    // MARK: - Cases from the catalog

    @Test func `TestUpdaterPlacement: constraints that all nodes meet replace no tasks`() {
        var (swarm, id) = runningSwarm()
        swarm.update(id) { $0.task.placement.constraints = ["node.role == worker"] }
        swarm.advance(by: .seconds(20))
        #expect(swarm.moments(of: .new).isEmpty)
        #expect(swarm.status(id) == nil)
    }

    @Test func `replaces the tasks on a node that does not meet the new constraints`() {
        var (swarm, id) = runningSwarm(replicas: 5)
        swarm.update(id) { $0.task.placement.constraints = ["node.hostname != node3"] }
        swarm.advance(by: .seconds(30))
        #expect(swarm.moments(of: .new).count == 1)
        #expect(swarm.status(id)?.state == .completed)
        #expect(!swarm.running(id).contains { $0.nodeID == swarm.node("node3").id })
    }

    @Test func `UPD-66 start-first stalls if the new task cannot be scheduled`() {
        var (swarm, id) = runningSwarm(UpdateConfig(order: .startFirst), replicas: 1)
        swarm.update(id) {
            $0.task.container.image = "v2"
            $0.task.placement.constraints = ["node.hostname == nowhere"]
        }
        swarm.advance(by: .seconds(1_000))
        #expect(swarm.status(id)?.state == .updating)
        #expect(swarm.running(id).map(\.image) == ["v1"])
    }

    @Test func `UPD-67 a new leader continues the update and resets the failure count`() throws {
        var (swarm, id) = runningSwarm(UpdateConfig(maxFailureRatio: 0.4), replicas: 4)
        swarm.setImage("v2", of: id)
        let start = swarm.now
        swarm.advance(by: .seconds(2))
        let done = try #require(swarm.running(id).first { $0.image == "v2" })
        swarm.fail(done)
        swarm.changeLeader()
        #expect(swarm.status(id)?.state == .updating)
        #expect(swarm.status(id)?.startedAt == start)
        let plan = try #require(updater(swarm, id)).plan
        #expect(plan.slotCount < 4)
        swarm.advance(by: .seconds(60))
        #expect(swarm.status(id)?.state == .completed)
        #expect(swarm.running(id).map(\.image) == ["v2", "v2", "v2", "v2"])
    }
}
