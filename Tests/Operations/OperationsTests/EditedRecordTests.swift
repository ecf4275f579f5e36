import Basics
import SwarmModel
import SwarmStore
import Testing

@testable import Operations

/// Tests labels and configs that another client has written in skep's place.
struct EditedRecordTests {
    private var cluster: TestCluster

    init() throws {
        cluster = try TestCluster()
        try cluster.create()
    }

    private func plan(_ node: String, _ command: String) throws -> MaintenancePlan {
        MaintenancePlan(
            nodes: [try cluster.node(node)],
            command: [command],
            drainOptions: .init(parallelism: 1, accepted: []),
            alreadyDegraded: [],
            cluster: "c",
            at: WallTime(nanoseconds: 0)
        )
    }

    @Test(arguments: [(nil, []), ("node2", ["reboot"]), ("node3", [])] as [(String?, [String])])
    mutating func `a resumed maintenance has only the local command, and only for its nodes`(
        localNode: String?,
        command: [String]
    ) throws {
        let labels = ["skep.maintenance": try OrderedJSON.compact(plan("node2", "planted"))]
        try cluster.docker(
            .createConfig(ConfigSpec(name: "skep-maintenance", labels: labels, data: [1]))
        )
        let resumed = MaintenancePlan.interrupted(
            recorded: MaintenanceRecord(in: cluster.store)?.plan,
            local: try localNode.map { try plan($0, "reboot") }
        )
        #expect(resumed?.command == command)
    }

    @Test mutating func `a deployment record cannot undo a service outside its stack`() throws {
        var progress = DeploymentRecord.Progress(author: "a", startedAt: WallTime(nanoseconds: 0))
        progress.baselines = [.init(returning: try cluster.service("web"), to: nil)]
        try cluster.docker(
            DeploymentRecord.write(progress.text, plan: nil, owner: "", of: "s", in: cluster.store)
        )
        #expect(DeploymentRecord(of: "s", in: cluster.store)?.progress.baselines.count == 0)
    }

    @Test func `an invalid label is ignored, and does not hide another marker`() throws {
        let service = try cluster.service()
        var spec = service.spec.startingCanary(
            try CanaryPlan(steps: "1"),
            with: ["web"],
            replacing: service,
            in: cluster.store
        )
        #expect(spec.canary != nil && spec.invalidMarkerLabel == nil)
        spec.labels["skep.canary"]?.replace(#""count":1"#, with: #""count":-1"#)
        #expect(spec.canary == nil && spec.invalidMarkerLabel == "skep.canary")
        #expect(ServiceMarker(.volume).applied(to: spec) { _ in }.marker?.kind == .volume)
    }
}
