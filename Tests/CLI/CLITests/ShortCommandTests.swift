import ProgramKit
import SuiteKit
import Testing

@Suite(.optIn(.system)) struct ShortCommandTests {
    private let swarm: ServedSwarm

    init() async throws {
        swarm = try await ServedSwarm(nodes: 2, managers: 1, flags: ["--speed", "20"])
        let stack = "services: {db: {image: plain:1, volumes: ['data:/data']}}\nvolumes: {data: {}}"
        try await run("deploy --wait s -c " + swarm.write(stack, to: "stack.yml"))
    }

    @discardableResult
    private func run(_ line: some StringProtocol) async throws -> String {
        let result = try await swarm.skep(line.split(separator: " ").map { String($0) })
        try #require(result.code == 0, "\(String(line)): \(result.errors)")
        return result.output
    }

    @Test func `the tables list the nodes, services and tasks`() async throws {
        #expect(try await run("nodes -q") == "node1\nnode2\n")
        #expect(try await run("services --format {{.Name}}={{.Replicas}}") == "s_db=1/1\n")
        #expect(try await run("ps s_db").contains("s_db.1"))
    }

    @Test func `each command of an upgrade plan passes its dry run`() async throws {
        let commands = try await run("upgrade plan --to 99.0.0").matches(
            of: #/skep (maintenance .*) -- /#
        )
        #expect(commands.count == 2)
        for command in commands { try await run(command.1 + " --dry-run -- true") }
    }

    @Test func `a restore refuses a file with too many values`() async throws {
        let file = try swarm.write(
            "[" + String(repeating: "0,", count: 5_000_000) + "0]",
            to: "large.json"
        )
        #expect(
            try await swarm.skep("restore", file).errors.contains("more than 5000000 JSON values")
        )
    }
}
