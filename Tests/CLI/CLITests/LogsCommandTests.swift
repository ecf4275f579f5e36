import Foundation
import ProgramKit
import SuiteKit
import Testing

@Suite(.optIn(.system)) struct LogsCommandTests {
    @Test func `merges and filters the logs of a stack, a service and a node`() async throws {
        let swarm = try await ServedSwarm(nodes: 1, managers: 1, flags: ["--speed", "20"])
        let path = try swarm.write(
            "services:\n  a: {image: \"myapp:v1\"}\n  b: {image: \"myapp:v2\"}\n",
            to: "s.yml"
        )
        #expect(try await swarm.skep("deploy", "-c", path, "s", "--wait").code == 0)
        func sources(_ arguments: String...) async throws -> Set<Substring> {
            let result = try await swarm.skep(["logs"] + arguments)
            #expect(result.code == 0, "\(result.errors)")
            return Set(result.output.split(separator: "\n").map { $0.prefix { $0 != " " } })
        }
        #expect(try await sources("s") == ["s_a.1@node1", "s_b.1@node1"])
        #expect(try await sources("node1", "--since", "1h") == ["s_a.1@node1", "s_b.1@node1"])
        #expect(try await sources("s_a") == ["s_a.1@node1"])
        #expect(try await sources("s", "--grep", "v[2-9] started") == ["s_b.1@node1"])
        #expect(try await sources("s", "--since", "2099-01-01T00:00:00Z") == [])
        #expect(try await sources("s_b", "--format", "{{.Service}}") == ["s_b"])
        let output = try swarm.write("", to: "output")
        let following = try swarm.start(["logs", "s", "--follow"], output: output)
        defer { following.end() }
        try await swarm.wait(for: "a followed line") {
            try String(contentsOfFile: output, encoding: .utf8).contains(
                "s_b.1@node1 | myapp:v2 started"
            )
        }
        #expect(try await swarm.skep("logs", "s", "--follow", "--timeout", "1s").code == 124)
        let unknown = try await swarm.skep("logs", "nope")
        #expect(
            unknown.code == 1
                && unknown.errors.contains("no service, stack, task or node matches nope")
        )
    }

    private func stack(logging script: String, version: Int = 1) -> String {
        """
        services:
          web:
            image: "shop/web:\(version)"
            command: [sh, -c, '\(script)']
            stop_grace_period: 1s
            deploy: {update_config: {monitor: 20s}}

        """
    }

    @Test func `selects lines by level and time, and keeps a stack trace with its error`()
        async throws
    {
        let swarm = try await ServedSwarm(nodes: 1, managers: 1, flags: ["--speed", "20"])
        let script = #"echo INFO error=1; echo WARN slow; echo ERROR boom; echo "  at a"; sleep 1d"#
        let path = try swarm.write(stack(logging: script), to: "s.yml")
        #expect(try await swarm.skep("deploy", "-c", path, "s", "--wait").code == 0)
        func text(_ arguments: String...) async throws -> String {
            try await swarm.skep(["logs", "s", "--quiet"] + arguments).output
        }
        #expect(try await text("--level", "error") == "ERROR boom\n  at a\n")
        #expect(try await text("--level", "warn") == "WARN slow\nERROR boom\n  at a\n")
        #expect(try await text("--until", "2001-01-01T00:00:00Z", "--follow") == "")
        #expect(
            try await text("--until", "2099-01-01T00:00:00Z", "--grep", "slow") == "WARN slow\n"
        )
        let invalid = try await swarm.skep("logs", "s", "--level", "loud")
        #expect(invalid.code != 0 && invalid.errors.contains("use debug, info, warning"))
    }

    @Test func `a wait warns about new errors once, and still succeeds`() async throws {
        let swarm = try await ServedSwarm(nodes: 1, managers: 1, flags: ["--speed", "5"])
        func deploy(_ line: String, version: Int) async throws -> String {
            let script = "while true; do echo \(line); sleep 0.5; done"
            let path = try swarm.write(stack(logging: script, version: version), to: "s.yml")
            let result = try await swarm.skep("deploy", "-c", path, "s", "--wait")
            #expect(result.code == 0, "\(result.errors)")
            return result.errors
        }
        _ = try await deploy("INFO saved", version: 1)
        let bad = try await deploy("ERROR cannot save", version: 2)
        #expect(bad.ranges(of: "s_web logs new errors: 0 → ").count == 1, "\(bad)")
        #expect(bad.contains("× cannot save"))
        // A hotfix is compared with the release before the errors began.
        #expect(try await deploy("ERROR cannot save", version: 3).contains("new errors"))
    }
}
