import ClusterFuzzer
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

/// Scenarios in which correct Swarm behavior looks like a bug, and which the invariant checks must
/// accept.
///
/// Each test asserts that its situation actually occurred, so it fails if a change in the random
/// sequence alters the scenario.
@Suite struct RecordedScenarioTests {
    private static func reported(
        seed: UInt64 = 1,
        on nodes: [MachinePlan],
        _ steps: [ScenarioStep]
    ) -> (broken: String?, simulator: Simulator) {
        var simulator = Simulator(Scenario(seed: seed, nodes: nodes, steps: steps))
        let violation = simulator.run()
        return (violation?.line, simulator)
    }

    private static let twoManagers = [
        MachinePlan(name: "n1", role: .manager), MachinePlan(name: "n2", role: .manager),
    ]

    private static func service(
        _ image: String,
        mode: ServiceMode,
        _ change: (inout ServiceSpec) -> Void
    ) -> ServicePlan {
        var spec = ServiceSpec(name: "web")
        spec.mode = mode
        spec.task.container.image = image
        change(&spec)
        return ServicePlan(spec: spec)
    }

    /// The new leader finds the changes that the old leader could not write.
    ///
    /// At the same instant, the node is down and every service needs reconciling.
    @Test(arguments: [1, 2, 4, 5] as [UInt64])
    func `REP-11 a new leader updates a slot whose old task was seen after the new task`(
        seed: UInt64
    ) {
        let web = Self.service("steady:v1", mode: .replicated(replicas: 4)) { spec in
            spec.task.restart = RestartPolicy(condition: .none)
            spec.update = UpdateConfig(parallelism: 0, order: .startFirst)
        }
        let (broken, simulator) = Self.reported(
            seed: seed,
            on: Self.twoManagers,
            [
                ScenarioStep(after: 0, action: .createService(web)),
                ScenarioStep(after: 10_000, action: .force(service: "web")),
                ScenarioStep(after: 40_000, action: .powerOff(node: "n2")),
                ScenarioStep(after: 25_000, action: .healLinks),
            ]
        )
        #expect(broken == nil, "seed \(seed)")
        let store = simulator.world.store
        let isUpdatedTwice = store.services.contains { service in
            store.slotKeys(of: service.id).contains { slot in
                store.tasks(of: service.id, in: slot)
                    .count { $0.specVersion == service.specVersion } == 2
            }
        }
        #expect(isUpdatedTwice, "seed \(seed): nothing was given up and made again")
    }

    /// The rollback leaves behind an unschedulable task from the update.
    ///
    /// That task triggers another update, which pauses. A client that reads only then sees the old
    /// spec and a status that does not mention a rollback.
    @Test func `UPD-35 accepts a rollback that was not observed before another update paused`() {
        let nodes = [
            MachinePlan(name: "n1", role: .manager), MachinePlan(name: "n2", role: .worker),
            MachinePlan(name: "n3", role: .worker, cores: 1),
        ]
        let first = Self.service("steady:gone", mode: .global) { spec in
            spec.update = UpdateConfig(parallelism: 2, failureAction: .pause)
            spec.rollback = UpdateConfig(
                parallelism: 2,
                failureAction: .continue,
                order: .startFirst
            )
        }
        let second = Self.service("steady:gone", mode: .global) { spec in
            spec.task.resources.reservations.nanoCPUs = 2_000_000_000
            spec.update = UpdateConfig(
                parallelism: 2,
                failureAction: .rollback,
                order: .startFirst
            )
        }
        let (broken, simulator) = Self.reported(
            on: nodes,
            [
                ScenarioStep(after: 0, action: .createService(first)),
                ScenarioStep(after: 0, action: .setHistoryLimit(1)),
                ScenarioStep(after: 30_000, action: .updateService(second)),
                ScenarioStep(after: 60_000, action: .healLinks),
            ]
        )
        #expect(broken == nil)
        let service = simulator.world.store.services.first
        #expect(service?.updateStatus?.state == .paused)
        #expect(service?.spec.task.resources.reservations.nanoCPUs == 0)
    }

    @Test func `VAL-29 a job whose network is removed during its creation waits idle`() {
        var job = Self.service(
            "brief:v1",
            mode: .replicatedJob(maxConcurrent: 1, totalCompletions: 2)
        ) { _ in }
        job.networks = ["net"]
        let (broken, simulator) = Self.reported(
            on: Self.twoManagers,
            [
                ScenarioStep(after: 0, action: .createNetwork("net")),
                ScenarioStep(after: 1_000, action: .removeNetwork("net")),
                ScenarioStep(after: 0, action: .createService(job)),
            ]
        )
        #expect(broken == nil)
        let store = simulator.world.store
        let tasks = store.services.flatMap { store.tasks(of: $0.id) }
        #expect(tasks.map(\.state) == [.new])
        #expect(store.network(named: "net") == nil)
    }
}
