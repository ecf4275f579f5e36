import Foundation
import ProgramKit
import SuiteKit
import Testing

/// Tests rollbacks, drains and maintenance through the real binary and the served Engine API.
@Suite(.optIn(.system)) struct OperationCommandTests {
    private let swarm: ServedSwarm

    init() async throws {
        swarm = try await ServedSwarm(nodes: 3, managers: 1, flags: ["--speed", "20"])
    }

    @discardableResult
    private func deploy(_ image: String, _ extra: String = "") async throws -> Int32 {
        let text = "services:\n  web: {image: \"\(image)\", \(extra)}\n"
        return try await swarm.skep(
            "deploy",
            "-c",
            try swarm.write(text, to: "s.yml"),
            "shop",
            "--wait"
        ).code
    }

    private func image() async throws -> String {
        try await swarm.skep("rollout", "status", "shop", "--format", "{{.Image}}").output
            .trimmingCharacters(in: .newlines)
    }

    @Test func `a wait succeeds after the restored release is deployed again`() async throws {
        let extra = "deploy: {update_config: {failure_action: rollback}}"
        #expect(try await deploy("plain:1.0", extra) == 0)
        #expect(try await deploy("plain:crash", extra) == 1)
        #expect(try await swarm.skep("wait", "shop").code == 1)
        #expect(try await deploy("plain:1.0", extra) == 0)
        #expect(try await swarm.skep("wait", "shop").code == 0)
        let history = try await swarm.skep(
            "rollout",
            "history",
            "shop_web",
            "--format",
            "{{.Outcome}}"
        )
        #expect(history.output == "succeeded\nfailed\nsucceeded\n")
    }

    @Test func `a service without an eligible node fails unless the user allows it`() async throws {
        let extra =
            "deploy: {mode: global, placement: {constraints: [node.platform.arch == amd64]}}"
        #expect(try await deploy("plain:1.0", extra) == 1)
        #expect(try await swarm.skep("status", "--exit-code").code == 1)
        for command in [["wait", "shop"], ["rollout", "status", "shop"]] {
            let result = try await swarm.skep(command)
            #expect(result.code == 1 && result.errors.contains("no eligible node"))
            #expect(try await swarm.skep(command + ["--allow-no-eligible-node"]).code == 0)
        }
    }

    @Test func `a stack undo skips failed deployments and goes further back each time`()
        async throws
    {
        for image in ["plain:1.0", "plain:2.0", "plain:crash", "plain:3.0"] {
            #expect(try await deploy(image) == (image == "plain:crash" ? 1 : 0))
        }
        let history = try await swarm.skep("rollout", "history", "shop", "--format", "{{.Outcome}}")
        #expect(history.output == "succeeded\nfailed\nsucceeded\nsucceeded\n")
        for expected in ["plain:2.0", "plain:1.0"] {
            #expect(try await swarm.skep("rollout", "undo", "shop", "--wait").code == 0)
            #expect(try await image() == expected)
        }
        let last = try await swarm.skep("rollout", "undo", "shop")
        #expect(last.code == 1 && last.errors.contains("no earlier good deployment"))
        #expect(try await swarm.skep("rollout", "undo", "shop", "--to", "3", "--wait").code == 1)
        #expect(try await image() == "plain:crash")
    }

    @Test func `a failing deployment over a paused update ends on the good release`() async throws {
        let config = "deploy: {replicas: 4, update_config: {failure_action: rollback, delay: 1h}}"
        try await deploy("plain:1.0", config)
        let paused = try swarm.write(
            "services:\n  web: {image: \"plain:2.0\", \(config)}\n",
            to: "p.yml"
        )
        _ = try await swarm.skep("deploy", "-c", paused, "shop", "--detach")
        #expect(try await swarm.skep("rollout", "pause", "shop").code == 0)
        #expect(try await deploy("plain:crash", config) == 1)
        #expect(try await image() == "plain:1.0")
    }

    @Test func `a dry run reports the downtime of a service with a bind mount`() async throws {
        try await deploy("plain:1.0", #"volumes: ["/tmp:/data"], deploy: {replicas: 3}"#)
        let result = try await swarm.skep("drain", "node2", "--safe", "--dry-run")
        #expect(result.code == 0)
        #expect(result.output.contains("shop_web: each task stops before its replacement starts"))
    }

    @Test func `maintenance checks every node first and reports an interruption`() async throws {
        let placement = "deploy: {placement: {constraints: [node.hostname == node3]}}"
        try await deploy("plain:1.0", #"volumes: ["/tmp:/var/lib/mysql"], "# + placement)
        let start = ["maintenance", "node2", "node3", "--steady", "1s"]
        let refused = try await swarm.skep(start + ["--accept", "data:node2", "--", "true"])
        #expect(refused.code == 1 && refused.errors.contains("--stop-in-place shop_web"))
        #expect(try await swarm.skep("status", "--exit-code").output.contains("node2") == false)

        #expect(
            try await swarm.skep(start + ["--stop-in-place", "shop_web", "--", "false"]).code == 1
        )
        #expect(try await swarm.skep("status").output.contains("maintenance was interrupted"))
        let resumed = try await swarm.skep(
            "maintenance",
            "--resume",
            "--steady",
            "1s",
            "--",
            "true"
        )
        #expect(resumed.code == 0, "\(resumed.errors)")
        #expect(try await swarm.skep("status", "--exit-code").code == 0)
    }

    @Test func `a skipped node returns to service without its command`() async throws {
        let log = try swarm.write("", to: "nodes.log")
        let command = ["--", "sh", "-c", "test $SKEP_NODE = node3 && echo $SKEP_NODE >>\(log)"]
        let start = ["maintenance", "node2", "node3", "--steady", "1s"]
        #expect(try await swarm.skep(start + command).code == 1)
        let resumed = try await swarm.skep("maintenance", "--resume", "--skip-node")
        #expect(resumed.code == 0, "\(resumed.errors)")
        #expect(try String(contentsOfFile: log, encoding: .utf8) == "node3\n")
        #expect(try await swarm.skep("status", "--exit-code").code == 0)
    }

    @Test func `past events name each release and its failure`() async throws {
        let extra = "deploy: {update_config: {failure_action: rollback}}"
        try await deploy("plain:1.0", extra)
        try await deploy("plain:crash", extra)
        let events = try await swarm.skep("events", "--since", "24h", "--no-stream")
        #expect(events.code == 0)
        #expect(events.output.contains("shop_web: release 2: image plain:1.0 → plain:crash"))
        #expect(events.output.contains("shop_web: rolled back after a failure"))
    }
}
