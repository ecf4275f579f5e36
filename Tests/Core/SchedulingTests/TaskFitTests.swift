import Basics
import Scheduling
import SwarmModel
import SwarmStore
import Testing

/// Compares the fit query with what the scheduler then does.
struct TaskFitTests {
    @Test(arguments: UInt64(1)...200)
    func `the room equals the number of tasks that the scheduler places`(seed: UInt64) {
        var random = SeededGenerator(seed: seed)
        func number(_ range: ClosedRange<Int64>) -> Int64 { .random(in: range, using: &random) }
        func oneIn(_ count: Int64) -> Bool { number(1...count) == 1 }
        var stage = Stage(seed: seed)
        for index in 1...4 {
            let gpus = (0..<number(0...3)).map {
                GenericResource.named(kind: "gpu", value: "g\($0)")
            }
            let resources = Resources(nanoCPUs: number(1...6), memoryBytes: 8, generic: gpus)
            stage.addNode("node\(index)", resources: resources) { node in
                node.description.platform = Platform(
                    architecture: oneIn(4) ? "aarch64" : "x86_64",
                    os: "linux"
                )
                node.description.plugins = [
                    EnginePlugin(type: "Log", name: oneIn(4) ? "local" : "gelf")
                ]
                if oneIn(6) { node.spec.availability = .pause }
            }
        }
        for name in ["first", "second", "third"] {
            var service = stage.addService(name) { spec in
                if oneIn(2) { spec.resources.reservations.nanoCPUs = number(1...3) }
                if oneIn(3) {
                    spec.resources.reservations.generic = [.discrete(kind: "gpu", value: 1)]
                }
                if oneIn(3) { spec.placement.maxReplicas = UInt64(number(1...2)) }
                if oneIn(3) {
                    spec.placement.constraints = ["node.hostname != node\(number(1...4))"]
                }
                if oneIn(3) {
                    spec.placement.platforms = [Platform(architecture: "amd64", os: "linux")]
                }
                if oneIn(3) { spec.logDriver = DriverSpec(name: "gelf") }
            }
            let ports =
                oneIn(3) ? [PortConfig(targetPort: 80, publishedPort: 80, publishMode: .host)] : []
            service.spec.endpoint = EndpointSpec(ports: ports)
            let room = TaskFit(service, in: stage.store).room(for: 7)
            let tasks = stage.addTasks(7, of: service) {
                $0.endpoint = Endpoint(spec: nil, ports: ports)
            }
            stage.schedule()
            let pending = tasks.filter { stage.store.task($0)?.nodeID == nil }
            #expect(room.count == 7 - pending.count)
            #expect((room.limit == nil) == pending.isEmpty)
            let (fit, next) = (
                TaskFit(service, in: stage.store), SwarmTask(nextOf: service, in: stage.store)
            )
            #expect(
                stage.store.nodes.map { fit.rejection(on: $0) }
                    == stage.scheduler.verdicts(for: next, in: stage.store).map(\.rejection)
            )
            // Pending tasks would compete with the next service.
            for id in pending { stage.store.remove(id) }
        }
    }

    @Test func `reports the filter of a full node before that of an ineligible node`() throws {
        var stage = Stage()
        let nodes = stage.addNodes(3)
        stage.change(nodes[0]) {
            $0.description.plugins = [EnginePlugin(type: "Log", name: "local")]
        }
        var service = stage.addService { $0.logDriver = DriverSpec(name: "gelf") }
        service.spec.endpoint = EndpointSpec(ports: [
            PortConfig(targetPort: 80, publishedPort: 8080, publishMode: .host)
        ])
        let fit = TaskFit(service, in: stage.store)
        let room = fit.room(for: 3)
        #expect(room.count == 2 && room.limit == .hostPortInUse && room.port == 8080)
        #expect(fit.room(for: 1, excluding: [nodes[1], nodes[2]]).limit == .missingPlugin)
        #expect(fit.room(for: 1, excluding: Set(nodes)).limit == .notReady)
        let lacking = try #require(stage.store.node(nodes[0]))
        #expect(fit.missingPlugins(on: lacking).map(\.name) == ["gelf"])
    }
}
