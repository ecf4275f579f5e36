import Foundation
import ProgramKit
import SuiteKit
import Testing

/// Tests the flags and exit codes of canaries and of ordered, atomic deployments.
@Suite(.optIn(.system)) struct ReleaseCommandTests {
    /// The finding whose suggested command these tests run.
    static let check = "deployment"

    private let swarm: ServedSwarm

    init() async throws { try await self.init(speed: 20) }

    private init(speed: Int) async throws {
        swarm = try await ServedSwarm(nodes: 3, managers: 1, flags: ["--speed", "\(speed)"])
    }

    private func deploy(_ services: String, _ flags: String...) async throws -> Command.Output {
        try await swarm.skep(
            [
                "deploy", "-c", try swarm.write("services:\n" + services, to: "s.yml"), "s",
                "--timeout", "4m",
            ] + flags
        )
    }

    private func web(_ tag: String, labels: String = "") -> String {
        "  web: {image: \"myapp:\(tag)\", deploy: {replicas: 4, labels: {\(labels)}}}\n"
    }

    private func status(_ template: String = "{{.Image}} {{.Running}}") async throws -> String {
        try await swarm.skep("rollout", "status", "s", "--format", template).output
    }

    @Test func `a canary is promoted step by step, and leaves the spec of the file`() async throws {
        _ = try await deploy(web("v1"), "--wait")
        let start = try await deploy(web("v2"), "--steps", "1,50%")
        #expect(
            start.code == 0 && start.output.contains("1 of 4 tasks are new (25%)"),
            "\(start.errors)"
        )
        let template =
            "{{.Canary.Step}} {{.Canary.Old.Ready}} {{.Canary.New.Ready}} {{.Canary.New.Image}}"
        #expect(try await status(template) == "1 3 1 myapp:v2\n")
        #expect(
            try await deploy(web("v2"), "--steps", "1,50%").errors.contains("s_web is unchanged")
        )
        #expect(try await swarm.skep("rollout", "resume", "s").errors.contains("promote or abort"))
        #expect(try await swarm.skep("rollout", "promote", "s").code == 0)
        #expect(try await status(template) == "2 2 2 myapp:v2\n")
        #expect(try await swarm.skep("rollout", "promote", "s", "--full").code == 0)
        #expect(try await status() == "myapp:v2 4\n")
        #expect(
            try await swarm.skep(
                "plan",
                "-c",
                try swarm.write("services:\n" + web("v2"), to: "s.yml"),
                "s"
            ).code == 0
        )
        #expect(
            try await swarm.skep("rollout", "abort", "s").errors.contains(
                "no canary is in progress"
            )
        )
    }

    @Test func `maintenance warns that a canary will grow`() async throws {
        func warnings() async throws -> String {
            try await swarm.skep(
                ["maintenance", "node1", "node2", "node3", "--accept", "quorum"]
                    + ["--accept", "service", "--dry-run", "--", "true"]
            ).errors
        }
        _ = try await deploy(web("v1"), "--wait")
        #expect(try await !warnings().contains("canary"))
        _ = try await deploy(web("v2"), "--canary", "1")
        let lines = try await warnings().split(separator: "\n").filter {
            $0.contains("the canary of s_web will grow")
        }
        #expect(lines.filter { $0.contains("election") }.map { $0.prefix(6) } == ["node1:"])
        #expect(lines.count { $0.contains("this node's tasks are replaced") } >= 2)
    }

    @Test func `a failed gate aborts the canary and prints its output`() async throws {
        _ = try await deploy(web("v1"), "--wait")
        let gate = "echo checked step $SKEP_STEP; test $SKEP_STEP = 1"
        let result = try await deploy(
            web("v2", labels: "skep.canary.steps: \"1,2\""),
            "--gate",
            gate
        )
        #expect(
            result.code == 1 && result.errors.contains("gate: checked step 2")
                && result.errors.contains("exited with code 1"),
            "\(result.errors)"
        )
        #expect(try await status() == "myapp:v1 4\n")
    }

    @Test func `an HTTP gate that cannot be reached fails`() async throws {
        _ = try await deploy(web("v1"), "--wait")
        let result = try await deploy(
            web("v2"),
            "--canary",
            "1",
            "--gate",
            "http://127.0.0.1:1/secret"
        )
        #expect(
            result.code == 1 && result.errors.contains("gate 127.0.0.1:1 failed")
                && !result.errors.contains("secret")
        )
    }

    @Test func `a URL gate tests the new task, and a command gets its address`() async throws {
        func web(_ tag: String) -> String {
            "  web: {image: \"myapp:\(tag)\", ports: [\"1:80\"], deploy: {replicas: 4}}\n"
        }
        _ = try await deploy(web("v1"), "--wait")
        let command = "case $SKEP_CANARY_URL_S_WEB in http://127.0.0.1:*) ;; *) exit 3;; esac"
        let result = try await deploy(
            web("v2"),
            "--canary",
            "1",
            "--gate",
            command,
            "--gate",
            "http://127.0.0.1:1/"
        )
        #expect(
            result.errors.contains(
                "connection refused (tested 1 new task directly; connection 1 of 1"
            ),
            "\(result.errors)"
        )
        #expect(try await status() == "myapp:v1 4\n" && result.code == 1)
    }

    @Test func `a promotion succeeds if a service gets its changes at the last step`() async throws
    {
        func db(on node: String) -> String {
            "  db: {image: \"myapp:v1\", deploy: {placement: {constraints: [node.hostname==\(node)]}}}\n"
        }
        _ = try await deploy(web("v1") + db(on: "node1"), "--wait")
        _ = try await deploy(web("v2") + db(on: "node2"), "--canary", "1")
        let promotion = try await swarm.skep("rollout", "promote", "s", "--full")
        #expect(promotion.code == 0, "\(promotion.errors)")
        #expect(try await status() == "myapp:v1 1\nmyapp:v2 4\n")
    }

    @Test func `a probe without a success never promotes`() async throws {
        _ = try await deploy(web("v1"), "--wait")
        let result = try await deploy(
            web("v2"),
            "--canary",
            "1",
            "--bake",
            "5s",
            "--probe",
            "http://127.0.0.1:1/"
        )
        #expect(
            result.code == 1 && result.errors.contains("no probe request has succeeded"),
            "\(result.errors)"
        )
        #expect(try await status() == "myapp:v1 4\n")
    }

    @Test func `stopping skep stops the processes of a gate`() async throws {
        _ = try await deploy(web("v1"), "--wait")
        let (file, path) = (
            try swarm.write("services:\n" + web("v2"), to: "s.yml"), try swarm.write("", to: "pid")
        )
        let gate = "(trap '' TERM; sleep 120) & echo $! >\(path); wait"
        let deployment = try swarm.start([
            "deploy", "-c", file, "s", "--canary", "1", "--gate", gate,
        ])
        defer { deployment.end() }
        func child() throws -> Substring {
            try String(contentsOfFile: path, encoding: .utf8).dropLast()
        }
        try await swarm.wait(for: "the gate") { try !child().isEmpty }
        kill(deployment.id, SIGTERM)
        try await swarm.wait(for: "the gate to end") {
            (try? String(contentsOfFile: "/proc/\(child())/stat", encoding: .utf8))?.contains(
                ") S "
            ) != true
        }
    }

    private func shop(db: String, migration: String, web: String) -> String {
        """
          db: {image: "myapp:\(db)"}
          migrate: {image: "myapp:\(migration)", depends_on: [db], deploy: {mode: replicated-job, restart_policy: {condition: none}}}
          web: {image: "myapp:\(web)", depends_on: [migrate]}

        """
    }

    @Test func `a failed migration stops later waves, and an atomic deployment goes back`()
        async throws
    {
        let first = try await deploy(shop(db: "v1", migration: "exit0", web: "v1"), "--ordered")
        #expect(
            first.code == 0 && first.errors.contains("Wave 2 of 3: s_migrate"),
            "\(first.errors)"
        )
        let result = try await deploy(
            shop(db: "v2", migration: "exit3", web: "v2"),
            "--ordered",
            "--atomic"
        )
        #expect(
            result.code == 1 && !result.errors.contains("Updating service s_web"),
            "\(result.errors)"
        )
        #expect(result.errors.contains("migrations are not undone: s_migrate"))
        #expect(try await status("{{.Image}}") == "myapp:v1\nmyapp:exit3\nmyapp:v1\n")
    }

    @Test func `a fix that crashes in the first wave aborts the whole canary`() async throws {
        func stack(api: String, web: String) -> String {
            """
              api: {image: "myapp:\(api)", deploy: {replicas: 2}}
              web: {image: "myapp:\(web)", deploy: {replicas: 2}, depends_on: [api]}

            """
        }
        _ = try await deploy(stack(api: "v1", web: "v1"), "--wait")
        _ = try await deploy(stack(api: "v2", web: "v2"), "--canary", "1")
        let result = try await deploy(stack(api: "crash", web: "v2"), "--ordered", "--atomic")
        #expect(result.code == 1, "\(result.errors)")
        #expect(try await status("{{.Image}}") == "myapp:v1\nmyapp:v1\n")
    }

    @Test func `the undo of a deployment names the earlier canary that it keeps`() async throws {
        func stack(api: String, web: String) -> String {
            """
              api: {image: "myapp:\(api)"}
              web: {image: "myapp:\(web)", deploy: {replicas: 2}, depends_on: [api]}

            """
        }
        _ = try await deploy(stack(api: "v1", web: "v1"), "--wait")
        _ = try await deploy(stack(api: "v1", web: "v2"), "--canary", "1")
        let result = try await deploy(stack(api: "crash", web: "v2"), "--ordered", "--atomic")
        #expect(result.errors.contains("An earlier canary of s_web is still in progress"))
        #expect(!result.errors.contains("is back at its last good release"))
    }

    @Test func `the undo of a first deployment does not claim a good release`() async throws {
        let result = try await deploy(web("crash"), "--atomic")
        #expect(result.code == 1 && result.errors.contains("The deployment of stack s has ended."))
    }

    @Test func `a second deployment is refused, and an abort undoes the first`() async throws {
        // At a high speed, the first deployment's heartbeat expires on a busy machine.
        try await Self(speed: 2).refuseSecondDeployment()
    }

    private func refuseSecondDeployment() async throws {
        _ = try await deploy(web("v1"), "--wait")
        let path = try swarm.write("services:\n" + web("v2"), to: "held.yml")
        let held = try swarm.start(["deploy", "-c", path, "s", "--atomic", "--canary", "1"])
        defer { held.end() }
        try await swarm.wait(for: "the canary") { try await status("{{.Image}}") == "myapp:v2\n" }
        let second = try await deploy(web("v3"))
        #expect(
            second.code == 1 && second.errors.contains("deployment/s (running, started by")
                && second.errors.contains("--accept operation")
        )
        #expect(try await swarm.skep("status", "--format", "{{.Kind}}").output.contains(Self.check))
        #expect(try await swarm.skep("rollout", "abort", "s").code == 0)
        #expect(
            try await !swarm.skep("status", "--format", "{{.Kind}}").output.contains(Self.check)
        )
        #expect(try await status() == "myapp:v1 4\n")
        #expect(try await deploy(web("v3"), "--wait").code == 0)
    }

    @Test func `bad input is rejected before anything changes`() async throws {
        let cycle =
            "  a: {image: x, depends_on: [b]}\n  b: {image: x, depends_on: [c]}\n  c: {image: x, depends_on: [b]}\n"
        #expect(try await deploy(cycle, "--ordered").errors.contains("cycle: b → c → b"))
        #expect(
            try await deploy("  a: {image: x, depends_on: [z]}\n", "--ordered").errors.contains(
                "depends on z"
            )
        )
        #expect(try await deploy(web("v1"), "--steps", "50%,25%").code == 64)
        #expect(try await deploy(web("v1"), "--bake", "1m").errors.contains("need canary steps"))
        #expect(
            try await deploy(web("v1", labels: "skep.canary.steps: half")).errors.contains(
                "invalid canary step \"half\""
            )
        )
        #expect(try await deploy(web("v1"), "--max-errors", "0").code == 64)
        #expect(
            try await swarm.skep("rollout", "status", "s").errors.contains(
                "no such service or stack"
            )
        )
    }

    @Test func `a plan shows the waves, and no general advice`() async throws {
        let text =
            "services:\n  db: {image: x, volumes: [\"/d\"]}\n  web: {image: x, depends_on: [db], ports: [\"80:80\"], deploy: {labels: [traefik.docker.network=a, traefik.http.services.w.loadbalancer.server.port=80]}}\n"
        let plan = try await swarm.skep(
            "plan",
            "-c",
            try swarm.write(text, to: "s.yml"),
            "s",
            "--ordered"
        ).output
        #expect(plan.contains("Wave 1: s_db\nWave 2: s_web\n"), "\(plan)")
        #expect(!plan.contains("\ns_web: "), "\(plan)")
    }
}
