import Basics
import Operations
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

@testable import Reports

struct LeftDataTests {
    private var swarm: TestSwarm

    init() throws { swarm = try TestSwarm() }

    private var nodes: Set<String> {
        let store = swarm.world.store
        let ids = store.allTasks.filter(\.isServing).compactMap(\.nodeID)
        return Set(ids.compactMap { store.node($0)?.displayName })
    }

    private var finding: Finding? { swarm.findings.all.first { $0.kind == .volume } }

    private mutating func create(_ flags: String) throws {
        try swarm.docker(
            "docker service create -d --name db --constraint node.role==worker --mount src=data,dst=/data \(flags)"
        )
        swarm.run(.seconds(120))
    }

    private mutating func interruptPower(of node: String) throws {
        try swarm.power(false, node)
        swarm.run(.seconds(60))
        #expect(finding?.reason.contains("once \(node) is ready and active") == true)
        try swarm.power(true, node)
        swarm.run(.seconds(60))
    }

    @Test(arguments: [1, 2], [false, true])
    mutating func `status names the node with the data, and each fix removes the finding`(
        replicas: Int,
        returns: Bool
    ) throws {
        try create("--replicas \(replicas) plain:1.0")
        let homes = nodes
        let failed = try #require(homes.min())
        try interruptPower(of: failed)
        let moved = nodes
        let found = try #require(finding)
        #expect(found.message.hasSuffix("which is in volume data on \(failed)"))
        let checks = FindingList(swarm.snapshot, at: swarm.now, withRisks: true).all.map(
            \.checkName
        )
        #expect(!checks.contains("unpinned-volume"))

        let fix = found.fixes[returns ? 0 : 1]
        try swarm.docker(try #require(fix.dockerCommand).text)
        swarm.run(.seconds(60))
        #expect(nodes == (returns ? homes : moved))
        #expect(finding == nil)
    }

    @Test mutating func `a changed constraint leaves the data too`() throws {
        try create("--constraint node.hostname==node2 plain:1.0")
        try swarm.update("db") { $0.task.placement.constraints = ["node.hostname==node3"] }
        swarm.run(.seconds(60))
        let command = "--constraint-rm node.hostname==node3 --constraint-add node.hostname==node2"
        #expect(finding?.reason.contains(command) == true)
    }

    @Test mutating func `a young task that was killed has left its data`() throws {
        try swarm.docker("docker service create -d --name db --mount src=data,dst=/data plain:1.0")
        swarm.run(.seconds(15))
        let task = try #require(swarm.world.store.allTasks.first)
        try swarm.set(.pause, of: #require(nodes.first))
        try swarm.perform(.signalContainer(task.id, signal: "KILL"))
        swarm.run(.seconds(30))
        #expect(swarm.world.store.task(task.id)?.state == .failed && finding != nil)
    }

    @Test mutating func `disposable data is not reported`() throws {
        try create("--label skep.data=any plain:1.0")
        try swarm.set(.drain, of: #require(nodes.first))
        swarm.run(.seconds(60))
        #expect(nodes.count == 1 && finding == nil)
    }

    @Test mutating func `a task that crashed at its start has left no data`() throws {
        try create("plain:crash")
        for node in ["node2", "node3"] { try swarm.set(.drain, of: node) }
        swarm.run(.seconds(10))
        #expect(Set(swarm.world.store.allTasks.compactMap(\.nodeID)).count > 1)
        #expect(finding == nil)
    }
}
