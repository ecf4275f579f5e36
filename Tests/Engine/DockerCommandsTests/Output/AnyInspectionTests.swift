import SwarmModel
import SwarmStore
import Testing

@testable import DockerCommands

/// Tests that `docker inspect` finds objects of any type.
@Suite struct AnyInspectionTests {
    private let cluster: ServedCluster

    /// - Throws: an error if the cluster's JSON is invalid.
    init() throws { cluster = try ServedCluster.shared.get() }

    private func output(_ line: String) throws -> ShellRun.Outcome {
        try #require(try cluster.output(Invocation(typed: line, fields: 1)))
    }

    @Test func `finds services, nodes and networks by name in one command`() throws {
        let result = try output("inspect --format '{{.ID}}' once node2")
        let service = try #require(cluster.engine.store.service(named: "once"))
        let node = try #require(cluster.engine.store.nodes.first { $0.displayName == "node2" })
        #expect(result.output == "\(service.id)\n\(node.id)\n")
        #expect(try self.output("inspect --format '{{.Driver}}' ingress").output == "overlay\n")
    }

    @Test func `reports the state of a container on any node`() throws {
        for task in cluster.engine.store.allTasks where task.state == .running {
            let id = try #require(task.status.container?.id)
            let format = "'{{.State.Status}} {{.Config.Image}} {{.Name}}'"
            #expect(
                try output("inspect --format \(format) \(id)").output
                    == "running \(task.image) /\(task.name)\n"
            )
        }
    }

    /// The expected errors use Docker's wording.
    @Test(arguments: [
        ("nothing", "Error: No such object: nothing"),
        ("--type service nothing", "Error response from daemon: service nothing not found"),
        ("--type container nothing", "Error response from daemon: No such container: nothing"),
        ("--type task nothing", "Error response from daemon: task nothing not found"),
        (
            "--type image nothing",
            "Error response from daemon: no such image: nothing: No such image: nothing:latest"
        ),
        ("--type plugin nothing", "Error response from daemon: plugin \"nothing\" not found"),
    ])
    func `reports a missing object with the error for its type`(message: String, error: String)
        throws
    {
        let result = try output("inspect \(message)")
        #expect(result == ShellRun.Outcome(output: "[]\n", errors: error + "\n", status: 1))
    }

    @Test func `rejects an unknown type and lists the valid types`() throws {
        let result = try output("inspect --type foo nothing")
        #expect(
            result.errors == "unknown type: \"foo\": must be one of \"config\", \"container\", "
                + "\"image\", \"network\", \"node\", \"plugin\", \"secret\", \"service\", \"task\", "
                + "\"volume\"\n"
        )
    }
}
