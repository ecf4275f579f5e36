import Basics
import Cells
import ClusterSession
import Localization
import NodeCalls
import Operations
import SwarmModel
import SwarmStore
import Procedures
import Testing

@testable import Console
@testable import Reports

struct FullDiskTests {
    private func realCluster() throws -> LiveCluster {
        var live = try LiveCluster(workers: 2)
        live.distortion = { $0.source = .live(context: "production") }
        try live.create("web") { $0.task.placement.constraints = ["node.hostname==node2"] }
        live.run(.seconds(30))
        return live
    }

    private func log(of live: LiveCluster, bytes: Int64, isComplete: Bool = true) throws
        -> ContainerLogSize
    {
        let service = try live.service("web").id
        let task = live.store.tasks(of: service).first?.id
        var container = NodeDiskUsage.Container(
            id: "c",
            name: "web.1.x",
            image: "i",
            state: "running",
            task: task
        )
        container.service = service
        return ContainerLogSize(of: container, bytes: bytes, isComplete: isComplete)
    }

    @Test(
        arguments: [
            (40, 5_000, false, false), (40, 4_000, true, false), (40, 400, true, true),
            (4_000, 300_000, false, false), (4_000, 2_000, true, false),
        ] as [(Int64, Int64, Bool, Bool)]
    )
    func `a large disk is not nearly full while it has much room`(
        totalGiB: Int64,
        freeMiB: Int64,
        isScarce: Bool,
        isFull: Bool
    ) {
        let space = DiskSpace(total: totalGiB << 30, free: freeMiB << 20)
        #expect(space.isScarce == isScarce && space.isFull == isFull)
    }

    @Test func `an unmeasured disk is unknown in Nodes and Problems`() throws {
        var live = try realCluster()
        try live.measure("node1", free: 20 << 30)
        live.type("2")
        #expect(live.text.contains("DISK FREE") && live.text.contains("20G of 40G free"))
        live.type("6")
        #expect(live.text.contains("free disk space is unknown on node2 and node3"))
    }

    @Test func `a full disk leads to its largest log and the setting that prevents it`() throws {
        var live = try realCluster()
        try live.measure("node2", free: 0, logs: [try log(of: live, bytes: 30 << 30)])
        live.type("6")
        #expect(live.text.contains("node2: disk is full"))
        #expect(live.text.contains("the largest log is that of web.1 (30G)"))
        #expect(live.text.contains("--log-driver json-file --log-opt max-size=10m web"))
        live.command("disks")
        #expect(
            live.text.contains("Largest container logs") && live.text.contains("web.1 30G node2")
        )
    }

    @Test func `a full disk stays a problem until a measurement shows room`() throws {
        var live = try realCluster()
        try live.measure("node2", free: 0)
        try live.measure("node2", free: nil)
        #expect(live.driver.model.findings.problems.map(\.kind) == [.disk])
        try live.measure("node2", free: 20 << 30)
        #expect(live.driver.model.findings.problems.isEmpty)
    }

    @Test(arguments: [0, 1])
    func `a full disk is unknown after a prune has removed something`(removed: Int) throws {
        var live = try realCluster()
        try live.measure("node2", free: 0)
        let reply = StorageReply.pruned(try live.node("node2").id, PruneOutcome(removed: removed))
        live.send(.run(OperationID(number: 0), .storage(reply)))
        try live.measure("node2", free: nil)
        #expect(live.driver.model.findings.problems.map(\.kind) == (removed == 0 ? [.disk] : []))
    }

    @Test func `a short read keeps the size from a long one, and a prune discards it`() throws {
        var live = try realCluster()
        let node = try live.node("node2").id
        for bytes in [30 << 30, 1 << 20] as [Int64] {
            try live.measure(
                "node2",
                free: 0,
                logs: [try log(of: live, bytes: bytes, isComplete: false)]
            )
        }
        #expect(live.driver.model.cluster?.disks[node]?.logs?.map(\.sizeText) == ["≥30G"])
        try live.measure("node2", free: 30 << 30)
        #expect(live.driver.model.cluster?.disks[node]?.logs == nil)
    }

    @Test
    func `a prune removes an ended task's container that a full disk keeps listed as running`()
        throws
    {
        var live = try realCluster()
        var usage = NodeDiskUsage(containers: [try log(of: live, bytes: 1).container])
        usage.disk = DiskSpace(total: 100, free: 0)
        let node = try live.node("node2").id
        #expect(PrunePlan([node: usage], in: live.store).isEmpty)
        try live.update("web") { $0.task.forceUpdate += 1 }
        live.run(.seconds(30))
        #expect(PrunePlan([node: usage], in: live.store).count == 1)
    }

    @Test func `an update that a full disk has paused is resumed, not rolled back`() throws {
        var live = try realCluster()
        let fault = TaskFault(
            node: try live.node("node2").id,
            error: "mkdir /x: no space left on device"
        )
        try live.perform(.fault(.rejectTasks(fault)))
        try live.update("web") { $0.task.container.environment = ["A=1"] }
        live.run(.seconds(20))
        try live.perform(.fault(.heal))
        live.run(.seconds(20))
        #expect(live.findings.first?.fixes.first?.command?.text == "skep rollout resume web")
        try live.request(.resume, of: "web")
        #expect(live.findings.filter(\.isProblem).isEmpty)
    }

    @Test func `a service that crashes on a full disk follows from it`() throws {
        var live = try realCluster()
        try live.create("db", image: "plain:crash") {
            $0.task.placement.constraints = ["node.hostname==node2"]
        }
        live.run(.seconds(60))
        try live.measure("node2", free: 0)
        let problems = live.driver.model.findings.problems
        #expect(problems.map(\.name) == ["node2", "db"] && problems.first?.followers == 1)
    }
}
