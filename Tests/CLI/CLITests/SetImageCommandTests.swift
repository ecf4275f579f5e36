import Foundation
import ProgramKit
import SuiteKit
import Testing

/// Tests the changes that need no stack file, through the real binary.
@Suite(.optIn(.system)) struct SetImageCommandTests {
    private let swarm: ServedSwarm

    init() async throws {
        swarm = try await ServedSwarm(nodes: 3, managers: 1, flags: ["--speed", "20"])
        let text = """
            services:
              web: {image: "plain:1.0", deploy: {replicas: 3}}
              api: {image: "plain:1.0", deploy: {replicas: 2}}
              cron: {image: "plain:1.0", deploy: {replicas: 0, restart_policy: {condition: none}}}
            """
        let file = try swarm.write(text, to: "s.yml")
        try #require(try await swarm.skep("deploy", "-c", file, "shop", "--wait").code == 0)
    }

    private func images() async throws -> String {
        try await swarm.skep("rollout", "status", "shop_web", "shop_api", "--format", "{{.Image}}")
            .output
    }

    @Test func `services share a canary, and an abort restores both`() async throws {
        let set = ["set", "image", "shop_web=plain:2.0", "shop_api=plain:3.0"]
        let preview = try await swarm.skep(set + ["--dry-run", "--format", "json"])
        #expect(preview.output.contains("shop_api: image plain:1.0 → plain:3.0"))
        #expect(try await swarm.skep(set + ["missing=plain:2.0"]).code == 1)
        #expect(try await images() == "plain:1.0\nplain:1.0\n")
        #expect(try await swarm.skep(set + ["--canary", "1"]).code == 0)
        #expect(try await images() == "plain:2.0\nplain:3.0\n")
        #expect(try await swarm.skep("rollout", "restart", "shop_web").errors.contains("canary"))
        #expect(try await swarm.skep("rollout", "abort", "shop_web").code == 0)
        #expect(try await images() == "plain:1.0\nplain:1.0\n")
    }

    @Test func `a restart of a stack replaces its servers and skips its one-shot services`()
        async throws
    {
        let result = try await swarm.skep(
            "rollout",
            "restart",
            "shop",
            "--wait",
            "--format",
            "{{.Name}}"
        )
        #expect(result.code == 0 && result.errors.contains("skipping shop_cron"))
        #expect(result.output == "shop_api\nshop_web\n")
        let events = try await swarm.skep("events", "--since", "24h", "--no-stream").output
        #expect(
            events.contains("shop_web: update completed") && !events.contains("shop_cron: update")
        )
    }

    @Test func `the shell completes the names of services and stacks`() async throws {
        let request = #"exec "$0" ---completion wait -- positional@0 4 2 skep wait "$@" sh"#
        let names = try await swarm.skep([], by: ["sh", "-c", request]).output
        #expect(names == "shop\nshop_api\nshop_cron\nshop_web\n")
    }

    @Test func `a task that could lose its volume stays on its node`() async throws {
        let text =
            "services: {db: {image: 'plain:1.0', volumes: ['data:/data']}}\nvolumes: {data: {}}\n"
        _ = try await swarm.skep(
            "deploy",
            "-c",
            try swarm.write(text, to: "db.yml"),
            "store",
            "--wait"
        )
        for command in [["rollout", "restart", "store"], ["set", "image", "store_db=plain:2.0"]] {
            let result = try await swarm.skep(command)
            #expect(result.code == 0 && result.errors.contains("pinned to its data"))
        }
        #expect(try await swarm.skep("rollout", "restart", "store", "--accept", "data").code == 0)
    }
}
