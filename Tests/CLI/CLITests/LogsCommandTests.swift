import Foundation
import ProgramKit
import Testing

struct LogsCommandTests {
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
}
