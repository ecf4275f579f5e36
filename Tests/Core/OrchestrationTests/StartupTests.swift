import Basics
import SwarmModel
import SwarmStore
import Testing

/// Tests the state that a new leader repairs at startup.
struct StartupTests {
    private var swarm = TestSwarm(nodes: 3)

    init() { swarm.agents.areIdle = true }

    private mutating func service(
        replicas: UInt64 = 1,
        mode: ServiceMode? = nil,
        restart: RestartPolicy? = nil
    ) -> Service {
        var definition = spec(replicas: replicas, restart: restart)
        if let mode { definition.mode = mode }
        let service = Service(id: ServiceID(using: &swarm.random), spec: definition)
        swarm.store.put(service)
        return service
    }

    private func desired(_ task: SwarmTask) -> TaskState? {
        swarm.store.task(task.id)?.desiredState
    }

    @Test mutating func `INI-1 deletes tasks whose service no longer exists`() {
        let gone = Service(id: ServiceID(using: &swarm.random), spec: spec())
        swarm.addTask(of: gone, on: "node1")
        swarm.changeLeader()
        #expect(swarm.store.taskCount == 0)
    }

    @Test(arguments: [TaskState.failed, .rejected, .complete, .orphaned])
    mutating func `INI-2 replaces a dead replicated task`(state: TaskState) {
        let service = service()
        let dead = swarm.addTask(of: service, on: "node1", state: state)
        swarm.changeLeader()
        #expect(desired(dead) == .shutdown)
        #expect(swarm.desired(service.id).map(\.desiredState) == [.ready])
        #expect(swarm.desired(service.id).map(\.slot) == [1])
        #expect(swarm.desired(service.id).map(\.nodeID) == [nil])
        swarm.advance(by: .seconds(5))
        #expect(swarm.desired(service.id).map(\.desiredState) == [.running])
    }

    @Test
    mutating func `INI-2 replaces replicated tasks on down, drained or removed nodes`() {
        let service = service(replicas: 4)
        let onDown = swarm.addTask(of: service, slot: 1, on: "node1")
        let onDrained = swarm.addTask(of: service, slot: 2, on: "node2")
        let onUnknown = swarm.addTask(of: service, slot: 3, on: "node3")
        var onGone = swarm.addTask(of: service, slot: 4)
        onGone.nodeID = NodeID(using: &swarm.random)
        swarm.store.update(onGone)
        for (name, change) in [
            ("node1", { $0.status.state = .down }), ("node2", { $0.spec.availability = .drain }),
            ("node3", { $0.status.state = .unknown }),
        ] as [(String, (inout Node) -> Void)] {
            var node = swarm.node(name)
            change(&node)
            swarm.store.put(node)
        }
        swarm.changeLeader()
        let tasks = [onDown, onDrained, onUnknown, onGone]
        #expect(tasks.map(desired) == [.shutdown, .shutdown, .running, .shutdown])
        #expect(swarm.desired(service.id).map(\.slot) == [1, 2, 3, 4])
    }

