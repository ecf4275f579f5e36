import Basics
import SuiteKit
import SwarmModel
import SwarmStore
import Testing

/// Tests `skep retire`.
@Suite(.optIn(.system), .serialized) struct RetireCommandTests {
    private func createDatabase(on node: String, in swarm: FastSwarm) async throws {
        try await swarm.create("db") {
            $0.task.container.mounts = [Mount(source: "data", target: "/data")]
            $0.task.placement.constraints = ["node.hostname==\(node)"]
        }
    }

    private func names(in swarm: FastSwarm) async -> [String] {
        await swarm.store.nodes.map(\.displayName).sorted()
    }

    @Test func `moves the data and the tasks of a manager, and removes it`() async throws {
        try await FastSwarm.play(managers: 3, workers: 1) { swarm in
            try await createDatabase(on: "node2", in: swarm)
            try await swarm.create("web") { $0.mode = .replicated(replicas: 4) }
            #expect(await swarm.skep("retire node2 --dry-run").code == 0)
            #expect(await swarm.nodes(of: "db") == ["node2"])

            let result = await swarm.skep("retire node2 --yes")
            #expect(result.code == 0, "\(result.text)")
            #expect(await names(in: swarm) == ["node1", "node3", "node4"])
            #expect(await swarm.nodes(of: "web").count == 4)
            #expect(await swarm.nodes(of: "db").count == 1)
            #expect(await swarm.store.nodes.count { $0.manager != nil } == 2)
        }
    }

    @Test func `moves the data of a stopped service too`() async throws {
        try await FastSwarm.play { swarm in
            try await createDatabase(on: "node2", in: swarm)
            #expect(await swarm.skep("scale db=0").code == 0)
            let result = await swarm.skep("retire node2 --yes")
            #expect(result.code == 0, "\(result.text)")
            #expect(result.text.contains("copied"))
            #expect(await swarm.skep("scale db=1").code == 0)
        }
    }

    @Test(arguments: [0, 1] as [UInt64])
    func `changes nothing if a service can run only on the node`(replicas: UInt64) async throws {
        try await FastSwarm.play { swarm in
            try await createDatabase(on: "node2", in: swarm)
            try await swarm.create("mail") {
                $0.mode = .replicated(replicas: replicas)
                $0.task.placement.constraints = ["node.hostname==node2"]
            }
            let tasks = await swarm.store.allTasks.map(\.id)
            let result = await swarm.skep("retire node2 --yes")
            #expect(result.code == 1)
            #expect(result.text.contains("--accept constraint:mail"), "\(result.text)")
            #expect(await swarm.store.allTasks.map(\.id) == tasks)
            #expect(await swarm.store.nodes.allSatisfy { $0.spec.availability == .active })
        }
    }

    @Test func `replaces no old copy of a volume`() async throws {
        try await FastSwarm.play(workers: 1) { swarm in
            try await createDatabase(on: "node1", in: swarm)
            #expect(await swarm.skep("volume move data --to node2 --yes").code == 0)
            let result = await swarm.skep("retire node2 --yes")
            #expect(result.code == 1 && result.text.contains("node1 has an old copy"))
            #expect(await swarm.nodes(of: "db") == ["node2"])
        }
    }

    @Test func `keeps the last manager`() async throws {
        try await FastSwarm.play { swarm in
            #expect(await swarm.skep("retire node1 --yes").code == 1)
            #expect(await swarm.store.nodes.count { $0.spec.availability == .active } == 3)
        }
    }

    @Test func `a second run continues after an interruption`() async throws {
        try await FastSwarm.play { swarm in
            try await createDatabase(on: "node2", in: swarm)
            try await swarm.create("web") { $0.mode = .replicated(replicas: 6) }
            let first = Task { await swarm.skep("retire node2 --yes") }
            try await swarm.wait { $0.nodes.contains { $0.spec.availability != .active } }
            first.cancel()
            #expect(await first.value.code != 0)
            let result = await swarm.skep("retire node2 --yes")
            #expect(result.code == 0, "\(result.text)")
            #expect(await names(in: swarm) == ["node1", "node3"])
            #expect(await swarm.nodes(of: "web").count == 6)
        }
    }
}
