import Foundation
import ProgramKit
import SuiteKit
import Testing

/// Tests the predictions of plans and dry runs through the real binary and the served Engine API.
@Suite(.optIn(.system)) struct PredictionCommandTests {
    private let swarm: ServedSwarm

    init() async throws {
        swarm = try await ServedSwarm(nodes: 3, managers: 3, flags: ["--speed", "20"])
    }

    private func file(_ image: String, _ extra: String) throws -> String {
        try swarm.write(
            "services:\n  db: {image: \"\(image)\", \(extra)}\nvolumes: {data: {}}\n",
            to: "s.yml"
        )
    }

    @Test(arguments: [false, true])
    func `a plan shows skep's pin, unless the file has a constraint`(isPinned: Bool)
        async throws
    {
        let pin = ", deploy: {placement: {constraints: [node.hostname == node2]}}"
        let extra = #"volumes: ["data:/data"]"# + (isPinned ? pin : "")
        let first = try await swarm.skep(
            "deploy",
            "-c",
            try file("plain:1.0", extra),
            "s",
            "--wait"
        )
        #expect(first.code == 0 && !first.errors.contains("volume"))
        let path = try file("plain:2.0", extra)
        let plan = try await swarm.skep("plan", "-c", path, "s")
        #expect(plan.output.contains("pinned to its data") != isPinned)
    }

    @Test func `a dry run predicts the kind of drain that was requested`() async throws {
        let path = try file("plain:1.0", "deploy: {replicas: 3}")
        #expect(try await swarm.skep("deploy", "-c", path, "s", "--wait").code == 0)
        let plain = try await swarm.skep("drain", "node2", "--dry-run", "--now")
        #expect(plain.code == 0 && plain.output.contains("at least 2 during the drain"))
        for option in ["--safe", "--parallel=2", "--yes"] {
            let safe = try await swarm.skep("drain", "node2", "--dry-run", option)
            #expect(safe.code == 0 && safe.output.contains("at least 3 during the drain"))
        }
    }

    @Test func `a dry run demotes the nodes one after another`() async throws {
        let two = try await swarm.skep("demote", "node2", "node3", "--dry-run")
        #expect(two.code == 0 && (two.output + two.errors).contains("→ 1 manager "))
        let all = try await swarm.skep("demote", "node2", "node3", "node1", "--dry-run")
        #expect(all.code == 1 && all.errors.contains("node1: the node is the last manager"))
    }
}
