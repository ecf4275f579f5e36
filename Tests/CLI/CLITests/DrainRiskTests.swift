import Basics
import ClusterSession
import Forecasting
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

/// Tests the risks that block a safe drain, and the drain itself.
struct DrainRiskTests {
    @Test func `reports no risks if all tasks can move`() throws {
        var swarm = try TestSwarm(managers: 3, workers: 1)
        try swarm.create("web", replicas: 4)
        try swarm.create("agent", replicas: nil)
        for name in ["node1", "node4"] { #expect(try swarm.risks(of: name) == []) }
    }

    @Test(arguments: [
        ("node.role == manager", 1), ("node.hostname != node2", 1), ("node.role == worker", 0),
    ])
    func `suggests a volume move only if another node meets the constraints`(
        constraint: String,
        fixes: Int
    ) throws {
        var swarm = try TestSwarm(managers: 3, workers: 1)
        try swarm.create("db") {
            $0.task.placement.constraints = [constraint]
            $0.task.container.mounts = [Mount(source: "data", target: "/data")]
        }
        let risks = try (1...4).flatMap { try swarm.risks(of: "node\($0)") }
        #expect(risks.flatMap(\.fixes).count == fixes)
    }

    @Test func `reports constraints, local data and quorum as risks`() throws {
        var swarm = try TestSwarm(managers: 2, workers: 2)
        try swarm.create("db") {
            $0.task.placement.constraints = ["node.hostname == node1"]
            $0.task.container.mounts = [Mount(source: "data", target: "/data")]
        }
        let risks = try swarm.risks(of: "node1")
        #expect(
            risks.flatMap(\.fixes).map(\.text.english) == [
                "To keep the data, first run: skep volume move data --to node2"
            ]
        )
        #expect(
            risks.map(\.summary) == [
                "constraint: db: no other node meets its constraints",
                "data: db: volume data stays behind on node1",
                "downtime: db will be down until its replacement starts, because it writes to data",
                "quorum: the swarm loses its quorum without manager node1: 1 of 2 managers "
                    + "would remain, 2 required",
            ]
        )
        #expect(try swarm.risks(of: "node3") == [])
    }

    @Test func `an incomplete forecast does not hide a volume or the quorum`() throws {
        var swarm = try TestSwarm(managers: 1, workers: 0)
        try swarm.create("db") { $0.task.container.mounts = [Mount(source: "data", target: "/d")] }
        let snapshot = swarm.snapshot
        var forecast = Forecast(basis: .estimate, start: snapshot.now, managers: snapshot.managers)
        forecast.isCut = true
        let risks = Risk.all(draining: try swarm.node("node1"), in: snapshot, forecast: forecast)
        #expect(risks.map(\.kind) == [.data, .quorum])
    }

    @Test func `a network volume is not a data risk`() throws {
        var swarm = try TestSwarm()
        try swarm.create("files", replicas: 4) {
            var mount = Mount(source: "share", target: "/data")
            mount.volumeDriver = DriverSpec(options: ["type": "nfs", "device": ":/srv"])
            $0.task.container.mounts = [mount]
        }
        #expect(try swarm.risks(of: "node2").map(\.kind) == [.downtime])
    }

    @Test func `detects a capacity shortage that only two services together cause`() throws {
        var swarm = try TestSwarm(managers: 1, workers: 1)
        // A node fits three of these tasks, so it can take one more of either service but not both.
        for name in ["big", "large"] {
            try swarm.create(name, replicas: 2) {
                $0.task.resources.reservations.memoryBytes = 2_500 << 20
            }
        }
        let found = try swarm.risks(of: "node2")
        #expect(found.map(\.kind) == [.capacity])
        #expect(
            found.first?.message.hasSuffix(
                ": no suitable node (1 node not available for new tasks; insufficient resources on 1 node)"
            ) == true
        )
    }

    @Test func `a paused update is a risk because its tasks would never leave the node`() throws {
        var swarm = try TestSwarm(managers: 1, workers: 2)
        try swarm.create("web", replicas: 6)
        try swarm.update("web") {
            $0.task.forceUpdate += 1
            $0.update = UpdateConfig(parallelism: 1, delay: .seconds(60))
        }
        swarm.run(.seconds(10))
        let service = try #require(swarm.world.store.service(named: "web"))
        let hold = ServiceRequest(.pause, of: service.id).plan(in: swarm.snapshot)
        try swarm.perform(try #require(hold.commands.first))
        swarm.run(.seconds(10))
        #expect(
            try swarm.risks(of: "node2").map(\.summary) == [
                "service: web: its update is paused by an operator"
            ]
        )
        // The drain waits for an update that is in progress.
        var drain = OperationRunner(
            SafeDrain(try swarm.node("node2"), .init(), in: swarm.world.store)
        )
        let paused = try #require(swarm.world.store.service(service.id))
        let resume = ServiceRequest(.resume, of: paused.id).plan(in: swarm.snapshot)
        try swarm.perform(try #require(resume.commands.first))
        swarm.run(.seconds(1))
        try step(&drain, &swarm)
        #expect(drain.step(swarm.snapshot) == [])
        #expect(drain.summary == "waiting for the update of web")
    }

    @Test func `another process can undo an interrupted drain`() throws {
        var swarm = try TestSwarm()
        try swarm.create("web", replicas: 4)
        let specs = swarm.world.store.services.map(\.spec)
        let node = try swarm.node("node2")
        var drain = OperationRunner(SafeDrain(node, .init(), in: swarm.world.store))
        // Interrupt the drain in the middle of a service.
        while drain.moved == 0 { try step(&drain, &swarm) }
        #expect(!MarkerCleanup(of: try swarm.node("node2"), in: swarm.world.store).isEmpty)
        var other = OperationRunner(
            SafeDrain(try swarm.node("node2"), .init(), in: swarm.world.store)
        )
        other.stop(.canceled)
        for _ in 0..<120 where !other.isOver { try step(&other, &swarm) }
        #expect(other.phase == .canceled)
        #expect(swarm.world.store.services.map(\.spec) == specs)
        #expect(try swarm.node("node2").spec == node.spec)
        #expect(MarkerCleanup(of: try swarm.node("node2"), in: swarm.world.store).isEmpty)
    }

    private func step(_ drain: inout OperationRunner<SafeDrain>, _ swarm: inout TestSwarm) throws {
        for command in drain.step(swarm.snapshot).map(\.command) {
            try swarm.perform(command)
            drain.receive(.success(CommandOutcome()), now: swarm.world.now)
        }
        swarm.run(.seconds(1))
    }
}

extension Risk {
    fileprivate var summary: String { "\(kind.rawValue): \(message)" }
}
