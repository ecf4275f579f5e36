import Basics
import SwarmModel
import SwarmStore
import Testing

@testable import Operations

struct BackupTests {
    @Test func `restores the labels of the node that has replaced a dead one`() throws {
        var store = try TestCluster().store
        var nodes = store.nodes
        for (index, label) in [(2, "dead"), (3, "new")] {
            nodes[index].description.hostname = "node3"
            nodes[index].spec.labels = ["disk": label]
        }
        for index in [0, 1] { nodes[index].description.hostname = "other\(index)" }
        nodes[2].status.state = .down
        store.mirror(nodes: nodes)
        let backup = try SwarmBackup(store, now: store.now, time: WallTime(nanoseconds: 0))
        let plan = try RestorePlan(backup, .init(), in: TestCluster(seed: 6).store, now: .zero)
        #expect(
            plan.items.filter { $0.kind == "node" && $0.action == .update }.map(\.note) == [
                "disk=new"
            ]
        )
    }

    @Test(
        arguments: [ServiceMarker.Kind.drain, .rebalance, .maintenance, .pause, .volume],
        [true, false]
    )
    func `saves the user's spec with its unknown fields during an operation`(
        kind: ServiceMarker.Kind,
        isInStore: Bool
    ) throws {
        var cluster = try TestCluster()
        try cluster.create()
        let service = try cluster.service()
        let marked = ServiceMarker(kind, constraints: ["node.role == worker"]).applied(
            to: service.spec
        ) { $0.parallelism = 3 }
        if isInStore { try cluster.docker(service.updating(to: marked)) }
        var raw = try JSONValue(encoding: marked)
        raw["Future"] = "kept"
        let backup = try SwarmBackup(
            cluster.store,
            specs: [service.id: raw],
            now: cluster.now,
            time: WallTime(nanoseconds: 0)
        )
        let saved = try #require(backup.services.first).spec
        #expect(try saved.decoded(ServiceSpec.self) == service.spec && saved["Future"] == "kept")
    }

    @Test(arguments: [
        (["a", "c", "x"], ["b", "e", "c"], "service c has no spec. It is recovered"),
        (["b", "e", "x"], ["b", "e"], "Its name sorts after b and before e."),
        (["c", "d"], ["b", "e"], "It may be c or d."),
    ])
    func `recovers a service only if one deployed service fits its position`(
        deployed: [String],
        restored: [String],
        message: String
    ) throws {
        let record: JSONValue = ["Services": .array(deployed.map { ["Name": .string($0)] })]
        let config = ConfigSpec(
            name: "s_deploy.1",
            labels: ["skep.deploy": "1"],
            data: Array(try OrderedJSON.compact(record).utf8)
        )
        let specs: [JSONValue] = [["Name": "b"], .null, ["Name": "e"]]
        let repair = BackupRepair(specs.map { .init(spec: $0, releases: []) }, configs: [config])
        #expect(repair.services.map(\.name) == restored)
        #expect(repair.damage.map(\.isLoss) == [restored.count < specs.count])
        #expect(repair.damage.first?.description.contains(message) == true)
    }
}
