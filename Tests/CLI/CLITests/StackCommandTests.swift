import Foundation
import ProgramKit
import SuiteKit
import Testing

@Suite(.optIn(.system)) struct StackCommandTests {
    private let swarm: ServedSwarm
    private let file: String

    init() async throws {
        swarm = try await ServedSwarm(nodes: 5, managers: 1, flags: ["--speed", "20"])
        _ = try swarm.write("one", to: "site.conf")
        file = try swarm.write(
            """
            services:
              web: {image: "plain:1", configs: [site], deploy: {replicas: 3}}
              db: {image: "plain:1", volumes: ["data:/data"]}
              agent: {image: "plain:1", deploy: {mode: global}}
              migrate: {image: "plain:oneshot", deploy: {restart_policy: {condition: none}}}
            volumes: {data: {}}
            configs: {site: {file: ./site.conf}}
            """,
            to: "s.yml"
        )
        try #require(try await swarm.skep("deploy", "-c", file, "s", "--wait").code == 0)
    }

    private func tasks(_ service: String, _ template: String) async throws -> String {
        try await swarm.skep("ps", service, "--format", template).output
    }

    @Test func `a stack starts with its counts, at its data, and without a new migration`()
        async throws
    {
        let node = try await tasks("s_db", "{{.Node}}")
        let run = try await tasks("s_migrate", "{{.ID}}")
        for _ in 1...2 {
            let stop = try await swarm.skep("stack", "stop", "s", "--wait")
            #expect(stop.code == 0, "\(stop.errors)")
            #expect(
                stop.errors.contains("s_agent is left alone")
                    && stop.errors.contains("s_migrate is left alone")
            )
        }
        #expect(try await tasks("s_web", "{{.ID}}") == "")
        #expect(try await swarm.skep("status", "--exit-code").code == 0)
        let start = try await swarm.skep("stack", "start", "s", "--wait")
        #expect(start.code == 0, "\(start.errors)")
        #expect(try await tasks("s_db", "{{.Node}}") == node)
        #expect(try await tasks("s_migrate", "{{.ID}}") == run)
        #expect(try await swarm.skep("plan", "-c", file, "s").code == 0)
    }

    @Test(arguments: ["s", "s_web"])
    func `an undo does not stop a stack that a deployment has started`(name: String) async throws {
        try #require(try await swarm.skep("stack", "stop", "s", "--wait").code == 0)
        let text = try String(contentsOfFile: file, encoding: .utf8)
        _ = try swarm.write(text.replacing(#"1", configs"#, with: #"2", configs"#), to: "s.yml")
        try #require(try await swarm.skep("deploy", "-c", file, "s", "--wait").code == 0)
        let undo = try await swarm.skep("rollout", "undo", name, "--wait")
        #expect(undo.code == 0, "\(undo.errors)")
        for (service, count) in [("s_web", 3), ("s_db", 1)] {
            let all = try await tasks(service, "{{.State}} {{.Image}}").split(separator: "\n")
            #expect(all.count { $0 == "running plain:1" } == count, "\(all)")
        }
    }

    @Test(arguments: [
        (["scale", "s_web=5"], 5), (["stack", "stop", "s", "--accept", "release"], 0),
    ])
    func `a scale does not wait for the promotion of a canary`(command: [String], count: Int)
        async throws
    {
        let canary = try await swarm.skep("set", "image", "s_web=plain:2", "--canary", "1")
        try #require(canary.code == 0, "\(canary.errors)")
        let scale = try await swarm.skep(command + ["--wait", "--timeout", "1m"])
        #expect(scale.code == 0, "\(scale.errors)")
        let states = try await tasks("s_web", "{{.State}}").split(separator: "\n")
        #expect(states.count { $0 == "running" } == count)
    }

    @Test(arguments: [false, true])
    func `only a command that has changed something suggests an undo`(isDeployment: Bool)
        async throws
    {
        let text = try String(contentsOfFile: file, encoding: .utf8)
        let slow = text.replacing("replicas: 3", with: "replicas: 3, update_config: {delay: 1h}")
        _ = try swarm.write(slow, to: "s.yml")
        try #require(try await swarm.skep("deploy", "-c", file, "s").code == 0)
        _ = try swarm.write(slow.replacing(#"1", configs"#, with: #"2", configs"#), to: "s.yml")
        let command =
            isDeployment ? ["deploy", "-c", file, "s"] : ["set", "image", "s_web=plain:2"]
        for suggestsUndo in [true, false] {
            let result = try await swarm.skep(command + ["--timeout", "10s"])
            #expect(result.code == 124, "\(result.errors)")
            #expect(result.errors.contains("rollout undo") == suggestsUndo, "\(result.errors)")
        }
    }

    @Test func `a scale to the held count names the count that the canary has deferred`()
        async throws
    {
        let text = try String(contentsOfFile: file, encoding: .utf8)
        let release = text.replacing(#"1", configs"#, with: #"2", configs"#)
        _ = try swarm.write(release.replacing("replicas: 3", with: "replicas: 5"), to: "s.yml")
        try #require(try await swarm.skep("deploy", "-c", file, "s", "--canary", "1").code == 0)
        let scale = try await swarm.skep("scale", "s_web=3")
        #expect(scale.errors.contains("changes the replica count to 5"), "\(scale.errors)")
    }

    @Test(arguments: [false, true])
    func `a database gets new registry credentials and stays on its node`(wasRestarted: Bool)
        async throws
    {
        if wasRestarted {
            try #require(try await swarm.skep("restart", "s_db", "--wait").code == 0)
        }
        let node = try await tasks("s_db", "{{.Node}}")
        let text = try String(contentsOfFile: file, encoding: .utf8)
        let labeled = text.replacing(#"/data"]"#, with: #"/data"], deploy: {labels: [a=1]}"#)
        _ = try swarm.write(labeled, to: "s.yml")
        let deploy = try await swarm.skep(
            "deploy",
            "-c",
            file,
            "s",
            "--with-registry-auth",
            "--wait"
        )
        #expect(deploy.code == 0, "\(deploy.errors)")
        let nodes = try await tasks("s_db", "{{.Node}}")
        #expect(Set(nodes.split(separator: "\n")) == Set(node.split(separator: "\n")))
    }

    @Test func `the undo of a renamed database returns to its data`() async throws {
        func deploy(as name: String) async throws {
            let text = """
                services: {\(name): {image: "mysql:8", volumes: ["data:/var/lib/mysql"]}}
                volumes: {data: {}}
                """
            let path = try swarm.write(text, to: "blog.yml")
            let result = try await swarm.skep("deploy", "-c", path, "blog", "--prune", "--wait")
            try #require(result.code == 0, "\(result.errors)")
        }
        try await deploy(as: "db")
        let node = try await tasks("blog_db", "{{.Node}}")
        try await deploy(as: "mysql")
        let undo = try await swarm.skep("rollout", "undo", "blog", "-y", "--wait")
        #expect(undo.code == 0, "\(undo.errors)")
        #expect(try await tasks("blog_db", "{{.Node}}") == node)
    }

    @Test func `a removal has a dry run, and can be repeated`() async throws {
        let dryRun = try await swarm.skep("stack", "rm", "s", "--dry-run")
        #expect(dryRun.code == 0 && dryRun.errors.contains("s: 4 services"))
        #expect(try await swarm.skep("services", "-q").output.split(separator: "\n").count == 4)
        for _ in 1...2 { #expect(try await swarm.skep("stack", "rm", "s", "--wait").code == 0) }
        #expect(try await swarm.skep("services", "-q").output == "")
    }

    @Test func `a plan names the option for a changed config`() async throws {
        _ = try swarm.write("two", to: "site.conf")
        let plan = try await swarm.skep("plan", "-c", file, "s")
        #expect(plan.code == 1 && plan.output.contains("Use --renew to create s_site-v2"))
        #expect(!plan.output.contains("rpc error"))
    }
}
