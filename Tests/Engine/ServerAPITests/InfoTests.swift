import Basics
import ClusterSession
import SwarmModel
import SwarmStore
import Testing

@testable import ServerAPI

@Suite struct InfoTests {
    @Test(arguments: [false, true])
    func `the info reports a storage failure`(hasRealReplicas: Bool) throws {
        var random = SeededGenerator(seed: 1)
        var snapshot = ClusterSnapshot(
            store: Store(cluster: Cluster(id: ClusterID(using: &random))),
            now: .zero,
            epoch: WallTime(nanoseconds: 0),
            source: .simulated(name: "test"),
            managers: ManagersSummary(nodes: [])
        )
        snapshot.hasRealReplicas = hasRealReplicas
        snapshot.storageFailure = "no space left"
        let view = EngineView(snapshot, machine: "node1", node: nil)
        let info = try JSONValue(bytes: view.infoReply(EngineIdentity(version: "1")).body)
        #expect(info["DriverStatus"]?.elements.last == ["Storage Failure", "no space left"])
        #expect(info["Warnings"]?.elements.last == "WARNING: no space left")
    }
}
