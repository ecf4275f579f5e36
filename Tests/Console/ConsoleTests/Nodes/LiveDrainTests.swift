import Basics
import ClusterSession
import SwarmModel
import SwarmStore
import Testing

@testable import Console

/// Compares the drain dialog's predictions with what then happens to the tasks.
struct LiveDrainTests {
    private static let port = PortConfig(targetPort: 80, publishedPort: 9002, publishMode: .host)

    @Test(arguments: [false, true])
    func `predicts that a task cannot move if its port is taken on all other nodes`(attached: Bool)
        throws
    {
        var live = try LiveCluster()
        try live.create("web", replicas: 5) { $0.endpoint = EndpointSpec(ports: [Self.port]) }
        live.run(.seconds(20))
        if attached { live.attachToEngine() }
        live.command("drain node4")
        #expect(live.text.contains("▲ web: 1 task will stay pending"))
        #expect(live.details.contains("host-mode port already in use on 4 nodes"))
    }

    @Test(arguments: UInt64(1)...20)
    func `the number of pending tasks after a drain matches the prediction`(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        var live = try LiveCluster(workers: 2)
        let node = try live.node("node3")
        let each = Int.random(in: 1...4, using: &random)
        let replicas = UInt64.random(in: 3...UInt64(3 * each), using: &random)
        let web = try live.create("web", replicas: replicas) { spec in
            let has = node.description.resources
            switch seed % 4 {
            case 0: spec.task.placement.maxReplicas = UInt64(each)
            case 1: spec.task.resources.reservations.memoryBytes = has.memoryBytes / Int64(each)
            case 2: spec.task.resources.reservations.nanoCPUs = has.nanoCPUs / Int64(each)
            default: spec.endpoint = EndpointSpec(ports: [Self.port])
            }
        }
        live.run(.seconds(20))
        let before = live.store.tally(of: web).running
        live.command("drain node3")
        let warned = live.text.firstMatch(of: #/web: (\d+) tasks? will stay pending/#)
        try live.set(.drain, of: "node3")
        live.run(.seconds(60))
        #expect(warned.flatMap { Int($0.1) } ?? 0 == before - live.store.tally(of: web).running)
    }
}
