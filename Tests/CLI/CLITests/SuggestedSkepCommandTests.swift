import Foundation
import ProgramKit
import SuiteKit
import Testing

/// Runs the skep commands that `status --checks` suggests, with the real binary.
@Suite(.optIn(.system)) struct SuggestedSkepCommandTests {
    private let swarm: ServedSwarm

    init() async throws {
        swarm = try await ServedSwarm(nodes: 3, managers: 1, flags: ["--speed", "20"])
    }

    private func deploy(_ image: String) async throws {
        let text = "services:\n  web: {image: \"\(image)\"}\n"
        _ = try await swarm.skep(
            "deploy",
            "-c",
            try swarm.write(text, to: "s.yml"),
            "shop",
            "--wait"
        )
    }

    /// Returns the fixes of a check's errors and warnings.
    private func advice(_ check: String) async throws -> String {
        let format = "{{.Check}} {{.Severity}} {{.Fix}}"
        return try await swarm.skep("status", "--checks", "--format", format).output
            .split(separator: "\n").filter { $0.hasPrefix(check) && !$0.hasPrefix(check + " note") }
            .joined(separator: ", ")
    }

    @Test(arguments: ["rollout", "maintenance"])
    func `the suggested command removes the finding`(check: String) async throws {
        if check == "rollout" {
            try await deploy("plain:1.0")
            try await deploy("plain:crash")
        } else {
            _ = try await swarm.skep("maintenance", "node2", "--steady", "1s", "--", "false")
        }
        let advice = try await advice(check)
        let command = try #require(
            advice.firstMatch(of: /: skep (.*?)(?=[,;]|$)/),
            "\(advice)"
        ).1
        // A maintenance run does not store the user's command.
        let rest = check == "maintenance" ? ["--steady", "1s", "--", "true"] : ["--wait"]
        let result = try await swarm.skep(command.split(separator: " ").map(String.init) + rest)
        #expect(result.code == 0, "\(command): \(result.errors)")
        #expect(try await self.advice(check) == "")
    }

    @Test(arguments: ["drain", "rebalance"], [0, 1])
    func `each suggested command clears a killed operation`(check: String, choice: Int) async throws
    {
        // A replacement becomes healthy only while `gate` runs, so the operation cannot end early.
        let text = """
            services:
              gate: {image: nginx, deploy: {placement: {constraints: [node.role == manager]}}}
              web:
                image: alpine
                command: sleep 1d
                init: true
                healthcheck: {test: "wget -q -O /dev/null http://gate", interval: 2s, retries: 1000000}
                deploy: {replicas: 3}

            """
        if check == "rebalance" { _ = try await swarm.skep("drain", "node2") }
        let file = try swarm.write(text, to: "s.yml")
        #expect(try await swarm.skep("deploy", "-c", file, "shop", "--wait").code == 0)
        _ = try await swarm.skep("activate", "node2")
        #expect(try await swarm.skep("scale", "shop_gate=0", "--wait").code == 0)
        let operation = try swarm.start(check == "drain" ? ["drain", "--safe", "node2"] : [check])
        try await swarm.wait(for: "the \(check) to start") { try await !advice(check).isEmpty }
        kill(operation.id, SIGKILL)
        #expect(operation.wait() == 128 + SIGKILL)
        #expect(try await swarm.skep("scale", "shop_gate=1", "--wait").code == 0)

        // The operation is only a note until its lease expires.
        try await swarm.wait(for: "the lease to expire") { try await !advice(check).isEmpty }
        try await follow(choice, of: check)
        #expect(try await swarm.skep("wait", "shop").code == 0)
        #expect(try await advice("marker") == "")
    }

    @Test(.enabled(if: Installed.path(of: "docker") != nil, "SKIPPED: docker is not installed"))
    func `the suggested command removes a marker that a rollback restored`() async throws {
        let text = "services:\n  web: {image: \"plain:1.0\", deploy: {replicas: 3}}\n"
        _ = try await swarm.skep(
            "deploy",
            "-c",
            try swarm.write(text, to: "s.yml"),
            "shop",
            "--wait"
        )
        #expect(try await swarm.skep("drain", "--safe", "node2").code == 0)
        let rollback = ["docker", "--host", swarm.address, "service", "rollback", "-q", "shop_web"]
        #expect(try await Command(rollback).run().code == 0)
        try await follow(0, of: "marker")
    }

    /// Runs one of the commands that a check suggests, and expects the finding to be gone.
    private func follow(_ choice: Int, of check: String) async throws {
        let advice = try await advice(check)
        let commands = advice.matches(of: #/: skep (.*?)(?=[,;]|$)/#).map(\.1)
        try #require(commands.indices.contains(choice), "\(advice)")
        let result = try await swarm.skep(commands[choice].split(separator: " ").map(String.init))
        #expect(result.code == 0, "\(commands[choice]): \(result.errors)")
        #expect(try await self.advice(check) == "")
    }
}
