import Foundation
import ProgramKit
import SuiteKit
import Testing

/// Tests `skep operations`, and the commands that meet another operation or a service's data.
@Suite(.optIn(.system)) struct OverlapCommandTests {
    static let check = "volume"

    private let swarm: ServedSwarm
    private let sockets: ScratchDirectory

    init() async throws {
        sockets = try ScratchDirectory("nodes")
        swarm = try await ServedSwarm(
            nodes: 3,
            managers: 1,
            flags: ["--speed", "20", "--listen-all", sockets.path]
        )
    }

    private func deploy(on constraint: String, _ options: String...) async throws -> Command.Output
    {
        let stack = """
            services:
              db:
                image: redis:7
                volumes: ["data:/data"]
                deploy:
                  placement:
                    constraints: [\(constraint)]
            volumes: {data: {}}
            """
        return try await swarm.skep(
            ["deploy", "-c", try swarm.write(stack, to: "s.yml"), "s"] + options
        )
    }

    private func docker(_ arguments: String...) async throws -> String {
        let result = try await Command(["docker", "--host", swarm.address] + arguments).run()
        try #require(result.code == 0, "\(result.errors)")
        return result.output.trimmingCharacters(in: .newlines)
    }

    private func home() async throws -> String {
        try await docker(
            "service",
            "ps",
            "s_db",
            "-f",
            "desired-state=running",
            "--format",
            "{{.Node}}"
        )
    }

    private func operations() async throws -> String {
        try await swarm.skep("operations", "--format", "{{.Name}} {{.State}}").output
    }

    @Test(arguments: ["resume", "cancel"])
    func `a deployment keeps the pin of an interrupted maintenance`(recovery: String) async throws {
        try #require(try await deploy(on: "node.role == worker", "--wait").code == 0)
        let node = try await home()
        let start = ["maintenance", node, "--stop-in-place", "s_db", "--steady", "1s"]
        #expect(try await swarm.skep(start + ["--", "false"]).code == 1)
        #expect(try await operations() == "maintenance interrupted\n")
        #expect(try await swarm.skep("operations", "wait").code == 1)

        #expect(try await deploy(on: "node.role == worker", "--detach").code == 0)
        let scale = try await swarm.skep("scale", "s_db=2")
        #expect(scale.code == 1 && scale.errors.contains("skep operations cancel maintenance"))

        let command = recovery == "resume" ? ["--", "true"] : []
        let result = try await swarm.skep(["operations", recovery, "maintenance"] + command)
        #expect(result.code == 0, "\(result.errors)")
        #expect(try await operations() == "")
        #expect(try await home() == node)
        let nodes = try await docker("service", "ps", "s_db", "--format", "{{.Node}}")
        #expect(Set(nodes.split(separator: "\n").map(String.init)) == [node])
    }

    @Test func `skep refuses to return to a stale copy, and reports it if docker does`()
        async throws
    {
        try #require(try await deploy(on: "node.hostname == node2", "--wait").code == 0)
        let move = try await swarm.skep("volume", "move", "s_data", "--to", "node3", "--force")
        try #require(move.code == 0, "\(move.errors)")

        let refused = try await deploy(on: "node.hostname == node2")
        #expect(refused.code == 1 && refused.errors.contains("s.yml:7"), "\(refused.errors)")
        #expect(try await home() == "node3")

        _ = try await docker(
            "service",
            "update",
            "--detach",
            "--no-resolve-image",
            "s_db",
            "--constraint-rm",
            "node.hostname == node3",
            "--constraint-add",
            "node.hostname == node2"
        )
        try await swarm.wait(for: "the task on node2") { try await home() == "node2" }
        let status = try await swarm.skep("status", "--exit-code")
        #expect(status.code == 1 && status.output.contains("stale copy of volume s_data"))

        let fix = try #require(status.output.firstMatch(of: #/: docker (service update .*)/#))
            .1
        let line = "docker --host \(swarm.address) \(fix) --detach"
        #expect(try await Command(["sh", "-c", line]).run().code == 0)
        try await swarm.wait(for: "the task on node3") { try await home() == "node3" }
        let checks = try await swarm.skep("status", "--checks", "--format", "{{.Check}}").output
        #expect(!checks.split(separator: "\n").contains(Self.check[...]))
    }

    @Test(arguments: ["drain", "promote"])
    func `a plain command refuses to evict a service from its data`(command: String) async throws {
        let constraints = "node.role == worker, node.hostname == node2"
        try #require(try await deploy(on: constraints, "--wait").code == 0)
        let result = try await swarm.skep(command, "node2")
        #expect(result.code == 1 && result.errors.contains("s_db"), "\(result.errors)")
    }

    @Test func `an unknown operation is an error`() async throws {
        let result = try await swarm.skep("operations", "cancel", "drain/node2")
        #expect(result.code == 1 && result.errors.contains("no such operation: drain/node2"))
    }

    @Test func `an undo finds an awaited release after docker has retried a crash`() async throws {
        _ = try await docker("service", "create", "-q", "--name", "web", "plain:1.0")
        try #require(try await swarm.skep("set", "image", "web=plain:2.0", "--wait").code == 0)
        for _ in 1...2 {
            _ = try await docker("service", "update", "-d", "--image", "plain:crash", "web")
            try await swarm.wait(for: "the removal of the old tasks") {
                try await !docker("service", "ps", "web").contains("plain:2.0")
            }
        }
        #expect(try await swarm.skep("rollout", "undo", "web", "--wait").code == 0)
        #expect(try await docker("service", "ls", "--format", "{{.Image}}") == "plain:2.0")
    }

    @Test func `a deployment records the good release of a service that it leaves failing`()
        async throws
    {
        let crash = "image: \"plain:crash\", deploy: {update_config: {failure_action: continue}}"
        let path = try swarm.write("services: {web: {\(crash)}}", to: "s.yml")
        let good = try swarm.write("services: {web: {image: \"plain:1.0\"}}", to: "good.yml")
        for file in [good, path] { _ = try await docker("stack", "deploy", "-d", "-c", file, "s") }
        try await swarm.wait(for: "the removal of the old tasks") {
            try await !docker("service", "ps", "s_web").contains("plain:1.0")
        }
        _ = try await swarm.skep("deploy", "-c", path, "s")
        _ = try await docker("stack", "deploy", "-d", "-c", path, "s")
        #expect(try await swarm.skep("rollout", "undo", "s_web", "--wait").code == 0)
        #expect(try await docker("service", "ls", "--format", "{{.Image}}") == "plain:1.0")
    }

    @Test func `an undo finds a first release after docker has retried a crash`() async throws {
        try #require(try await deploy(on: "node.hostname==node1", "--wait").code == 0)
        for _ in 1...2 {
            _ = try await docker("service", "update", "-d", "--image", "plain:crash", "s_db")
            try await swarm.wait(for: "the removal of the old tasks") {
                try await !docker("service", "ps", "s_db").contains("redis:7")
            }
        }
        #expect(try await swarm.skep("rollout", "undo", "s_db", "--wait").code == 0)
        #expect(try await docker("service", "ls", "--format", "{{.Image}}") == "redis:7")
    }
}