    @Test mutating func `INI-2 shuts down global tasks on invalid nodes and restarts dead tasks`() {
        let service = service(mode: .global)
        let dead = swarm.addTask(of: service, slot: 0, on: "node1", state: .failed)
        let drained = swarm.addTask(of: service, slot: 0, on: "node2")
        var lost = SwarmTask(
            id: TaskID(using: &swarm.random),
            service: service,
            slot: 0,
            nodeID: NodeID(using: &swarm.random),
            now: .zero
        )
        lost.status.state = .running
        swarm.store.create(lost)
        var node = swarm.node("node2")
        node.spec.availability = .drain
        swarm.store.put(node)
        swarm.changeLeader()
        #expect([dead, drained, lost].map(desired) == [.shutdown, .shutdown, .shutdown])
        #expect(
            Set(swarm.desired(service.id).map(\.nodeID)) == [
                swarm.node("node1").id, swarm.node("node3").id,
            ]
        )
    }

    @Test mutating func `15.6 keeps one of two global tasks on the same node`() {
        let service = service(mode: .global)
        swarm.addTask(of: service, slot: 0, on: "node1")
        swarm.addTask(of: service, slot: 0, on: "node1")
        swarm.changeLeader()
        #expect(swarm.desired(service.id).count { $0.nodeID == swarm.node("node1").id } == 1)
    }

    @Test mutating func `INI-3 starts a held task after the remainder of its delay`() {
        let service = service(restart: RestartPolicy(delay: .seconds(10)))
        let task = swarm.addTask(
            of: service,
            on: "node1",
            state: .ready,
            desired: .ready,
            appliedAt: seconds(0)
        )
        swarm.advance(by: .seconds(4))
        swarm.changeLeader()
        #expect(desired(task) == .ready)
        swarm.advance(to: seconds(9.9))
        #expect(desired(task) == .ready)
        swarm.advance(to: seconds(10))
        #expect(desired(task) == .running)
    }

    @Test mutating func `INI-3 starts a held task immediately if its delay has passed`() {
        let service = service()
        let task = swarm.addTask(
            of: service,
            state: .pending,
            desired: .ready,
            appliedAt: seconds(0)
        )
        swarm.advance(by: .seconds(6))
        swarm.changeLeader()
        #expect(desired(task) == .running)
    }

    @Test mutating func `INI-3 never holds a task for longer than the delay`() {
        let service = service()
        let task = swarm.addTask(
            of: service,
            on: "node1",
            state: .ready,
            desired: .ready,
            appliedAt: seconds(1_000)
        )
        swarm.changeLeader()
        swarm.advance(by: .seconds(5))
        #expect(desired(task) == .running)
    }

    @Test mutating func `INI-3 raises the desired state of a held job task to complete`() {
        var job = service(mode: .replicatedJob(maxConcurrent: 1, totalCompletions: 1))
        job.jobStatus = JobStatus(iteration: 0, lastExecution: .zero)
        swarm.store.put(job)
        let task = swarm.addTask(of: job, slot: 0, state: .ready, desired: .ready)
        swarm.advance(by: .seconds(60))
        swarm.changeLeader()
        #expect(desired(task) == .complete)
    }

    @Test(arguments: [(2, true), (3, false)])
    mutating func `INI-4 counts all tasks of the newest spec except the first as restarts`(
        dead: Int,
        isReplaced: Bool
    ) {
        var service = service(restart: RestartPolicy(delay: .zero, maxAttempts: 2))
        for _ in 0..<5 {
            swarm.addTask(of: service, on: "node1", state: .failed, desired: .shutdown)
        }
        service.specVersion = 7
        swarm.store.put(service)
        for number in 0..<dead {
            let isLast = number == dead - 1
            swarm.addTask(
                of: service,
                on: "node1",
                state: .failed,
                desired: isLast ? .running : .shutdown
            )
        }
        swarm.changeLeader()
        #expect(swarm.desired(service.id).isEmpty == !isReplaced)
    }

    @Test mutating func `15.6 only restarts inside the window count at startup`() {
        let policy = RestartPolicy(delay: .zero, maxAttempts: 3, window: .seconds(60))
        let service = service(mode: .global, restart: policy)
        for _ in 0..<3 {
            swarm.addTask(of: service, slot: 0, on: "node1", state: .failed, desired: .shutdown)
        }
        swarm.advance(by: .seconds(100))
        swarm.store.now = swarm.now
        let last = swarm.addTask(
            of: service,
            slot: 0,
            on: "node1",
            state: .failed,
            desired: .running,
            appliedAt: swarm.now
        )
        swarm.changeLeader()
        #expect(desired(last) == .shutdown)
        #expect(swarm.desired(service.id).contains { $0.nodeID == swarm.node("node1").id })
    }

    @Test mutating func `REP-1 creates the tasks of a service that has none`() {
        let service = service(replicas: 3)
        swarm.changeLeader()
        #expect(swarm.tasks(service.id).count == 3)
    }

    @Test mutating func `LIF-22 keeps orphaned service tasks as history`() {
        let service = service()
        let orphan = swarm.addTask(of: service, on: "node1", state: .orphaned, desired: .shutdown)
        swarm.addTask(of: service, on: "node2")
        swarm.changeLeader()
        swarm.advance(by: .seconds(5))
        #expect(swarm.store.task(orphan.id) != nil)
    }
}
